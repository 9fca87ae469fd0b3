"""Company sign-in across nodes, failovers, key rotations and restores, and what nodes store."""

import contextlib
import secrets
import shutil
import signal
import subprocess
import threading

import pytest
from company import CHECK_SECONDS, Company, is_signed_in, refusal
from driver.configuration import write_secret
from driver.waiting import wait_until
from held_levels import outcome
from markers import assert_removed, back_up, in_backups, new_marker, on_disk, search
from node_control import follower, lose_leader, restart, start_nodes
from setup_folders import roundhouse


@pytest.fixture
def three(new_cluster):
    with Company(new_cluster, nodes=3) as company:
        yield company


def test_a_sign_in_ends_on_another_node_after_the_leader_is_lost(three):
    cluster = three.cluster
    assert sorted(three.settings()["redirectUris"]) == sorted(three.provider.redirect_uris)
    browser = three.browser(cluster.wait_leader().number)
    returned = browser.begin(three.person())
    leader = lose_leader(cluster)
    copy = three.browser(leader.number, browser.cookie)
    three.provider.faults.accepts_replays = True
    browser.url = follower(cluster).url
    browser.finish(returned)
    assert is_signed_in(browser.at(leader.url))
    assert refusal(copy.finish, returned)["code"] == "sso_expired"


def test_a_sign_in_can_be_finished_once_the_quorum_is_back(three):
    cluster, browser = three.cluster, three.browser()
    returned = browser.begin(three.person())
    for number in (2, 3):
        cluster[number].kill()
    cluster.advance(10)
    assert refusal(browser.finish, returned)["status"] == 503
    restart(cluster, 2)
    assert browser.finish(returned)["agent"]


def test_a_new_leader_checks_with_the_tokens_that_the_old_one_stored(three):
    cluster, requests = three.cluster, three.provider.requests
    ana, wei = three.employee(), three.employee()
    three.admin.url = ana.url = wei.url = follower(cluster).url

    def first_check(condition):
        requests.clear()
        cluster.advance_until("a check begins", lambda: requests)
        three.wait_checked("the check ends", condition)

    first_check(lambda: ana.person.refreshes and wei.person.refreshes)
    assert requests.count("/token") == 2, "only the leader checks"
    ana.person.is_enabled = False
    lose_leader(cluster)
    first_check(lambda: wei.person.refreshes == 2 and not is_signed_in(ana))
    assert is_signed_in(wei)


def test_a_stopping_node_stores_the_token_of_a_check_in_progress(own, monkeypatch):
    ana, node, respond = own.employee(), own.cluster[1], own.provider.respond
    released = threading.Event()

    def respond_late(target, authorization, form):
        response = respond(target, authorization, form)
        if "refresh_token" in form:
            released.wait(30)
        return response

    monkeypatch.setattr(own.provider, "respond", respond_late)
    own.cluster.advance(CHECK_SECONDS + 1, step=CHECK_SECONDS + 1)
    wait_until("the provider replaces the token", lambda: ana.person.refreshes)
    node.signal(signal.SIGTERM)
    # A node that does not wait for the response exits in this time.
    with contextlib.suppress(subprocess.TimeoutExpired):
        node.child.wait(1)
    released.set()
    assert node.child.wait(15) == 0
    start_nodes(own.cluster)
    own.check("the next check", lambda: ana.person.refreshes == 2 or not is_signed_in(ana))
    assert is_signed_in(ana)


def rotate_key(node):
    file = node.path.with_name("cluster.key")
    write_secret(file, f"{file.read_text().split()[-1]}\n{secrets.token_hex(32)}")
    before = node.log.read_text().count("reloaded")
    node.signal(signal.SIGHUP)
    wait_until("the node reloads", lambda: node.log.read_text().count("reloaded") > before)
    roundhouse("key", "rotate", "--config", node.path)


def test_attempts_the_secret_and_refresh_tokens_survive_key_rotations(own):
    ana, browser = own.employee(), own.browser()
    returned = browser.begin(ana.person)
    rotate_key(own.cluster[1])
    browser.finish(returned)
    # Four keys are kept, so only a secret that was encrypted again outlasts five more.
    for _ in range(5):
        rotate_key(own.cluster[1])
    own.check_passes(ana)


