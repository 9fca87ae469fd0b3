"""The console's files keep the rules that the browser's policy and the house set."""

import gzip
import re

import pytest
from asset_files import FILES as ASSETS
from asset_files import FOLDER, SCRIPTS, TEXT_FILES
from driver.api import request


def test_every_file_can_be_embedded_unchanged():
    # The build plugin puts each text file into a raw Swift string literal, which must be UTF-8
    # and cannot hold control characters, a carriage return, or its own delimiter or escape.
    unsafe = re.compile(r'[\x00-\x08\x0b-\x1f\x7f]|"""####|\\####')
    assert [path for path in TEXT_FILES if unsafe.search(path.read_bytes().decode())] == []


def test_every_reference_exists():
    for path in TEXT_FILES:
        for name in re.findall(r"""['"]/assets/([^'"$]+)['"]""", path.read_text()):
            assert FOLDER / name in ASSETS, f"{path.name} names {name}"


def test_the_policy_allows_nothing_but_own_files(office):
    policy = request(office.url, "GET", "/").headers["Content-Security-Policy"]
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy and "http" not in policy and "*" not in policy


def test_files_are_compressed_for_clients_that_accept_it(new_office, monkeypatch):
    monkeypatch.delenv("ROUNDHOUSE_CONSOLE_DIR", raising=False)
    office = new_office()

    def get(encoding, **headers):
        return request(
            office.url, "GET", "/assets/app.js", {"Accept-Encoding": encoding, **headers})

    plain, packed = get("gzip;q=0, br"), get("br, gzip")
    assert b"import " in plain.body and plain.body == gzip.decompress(packed.body)
    assert packed.headers["Content-Encoding"] == "gzip"
    assert get("gzip", **{"If-None-Match": packed.headers["ETag"]}).status == 304
    assert get("identity", **{"If-None-Match": packed.headers["ETag"]}).status == 200

    icon = request(office.url, "GET", "/assets/icons/app192.png", {"Accept-Encoding": "gzip"})
    assert icon.body == (FOLDER / "icons" / "app192.png").read_bytes()
    assert icon.headers["Content-Type"] == "image/png"


@pytest.mark.parametrize("path", SCRIPTS, ids=lambda path: path.name)
def test_text_never_becomes_markup(path):
    banned = r"innerHTML|outerHTML|insertAdjacentHTML|document\.write|eval\(|new Function"
    assert not re.search(banned, path.read_text())


@pytest.mark.parametrize("path", TEXT_FILES, ids=lambda path: path.name)
def test_lines_are_short_and_load_nothing_foreign(path):
    lines = path.read_text().splitlines()
    if path.suffix in (".js", ".css"):
        long = [number for number, line in enumerate(lines, 1) if len(line) > 100]
        assert long == []
    text = path.read_text()
    links = r"t\.me/|www\.openstreetmap\.org/"
    namespaces = r"www\.w3\.org/|schemas\.openxmlformats\.org\b"
    foreign = re.findall(rf"https?://(?!{links}|{namespaces})[a-z]", text)
    assert foreign == []
    assert not re.search(r"<[^>]+\sstyle=|<script(?![^>]*src=)|\son\w+=\"", text)
