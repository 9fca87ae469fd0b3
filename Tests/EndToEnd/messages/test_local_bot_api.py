"""Files of a self-hosted Bot API server are read from one directory."""

import base64
import http.client
import os
import pathlib
import subprocess

import pytest
from desk import Desk, new_user
from driver.api import request
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.processes import binary
from driver.standin import StandIn
from driver.waiting import free_ports
from test_agent_files import headers_of
from test_edits import ALL
from test_files import PNG, fetch, sends

CONTAINER = "/var/lib/telegram-bot-api"


def local_standin(directory, reported=None):
    standin = StandIn(free_ports(1)[0], directory.parent / "standin.log")
    standin.command += ["--local", str(directory), *(["--local-as", reported] if reported else [])]
    return standin


def desk_of(make_cluster, standin, **settings):
    cluster = make_cluster(1, telegram=standin.url, changes={"telegram": settings})
    desk = Desk(cluster, standin, ["Ana"], permissions=ALL)
    desk.admin.post(f"/api/v1/projects/{desk.id}/webhook", {"url": cluster[1].url})
    return desk


@pytest.fixture(scope="module")
def desk(module_cluster, tmp_path_factory):
    """The server sees the directory under another path."""
    directory = tmp_path_factory.mktemp("local") / "files"
    with local_standin(directory, CONTAINER) as standin:
        directory.mkdir()
        desk = desk_of(
            module_cluster, standin, filesDirectory=str(directory), serverFilesDirectory=CONTAINER)
        desk.directory = directory
        yield desk


def assert_refused(desk, message, phrase):
    refused = fetch(desk, *message)
    assert refused.status == 502 and phrase in refused.json()["detail"], refused.body
    desk.cluster.settle()
    assert desk.token.split(":")[1] not in refused.body.decode() + desk.cluster[1].log.read_text()


def test_a_photo_is_read_from_the_directory(desk):
    answer = fetch(desk, *sends(desk, new_user(), kind="photo", bytes=PNG))
    assert (answer.status, answer.headers["Content-Type"], answer.body) == (200, "image/png", PNG)
    assert desk.browser("Ana").get("/api/v1/me")["hasLocalFiles"] is True


def test_a_large_file_takes_little_memory(desk):
    def peak():
        status = pathlib.Path(f"/proc/{desk.cluster[1].pid()}/status").read_text()
        return int(status.split("VmHWM:")[1].split()[0]) << 10

    start, size = os.urandom(300_000), (200 << 20) + 1
    session, item = sends(desk, new_user(), kind="document", bytes=start, size=size)
    before = peak()
    connection = http.client.HTTPConnection(desk.cluster[1].public, timeout=20)
    connection.request(
        "GET", f"/api/v1/sessions/{session}/messages/{item['ordinal']}/file",
        headers=headers_of(desk))
    response = connection.getresponse()
    assert response.headers["Content-Length"] == str(size) and response.read(len(start)) == start
    assert sum(map(len, iter(lambda: response.read(1 << 20), b""))) == size - len(start)
    assert peak() - before < 32 << 20


def test_links_and_special_files_are_refused(desk, tmp_path):
    message = sends(desk, new_user(), kind="voice", bytes=b"voice")
    assert fetch(desk, *message).body == b"voice"
    [file] = desk.directory.glob("*/voices/*")
    outside = tmp_path / file.name
    outside.write_text("outside")
    for make, remove in [(lambda: file.symlink_to(outside), file.unlink),
                         (lambda: os.mkfifo(file), file.unlink), (file.mkdir, file.rmdir)]:
        file.unlink(missing_ok=True)
        make()
        assert_refused(desk, message, "not a regular file")
        remove()
    file.parent.rmdir()
    file.parent.symlink_to(tmp_path)
    assert_refused(desk, message, "symbolic link")


@pytest.mark.parametrize("reported", ["files/../files2", "files2"])
def test_a_path_outside_the_directory_is_refused(new_cluster, tmp_path, reported):
    (tmp_path / "files").mkdir()
    with local_standin(tmp_path / "files2", f"{tmp_path}/{reported}") as standin:
        desk = desk_of(new_cluster, standin, filesDirectory=str(tmp_path / "files"))
        message = sends(desk, new_user(), kind="photo", bytes=PNG)
        assert_refused(desk, message, "outside telegram.filesDirectory")