def restore(company, backup, *options):
    node = company.cluster[1]
    node.kill()
    shutil.rmtree(node.data)
    roundhouse("restore", backup, "--config", node.path, *options)
    start_nodes(company.cluster)
    company.admin.seen.index = 0


@pytest.mark.parametrize("keeps_tokens", [False, True])
def test_a_restore_keeps_the_settings_and_links(own, keeps_tokens):
    own.provider.faults.keeps_refresh_tokens = keeps_tokens
    ana, node = own.employee(), own.cluster[1]
    settings = own.change(passwords=False, emergencyAdmins=[own.admin.id])
    own.cluster.settle()
    backup = back_up(node)
    own.check_passes(ana)
    restore(own, backup, "--force-new-cluster")
    assert own.settings() == settings
    if keeps_tokens:
        own.check_passes(ana)
    else:
        own.check("the used token is refused", lambda: not is_signed_in(ana))
    assert own.employee(ana.person).id == ana.id


def test_accounts_are_unchecked_once_a_lost_key_is_replaced(own):
    ana, node = own.employee(), own.cluster[1]
    own.cluster.settle()
    backup = back_up(node)
    write_secret(node.path.with_name("cluster.key"), secrets.token_hex(32))
    restore(own, backup, "--force-new-cluster", "--adopt-key")
    own.check("the secret is unreadable", lambda: own.settings()["checkFailure"])
    assert own.settings()["unchecked"] == 0, "a node with a wrong key must discard nothing"
    own.change(proof=own.admin.test_provider()["proof"])
    own.check("Ana is unchecked", lambda: own.account(ana)["sso"]["status"] == "unchecked")
    wait_until("the alert ends", lambda: not own.settings()["checkFailure"])
    assert is_signed_in(ana)
    own.check_signs_out(own.employee(ana.person))


def test_a_rehearsal_does_not_use_up_the_refresh_tokens(own):
    own.employee()
    own.cluster.settle()
    restore(own, back_up(own.cluster[1]), "--rehearsal")
    own.provider.requests.clear()
    assert "rehearsal" in own.check("a failure", lambda: own.settings()["checkFailure"])["detail"]
    assert "rehearsal" in refusal(own.employee)["detail"]
    assert own.provider.requests == []


def test_no_token_or_secret_is_in_a_log_a_data_file_or_a_backup(own):
    ana, provider, cluster = own.employee(), own.provider, own.cluster
    own.check_passes(ana)
    # Some providers quote the token that they refuse.
    provider.faults.responses = {"/token": (400, {
        "error": "invalid_grant", "error_description": f"Unknown: {provider.issued[-1]}"}, {})}
    own.check_signs_out(ana)
    provider.faults.responses = {}
    own.employee()
    own.browser().attempt("GET", f"/api/v1/sign-in/sso/callback?code={provider.issued[0]}")
    cluster.settle()
    assert on_disk(cluster, {"subject": ana.person.subject})
    markers = {each: each for each in (*provider.issued, provider.client_secret[:24])}
    assert not on_disk(cluster, markers) | in_backups(cluster, markers)
    assert not search([cluster[1].log], markers)


@pytest.mark.parametrize("removal", ["unlink", "replace", "delete"])
def test_the_email_address_of_a_removed_link_leaves_every_file(new_cluster, removal):
    with Company(new_cluster, limits={"erasureMinutes": 0}) as own:
        markers = {"email": new_marker()}
        ana = own.employee(own.person(email=f"{markers['email']}@acme.example"))
        own.cluster.settle()
        assert on_disk(own.cluster, markers)
        path = f"/agents/{ana.id}"
        if removal == "unlink":
            assert outcome(own.admin, "DELETE", f"{path}/sso") == 204
        elif removal == "replace":
            own.browser().enter(own.person(), invitation=own.invite(ana))
        else:
            assert outcome(own.admin, "POST", f"{path}/archive", {}) == 200
            assert outcome(own.admin, "DELETE", f"{path}?confirm=true") == 204
        assert_removed(own.cluster, markers)
