"""A project's Business accounts and client groups. `team` is a `Desk` or the console's `Office`.

Each action posts its updates to a node and returns once they are acknowledged. With
`webhook=True`, the fake Telegram server delivers them to the registered webhook instead.
"""

from desk import new_update_id, new_user
from driver import telegram
from driver.api import request
from driver.chats import ALL_RIGHTS, BusinessAccount, Group, set_name
from driver.seeding import SECRET
from driver.waiting import wait_until


def project_of(team):
    return getattr(team, "project", None) or team.id


def bot_of(team):
    return team.bots[team.project] if hasattr(team, "bots") else team.bot


def wait_known(team):
    """Waits until every node has the administrator's changes, because updates carry no index."""
    for node in team.cluster.running():
        node.wait_applied(team.admin.seen.index)


def enable_chats(team, **kinds):
    """Changes the project's `business` or `groups` setting; by default, turns both on."""
    team.admin.put(f"/api/v1/projects/{project_of(team)}",
                   {"chats": kinds or {"business": True, "groups": True}})
    wait_known(team)


def new_person(team, name=None, username=""):
    """The Telegram ID of a person whom no other test knows."""
    person = new_user()
    if name:
        set_name(team.standin, person, name, username)
    return person


class InProject:
    """Roundhouse's side of a chat. Updates go to `node`; None is the first one that runs."""

    def __init__(self, team):
        self.team, self.project, self.node = team, project_of(team), 1
        self._id = None

    def relay(self, update):
        [(kind, content)] = update.items()
        # A node remembers a range of update IDs, so these continue the team's own.
        numbers = getattr(self.team, "numbers", None)
        update["update_id"] = next(numbers) if numbers else new_update_id()
        answer = request(
            self._node().url, "POST", f"/telegram/{self.project}",
            {"Content-Type": "application/json", telegram.SECRET_HEADER: SECRET},
            telegram.update(update["update_id"], kind, content), self.team.admin.tls)
        assert answer.status == 200, (kind, answer.status, answer.body)

    def _node(self):
        cluster = self.team.cluster
        return cluster[self.node] if self.node else cluster.running()[0]

    def _admin(self):
        return self.team.admin.at(self._node().url)

    def listed(self):
        """The chat as the project lists it, or None."""
        wanted = {str(each) for each in self._telegram_ids()}
        chats = self._admin().all_items(f"/api/v1/projects/{self.project}/chats")
        return next((each for each in chats if each["telegramId"] in wanted), None)

    @property
    def id(self):
        self._id = self._id or wait_until("the chat is listed", self.listed)["id"]
        return self._id

    @property
    def path(self):
        return f"/api/v1/projects/{self.project}/chats/{self.id}"

    def approve(self, **options):
        approved = self._admin().post(f"{self.path}/approve", options)
        wait_known(self.team)
        return approved

    def _newest_session(self, is_wanted):
        admin, chat = self._admin(), self.id
        sessions = [
            each for which in ("all", "completed")
            for each in admin.sessions(which, project=self.project, fresh=1)
            if (each.get("chat") or {}).get("id") == chat and is_wanted(each)]
        return max(sessions, key=lambda each: int(each["id"]), default=None)


class ProjectAccount(BusinessAccount, InProject):
    def __init__(self, team, owner, webhook):
        InProject.__init__(self, team)
        super().__init__(team.standin, bot_of(team), owner, None if webhook else self.relay)

    def _telegram_ids(self):
        return [self.owner]

    def session(self, person):
        """The person's newest session with this account, or None."""
        return self._newest_session(lambda each: each["customer"]["telegramId"] == str(person))


class ProjectGroup(Group, InProject):
    def __init__(self, team, title, supergroup, is_forum, webhook):
        InProject.__init__(self, team)
        super().__init__(team.standin, bot_of(team), title, new_person(team), supergroup, is_forum,
                         None if webhook else self.relay)

    def _telegram_ids(self):
        return [self.chat_id, self.former_id]

    def session(self, topic=None):
        """The newest session of the group or of a topic, or None."""
        return self._newest_session(
            lambda each: int((each["chat"].get("topic") or {"id": 0})["id"]) == (topic or 0))


def business_account(team, name="Maria Lopez", approve=True, rights=ALL_RIGHTS, enable=True,
                     webhook=False, **options):
    """A connected account. `options` are those of its approval."""
    if enable:
        enable_chats(team, business=True)
    account = ProjectAccount(team, new_person(team, name), webhook)
    if webhook:
        _wait_subscribed(team, "business_connection")
    account.connect(rights)
    if approve:
        account.approve(**options)
    return account


def client_group(team, title="Acme", approve=True, supergroup=True, privacy=False, enable=True,
                 webhook=False, is_forum=False, **options):
    """A group that has added the bot. `options` are those of its approval."""
    if enable:
        enable_chats(team, groups=True)
    team.standin.configure(bot_of(team), privacy_mode=privacy)
    group = ProjectGroup(team, title, supergroup, is_forum, webhook)
    group.add_bot()
    if approve:
        group.approve(**options)
    return group


def forum(team, title="Acme", **options):
    """Like `client_group`, with topics."""
    return client_group(team, title, is_forum=True, **options)


def _wait_subscribed(team, kind):
    """Telegram discards updates of a kind until the leader has registered the webhook again."""
    token = team.tokens[team.project] if hasattr(team, "tokens") else team.token
    wait_until(f"the webhook accepts {kind}", lambda: kind in team.standin.post(
        f"/bot{token}/getWebhookInfo", {})["result"].get("allowed_updates", [kind]))
