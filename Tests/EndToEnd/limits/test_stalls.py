"""Stalls of the event loop are reported, and oversized requests are refused early."""

import json
import re
import signal
import socket
import subprocess
import sys
import time

import pytest
from desk import new_user
from driver.api import request
from driver.processes import ROOT, get_json
from driver.waiting import pause, wait_until


@pytest.fixture(scope="module")
def desk(shared_desk):
    return shared_desk("Ana")


def metric(node, name):
    text = request(f"http://{node.operations}", "GET", "/metrics").body.decode()
    return float(re.search(rf"^{re.escape(name)} (\S+)$", text, re.MULTILINE)[1])


def freeze_while_busy(node):
    """Stops the process for 100 ms while its loop works through pipelined requests."""
    host, port = node.public.split(":")
    head = b"GET /healthz HTTP/1.1\r\nHost: x\r\n"
    with socket.create_connection((host, int(port)), 30) as client:
        client.sendall((head + b"\r\n") * 2000 + head + b"Connection: close\r\n\r\n")
        pause(0.002)
        node.signal(signal.SIGSTOP)
        pause(0.1)
        node.signal(signal.SIGCONT)
        client.makefile("rb").read()


def test_stalls_are_counted_and_logged_at_a_limited_rate(new_cluster):
    began = time.monotonic()
    # Starting the cluster would skip time, which the log's rate limit counts.
    node = new_cluster(1, start=False, quick_elections=True)[1]
    node.start()
    node.wait_ready()
    before = metric(node, "roundhouse_loop_stalls_total")
    mark = get_json(node.operations, "/stalls")["iterations"]

    def stalled_five_times():
        freeze_while_busy(node)
        return metric(node, "roundhouse_loop_stalls_total") >= before + 5

    wait_until("five stalls", stalled_five_times, 60)
    short = metric(node, 'roundhouse_loop_iteration_seconds_bucket{le="0.05"}')
    assert metric(node, "roundhouse_loop_iteration_seconds_count") >= short + 5
    records = get_json(node.operations, "/stalls")["longest"]
    assert next(r["microseconds"] for r in records if r["iteration"] > mark) > 50_000
    lines = wait_until("a log line", lambda: [
        json.loads(line) for line in node.log.read_text().splitlines() if "loop stalled" in line])
    assert len(lines) <= 1 + (time.monotonic() - began) // 10
    assert lines[0]["longestMilliseconds"] >= 50


def numbered(count):
    return [f"{number:x}" for number in range(count)]


@pytest.mark.parametrize("method, path, body, said", [
    ("POST", "/sign-in", {"login": "a", "password": "b", "x": [0] * 5000}, "4096 JSON values"),
    ("POST", "/projects/{project}/pools", {"name": "p", "only": {"tags": numbered(20_000)}},
     "4096 JSON values"),
    ("POST", "/projects/{project}/pools", {"name": "p", "only": {"tags": numbered(65)}},
     "more than 64"),
    ("POST", "/projects/{project}/pools", {"name": "p", "only": {"agents": ["1"] * 1001}},
     "1001 elements"),
    ("PUT", "/projects/{project}/members",
     [{"agent": "1", "permissions": [], "tags": numbered(20_000)}], "more than 64"),
    ("PUT", "/projects/{project}/members", [{"agent": "1", "permissions": []}] * 1001,
     "1001 elements"),
    ("POST", "/projects/{project}/what-if",
     {"from": "2020-01-01T00:00:00Z", "changes": {"agents": [{"agent": "1"}] * 1001}},
     "1001 elements"),
    ("PUT", "/projects/{project}/desk", {"tags": numbered(65)}, "65 elements"),
    ("PUT", "/projects/{project}/desk",
     {"cannedReplies": [{"name": name, "text": "t"} for name in numbered(101)]}, "101 elements"),
    ("PUT", "/projects/{project}", {"hours": {
        "zone": "UTC", "week": [{"day": "mon", "from": "09:00", "to": "10:00"}] * 101}},
     "101 elements"),
    ("POST", "/projects/{project}/webhook", {"url": "https://example.org/" + "u" * 1005},
     "1024 bytes"),
    ("POST", "/sessions/{session}/tags", {"remove": numbered(81)}, "81 elements"),
    ("POST", "/sessions/{session}/notes", {"text": "n" * 4097}, "4096 bytes"),
    ("POST", "/sessions/{session}/remarks", {"text": "r" * 4097}, "4096 bytes"),
], ids=lambda value: value if isinstance(value, str) else "")
def test_an_oversized_field_is_refused_with_its_limit(desk, method, path, body, said):
    user = new_user()
    desk.write(user, "Hello")
    target = path.format(project=desk.id, session=desk.session_of(user)["id"])
    caller = desk.browser("Ana") if path.startswith("/sessions") else desk.admin
    refused = caller.attempt(method, f"/api/v1{target}", body)
    assert refused.status == 422 and said in refused.json()["detail"]


def test_punctuation_in_a_string_does_not_count_as_values(desk):
    text = '\\",[{' * 800
    body = dict.fromkeys(["welcome", "privacyNotice", "outOfHours"], text)
    assert desk.admin.put(f"/api/v1/projects/{desk.id}/desk", body)["welcome"] == text


def test_make_limits_has_a_case_for_every_operation():
    listed = subprocess.run(
        [sys.executable, "-c", "import limits; print(limits.uncovered())"],
        cwd=ROOT / "Tests" / "Benchmarks", capture_output=True, text=True, check=True)
    assert listed.stdout == "[]\n"
