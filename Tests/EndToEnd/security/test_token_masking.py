"""No response shows a manager the secret part of the bot's token."""

import json
from collections.abc import Callable

import pytest
from clusters import LocalCluster
from hurrying import hurried
from intake import Intake

FORMS: dict[str, Callable[[str], str]] = {
    "encoded colon": lambda token: token.replace(":", "%3A"),
    "only the secret": lambda token: token.partition(":")[2],
    "all encoded": lambda token: "".join(f"%{ord(each):02X}" for each in token),
}


@pytest.fixture(scope="module")
def single(module_cluster: Callable[..., LocalCluster]) -> LocalCluster:
    return module_cluster(nodes=1, own_telegram=True)


@pytest.mark.parametrize("form", FORMS)
def test_another_programs_webhook_is_shown_without_it(single: LocalCluster, form: str) -> None:
    bot = Intake(single, single.standin)
    written, base = FORMS[form](bot.desk.token), f"{single[1].url}/other-program/"
    bot.telegram("setWebhook", url=base + written)
    shown = [bot.view(), bot.admin.get(f"{bot.path}/checkup"),
             bot.admin.attempt("POST", f"{bot.path}/polling", {}).json()]
    bot.control("refuse-webhook")
    shown.append(hurried(bot.desk, lambda: bot.admin.attempt(
        "POST", f"{bot.path}/webhook", {"url": bot.url}), within=3).json())
    shown.append(bot.admin.post(f"{bot.path}/polling", {"confirm": True}))
    for text in map(json.dumps, shown):
        assert base in text and "***" in text and written[-12:] not in text, text


@pytest.mark.parametrize("form", FORMS)
def test_an_error_that_quotes_it_is_shown_without_it(single: LocalCluster, form: str) -> None:
    bot = Intake(single, single.standin)
    written = FORMS[form](bot.desk.token)
    bot.fail("getWebhookInfo", 400, description=f"Bad Request: {written}")
    problem = bot.view()["problem"]
    assert "***" in problem and written[-12:] not in problem
