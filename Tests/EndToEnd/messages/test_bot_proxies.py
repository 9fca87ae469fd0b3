"""Bot API calls and file transfers through HTTP CONNECT and SOCKS5 proxies."""

import base64
import os
import socket
import subprocess
import urllib.parse

import pytest
from desk import Desk
from driver.processes import binary
from driver.standin import StandIn
from driver.waiting import free_ports, wait_until
from proxies import Proxy, SlowLink
from test_agent_files import arrived, sends, wait_delivery
from test_edits import ALL, answer, begin, item, path, received, sent

SCHEMES = ["http", "socks5"]
# tinyproxy's configuration file allows no punctuation in passwords.
PASSWORDS = {"http": "s3cretword", "socks5": "s3cret:@/% word"}


def secure_standin(directory, certificates, name):
    plain, port = free_ports(2)
    pair = (certificates / f"{name}.pem", certificates / f"{name}.key")
    standin = StandIn(plain, directory / "standin.log", secure=(port, *pair))
    standin.authority = f"localhost:{port}"
    return standin


@pytest.fixture(scope="module")
def standin(tmp_path_factory, certificates):
    with secure_standin(tmp_path_factory.mktemp("standin"), certificates, "good") as standin:
        yield standin


@pytest.fixture
def start(new_cluster, standin, certificates):
    """Starts one node with a `telegram.proxy` and an environment; gives its desk."""
    def start(proxy=None, environment=None, server=standin, **changes):
        cluster = new_cluster(
            1, start=False, telegram=f"https://{server.authority}", ca_file=certificates / "ca.pem",
            changes={"telegram": {"proxy": proxy}, "logLevel": "debug", **changes})
        cluster[1].environment.update(environment or {})
        cluster.start()
        # A new leader pauses for a second before it sends.
        cluster.advance(1)
        return Desk(cluster, server, ["Ana"], permissions=ALL)
    return start


def with_password(proxy, password):
    return proxy.url.replace("://", f"://ana:{urllib.parse.quote(password, safe='')}@")


def assert_retried(desk, *phrases):
    """A reply stays in the queue, and the log says why. Gives the customer."""
    user, session = begin(desk)
    ordinal = answer(desk, session, "Hello")
    line = wait_until("a retry", lambda: next(
        (line for line in desk.cluster[1].log.read_text().splitlines() if "be retried" in line),
        None))
    assert all(phrase in line for phrase in phrases), line
    assert item(desk, session, ordinal)["delivery"] in ("queued", "sending")
    assert received(desk, user) == []
    return user


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("source", ["configuration", "environment"])
def test_messages_and_files_use_the_proxy(start, standin, tmp_path, scheme, source):
    password = PASSWORDS[scheme]
    is_configured = source == "configuration"
    with Proxy(scheme, tmp_path, ("ana", password) if is_configured else None) as proxy:
        if is_configured:
            desk = start(
                with_password(proxy, password),
                {"HTTPS_PROXY": "http://127.0.0.1:1", "NO_PROXY": "*"})
        else:
            desk = start(environment={"HTTPS_PROXY": proxy.url})
        user, session = begin(desk)
        sent(desk, session, "Hello")
        desk.cluster.advance(1)
        whole = os.urandom(1 << 20)
        shown = wait_delivery(desk, session, sends(desk, session, whole), "sent")
        assert received(desk, user)[0] == "Hello" and arrived(desk, user)[1] == whole
        file = f"{path(session, shown['ordinal'])}/file"
        assert desk.browser("Ana").attempt("GET", file).body == whole
        # The proxy got the name, not an address.
        assert standin.authority in proxy.log.read_text()
    refused = desk.browser("Ana").attempt("GET", file)
    assert refused.status == 502 and proxy.url in refused.json()["detail"]
    desk.cluster.settle()
    told = desk.cluster[1].log.read_text() + refused.body.decode()
    assert "s3cret" not in told
    assert base64.b64encode(f"ana:{password}".encode()).decode() not in told


@pytest.mark.parametrize("scheme", SCHEMES)
def test_a_reply_waits_for_a_proxy_that_is_down(start, tmp_path, scheme):
    proxy = Proxy(scheme, tmp_path)
    desk = start(proxy.url)
    user = assert_retried(desk, proxy.url, "Connection refused")
    with proxy:
        desk.cluster.advance_until("the reply", lambda: received(desk, user) == ["Hello"], within=2)


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.parametrize("password, phrase", [(None, "requires a user"), ("s3cret2", "rejected")])
def test_refused_credentials_are_explained(start, tmp_path, scheme, password, phrase):
    with Proxy(scheme, tmp_path, ("ana", PASSWORDS[scheme])) as proxy:
        desk = start(with_password(proxy, password) if password else proxy.url)
        assert_retried(desk, proxy.url, phrase)
    desk.cluster.settle()
    assert "s3cret" not in desk.cluster[1].log.read_text()


