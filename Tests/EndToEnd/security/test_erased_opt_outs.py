"""An opt-out from broadcasts outlives the customer's erasure, a key rotation and a restore."""

from collections.abc import Callable
from pathlib import Path

import pytest
from archives import Archive
from clusters import LocalCluster
from driver.api import request
from driver.configuration import write_secret
from markers import back_up, user_bytes
from setup_folders import roundhouse


@pytest.fixture
def archive(new_cluster: Callable[..., LocalCluster], tmp_path: Path) -> Archive:
    return Archive(new_cluster, tmp_path / "backups")


def stop_and_erase(archive: Archive, user: int) -> None:
    archive.desk.write(user, "/stop")
    archive.admin.send("DELETE", f"{archive.project}/customers/{user}")
    wait_erased(archive)


def wait_erased(archive: Archive) -> None:
    archive.until("the erasures end", lambda: all(
        each["finishedAt"] for each in archive.admin.get(f"{archive.project}/erasures")["items"]))


def import_list(archive: Archive, *users: int) -> list[str | None]:
    """Imports customers, and returns who has unsubscribed each."""
    file = "telegramId,name\n" + "".join(f"{user},Ida\n" for user in users)
    headers = {**archive.admin.browser_headers(), "Content-Type": "text/csv"}
    path = f"{archive.project}/customers"
    assert request(archive.admin.url, "POST", f"{path}/import", headers, file).status == 200
    return [archive.admin.get(f"{path}/{user}/subscription")["unsubscribedBy"] for user in users]


def rotate_key(archive: Archive) -> None:
    file, new = Path(archive.node.configuration["clusterKeyFile"]), roundhouse("key", "new").stdout
    write_secret(file, f"{file.read_text().strip()}\n{new.strip()}")
    archive.node.stop()
    archive.cluster.start()
    roundhouse("key", "rotate", "--config", archive.node.path)
    archive.node.stop()
    write_secret(file, new.strip())
    archive.cluster.start()


def test_an_erased_opt_out_gets_no_broadcast_after_a_rotation_and_an_import(
        archive: Archive) -> None:
    stopped, other = archive.served_customer(), archive.served_customer()
    stop_and_erase(archive, stopped)
    for method in ("GET", "DELETE"):
        assert archive.admin.attempt(method, f"{archive.project}/customers/{stopped}").status == 404
    assert user_bytes(stopped) not in back_up(archive.node).read_bytes()

    rotate_key(archive)
    assert import_list(archive, stopped, other) == ["customer", None]
    archive.until("both are listed",
                  lambda: archive.admin.get(f"{archive.project}/customers")["total"] == 2)
    file = archive.admin.send("GET", f"{archive.project}/customers?format=csv").body.decode()
    assert [line.split(",")[-1] for line in file.splitlines()[1:]] == [
        "true" if user == stopped else "false" for user in sorted([stopped, other])]

    broadcast = archive.admin.post(
        f"{archive.project}/broadcasts", {"name": "Sale", "audience": "all", "text": "Sale"})
    path = f"{archive.project}/broadcasts/{broadcast['id']}"
    archive.admin.post(f"{path}/start", {})
    archive.until("the broadcast ends", lambda: archive.admin.get(path)["state"] == "done")
    assert ["Sale" in archive.received(user) for user in (stopped, other)] == [False, True]


@pytest.mark.parametrize("has_key", [False, True])
def test_a_restore_keeps_the_opt_outs_of_erased_customers(archive: Archive, has_key: bool) -> None:
    early, known, subscribed = (archive.served_customer() for _ in range(3))
    if has_key:
        stop_and_erase(archive, early)
    else:
        archive.desk.write(early, "/stop")
    target = archive.moment()
    new = archive.served_customer()
    for user in (known, new) if has_key else (early, known, new):
        stop_and_erase(archive, user)
    archive.flush()
    archive.restore(target)
    wait_erased(archive)
    assert import_list(archive, early, known, new, subscribed) == ["customer"] * 3 + [None]
