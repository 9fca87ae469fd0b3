"""Telegram passes on some fields as they are, even if their bytes are not UTF-8."""

import time
from typing import Any

import pytest
from driver.bot_api import PROGRAM_PATH, BotApi
from intake import Intake

# A stray byte, an overlong form, a surrogate, and a sequence that the closing quote cuts short.
DATA = b"a\xff\x00\xc0\xaf\xed\xa0\x80b\xe2\x82"
SHOWN = DATA.decode(errors="replace")


def connected(new_cluster: Any, intake: str, **project: Any) -> Any:
    cluster = new_cluster(own_telegram=True)
    bot = Intake(cluster, cluster.standin, intake=intake, **project)
    if intake == "webhook":
        bot.register()
    return bot


@pytest.mark.parametrize("intake", ["webhook", "polling"])
def test_a_payment_with_a_binary_payload_is_stored(new_cluster: Any, intake: str) -> None:
    bot = connected(new_cluster, intake)
    bot.write()
    payload = DATA.replace(b"\x00", b"")
    bot.control("updates", message={
        "message_id": 1000, "date": int(time.time()), "from": {"id": bot.user, "first_name": "Kim"},
        "chat": {"id": bot.user, "type": "private"}, "successful_payment": {
            "currency": "EUR", "total_amount": 500,
            "invoice_payload": {"hex_bytes": payload.hex()}}})
    bot.written.append(f"Payment: 5.00 EUR\nInvoice payload: {payload.decode(errors='replace')}")
    bot.write()
    bot.expect_all()


@pytest.mark.parametrize("intake", ["webhook", "polling"])
def test_a_bot_program_gets_a_press_with_binary_data(new_cluster: Any, intake: str) -> None:
    bot = connected(new_cluster, intake, botProgram={"enabled": True})
    program = BotApi(bot.cluster[1].url + PROGRAM_PATH, bot.desk.token)
    bot.control("updates", callback_query={
        "id": "1", "from": {"id": bot.user}, "data": {"hex_bytes": DATA.hex()}})
    assert [each["callback_query"]["data"] for each in program.poll(timeout=10)] == [SHOWN]
