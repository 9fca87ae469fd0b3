"""The shipped load balancer configurations pass the manual's site."""

import subprocess

import pytest
from driver.api import request
from driver.processes import binary
from load_balancers import Caddy, HAProxy, Nginx


@pytest.mark.parametrize("kind", [Nginx, HAProxy, Caddy])
def test_a_page_arrives_with_its_policy(new_cluster, tmp_path, kind):
    (tmp_path / "index.html").write_text("<h1>Manual</h1>")
    (tmp_path / "version.txt").write_text(
        subprocess.check_output([binary("roundhouse"), "version"], text=True).split()[1])
    cluster = new_cluster(nodes=3, start=False, changes={"manualDirectory": str(tmp_path)})
    balancer = kind(cluster)
    cluster.start()
    with balancer.running():
        answer = request(balancer.url, "GET", "/assets/manual/", tls=balancer.tls)
    assert (answer.status, answer.body) == (200, b"<h1>Manual</h1>")
    assert "script-src 'self'" in answer.headers["Content-Security-Policy"]
