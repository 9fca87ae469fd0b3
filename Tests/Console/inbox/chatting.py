"""An open conversation between Ana and a customer who writes through the fake Bot API."""

import base64
import contextlib
import json

from driver.api import request
from driver.waiting import wait_until
from playwright.sync_api import expect
from steps import open_session

# One grey pixel.
PNG = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==")
PHOTO = {"kind": "photo", "bytes": base64.urlsafe_b64encode(PNG).decode().rstrip("=")}


def reply_box(page):
    return page.get_by_role("textbox", name="Reply", exact=True)


@contextlib.contextmanager
def requested_urls(page):
    """Yields a list that collects the URLs of the page's requests."""
    urls = []

    def note(sent):
        urls.append(sent.url)

    page.on("request", note)
    yield urls
    page.remove_listener("request", note)


def set_rules(office, *rules):
    """Sets the project's moderation rules, each (text, direction, action)."""
    office.admin.put(f"/api/v1/projects/{office.project}/moderation", {"rules": [
        {"text": text, "match": "word", "direction": direction, "action": action}
        for text, direction, action in rules]})


def silent_customer(office):
    """A Telegram ID for which the fake Bot API has no chat, and so accepts no replies."""
    user = next(office.numbers)
    office.chats.add((office.project, user))
    return user


class Chat:
    """`page` is Ana's console, `field` its composer, `first` the first message's Telegram ID.

    Without a `page`, it creates Ana and opens a console with the `options`.
    """

    def __init__(self, office, text="Hello", name="Marta Kowalska", page=None, **options):
        self.office, self.standin = office, office.standin
        self.bot, self.user = office.bots[office.project], next(office.numbers)
        office.admin.post(f"/api/v1/projects/{office.project}/webhook", {"url": office.url})
        if not page:
            office.add_agent("Ana")
        self.page = page or office.desk_of("Ana", **options)
        self.field = reply_box(self.page)
        names = json.dumps({"first_name": name, "last_name": ""}).encode()
        request(self.standin.url, "PUT", f"/standin/customers/{self.user}", body=names)
        self.first = self.send(text=text)
        open_session(self.page, name)
        # A history that loads after further messages opens at the first unread one.
        expect(self.page.locator(".log li").first).to_be_attached()

    def act(self, action, **content):
        return self.standin.post(
            f"/standin/customers/{self.user}/{action}", {"bot": self.bot, **content})

    def send(self, **content):
        """The customer sends a message; returns its Telegram ID."""
        return self.act("send", **content)["message_id"]

    def fail(self, method, description):
        """Telegram rejects the bot's next call of a method."""
        self.standin.post(f"/standin/bots/{self.bot}/faults", {
            "method": method, "effect": "fail", "code": 400, "description": description})

    def received(self, count):
        """Waits until the customer has this many messages from the bot, and returns them."""
        def messages():
            return [each for each in self.office.chat(self.user) if each["from"] == "bot"]
        wait_until(f"the customer has {count} messages", lambda: len(messages()) == count)
        return messages()
