"""The API of broadcasts, and what agents and reports see of customers' reactions."""

import pytest
from desk import Desk, new_user
from driver import outcomes
from driver.menus import store_picture
from driver.waiting import wait_until

ADDRESS = "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t"


class Shop:
    """A project with a segment of all its customers."""

    def __init__(self, desk):
        self.desk, self.admin, self.project = desk, desk.admin, f"/api/v1/projects/{desk.id}"
        self.list = f"{self.project}/broadcasts"
        self.segment = self.admin.post(
            f"{self.project}/segments", {"name": "All", "filter": {}})["id"]

    def body(self, **fields):
        return {"name": "Sale", "segmentId": self.segment, "text": "Sale", **fields}

    def draft(self, **fields):
        return f"{self.list}/{self.admin.post(self.list, self.body(**fields))['id']}"

    def refusal(self, method, path, body=None):
        response = self.admin.attempt(method, path, body)
        return response.status, response.json()["code"], response.json().get("field")

    def grant(self, name, *permissions):
        self.admin.put(f"{self.project}/members", [
            {"agent": self.desk.ids[name], "permissions": list(permissions)}])

    def customer(self, language="en"):
        """A new customer with a completed session."""
        user = new_user()
        self.desk.standin.set_language(user, language)
        self.desk.standin.customer_writes(self.desk.bot, user, "/start")
        session = wait_until("the session opens", lambda: self.session(user))
        self.admin.act(session, "complete")
        return user

    def session(self, user):
        return self.admin.get(f"{self.project}/customers/{user}/summary")["session"]

    def report(self, path):
        """The counters that are not zero."""
        return {name: count for name, count in self.admin.get(path)["report"].items() if count}

    def send(self, path):
        self.admin.post(f"{path}/start")
        wait_until("the broadcast is done", lambda: self.admin.get(path)["state"] == "done")


@pytest.fixture(scope="module")
def node(module_cluster, standin):
    return module_cluster(nodes=1, telegram=standin.url)


@pytest.fixture
def shop(node, standin):
    return Shop(Desk(node, standin, ["Ana"], project={"intake": "polling", "reopenSeconds": 0}))


def test_the_permission_alone_suffices_and_manage_does_not(shop):
    ana = shop.desk.browser("Ana")
    shop.grant("Ana", "view", "manage")
    assert ana.attempt("GET", shop.list).status == 403
    assert ana.attempt("POST", f"{shop.draft()}/start").status == 403

    shop.grant("Ana", "broadcast")
    assert [each["id"] for each in ana.get(f"{shop.project}/segments")["items"]] == [shop.segment]
    made = ana.post(shop.list, shop.body(fileId=store_picture(ana, shop.desk.id, "a.png")))
    assert (made["file"]["name"], made["createdBy"]["name"]) == ("a.png", "Ana")
    assert ana.get(f"{shop.list}/{made['id']}/estimate")["recipients"] == 0
    assert ana.attempt("GET", f"{shop.project}/customers").status == 403
    assert ana.attempt("DELETE", f"{shop.project}/segments/{shop.segment}").status == 403
    file = f"{shop.project}/files/{made['fileId']}"
    assert shop.admin.attempt("DELETE", file).status == 409
    assert ana.put(f"{shop.list}/{made['id']}", {"fileId": None})["file"] is None
    assert shop.admin.attempt("DELETE", file).status == 204


def test_a_button_that_telegram_would_refuse_is_saved_but_not_sent(shop):
    path = shop.draft(buttons=[{"label": "a", "url": "https://localhost"}])
    refusal = (422, "buttons[0].url")
    assert shop.refusal("POST", f"{path}/start")[::2] == refusal
    assert shop.refusal("POST", f"{path}/trial", {"telegramId": "12345"})[::2] == refusal
    assert shop.admin.get(path)["state"] == "draft"


def test_bad_input_names_its_field(shop):
    for field, change in [
            ("name", {"name": " "}), ("segmentId", {"segmentId": "1"}),
            ("segmentId", {"segmentId": None}), ("text", {"text": ""}),
            ("text", {"text": "x" * 4097}), ("text", {"text": {"default": "a", "??": "b"}}),
            ("fileId", {"fileId": "1"}), ("fileAs", {"fileAs": "video"}),
            ("buttons", {"buttons": [{"label": "a"}] * 9}), ("buttons[0].label", {"buttons": [{}]}),
            ("buttons[0].label", {"buttons": [{"label": "\u200b"}]}),
            ("buttons[0].url", {"buttons": [{"label": "a", "url": "javascript:1"}]}),
            ("buttons[0].step", {"buttons": [{"label": "a", "step": "none"}]}),
            ("startAt", {"startAt": "tomorrow"})]:
        status, _, found = shop.refusal("POST", shop.list, shop.body(**change))
        assert (status, found) == (422, field), change
    assert shop.admin.get(shop.list)["items"] == []

    path = shop.draft(startAt="2020-01-01T00:00:00Z")
    assert shop.refusal("POST", f"{path}/start")[::2] == (422, "startAt")
    for user in ("x", "12345"):
        assert shop.refusal("POST", f"{path}/trial", {"telegramId": user})[2] == "telegramId"
    shop.admin.attempt("DELETE", f"{shop.project}/segments/{shop.segment}")
    assert shop.refusal("POST", f"{path}/start")[::2] == (422, "segmentId")
    assert shop.admin.get(path)["segmentName"] is None


