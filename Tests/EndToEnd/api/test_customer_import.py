"""Importing customers from CSV through the API and the CLI."""

import contextlib
import http.client
import http.server
import json
import socket
import subprocess
import threading
import urllib.parse
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from desk import Desk, new_update_id
from driver import telegram
from driver.api import Api, request
from driver.processes import Node, binary
from driver.waiting import wait_until
from node_control import next_leader

Json = dict[str, Any]
LIST = (b"User ID;Name;Language;Tags;fields.city;Unsubscribed\n"
        b"11;=Ida;pt-BR;vip, late;Oslo;no\n12;;;;;\n13;Bo;de;;;yes\n5.84E+08;Lost;;;;\n")


def numbered(count: int) -> bytes:
    return b"telegramId,tags\n" + b"".join(b"%d,vip\n" % (100 + n) for n in range(count))


def counts(line: Json) -> list[int]:
    return [line[name] for name in ("created", "updated", "unchanged", "rejectedCount")]


class Shop:
    """A project that customers are imported into."""

    def __init__(self, desk: Desk) -> None:
        self.desk, self.admin, self.path = desk, desk.admin, f"/api/v1/projects/{desk.id}"

    def headers(self, api: Api) -> dict[str, str]:
        return {"Cookie": api.cookie, "Origin": api.url, "Content-Type": "text/csv",
                "Roundhouse-At-Least": str(self.admin.seen.index)}

    def attempt(self, file: bytes, api: Api | None = None, **query: Any) -> Any:
        api = api or self.admin
        target = f"{self.path}/customers/import?{urllib.parse.urlencode(query)}"
        return request(api.url, "POST", target, self.headers(api), file)

    def send(self, file: bytes, **query: Any) -> list[Json]:
        answer = self.attempt(file, **query)
        assert answer.status == 200, answer.body
        lines = [json.loads(line) for line in answer.body.splitlines()]
        assert lines[-1]["done"], lines[-1]
        return lines

    @contextlib.contextmanager
    def streaming(self, file: bytes, node: Node) -> Iterator[Iterator[Json]]:
        """The lines of an import that is under way."""
        with contextlib.closing(http.client.HTTPConnection(
                urllib.parse.urlsplit(node.url).netloc, timeout=60)) as connection:
            headers = self.headers(self.admin.at(node.url))
            connection.request("POST", f"{self.path}/customers/import", file, headers)
            yield map(json.loads, connection.getresponse())

    def export(self) -> bytes:
        return bytes(self.admin.send("GET", f"{self.path}/customers?format=csv&bom=1").body)

    def total(self, node: Node) -> int:
        return int(self.admin.at(node.url).get(f"{self.path}/customers", limit=1)["total"])

    def command(self, file: Path, *options: str, node: Node | None = None) -> subprocess.Popen[str]:
        cluster = self.desk.cluster
        return subprocess.Popen(
            [binary("roundhouse"), "customer", "import", self.desk.id, str(file), *options],
            env={"ROUNDHOUSE_URL": (node or cluster[1]).url, "ROUNDHOUSE_LOGIN": "admin",
                 "ROUNDHOUSE_PASSWORD": cluster.admin_password},
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


@pytest.fixture
def shop(new_desk: Callable[..., Desk]) -> Shop:
    return Shop(new_desk("Ana"))


@pytest.mark.quick
def test_a_list_is_previewed_imported_and_repeated(shop: Shop) -> None:
    preview = shop.attempt(LIST, preview=1).json()
    assert (preview["valid"], preview["existing"], preview["newTags"]) == (3, 0, ["vip", "late"])
    assert shop.admin.get(f"{shop.path}/customer-schema")["tags"] == []
    first, *_, last = shop.send(LIST)
    assert [(row["line"], row["reason"]) for row in first["rejected"]] == [
        (5, "id_in_scientific_notation")]
    assert (counts(last), last["processed"], last["total"]) == ([3, 0, 0, 1], 3, 3)
    profile = shop.admin.get(f"{shop.path}/customers/11/profile")
    assert (profile["tags"], profile["fields"]) == (["vip", "late"], {"city": "Oslo"})
    assert [line["act"] for line in shop.admin.get("/api/v1/audit", project=shop.desk.id)[
        "items"][:2]] == ["importedCustomers", "changedCustomerSchema"]
    assert shop.attempt(LIST, preview=1).json()["existing"] == 3
    assert counts(shop.send(LIST)[-1]) == [0, 0, 3, 1]
    assert counts(shop.send(LIST, skip=2)[-1]) == [0, 0, 1, 0]
    assert shop.admin.get(f"{shop.path}/customers/11/profile") == profile


@pytest.mark.quick
def test_row_numbers_beside_a_chat_id_are_not_taken_for_telegram_ids(shop: Shop) -> None:
    def ids(file: str, **query: str) -> list[str]:
        preview = shop.attempt(file.encode(), preview=1, **query).json()
        return [row["telegramId"] for row in preview["sample"]]

    assert ids("user_id,chat_id\n1,584123456\n", mapping='{"user_id":"telegramId"}') == ["1"]
    for file in ("chat_id,user_id\n-100123,584123456\n", "chat_id,user_id\n7,584123456\n",
                 "user_id,chat_id,telegram_id\n1,2,584123456\n",
                 "user_id,chat_id\n1,\n2,584123456\n", "用户ID,聊天ID\n1,584123456\n"):
        assert ids(file) == ["584123456"], file


def test_an_import_is_in_no_inbox_and_no_report(shop: Shop) -> None:
    now = datetime.now(UTC)
    period = {"from": (now - timedelta(1)).isoformat(), "to": (now + timedelta(1)).isoformat()}

    def reports() -> list[object]:
        numbers = shop.admin.get(f"{shop.path}/numbers", **period)
        numbers.pop("index", None)
        lists = [shop.admin.sessions(which, project=shop.desk.id) for which in ("all", "completed")]
        return [numbers, lists]

    before = reports()
    shop.send(LIST)
    assert shop.total(shop.desk.cluster[1]) == 3
    assert reports() == before


@pytest.mark.quick
def test_the_export_imports_back_and_moves_to_another_project(
        shop: Shop, new_desk: Callable[..., Desk]) -> None:
    shop.send(LIST)
    update = telegram.message_update(new_update_id(), 14, "Hello", name="Wei")
    assert shop.desk.post_update(update).status == 200
    exported = shop.export()
    assert counts(shop.send(exported)[-1]) == [0, 0, 4, 0]
    assert shop.export() == exported
    other = Shop(new_desk())
    assert counts(other.send(exported)[-1]) == [4, 0, 0, 0]
    customers = other.admin.get(f"{other.path}/customers", order="id")["items"]
    assert [(each["name"], each["unsubscribedBy"]) for each in customers] == [
        ("=Ida", None), ("", None), ("Bo", "import"), ("Wei", None)]


def test_bad_requests_change_nothing(shop: Shop) -> None:
    assert shop.attempt(LIST, shop.desk.browser("Ana")).status == 403
    for query, field in [
            ({"mapping": "[]"}, "mapping"), ({"mapping": '{"#1": "ignore"}'}, "mapping"),
            ({"skip": "4"}, "skip")]:
        answer = shop.attempt(LIST, None, **query)
        assert (answer.status, answer.json()["field"]) == (422, field)
    assert shop.total(shop.desk.cluster[1]) == 0


def test_a_row_that_would_overfill_a_profile_is_rejected(shop: Shop) -> None:
    def file(keys: str) -> bytes:
        header = ",".join(f"fields.{key}" for key in keys)
        return f"telegramId,{header}\n11{(',' + 'x' * 1000) * len(keys)}\n".encode()

    shop.send(file("abcde"))
    rejected = [row for line in shop.send(file("fghij")) for row in line["rejected"]]
    assert [(row["line"], row["reason"]) for row in rejected] == [(2, "profile_full")]


def opted_out(shop: Shop) -> list[int]:
    rows = [line.split(b",") for line in shop.export().splitlines()[1:]]
    return [int(row[0]) for row in rows if row[-1] == b"true"]


def test_a_rejected_row_keeps_its_opt_out(shop: Shop) -> None:
    users = list(range(100, 350))
    file = b"telegramId,language,unsubscribed\n11,en,no\n12,?!,no\n" + b"".join(
        b"%d,?!,yes\n" % user for user in users)
    assert shop.attempt(file, preview=1).json()["unsubscribed"] == 250
    last = shop.send(file)[-1]
    assert (counts(last), last["processed"], last["total"]) == ([1, 0, 0, 251], 1, 1)
    for keys, answer in [("abcde", "no"), ("fghij", "yes")]:
        header, cells = ",".join(f"fields.{key}" for key in keys), ("," + "x" * 1000) * 5
        last = shop.send(f"telegramId,{header},unsubscribed\n11{cells},{answer}\n".encode())[-1]
    assert counts(last) == [0, 0, 0, 1]
    assert opted_out(shop) == [11, *users]


def test_a_doubtful_id_in_a_rejected_opt_out_gets_a_warning(shop: Shop) -> None:
    file = b"telegramId,language,unsubscribed\n584123456,en,no\n79161234567,?!,yes\n"
    warnings = shop.attempt(file, preview=1).json()["warnings"]
    assert [(each["code"], each["line"]) for each in warnings] == [("implausible_id", 3)]


def test_a_resumed_import_does_not_repeat_the_opt_outs_of_rejected_rows(shop: Shop) -> None:
    shop.send(b"telegramId,language,unsubscribed\n11,?!,yes\n12,en,no\n13,en,yes\n", skip=1)
    assert opted_out(shop) == [13]


def test_the_export_has_unsubscribes_that_outlasted_retention(
        new_cluster: Any, standin: Any) -> None:
    cluster = new_cluster(nodes=1, telegram=standin.url)
    shop = Shop(Desk(cluster, standin, ["Ana"]))
    users = list(range(100, 600, 2))
    shop.send(b"telegramId,unsubscribed\n11,no\n" + b"".join(b"%d,yes\n" % n for n in users))
    shop.admin.put(shop.path, {"sessionRetentionSeconds": 1, "confirm": True})
    cluster.advance_until("nobody is listed", lambda: shop.total(cluster[1]) == 0)
    shop.admin.put(shop.path, {"sessionRetentionSeconds": 86_400})
    shop.send(numbered(300))
    assert opted_out(shop) == users
    for query, count in [("", 400), ("&unsubscribed=true", 250), ("&unsubscribed=false", 150),
                         ("&text=vip", 300)]:
        file = shop.admin.send("GET", f"{shop.path}/customers?format=csv{query}").body
        assert len(file.splitlines()) == 1 + count
    shop.admin.send("DELETE", f"{shop.path}/customers/{users[-1]}")
    assert opted_out(shop) == users[:-1]


def test_an_erasure_ends_an_import_that_lists_the_customer(shop: Shop) -> None:
    shop.send(b"telegramId\n20099\n")
    with shop.streaming(numbered(20_000), shop.desk.cluster[1]) as lines:
        next(lines)
        shop.admin.send("DELETE", f"{shop.path}/customers/20099")
        *_, last = lines
    assert (last["error"]["status"], last["error"]["code"]) == (409, "import_interrupted")
    assert shop.admin.attempt("GET", f"{shop.path}/customers/20099").status == 404


def test_an_erasure_during_a_pause_ends_the_resumed_import(shop: Shop) -> None:
    checked = shop.send(numbered(2))[0]["checkedIndex"]
    assert counts(shop.send(numbered(2), skip=1, checkedIndex=checked)[-1]) == [0, 0, 1, 0]
    shop.admin.send("DELETE", f"{shop.path}/customers/101")
    wait_until("the erasure has finished",
               lambda: shop.admin.get(f"{shop.path}/erasures")["items"][0]["finishedAt"])
    last = json.loads(shop.attempt(numbered(2), skip=1, checkedIndex=checked).body.splitlines()[-1])
    assert (last["error"]["code"], last["checkedIndex"]) == ("import_interrupted", checked)
    assert shop.admin.attempt("GET", f"{shop.path}/customers/101").status == 404


@pytest.mark.parametrize("rows", [2, 40_000])
def test_an_erasure_during_the_upload_ends_the_import(shop: Shop, rows: int) -> None:
    shop.send(numbered(2))
    file = numbered(rows)
    with contextlib.closing(http.client.HTTPConnection(
            urllib.parse.urlsplit(shop.admin.url).netloc, timeout=60)) as connection:
        connection.request("POST", f"{shop.path}/customers/import", headers={
            **shop.headers(shop.admin), "Content-Length": str(len(file)), "Expect": "100-continue"})
        assert connection.sock.recv(12, socket.MSG_PEEK | socket.MSG_WAITALL) == b"HTTP/1.1 100"
        shop.admin.send("DELETE", f"{shop.path}/customers/101")
        wait_until("the erasure has finished",
                   lambda: shop.admin.get(f"{shop.path}/erasures")["items"][0]["finishedAt"])
        connection.send(file)
        *_, last = map(json.loads, connection.getresponse())
    assert last["error"]["code"] == "import_interrupted"
    assert shop.admin.attempt("GET", f"{shop.path}/customers/101").status == 404
    assert counts(shop.send(numbered(2))[-1]) == [1, 0, 1, 0]


class InterruptedNode(http.server.BaseHTTPRequestHandler):
    """Responds like the node in the test above. A real import could end before the erasure."""

    def respond(self, *lines: Json) -> None:
        body = "".join(json.dumps(line) + "\n" for line in lines).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        self.respond({"items": [{"id": "1", "name": "Shop"}], "index": "7"})

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        assert "checkedIndex=7&" in self.path
        progress = {"total": 2, "processed": 1, "created": 1, "done": False}
        error = {"status": 409, "code": "import_interrupted"}
        self.respond(progress, {**progress, "error": error})


def test_the_command_does_not_invite_a_retry_after_an_erasure(tmp_path: Path) -> None:
    file = tmp_path / "list.csv"
    file.write_bytes(numbered(2))
    with http.server.HTTPServer(("127.0.0.1", 0), InterruptedNode) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            run = subprocess.run(
                [binary("roundhouse"), "customer", "import", "1", str(file)],
                env={"ROUNDHOUSE_URL": f"http://127.0.0.1:{server.server_port}",
                     "ROUNDHOUSE_TOKEN": "unchecked"},
                capture_output=True, text=True, timeout=60, check=False)
        finally:
            server.shutdown()
    assert "[import_interrupted]" in run.stderr and "resuming" not in run.stderr
    assert run.returncode == 65


def test_the_command_maps_previews_and_reports(shop: Shop, tmp_path: Path) -> None:
    file = tmp_path / "list.csv"
    file.write_bytes(LIST.replace(b"fields.city", b"Town"))
    mapping = ["--map", "Town=fields.town", "--map", "#3=ignore"]
    preview = shop.command(file, "--dry-run", *mapping)
    shown = preview.communicate(timeout=60)[0]
    assert preview.returncode == 0
    for part in ("new field: town (text)", "Oslo", "5.84E+08", "4 rows: 3 new customers"):
        assert part in shown
    run = shop.command(file, *mapping)
    assert "3 created, 0 updated, 0 unchanged, 1 rejected" in run.communicate(timeout=60)[0]
    assert run.returncode == 65
    assert shop.admin.get(f"{shop.path}/customers/11/profile")["fields"] == {"town": "Oslo"}


def test_evicted_customers_are_restored_only_to_be_changed(
        new_cluster: Callable[..., Any], new_desk: Callable[..., Desk]) -> None:
    cluster = new_cluster(own_telegram=True, changes={"limits": {"evictionSeconds": 1}})
    shop, node = Shop(new_desk(on=cluster)), cluster[1]

    def evicted() -> int:
        metrics = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
        return int(metrics.split("\nroundhouse_sessions_evicted ")[1].split()[0])

    shop.send(numbered(300))
    cluster.advance_until("the customers are evicted", lambda: evicted() == 300)
    assert counts(shop.send(numbered(300))[-1]) == [0, 0, 300, 0]
    assert evicted() == 300
    assert counts(shop.send(numbered(250).replace(b"vip", b"late"))[-1]) == [0, 250, 0, 0]
    assert shop.admin.get(f"{shop.path}/customers/349/profile")["tags"] == ["vip", "late"]


@pytest.mark.parametrize("through_leader", [True, False])
def test_the_command_survives_the_leaders_death(
        new_cluster: Callable[..., Any], new_desk: Callable[..., Desk], tmp_path: Path,
        through_leader: bool) -> None:
    cluster, rows = new_cluster(3, own_telegram=True), 6_000
    shop, leader = Shop(new_desk(on=cluster)), cluster.wait_leader()
    follower = next(node for node in cluster.nodes if node is not leader)
    file, before = tmp_path / "list.csv", leader.status()["applied"]
    file.write_bytes(numbered(rows))
    with shop.command(file, "--json", node=leader if through_leader else follower) as run:
        try:
            wait_until("the import has begun", lambda: leader.status()["applied"] > before + 400)
            leader.kill()
            assert follower.status()["applied"] < before + rows
            next_leader(cluster)
            printed, complaints = run.communicate(timeout=120)
        finally:
            run.kill()
    assert run.returncode == 0, complaints
    assert ("resuming after" in complaints) == through_leader
    assert sum(counts(json.loads(printed))) == shop.total(follower) == rows
