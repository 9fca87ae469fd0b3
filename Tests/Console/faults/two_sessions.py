"""A console with two sessions, on which a test can run several cases."""

from outages import act, wait_received, wired
from playwright.sync_api import expect
from steps import give_first_answer, open_session


class TwoSessions:
    """Ana's page with two sessions, the first of them open. Wei is offline.

    `first` and `second` are the customers' Telegram IDs. If `is_wired`, the page has a `wire`.
    """

    def __init__(self, office, permissions=("reply", "transfer"), is_wired=False, **options):
        self.office = office
        office.standin.configure(office.bots[office.project], rate_limited=False)
        office.add_agent("Ana", permissions, newPerMinute=0)
        office.add_agent("Wei")
        self.wire = wired(office, "Ana", **options) if is_wired else None
        self.page = self.wire.page if is_wired else office.desk_of("Ana", **options)
        self._begin()

    def _begin(self):
        self._answers = 0
        self.first = self.office.customer_writes("First One", "Hello")
        self.second = self.office.customer_writes("Second One", "Hello")
        open_session(self.page, "First One")
        expect(self.page.locator(".message.theirs")).to_have_count(1)

    def start_over(self):
        """Replaces the customers by two new ones of the same names, and removes all routes."""
        page, office = self.page, self.office
        page.unroute_all(behavior="ignoreErrors")
        page.evaluate("location.hash = '#/mine'")
        for session in map(office.session_of, (self.first, self.second)):
            if session["state"] != "completed":
                act(office.admin, session["id"], "complete")
        expect(page.locator(".session, .message")).to_have_count(0)
        page.evaluate("async () => (await import('/assets/lib/notice.js')).clearNotices()")
        self._begin()

    def cases(self, *cases):
        """Yields each case with new sessions, and prints it for the report of a failure."""
        for number, case in enumerate(cases):
            print("Case:", case)
            if number:
                self.start_over()
            yield case

    def session(self):
        """The first customer's session."""
        return self.office.session_of(self.first)

    def is_active(self):
        """Whether the first session is still Ana's and awake."""
        session = self.session()
        return (session["owner"] or {}).get("name") == "Ana" and "snoozedUntil" not in session

    def allow_snooze(self):
        """Ana answers the first customer. `wait_received` leaves that answer out."""
        give_first_answer(self.office, self.page, self.first)
        self._answers += 1

    def writes(self, text):
        """The first customer sends a message."""
        self.office.customer_writes("First One", text, user=self.first)

    def wait_received(self, count):
        """Waits until the first customer has this many messages. Returns the texts of all."""
        texts = wait_received(self.page, self.office, self.first, self._answers + count)
        return texts[self._answers:]
