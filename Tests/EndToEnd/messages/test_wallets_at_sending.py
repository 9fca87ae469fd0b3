"""The wallet rule checks the text that is really sent, at the time when it is sent."""

import pytest
from desk import Desk
from driver.bot_api import PROGRAM_PATH, BotApi
from driver.menus import end
from hurrying import hurry_until
from test_agent_files import sends
from test_broadcast_sending import Mailing
from test_edits import ALL, answer, begin, history, path, sent
from test_files import PNG
from test_wallets import TRON, moderation


@pytest.fixture(scope="module")
def cluster(module_cluster):
    return module_cluster(own_telegram=True)


@pytest.fixture
def desk(cluster):
    desk = Desk(cluster, cluster.standin, ["Ana"], permissions=ALL,
                project={"assignOffline": {"afterSeconds": 0}})
    desk.project = f"/api/v1/projects/{desk.id}"
    desk.standin.configure(desk.bot, rate_limited=False)
    yield desk
    desk.close()


def block(desk, *approved):
    desk.admin.put(moderation(desk), {
        "rules": [], "wallets": {"action": "block", "approved": list(approved)}})


def add_field(desk):
    desk.admin.put(f"{desk.project}/customer-schema", {
        "tags": [{"name": "buyer"}], "fields": [{"key": "rest", "label": "Rest", "type": "text"}]})


def blocked(desk, session, count=1):
    def find():
        items = desk.admin.history(session["id"])
        found = [each for each in items if each.get("failureCode") == "walletBlocked"]
        return len(found) == count and found
    return hurry_until(desk, f"{count} blocked messages", find)


def copies(desk, user):
    """How often the bot has sent the address."""
    chat = desk.standin.chat(desk.bot, user)
    return sum(TRON in str(each) for each in chat if each["from"] == "bot")


def hold(desk):
    """Makes the bot's next message, and those behind it, wait in the outbox."""
    desk.standin.post(f"/standin/bots/{desk.bot}/faults", {
        "method": "sendMessage", "effect": "fail", "count": 1, "code": 429,
        "description": "Too Many Requests", "retry_after": 3})


def test_queued_replies_edits_and_captions_obey_a_newer_rule(desk):
    user, session = begin(desk)
    first = sent(desk, session, "Hello")
    hold(desk)
    answer(desk, session, "Wait")
    answer(desk, session, TRON)
    desk.browser("Ana").put(path(session, first), {"text": TRON})
    sends(desk, session, PNG, kind="photo", caption=TRON)
    block(desk)
    failed = blocked(desk, session, 3)
    assert copies(desk, user) == 0
    assert all("wallet address" in each["failure"] for each in failed)

    block(desk, TRON)
    outbox = min((each["outbox"] for each in history(desk, session) if each in failed), key=int)
    desk.admin.post(f"/api/v1/outbox/{outbox}/resend")
    hurry_until(desk, "the approved address arrives", lambda: copies(desk, user) == 1)


def test_an_author_who_asks_is_told_and_an_unchecked_welcome_is_blocked(desk):
    texts = f"{desk.project}/desk?checkWallets=true"
    block(desk)
    desk.admin.put(f"{desk.project}/desk", {"welcome": f"Pay to {TRON}"})
    desk.admin.put(texts, {"tags": ["other"]})
    desk.admin.put(f"{desk.project}/menu/draft", {"start": "pay", "steps": [end("pay", TRON)]})
    refusals = [
        desk.admin.attempt("PUT", texts, {"translations": {"welcome": {"zh": TRON}}}).json(),
        desk.admin.attempt("POST", f"{desk.project}/menu/publish?checkWallets=true", {}).json()]
    assert [(each["code"], each["field"]) for each in refusals] == [
        ("text_blocked", "translations.welcome.zh"), ("text_blocked", "steps[0].text")]
    user, session = begin(desk)
    assert blocked(desk, session) and copies(desk, user) == 0


def test_a_programs_calls_are_not_checked(desk):
    user, _ = begin(desk)
    block(desk)
    desk.admin.put(desk.project, {"botProgram": {"enabled": True}})
    desk.wait_known()
    program = BotApi(desk.cluster[1].url + PROGRAM_PATH, desk.token)
    program.call("sendMessage", chat_id=user, text=TRON)
    assert copies(desk, user) == 1


def test_a_broadcast_skips_an_address_that_a_field_completes(desk):
    block(desk)
    mailing = Mailing(desk, 3)
    add_field(desk)
    mailing.draft(text=TRON[:9] + "{customer.rest}")
    user = mailing.users[0]
    desk.admin.patch(f"{desk.project}/customers/{user}/profile", {"fields": {"rest": TRON[9:]}})
    mailing.do("start")
    mailing.wait_state("done")
    assert mailing.report() == {"sent": 2, "failed": 1, "walletBlocked": 1}
    assert copies(desk, user) == 0


def test_a_broadcast_pauses_when_its_address_is_no_longer_approved(desk):
    block(desk, TRON)
    mailing = Mailing(desk, 1, text=TRON)
    hold(desk)
    mailing.do("start")
    block(desk)
    assert mailing.wait_state("paused")["problem"] == "walletBlocked"
    assert mailing.report() == {} and copies(desk, mailing.users[0]) == 0
    block(desk, TRON)
    mailing.do("resume")
    mailing.wait_state("done")
    assert mailing.report() == {"sent": 1}
