"""What the fake Telegram server offers to bot programs."""

import time

import pytest
from standin_process import StandIn


@pytest.fixture
def standin():
    with StandIn() as standin:
        standin.send(7, text="Hello")
        yield standin


def last_update(standin):
    return standin.result("getUpdates", offset=-1)[0]


def test_only_an_accepted_checkout_is_paid(standin):
    invoice = standin.result(
        "sendInvoice", chat_id=7, title="Tea", description="Green", payload="order", currency="XTR",
        prices=[{"label": "Tea", "amount": 5}, {"label": "Cup", "amount": 2}])

    def answer(**verdict):
        query = standin.control("POST", "customers/7/pay", {"message_id": invoice["message_id"]})
        arguments = {"pre_checkout_query_id": query["query_id"], **verdict}
        assert standin.result("answerPreCheckoutQuery", **arguments) is True
        assert standin.call("answerPreCheckoutQuery", **arguments)[0] == 400
        return last_update(standin)

    assert "pre_checkout_query" in answer(ok=False, error_message="Sold out")
    payment = answer(ok=True)["message"]["successful_payment"]
    assert (payment["total_amount"], payment["invoice_payload"]) == (7, "order")


def test_a_group_message_names_its_writer(standin):
    for member in 8, 9:
        standin.send(member, group=-100, text="Hi")
    first, second = (each["message"] for each in standin.result("getUpdates")[1:])
    assert (first["from"]["id"], second["from"]["id"]) == (8, 9)
    assert (first["chat"]["id"], first["chat"]["type"]) == (-100, "supergroup")
    forwarded = standin.result(
        "forwardMessage", chat_id=7, from_chat_id=-100, message_id=first["message_id"])
    assert (forwarded["text"], forwarded["forward_origin"]["sender_user"]["id"]) == ("Hi", 8)


def test_html_becomes_entities(standin):
    sent = standin.result("sendMessage", chat_id=7, parse_mode="HTML",
                          text='😀 <b>a &lt; <a href="https://example.com">b</a></b>')
    assert sent["text"] == "😀 a < b"
    assert sent["entities"] == [
        {"offset": 3, "length": 4, "type": "bold"},
        {"offset": 7, "length": 1, "type": "text_link", "url": "https://example.com/"},
        {"offset": 7, "length": 1, "type": "bold"}]
    assert standin.call("sendMessage", chat_id=7, parse_mode="HTML", text="<b>open")[0] == 400


def test_entities_are_cut_to_the_trimmed_text(standin):
    sent = standin.result("sendMessage", chat_id=7, text=" a 😀  ", entities=[
        {"type": "bold", "offset": 3, "length": 3}, {"type": "italic", "offset": 6, "length": 1}])
    assert sent["text"] == "a 😀"
    assert sent["entities"] == [{"type": "bold", "offset": 2, "length": 2}]


def test_keyboards(standin):
    def send(**markup):
        return standin.call("sendMessage", chat_id=7, text="Choose", reply_markup=markup)[1]

    assert "reply_markup" not in send(keyboard=[[{"text": "Tea"}]])["result"]
    assert standin.chat(7)["keyboard"] == [[{"text": "Tea"}]]
    send(remove_keyboard=True)
    assert standin.chat(7)["keyboard"] is None
    refusal = send(inline_keyboard=[[{"text": "Tea", "callback_data": "x" * 65}]])
    assert refusal["description"] == "Bad Request: BUTTON_DATA_INVALID"


def test_half_of_the_delay_comes_before_a_call_and_half_after(standin):
    standin.control("POST", "bots/test_bot/configure", {"delay_milliseconds": 200})
    written, begun = standin.send(7, text="Now")["milliseconds"], time.monotonic()
    standin.result("sendMessage", chat_id=7, text="Later")
    assert time.monotonic() - begun >= 0.195
    assert standin.control("GET", "bots/test_bot/calls")[-1]["milliseconds"] - written >= 95
