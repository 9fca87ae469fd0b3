"""A node serves the manual of its own version, and nothing else from its disk."""

import subprocess

import pytest
from driver.api import request
from driver.processes import binary
from driver.seeding import administrator
from driver.waiting import wait_until


@pytest.fixture
def site(tmp_path):
    (tmp_path / "site" / "guides").mkdir(parents=True)
    (tmp_path / "site" / "guides" / "index.html").write_text("<h1>Guides</h1>")
    (tmp_path / "site" / ".hidden.txt").write_text("private")
    (tmp_path / "outside.txt").write_text("private")
    return tmp_path / "site"


def test_the_site_is_served_only_while_it_has_the_nodes_version(new_cluster, site):
    cluster = new_cluster(nodes=1, changes={"manualDirectory": str(site)})
    admin = administrator(cluster[1].url, cluster.admin_password)

    def get(path, **headers):
        return request(admin.url, "GET", f"/assets/manual{path}", headers)

    assert "manual" not in admin.get("/api/v1/me") and get("/guides/").status == 404
    version = subprocess.check_output([binary("roundhouse"), "version"], text=True).split()[1]
    (site / "version.txt").write_text(version + "\n")
    assert wait_until("the site is found", lambda: admin.get("/api/v1/me").get("manual")) == (
        "/assets/manual/")

    page = get("/guides/")
    assert (page.body, page.headers.get_content_type()) == (b"<h1>Guides</h1>", "text/html")
    assert "script-src 'self';" in page.headers["Content-Security-Policy"]
    assert get("/guides/", **{"If-None-Match": page.headers["ETag"]}).status == 304
    assert get("/guides").headers["Location"] == "/assets/manual/guides/"
    for path in ("/missing/", "/.hidden.txt", "/../outside.txt", "/%2e%2e/outside.txt",
                 "/guides%2f..%2f..%2foutside.txt", "/version.txt%00.txt"):
        assert get(path).status == 404, path

    (site / "version.txt").write_text("9.9.9\n")
    wait_until("another version is not served", lambda: get("/guides/").status == 404)
    assert "manual" not in admin.get("/api/v1/me")
    cluster.settle()
    assert cluster[1].log.read_text().count("the manual of this version is missing") == 2
