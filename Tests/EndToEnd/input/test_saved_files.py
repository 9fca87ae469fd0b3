"""Files as editors save them: the node configuration, keys, passwords, tokens and imports."""

import codecs
import json
import os
import subprocess

import pytest
from driver.api import Api, request
from driver.processes import binary

SAVED = {
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "cr": lambda text: text.replace("\n", "\r").encode(),
    "bom": lambda text: codecs.BOM_UTF8 + text.replace("\n", "\r\n").encode(),
    "utf-16": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
    "utf-16-be": lambda text: codecs.BOM_UTF16_BE + text.encode("utf-16-be"),
    "padded": lambda text: ("\n \t" + text.replace("\n", " \u00a0\n") + "\n\n").encode(),
}


def run(*words, code=0, stdin=b"", **environment):
    clean = {key: value for key, value in os.environ.items() if not key.startswith("ROUNDHOUSE_")}
    done = subprocess.run([binary("roundhouse"), *map(str, words)], env={**clean, **environment},
                          input=stdin, capture_output=True, timeout=60, check=False)
    assert done.returncode == code, (words, done.stdout, done.stderr)
    return (done.stdout + done.stderr).decode()


def sign_in(node, password):
    body = {"login": "admin", "password": password}
    return Api(node.url).attempt("POST", "/api/v1/sign-in", body).status


@pytest.fixture(scope="module")
def windows(module_cluster):
    """A node whose files were all saved on Windows."""
    cluster = module_cluster(nodes=1, start=False, changes={
        "public": {"url": " HTTPS://Desk.example:443/ "}, "limits": {"signInsPerMinute": 1000}})
    node = cluster[1]
    (cluster.directory / "admin.password").write_bytes(SAVED["bom"]("my пароль 1 \n"))
    key = cluster.directory / "cluster.key"
    key.write_bytes(SAVED["utf-16"](key.read_text()))
    node.url = f"http://{json.loads(node.path.read_text())['public']['listen']}"
    node.path.write_bytes(SAVED["utf-16"](node.path.read_text()))
    cluster.start()
    return node


def as_admin(node, *words, **options):
    return run(*words, ROUNDHOUSE_URL=node.url, ROUNDHOUSE_LOGIN="admin",
               ROUNDHOUSE_PASSWORD="my пароль 1", **options)


@pytest.mark.parametrize("form", SAVED)
def test_every_file_is_read_as_it_was_saved(windows, form, tmp_path):
    file = tmp_path / "file"
    file.write_bytes(SAVED[form](windows.path.read_text("utf-16")))
    assert "valid; node 1" in run("config", "check", file)
    password = SAVED[form]("my пароль 1\n")
    words = ("agent", "list", "--url", windows.url, "--login", "Admin ", "--password-file", "-")
    assert "admin" in run(*words, stdin=password)
    document = {"roundhouse": 1, "agents": [{"login": "ирина", "name": "Ирина"}]}
    file.write_bytes(SAVED[form](json.dumps(document, indent=2, ensure_ascii=False)))
    assert "agent ирина: created" in as_admin(windows, "import", file, "--dry-run")


@pytest.mark.parametrize(("content", "expected"), [
    (b'{\n"cluster": "caf\xe9"}', "line 2: is not valid UTF-8 or UTF-16 text; save the file as"),
    ("{}".encode("utf-16") + b"\n", "line 1: is not valid UTF-8 or UTF-16 text"),
    *(("{}".encode(name), "line 1: has zero bytes, so it is binary, UTF-32, or UTF-16 without a")
      for name in ("utf-16-le", "utf-16-be", "utf-32")),
    (b'{\r\n"node": 1,\r\n}', "line 3: is not valid JSON; remove the comma"),
    (b'{\n// one\n"node": 1}', "line 2: is not valid JSON; remove the comment"),
    ("{\n“node”: 1}".encode(), "line 2: is not valid JSON; use straight double quotes"),
    (b'{"node": 1,\n"node": 2}', "line 2: $.node: is set twice"),
    (b'{\n\n"clusterkeyfile": "k"}',
     "line 3: $.clusterkeyfile: is not a known setting; did you mean clusterKeyFile?"),
    (b'{"clusterKeyFile": null}', "line 1: $.clusterKeyFile: is missing"),
    (b"```json\n{}\n```", "line 1: is not valid JSON; remove the Markdown code fence"),
    (b"", "line 1: is not valid JSON; the file is empty"),
])
def test_a_refused_file_is_named_with_line_and_fix(tmp_path, content, expected):
    file = tmp_path / "node.json"
    file.write_bytes(content)
    assert f"{file}: {expected}" in run("config", "check", file, code=os.EX_CONFIG)


def test_the_public_url_is_the_origin_that_browsers_send(windows):
    body = json.dumps({"login": "admin", "password": "my пароль 1"}).encode()
    for origin, status in (("https://desk.example", 200), ("https://desk.example:444", 403)):
        headers = {"Origin": origin, "Content-Type": "application/json"}
        assert request(windows.url, "POST", "/api/v1/sign-in", headers, body).status == status
    as_admin(windows, "project", "create", "Shop", "t.me/shop_bot")
    link = as_admin(windows, "link", "create", "Shop_Bot", "Flyer", "--code", "flyer")
    assert link == "https://desk.example/flyer\n"


@pytest.mark.parametrize("url", ["desk.example", "https://desk,example", "https://a@desk.example"])
def test_an_unusable_public_url_is_refused(windows, tmp_path, url):
    configuration = json.loads(windows.path.read_text("utf-16"))
    configuration["public"]["url"] = url
    file = tmp_path / "node.json"
    file.write_text(json.dumps(configuration))
    assert "$.public.url: must be an http" in run("config", "check", file, code=os.EX_CONFIG)


@pytest.mark.parametrize("content", ["\ufeffold secret\n", "old secret\r\n", "old secret \n"])
def test_a_password_that_the_first_release_took_from_a_file_still_works(new_cluster, content):
    cluster = new_cluster(nodes=1)
    node, admin = cluster[1], Api(cluster[1].url)
    me = admin.sign_in("admin", cluster.admin_password)
    stored = content if content.endswith("\r\n") else content[:-1]
    admin.put(f"/api/v1/agents/{me['id']}", {"password": stored})
    file = cluster.directory / "admin.password"
    file.write_bytes(content.encode())
    assert [sign_in(node, each) for each in (stored, "old secret", "old secre")] == [200, 200, 401]
    words = ("agent", "list", "--url", node.url, "--login", "admin", "--password-file")
    run(*words, file)
    if not content.endswith("\r\n"):
        run(*words, file.rename(file.with_name("moved")))
