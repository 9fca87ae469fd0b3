"""getUpdates, allowed_updates and token revocation, as Telegram's server handles them."""

from standin_process import TOKEN, StandIn


def test_an_offset_far_beyond_the_queue_confirms_nothing():
    with StandIn() as standin:
        standin.send(55, text="one")
        [update] = standin.result("getUpdates")
        assert standin.result("getUpdates", offset=update["update_id"] + 100) == [update]
        assert standin.result("getUpdates", offset=update["update_id"] + 1) == []


def test_allowed_updates_ignores_case_and_unknown_names():
    with StandIn() as standin:
        for offset, (given, stored) in enumerate([
                (["MESSAGE", "nonsense"], ["message"]), (["poll", 1], ["message"]),
                (["nonsense"], None)]):
            standin.result("getUpdates", offset=offset, allowed_updates=given)
            assert standin.result("getWebhookInfo").get("allowed_updates") == stored


def test_a_new_token_has_the_pending_updates_but_no_webhook():
    with StandIn() as standin:
        standin.send(55, text="one")
        standin.result("setWebhook", url="http://127.0.0.1:9/", allowed_updates=["message"])
        standin.control("POST", "bots/test_bot/revoke", {"token": TOKEN + "x"})
        assert standin.result("getWebhookInfo", TOKEN + "x") == {
            "url": "", "has_custom_certificate": False, "pending_update_count": 1}