@pytest.mark.parametrize("scheme", SCHEMES)
def test_replies_that_arrive_byte_by_byte(start, tmp_path, scheme):
    with Proxy(scheme, tmp_path, ("ana", "s3cret")) as proxy, SlowLink(proxy.port) as link:
        link.reply_piece_bytes, link.rate = 1, 2000
        desk = start(link.url.replace("http://", f"{scheme}://ana:s3cret@"))
        user, session = begin(desk)
        answer(desk, session, "Hello")
        wait_until("the reply", lambda: received(desk, user) == ["Hello"])


def test_a_proxy_of_the_other_kind_sends_nothing(start, tmp_path):
    with Proxy("socks5", tmp_path) as proxy:
        url = proxy.url.replace("socks5", "http")
        assert_retried(start(url), url, "no tunnel")


@pytest.mark.parametrize("scheme", SCHEMES)
def test_the_certificate_must_name_the_bot_api(start, tmp_path, certificates, scheme):
    with secure_standin(tmp_path, certificates, "other") as other, Proxy(scheme, tmp_path) as proxy:
        assert_retried(start(proxy.url, server=other), proxy.url, "certificate", "localhost")


def test_no_proxy_bypasses_the_proxy(start):
    desk = start(environment={"https_proxy": "127.0.0.1:1", "no_proxy": "localhost"})
    user, session = begin(desk)
    answer(desk, session, "Hello")
    wait_until("the reply", lambda: received(desk, user) == ["Hello"])


def test_outgoing_webhooks_do_not_use_the_proxy(start, tmp_path):
    with Proxy("http", tmp_path) as proxy, socket.create_server(("127.0.0.1", 0)) as receiver:
        desk = start(proxy.url, {"HTTPS_PROXY": proxy.url}, hooks={"allowPrivate": True})
        address = f"127.0.0.1:{receiver.getsockname()[1]}"
        hook = desk.admin.post(f"/api/v1/projects/{desk.id}/hooks", {
            "url": f"http://{address}/in", "events": ["link.clicked"]})
        desk.admin.post(f"/api/v1/hooks/{hook['id']}/ping", {})
        receiver.settimeout(20)
        with receiver.accept()[0] as connection:
            assert connection.recv(100).startswith(b"POST /in ")
        assert address not in proxy.log.read_text()


# `config check` connects to nothing, so these names are never looked up.

PROXY = {"HTTPS_PROXY": "http://ana:s3cret@proxy.invalid:3128"}


@pytest.fixture
def check(new_cluster):
    def check(environment, url="https://api.bots.invalid", proxy=None):
        node = new_cluster(1, start=False, telegram=url, changes={"telegram": {"proxy": proxy}})[1]
        done = subprocess.run(
            [binary("roundhouse"), "config", "check", node.path], capture_output=True, text=True,
            env={**os.environ, **environment}, timeout=20, check=False)
        assert "s3cret" not in done.stdout + done.stderr
        return done
    return check


@pytest.mark.parametrize("host, exceptions, is_direct", [
    ("api.bots.invalid", "*", True),
    ("api.bots.invalid", "a.invalid, BOTS.invalid", True),
    ("api.bots.invalid", "a.invalid .bots.invalid", True),
    ("api.bots.invalid", "*.bots.invalid", True),
    ("api.bots.invalid", "api.bots.invalid.:443", True),
    ("api.bots.invalid", "api.bots.invalid:8443,ots.invalid,,.,/", False),
    ("127.0.0.9", "127.0.0.8/29", True),
    ("127.0.0.9", "127.0.0.0/29,0.9,127.0.0.9/99,::/0", False),
    ("127.0.0.9:81", "127.0.0.9:81", True),
    ("[::1]", "0:0::1", True),
    ("[::1]:81", "[::1]:81", True),
    ("[::1]", "::/64", True),
])
def test_forms_of_no_proxy(check, host, exceptions, is_direct):
    done = check({**PROXY, "NO_PROXY": exceptions}, f"https://{host}")
    assert done.returncode == 0
    assert ("http://proxy.invalid:3128, set by HTTPS_PROXY" not in done.stderr) == is_direct


def test_which_setting_wins(check):
    assert "socks5://[::1]:1080, set by https_proxy" in check(
        {**PROXY, "https_proxy": " SOCKS5H://[::1]/ "}).stderr
    assert "set by HTTPS_PROXY" in check({**PROXY, "https_proxy": ""}).stderr
    assert "set by ALL_PROXY" in check({"ALL_PROXY": "socks5://proxy.invalid"}).stderr
    for done in (check(PROXY, proxy="none"), check(PROXY, url="http://bots.invalid")):
        assert done.returncode == 0 and "use the proxy" not in done.stderr


@pytest.mark.parametrize("url", [
    "https://ana:s3cret@proxy.invalid", "http://ana:s3cret@", "http://ana:s3cret%@proxy.invalid",
    "proxy.invalid:99999", "http://proxy.invalid/proxy.pac", f"socks5://a:{'x' * 256}@p.invalid"])
def test_an_invalid_proxy_is_reported_by_name(check, url):
    for done, code, name in [(check({}, proxy=url), os.EX_CONFIG, "$.telegram.proxy"),
                             (check({"HTTPS_PROXY": url}), 0, "HTTPS_PROXY")]:
        assert done.returncode == code and name in done.stderr
