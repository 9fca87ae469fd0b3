"""The moderation rule that allows only a project's own wallet addresses."""

import pytest
from test_agent_files import attempt
from test_edits import ALL, begin, history, path, sent
from test_files import PNG

OURS = ["TRqUrxAxPuiJEAhAqoFFaR4N94kLiNV1fw", "EQCuC-yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl6pJ"]
OUR_TON_NOT_BOUNCEABLE = "UQCuC-yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl_eM"
TRON = "TGvpyEEaJHQAoEc22FfE6fFFF4AWDGyi5x"
ETHEREUM = "0x4C55A8552a2C7261f61F798c2265E6F13358F326"
BITCOIN = "bc1qf326s4f293exrasl0xxzye0x7ye43uextnc92j"
TON = "UQBMVahVKixyYfYfeYwiZebxM1jzJq5bk0CW_xa9FeYsM5Ef"


def moderation(desk):
    return f"/api/v1/projects/{desk.id}/moderation"


@pytest.mark.quick
def test_only_approved_addresses_reach_a_customer(new_desk):
    desk = new_desk("Ana", permissions=ALL)
    user, session = begin(desk)
    ordinal = sent(desk, session, f"Before the rule: {TRON}")
    wallets = {"action": "block", "approved": OURS}
    desk.admin.put(moderation(desk), {"rules": [], "wallets": wallets})
    # A client that knows nothing of the rule leaves it as it is.
    word = {"text": "pay", "match": "word", "direction": "out", "action": "flag"}
    assert desk.admin.put(moderation(desk), {"rules": [word]})["wallets"] == wallets

    api, reply = desk.browser("Ana"), f"/api/v1/sessions/{session['id']}/reply"
    link = {"type": "text_link", "offset": 0, "length": 4, "url": f"https://a.example/{TON}"}
    # Only the address is formatted, and the digits after it make the whole look like a hash.
    padded = {"text": f"😀 {ETHEREUM}{'0' * 24}",
              "entities": [{"type": "code", "offset": 3, "length": 42}]}
    titled = {"type": "pre", "offset": 0, "length": 4, "language": TRON}
    refusals = [
        api.attempt("POST", reply, {"text": f"Pay {OURS[0]} or " + "\u200b ".join(TRON)}),
        api.attempt("POST", reply, {"text": "Here", "entities": [link]}),
        api.attempt("PUT", path(session, ordinal), {"text": ETHEREUM, "confirm": True}),
        attempt(desk, session, PNG, kind="photo", caption=BITCOIN),
        api.attempt("POST", reply, {"text": "A long reply. " * 1000 + TRON}),
        attempt(desk, session, PNG, name=f"{BITCOIN}.png"),
        api.attempt("POST", reply, padded),
        api.attempt("POST", reply, {"text": "Here", "entities": [titled]}),
    ]
    assert {(r.status, r.json()["code"]) for r in refusals} == {(422, "text_blocked")}
    assert "TRON" in refusals[0].json()["detail"]
    assert [i["moderation"]["rule"] for i in history(desk, session) if "moderation" in i] == [
        "wallet:TRON", "wallet:TON", "wallet:Ethereum", "wallet:Bitcoin", "wallet:TRON",
        "wallet:Bitcoin", "wallet:Ethereum", "wallet:TRON"]
    api.post(reply, {**padded, "entities": [{"type": "code", "offset": 3, "length": 66}]})

    # An automatic message could show the field to the customer.
    project = f"/api/v1/projects/{desk.id}"
    field = {"key": "payTo", "label": "Pay to", "type": "text"}
    desk.admin.put(f"{project}/customer-schema", {"fields": [field]})
    desk.wait_known()
    profile = f"{project}/customers/{user}/profile"
    refused = api.attempt("PATCH", profile, {"fields": {"payTo": TRON}})
    assert (refused.status, refused.json()["field"]) == (422, "fields.payTo")
    for client, address in ((api, OURS[0]), (desk.admin, TRON)):
        assert client.patch(profile, {"fields": {"payTo": address}})["fields"] == {"payTo": address}

    sent(desk, session, f"Use {OURS[0]} or {OUR_TON_NOT_BOUNCEABLE}")
    desk.write(user, f"Refund me at {ETHEREUM}")
    assert history(desk, session)[-1]["text"] == f"Refund me at {ETHEREUM}"

    off = desk.admin.put(moderation(desk), {"rules": [], "wallets": {"action": "off"}})
    assert "wallets" not in off
    sent(desk, session, TRON)


@pytest.mark.parametrize(("wallets", "field"), [
    ({"action": "block", "approved": [TRON, TRON[:-1] + "y"]}, "wallets.approved[1]"),
    ({"action": "block", "approved": [ETHEREUM.replace("C", "c", 1)]}, "wallets.approved[0]"),
    ({"action": "block", "approved": [TRON] * 101}, "wallets.approved"),
    ({"action": "deny"}, "wallets.action"),
])
def test_a_mistake_in_the_rule_names_its_field(new_desk, wallets, field):
    desk = new_desk()
    refused = desk.admin.attempt("PUT", moderation(desk), {"rules": [], "wallets": wallets})
    assert (refused.status, refused.json()["field"]) == (422, field)
