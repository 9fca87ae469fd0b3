"""A bot for the tests of Business accounts and groups. aiogram must accept every update."""

import itertools

from aiogram_models import parse_update
from driver.bot_api import BotApi
from driver.chats import BusinessAccount, Group

OWNER, ADA, BRUNO = 501, 502, 503
_numbers = itertools.count(1000)


class Bot(BotApi):
    """A new bot without rate limits."""

    def __init__(self, standin):
        self.id = next(_numbers)
        super().__init__(standin.url, f"{self.id}:AAFakeTokenOfTheConformanceTests00")
        self.standin, self.name = standin, f"chats{self.id}_bot"
        standin.post("/standin/bots", {"token": self.token, "username": self.name})
        self.configure(rate_limited=False, privacy_mode=False)

    def configure(self, **settings):
        self.standin.configure(self.name, **settings)

    def refusal(self, method, **arguments):
        answer = self.attempt(method, **arguments)
        assert answer.status == answer.json().get("error_code"), answer.body
        return f"{answer.status} {answer.json()['description']}"

    def account(self):
        account = BusinessAccount(self.standin, self.name, OWNER, parse_update)
        account.connect()
        return account

    def group(self, **options):
        group = Group(self.standin, self.name, "Acme", OWNER, deliver=parse_update, **options)
        group.add_bot()
        return group


def only(chat, kind):
    """The content of the last action's single update, which must be of this kind."""
    [update] = chat.updates
    return update[kind]
