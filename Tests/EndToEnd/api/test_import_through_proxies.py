"""The shipped load balancer configurations let a large file of customers through."""

import json

import pytest
from desk import Desk
from driver.api import request
from load_balancers import Caddy, HAProxy, Nginx


@pytest.mark.parametrize("kind", [Nginx, HAProxy, Caddy])
def test_a_file_larger_than_any_upload_is_imported(new_cluster, standin, kind):
    cluster = new_cluster(nodes=3, start=False, telegram=standin.url)
    balancer = kind(cluster)
    cluster.start()
    with balancer.running():
        desk = Desk(cluster, standin, [], tls=balancer.tls)
        rows = b"".join(b"%d,%s\n" % (100 + n, b"x" * 60_000) for n in range(360))
        assert len(rows) > 20 << 20
        answer = request(
            balancer.url, "POST", f"/api/v1/projects/{desk.id}/customers/import",
            {"Cookie": desk.admin.cookie, "Origin": balancer.url, "Content-Type": "text/csv",
             "Roundhouse-At-Least": str(desk.admin.seen.index)},
            b"telegramId,remark\n" + rows, tls=balancer.tls)
    assert answer.status == 200, answer.body[:200]
    last = json.loads(answer.body.splitlines()[-1])
    assert (last["done"], last["created"]) == (True, 360)
