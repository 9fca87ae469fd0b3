"""A bot has one project and a link code has one link, however they are spelled."""

import concurrent.futures
import itertools
import json
import subprocess

import pytest
from driver.api import request
from driver.processes import binary
from held_levels import outcome, signed_in, start_signed_in
from make_fixture import FIXTURES, cluster_over

NUMBERS = itertools.count(1000)
TAKEN = "already_exists"


def token(bot, secret="A"):
    return f"{bot}:{secret * 35}"


def project(admin, **fields):
    bot = next(NUMBERS)
    body = {"name": "P", "botUsername": f"Shop{bot}_bot", "token": token(bot), **fields}
    return bot, admin.post("/api/v1/projects", body)["id"]


def run(cluster, *words):
    return subprocess.run(
        [binary("roundhouse"), *map(str, words)], capture_output=True, text=True, timeout=60,
        check=False, env={"ROUNDHOUSE_URL": cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
                          "ROUNDHOUSE_PASSWORD": cluster.admin_password})


@pytest.fixture(scope="module")
def newest(module_cluster):
    return start_signed_in(module_cluster, nodes=3)


@pytest.fixture
def admin(newest):
    return newest[1]


def test_a_bot_has_one_project_until_that_is_deleted(admin):
    bot, first = project(admin)
    _, other = project(admin, token=None)
    twins = [{"botUsername": name} for name in (
        f"shop{bot}_bot", f"@SHOP{bot}_BOT", f"https://t.me/shop{bot}_Bot")]
    twins += [{"botUsername": f"alias{bot}_bot", "token": each}
              for each in (token(bot), token(bot, "B"), f" bot{token(bot)}\n")]
    for step in ("restore", "archive"):
        admin.post(f"/api/v1/projects/{first}/{step}")
        for twin in twins:
            body = {"name": "Twin", **twin}
            assert outcome(admin, "POST", "/projects", body) == TAKEN, twin
            assert outcome(admin, "PUT", f"/projects/{other}", twin) == TAKEN, twin
            assert outcome(
                admin, "POST", "/dry-run?method=POST&path=/api/v1/projects", body) == TAKEN
    own = {"botUsername": f"SHOP{bot}_bot", "token": token(bot, "C")}
    assert outcome(admin, "PUT", f"/projects/{first}", own) == 200
    assert outcome(admin, "DELETE", f"/projects/{first}?confirm=true") == 204
    assert outcome(admin, "PUT", f"/projects/{other}", own) == 200


def test_a_retry_is_not_taken_for_a_second_project(admin):
    body = {"name": "P", "botUsername": "retried_bot", "token": token(7)}
    made = [admin.send("POST", "/api/v1/projects", body, {"Idempotency-Key": "p"}).json()["id"]
            for _ in range(2)]
    assert made[0] == made[1]


def test_a_code_cannot_take_the_urls_of_another_link(admin):
    (bot, first), (_, second) = project(admin), project(admin)

    def create(code, owner):
        return outcome(admin, "POST", "/links", {"code": code, "name": "L", "project": owner})

    link, other = (
        admin.post("/api/v1/links", {"code": code, "name": "L", "project": owner})["id"]
        for code, owner in (("spring", first), ("autumn", second)))
    assert create("Spring", first) == TAKEN
    for code in ("SPRING", "spring-", "Spring_"):
        assert create(code, second) == TAKEN
        assert outcome(admin, "PUT", f"/links/{other}", {"code": code}) == TAKEN
        assert f"/Shop{bot}_bot?" in request(admin.url, "GET", f"/{code}").headers["Location"]
    assert outcome(admin, "PUT", f"/links/{link}", {"code": "Spring"}) == 200
    admin.post(f"/api/v1/links/{link}/archive")
    assert create("spring", second) == TAKEN
    assert outcome(admin, "DELETE", f"/links/{link}?confirm=true") == 204
    assert (create("spring", second), create("Spring", first)) == (TAKEN, 201)


def test_of_concurrent_requests_at_different_nodes_one_succeeds(newest):
    cluster, admin = newest
    _, owner = project(admin)
    apis = [admin.at(node.url) for node in cluster.nodes]
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        for n in itertools.islice(NUMBERS, 4):
            names = [f"racer{n}", f"Racer{n}", f"RACER{n}"]
            for path, bodies in [
                    ("/projects", [{"botUsername": name} for name in names]),
                    ("/projects", [{"botUsername": f"{c}racer{n}", "token": token(n, c)}
                                   for c in "abc"]),
                    ("/links", [{"code": name, "project": owner} for name in names])]:
                results = pool.map(
                    outcome, apis, ["POST"] * 3, [path] * 3, [{"name": "R", **b} for b in bodies])
                assert sorted(map(str, results)) == ["201", TAKEN, TAKEN], bodies


@pytest.mark.parametrize("codes", [["SALE"], ["winter", "Winter"]])
def test_an_import_refuses_a_look_alike(newest, tmp_path, codes):
    cluster, admin = newest
    bot, owner = project(admin)
    admin.attempt("POST", "/api/v1/links", {"code": "sale", "name": "L", "project": owner})
    file = tmp_path / "import.json"
    file.write_text(json.dumps({"roundhouse": 1, "links": [
        {"code": code, "name": "L", "project": f"Shop{bot}_bot"} for code in codes]}))
    for options in (["--dry-run"], []):
        done = run(cluster, "import", file, *options)
        assert done.returncode != 0 and "only in case" in done.stderr, done
    assert not {link["code"] for link in admin.get("/api/v1/links")["items"]} & set(codes)


def test_a_token_from_before_level_4_keeps_its_bot(new_cluster):
    cluster = cluster_over(FIXTURES / "level-3", new_cluster)
    cluster.start()
    admin = signed_in(cluster)
    # The bot of the first desk that the fixture's recording made.
    bot = 700_000_001
    twin = {"name": "Twin", "botUsername": "other_bot", "token": token(bot, "B")}
    assert outcome(admin, "POST", "/projects", twin) == TAKEN
