"""One node and one console for many tests, each of which has a project of its own."""

from chatting import Chat
from driver.api import Api
from office import Office
from playwright.sync_api import expect

CLEAR = """async () => {
    const { clearNotices } = await import('/assets/lib/notice.js');
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    document.activeElement.blur();
    location.hash = '#/mine';
    clearNotices();
}"""
# The console reads its account and then its lists again when a membership changes.
WAIT_FOR_ONLY_PROJECT = """async (project) => {
    const { state } = await import('/assets/state/store.js');
    const isDone = () => state.link === 'live'
        && state.me.projects.map(({ id }) => id).join() === project
        && !Object.values(state.lists).some(({ isLoading }) => isLoading);
    const deadline = Date.now() + 15_000;
    while (!isDone()) {
        if (Date.now() > deadline) throw new Error(`the console has not entered ${project}`);
        await new Promise((done) => { setTimeout(done, 10); });
    }
}"""


class SharedConsole:
    """Ana's console, which moves from project to project. It opens on first use."""

    def __init__(self, office):
        self.office, self.project, self.page = office, office.project, None
        office.add_agent("Ana", newPerMinute=0, openLimit=0)
        ana = office.api_of("Ana")
        self.cookie = ana.cookie
        # After its first sound, a page keeps the audio threads busy until it closes.
        ana.put("/api/v1/me/preferences", {"preferences": {
            f"{event}-sound": "no" for event in ("assigned", "transferred", "message", "alerted")}})

    def enter(self, office):
        """Makes the office's project Ana's only one. Returns her page, with an empty list."""
        office.admin.put(f"/api/v1/projects/{office.project}/members", office.members)
        if self.page:
            self.page.evaluate(CLEAR)
        office.admin.put(f"/api/v1/projects/{self.project}/members", [])
        self.project = office.project
        self.page = self.page or self.office.desk_of("Ana")
        self.page.evaluate(WAIT_FOR_ONLY_PROJECT, self.project)
        expect(self.page.locator(".session")).to_have_count(0)
        return self.page

    def leave(self, has_failed):
        """Undoes a test's changes to the browser, and fails on an error in the page.

        A failed test can leave the page in any state, so the next one gets a new page.
        """
        errors = self.office.errors[:]
        self.office.errors.clear()
        if has_failed or errors:
            self.page.context.close()
            self.page = None
        else:
            for tab in self.page.context.pages[1:]:
                tab.close()
            self.page.unroute_all(behavior="ignoreErrors")
            self.page.emulate_media(color_scheme="light")
            self.page.mouse.move(0, 0)
        assert errors == []


class Inbox(Office):
    """A new project on the shared node. `ana` is the console of its first agent, Ana."""

    def __init__(self, console, run):
        home = console.office
        super().__init__(home.cluster, home.standin, home.chromium, run)
        self.standin.configure(self.bots[self.project], rate_limited=False)
        self.agents, self.ids, self.members = dict(home.agents), dict(home.ids), list(home.members)
        self._cookie = console.cookie
        self.ana = console.enter(self)

    def api_of(self, name):
        """Ana signs in only once: too many sign-ins would end that of her console."""
        if name == "Ana":
            return Api(self.url, cookie=self._cookie, seen=self.admin.seen)
        return super().api_of(name)

    def open_chat(self, text="Hello"):
        """A new customer writes, and Ana opens the session."""
        return Chat(self, text, page=self.ana)