def test_moderation_blocks_a_broadcast_also_if_the_rule_is_newer(shop):
    path, user = shop.draft(text={"default": "Hi", "zh": f"付款 {ADDRESS}"}), shop.customer()
    shop.admin.put(f"{shop.project}/moderation", {
        "rules": [], "wallets": {"action": "block", "approved": []}})
    blocked = (422, "text_blocked", "text.zh")
    assert shop.refusal("POST", f"{path}/start") == blocked
    assert shop.refusal("POST", f"{path}/trial", {"telegramId": str(user)}) == blocked
    link = shop.body(buttons=[{"label": "Pay", "url": f"https://pay.example/{ADDRESS}"}])
    assert shop.refusal("POST", shop.list, link) == (422, "text_blocked", "buttons[0].url")


@pytest.mark.parametrize("action", ["flag", "confirm", "block"])
def test_no_action_and_no_empty_placeholder_lets_an_unapproved_address_pass(shop, action):
    shop.admin.put(f"{shop.project}/customer-schema", {
        "fields": [{"key": "city", "label": "City", "type": "text"}]})
    shop.admin.put(f"{shop.project}/moderation", {
        "rules": [], "wallets": {"action": action, "approved": []}})
    for gap in ["", "{customer.city}", "\nWait {minutes}\n"]:
        body = shop.body(text=ADDRESS[:10] + gap + ADDRESS[10:])
        assert shop.refusal("POST", shop.list, body) == (422, "text_blocked", "text")
    shop.admin.put(f"{shop.project}/moderation", {
        "rules": [], "wallets": {"action": action, "approved": [ADDRESS]}})
    shop.draft(text=f"{{customer}}, pay to {ADDRESS}")


def test_a_scheduled_broadcast_is_what_its_author_confirmed_and_is_audited(shop):
    path = shop.draft(startAt="2099-01-01T00:00:00Z")
    seen = shop.admin.attempt("GET", path).headers["ETag"]
    changed = shop.admin.put(path, {"text": "Other"})
    assert (changed["name"], changed["text"]) == ("Sale", "Other")
    assert shop.admin.attempt("POST", f"{path}/start", headers={"If-Match": seen}).status == 412
    once = {"If-Match": f'"{changed["etag"]}"', "Idempotency-Key": f"start-{changed['id']}"}
    for _ in range(2):
        assert shop.admin.attempt("POST", f"{path}/start", headers=once).status == 200
    for method, action in [("POST", "/start"), ("POST", "/resume"), ("PUT", ""), ("DELETE", "")]:
        body = {} if method == "PUT" else None
        assert shop.refusal(method, path + action, body)[:2] == (409, "wrong_state")
    states = [shop.admin.post(f"{path}/{each}")["state"] for each in ("pause", "start", "cancel")]
    assert states == ["draft", "scheduled", "cancelled"]
    assert shop.admin.attempt("DELETE", path).status == 204
    audit = [line for line in shop.admin.get("/api/v1/audit", project=shop.desk.id)["items"]
             if line["subject"]["kind"] == "broadcast"]
    assert [line["act"].removesuffix("Broadcast") for line in reversed(audit)] == [
        "created", "changed", "started", "paused", "started", "cancelled", "removed"]
    assert audit[-2]["changes"] == [
        {"field": "text", "before": "Sale", "after": "Other", "secret": False}]


@pytest.mark.quick("Broadcasts")
def test_answers_sales_and_unsubscribes_reach_the_agent_and_the_report(shop):
    standin, bot = shop.desk.standin, shop.desk.bot
    standin.configure(bot, rate_limited=False)
    outcomes.enable(shop.admin, shop.desk.id)
    writer, presser, leaver = shop.customer(), shop.customer(), shop.customer("zh")
    path = shop.draft(text={"default": "Kumquats", "zh": "金桔"}, buttons=[{"label": "Yes"}])
    shop.admin.post(f"{path}/trial", {"telegramId": str(writer)})
    shop.send(path)
    assert [each["text"] for each in standin.chat(bot, writer)[1:]] == ["Kumquats"] * 2

    standin.customer_writes(bot, writer, "How much?")
    assert standin.press(bot, presser, "Yes") == "✓"
    standin.press(bot, leaver, "退订")
    outcomes.record(shop.admin, shop.desk.id, presser, amount="19.90", currency="USD")
    expected = {"sent": 3, "answered": 2, "unsubscribed": 1,
                "revenue": [{"currency": "USD", "amount": "19.90"}]}
    wait_until("the report has everything", lambda: shop.report(path) == expected)
    for user, answer in [(writer, "How much?"), (presser, "Yes")]:
        above, below = sorted(
            shop.admin.history(shop.session(user)["id"]), key=lambda item: int(item["ordinal"]))[:2]
        assert (above["kind"], above["text"], below["text"]) == ("broadcast", "Kumquats", answer)
        assert (above["broadcast"]["name"], above["broadcast"]["event"]) == ("Sale", "answered")
    assert shop.admin.get("/api/v1/search", text="Kumquats", project=shop.desk.id)["items"] == []
    export = shop.admin.get(f"{shop.project}/customers/{leaver}")
    assert (export["isUnsubscribed"], export["unsubscribedBy"]) == (True, "customer")
    assert export["broadcasts"][0]["lists"] == ["sent", "unsubscribed"]

    second = shop.draft()
    estimate = shop.admin.get(f"{second}/estimate")
    assert (estimate["recipients"], estimate["excluded"]) == (2, 1)
    assert shop.refusal("POST", f"{second}/trial", {"telegramId": str(leaver)})[2] == "telegramId"
    standin.press(bot, leaver, "重新订阅")
    assert shop.admin.get(f"{second}/estimate", fresh=1)["recipients"] == 3