def test_the_directory_itself_may_be_a_link(new_cluster, tmp_path):
    (tmp_path / "files").mkdir()
    (tmp_path / "link").symlink_to("files")
    with local_standin((tmp_path / "files").resolve()) as standin:
        desk = desk_of(new_cluster, standin, filesDirectory=f"{tmp_path}/link/")
        assert fetch(desk, *sends(desk, new_user(), kind="photo", bytes=PNG)).body == PNG


@pytest.mark.parametrize("option", ["--local", "--dir"])
def test_a_bot_program_gets_its_own_bots_files(new_cluster, tmp_path, option):
    directory, content = tmp_path / "files", os.urandom(700_000)
    standin = StandIn(free_ports(1)[0], tmp_path / "standin.log")
    standin.command += [option, str(directory)]
    with standin:
        directory.mkdir()
        desk = desk_of(new_cluster, standin, filesDirectory=str(directory))
        desk.admin.put(f"/api/v1/projects/{desk.id}", {"botProgram": {"enabled": True}})
        url = desk.cluster[1].url
        program = BotApi(url + PROGRAM_PATH, desk.token)
        standin.customer_acts(
            desk.bot, new_user(), "send", kind="document", bytes=base64.b64encode(content).decode())
        [update] = program.poll(timeout=20)
        file_id = update["message"]["document"]["file_id"]
        path = program.call("getFile", file_id=file_id)["file_path"]

        def download(path, **headers):
            return request(url, "GET", f"{PROGRAM_PATH}/file/bot{desk.token}/{path}", headers)

        assert download(path).body == content
        part = download(path, Range="bytes=10-19")
        assert (part.status, part.body) == (206, content[10:20])
        others = directory / "2:other" / "documents" / "a"
        others.parent.mkdir(parents=True)
        for file in (others, directory / desk.token / "td.binlog"):
            file.write_text("private")
            assert download(file).status == 404
        assert download("td.binlog").status == 404


def test_without_the_setting_the_error_names_it(new_cluster, tmp_path):
    with local_standin(tmp_path / "files") as standin:
        desk = desk_of(new_cluster, standin)
        message = sends(desk, new_user(), kind="photo", bytes=PNG)
        assert_refused(desk, message, "set telegram.filesDirectory")


def test_without_local_mode_files_are_read_from_the_bots_directory(new_cluster, tmp_path):
    written, read = tmp_path / "written", tmp_path / "read"
    read.mkdir()
    standin = StandIn(free_ports(1)[0], tmp_path / "standin.log")
    standin.command += ["--dir", str(written)]
    with standin:
        desk = desk_of(
            new_cluster, standin, filesDirectory=str(read), serverFilesDirectory=CONTAINER)
        message = sends(desk, new_user(), kind="voice", bytes=b"voice")
        assert_refused(desk, message, "No such file")
        folder = (written / desk.token).rename(read / desk.token)
        assert fetch(desk, *message).body == b"voice"
        folder = folder.rename(read / desk.token.replace(":", "~"))
        assert fetch(desk, *message).body == b"voice"
        folder.symlink_to(folder.rename(tmp_path / "outside"))
        assert_refused(desk, message, "symbolic link")
        desk = desk_of(new_cluster, standin)
        message = sends(desk, new_user(), kind="voice", bytes=b"voice")
        assert_refused(desk, message, "set telegram.filesDirectory")


def test_a_file_that_is_not_in_the_directory_is_downloaded(new_cluster, tmp_path):
    with StandIn(free_ports(1)[0], tmp_path / "standin.log") as standin:
        desk = desk_of(new_cluster, standin, filesDirectory=str(tmp_path))
        assert fetch(desk, *sends(desk, new_user(), kind="photo", bytes=PNG)).body == PNG


@pytest.mark.parametrize("settings, phrase", [
    ({"filesDirectory": "missing"}, "filesDirectory: cannot read"),
    ({"filesDirectory": "node1.json"}, "Not a directory"),
    ({"serverFilesDirectory": CONTAINER}, "filesDirectory: is missing"),
    ({"filesDirectory": ".", "serverFilesDirectory": "files"}, "must be an absolute path"),
])
def test_config_check_covers_the_directories(new_cluster, settings, phrase):
    node = new_cluster(1, start=False, changes={"telegram": settings})[1]
    done = subprocess.run(
        [binary("roundhouse"), "config", "check", node.path], capture_output=True, text=True,
        timeout=20, check=False)
    assert done.returncode == os.EX_CONFIG and phrase in done.stderr
