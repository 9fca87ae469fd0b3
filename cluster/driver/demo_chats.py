"""The demo's Business account and client group."""

from .chats import BusinessAccount, Group, set_name
from .history import BOT
from .seeding import Seeded
from .standin import StandIn
from .waiting import wait_until

ACCOUNT_NAME, GROUP_TITLE = "Maria Lopez", "Northwind Traders"
GROUP_ID = -1_001_900_000_001
# The account's owner, its first customer, two members of the group, and the demo's user.
# The fake server derives a language from each ID. These get English, in which they write.
OWNER, CUSTOMER, CLIENT, COWORKER, VISITOR = range(6_000_000_006, 6_000_000_011)
NAMES = {OWNER: ACCOUNT_NAME, CUSTOMER: "Tomas Berg", CLIENT: "Nancy Davolio",
         COWORKER: "Andrew Fuller", VISITOR: "Demo Visitor"}


def demo_account(standin: StandIn) -> BusinessAccount:
    return BusinessAccount(standin, BOT, OWNER)


def demo_group(standin: StandIn) -> Group:
    return Group(standin, BOT, GROUP_TITLE, CLIENT, chat_id=GROUP_ID)


def add_chats(seeded: Seeded, standin: StandIn, token: str) -> None:
    """Connects and approves both, and starts a conversation in each."""
    admin, path = seeded.admin, f"/api/v1/projects/{seeded.project}"
    for person, name in NAMES.items():
        set_name(standin, person, name)
    standin.configure(BOT, privacy_mode=False)
    admin.put(path, {"chats": {"business": True, "groups": True}})
    # Telegram discards Business updates until the leader has subscribed to them.
    wait_until("the webhook accepts Business updates", lambda: "business_message" in standin.post(
        f"/bot{token}/getWebhookInfo", {})["result"].get("allowed_updates", ["business_message"]))
    seeded.wait_known()
    account, group = demo_account(standin), demo_group(standin)
    account.connect()
    group.add_bot()
    wait_until("both chats ask for approval", lambda: len(admin.get(f"{path}/chats")["items"]) == 2)
    for chat in admin.get(f"{path}/chats")["items"]:
        admin.post(f"{path}/chats/{chat['id']}/approve",
                   {"signsReplies": True} if chat["kind"] == "group" else {})
    seeded.wait_known()
    account.customer_writes(CUSTOMER, "Hi Maria, is the offer from last week still valid?")
    account.greets(CUSTOMER, "Thanks for your message! I usually answer within an hour.")
    question = group.write(CLIENT, "Our March invoice has the wrong address. Can you correct it?")
    group.write(COWORKER, "It should be 12 Harbour Road.", reply_to=question)
