"""Ana's console in Firefox or WebKitGTK, and a customer who writes through the fake Bot API."""

from chatting import Chat

REPLY_BOX = ".composer rich-text"


class Desk(Chat):
    """Has the customer's side of `Chat`: `send`, `act`, `fail` and `received`."""

    def __init__(self, office, tab):
        self.office, self.standin, self.tab = office, office.standin, tab
        self.bot, self.user = office.bots[office.project], next(office.numbers)
        office.admin.post(f"/api/v1/projects/{office.project}/webhook", {"url": office.url})
        office.add_agent("Ana")

    def sign_in(self):
        login = self.office.agents["Ana"]
        self.tab.resize(1440, 900)
        self.tab.goto(self.office.url)
        self.tab.click("#login")
        self.tab.type(login)
        self.tab.click("#password")
        self.tab.type(f"{login}-password")
        self.tab.press("Enter")
        self.tab.wait("() => document.querySelector('.belief')?.dataset.seen === 'receiving'")

    def write_as(self, name, text, **fields):
        """A new customer with this name writes. The fake Bot API would give them its own name."""
        user = next(self.office.numbers)
        self.office.chats.add((self.office.project, user))
        self.office.customer_writes(name, text, user, **fields)

    def open(self, name=""):
        """Opens a customer's session, by default the list's first, and focuses the reply box."""
        self.tab.click(".session", name)
        self.tab.wait("() => document.querySelector('.message.theirs') !== null")
        self.tab.click(REPLY_BOX)
