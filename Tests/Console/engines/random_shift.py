"""An agent who is interrupted in the middle of every text, and types on without looking.

They type without clicking into the composer first, click while messages arrive, aim at fields that
are not ready, and act on sessions with unsent text. They remember the mode and the privacy that
they chose in each session, and never read them from the page. The seed fixes the steps, but not
their timing.
"""

import collections
import contextlib
import random

from aiming import Aiming
from chatting import PHOTO
from driver.waiting import wait_until
from playwright.sync_api import Error as PlaywrightError
from remote_browsers import BrowserError
from tabs import WAIT_SECONDS
from text_record import TextRecord

KINDS = [
    "search", "profile", "dialog", *["reply"] * 3, *["team note", "private note"] * 2]
# New customers replace the old ones after this many texts.
ROUND = 50
COMPOSER = ".composer > form:not([hidden]) .box > :is(rich-text, textarea)"
FIELDS = {"search": ".finding input", "profile": "#profile-order", "dialog": "dialog textarea"}
RETRY = ".pending:is(.lost, .refused) button:first-of-type, .unsaved button:first-of-type"
# After these interruptions, the composer must get the next keys without a click into it.
CLICKS = {"view_photo", "click_message", "complete_too_late", "act_on_draft", "visit_other"}
# A manager's reply, which only changes the order of the list.
FILLER = "1234"
ACTIONS = ["Complete", "Unassign", "Snooze", "Transfer"]
# Counts the keys that no field got, notes the node in use, and delays or holds requests on demand.
INSTRUMENT = """() => {
    if (window.shift) return false;
    window.shift = { dropped: 0, delay: 0, requests: 0 };
    addEventListener('keydown', ({ target }) => {
        if (!target.matches('input[type=search], textarea, rich-text')) shift.dropped += 1;
    }, true);
    const { send } = WebSocket.prototype;
    WebSocket.prototype.send = function (message) {
        shift.node = new URL(this.url.replace('ws', 'http')).origin;
        send.call(this, message);
    };
    const request = fetch;
    window.fetch = async (...values) => {
        const { delay } = shift;
        const wait = () => delay && new Promise((done) => { setTimeout(done, delay); });
        shift.requests += 1;
        try {
            await wait();
            if (shift.holds && String(values[0]).endsWith('/complete')) {
                await new Promise((done) => { shift.letGo = done; });
            }
            if (String(values[0]).endsWith('/profile')) await shift.profiles;
            return await request(...values);
        } finally {
            await wait();
            shift.requests -= 1;
        }
    };
    return true;
}"""
# The node through which a console with an open session is connected.
NODE_IN_USE = """() => !window.isLeaving && document.querySelector('.message.theirs')
    && document.querySelector('.head .main:enabled') && (window.shift?.node ?? location.origin)"""
HAS_TICKET = """() => performance.getEntriesByType('resource')
    .some(({ name }) => name.endsWith('/me/move'))"""
PAUSE = """() => {
    const now = performance.now.bind(performance);
    performance.now = () => now() + 3000;
}"""


class Shift:
    def __init__(self, desk, seed):
        self.desk, self.tab, self.office = desk, desk.tab, desk.office
        self.dice = random.Random(f"{seed} {self.tab.engine}")
        self.record, self.counts = TextRecord(), collections.Counter()
        self.admin, self.project = self.office.admin, f"/api/v1/projects/{self.office.project}"
        self.sessions, self.in_note, self.private = {}, set(), set()
        self.user, self.is_in_composer, self.is_away, self.pages = None, False, False, 0
        self.office.add_agent("Wei")
        self.admin.put(f"/api/v1/agents/{self.office.ids['Ana']}", {"newPerMinute": 0})
        self.admin.put(self.project, {"messagesPerMinute": 0})
        self.admin.put(f"{self.project}/desk", {"tags": ["vip"]})
        self.aiming = Aiming(self)
        desk.standin.configure(desk.bot, rate_limited=False)
        wait_until("all URLs are known", lambda: len(self.admin.get("/api/v1/me")["nodes"]) == 3)
        desk.sign_in()
        self.tab.evaluate(INSTRUMENT)

    def work(self, texts):
        for done in range(0, texts, ROUND):
            count = min(ROUND, texts - done)
            self.meet_customers()
            for kind, interrupt in self.plan_round(count):
                self.write(kind, interrupt)
            self.finish_round()
        print(dict(self.counts))
        assert self.counts["in a field"] >= texts, "too few keys reached a field to prove anything"

    def plan_round(self, count):
        """Every round interrupts notes in the riskiest ways. The other pairs are random."""
        risky = [self.view_photo, self.click_message, self.escape, self.save]
        steps = [
            (self.dice.choice(["team note", "private note"]), each)
            for each in [self.fail_over, self.reload, *risky]]
        clicks = [self.complete_too_late, self.act_on_draft, self.visit_other, self.type_on_button]
        steps += [(self.dice.choice(["reply", "team note"]), each) for each in clicks]
        steps.append(("dialog", self.escape))
        aims = self.aiming.interruptions()
        steps += [(self.dice.choice(["reply", "team note"]), each) for each in aims]
        common = [
            self.customer_writes, self.transfer_away, self.transfer_away_and_back, self.click_tag,
            self.slow_down, self.go_on, *clicks, *risky]
        rest = max(0, count - len(steps))
        others = [*common, self.reload, self.fail_over, *common * rest][:rest]
        steps += zip((KINDS * rest)[:rest], self.dice.sample(others, rest), strict=True)
        return self.dice.sample(steps, count)

    def meet_customers(self):
        self.sessions = {}
        for _ in range(3):
            user = self.desk.user = next(self.office.numbers)
            self.desk.standin.put(
                f"/standin/customers/{user}", {"first_name": f"C{user}", "last_name": ""})
            self.desk.send(**PHOTO)
            self.wait_for_text(".rows", f"C{user}")
            self.admin.get("/api/v1/me", fresh=1)
            self.sessions[user] = self.office.session_of(user)["id"]
            # Snooze is offered only after a first answer.
            self.admin.post(f"/api/v1/sessions/{self.sessions[user]}/reply", {"text": FILLER})
            self.wait_for_text(f'a.session[data-id="{self.sessions[user]}"]', FILLER)
        self.open(user)

    def has(self, selector):
        return self.tab.evaluate("(wanted) => Boolean(document.querySelector(wanted))", selector)

    def wait_for_text(self, selector, text):
        self.tab.wait(
            "(of, text) => document.querySelector(of)?.textContent.includes(text)", selector, text)

    def value(self, selector):
        return self.tab.evaluate("(field) => document.querySelector(field)?.value ?? ''", selector)

    def click(self, selector, text=""):
        """Clicks once nothing is loading, because a control that moves would be missed."""
        self.wait_idle()
        try:
            self.tab.click(selector, text)
        except TimeoutError:
            print(self.tab.evaluate("() => document.body.innerText"))
            raise

    def wait_idle(self):
        self.tab.wait("""async () => {
            shift.delay = 0;
            const before = shift.requests;
            for (const notice of document.querySelectorAll('.notice')) notice.remove();
            await new Promise(requestAnimationFrame);
            return before + shift.requests === 0;
        }""")

    def open(self, user):
        # Without this key, Enter would belong to a text that no field got.
        self.tab.press("Control")
        self.tab.wait("""(id) => {
            const row = document.querySelector(`a.session[data-id="${id}"]`);
            row?.focus();
            return document.activeElement === row;
        }""", self.sessions[user])
        self.tab.press("Enter")
        self.tab.expect(".head h1", [f"C{user}"])
        self.user, self.is_in_composer = user, True

    def open_while_rows_move(self, user):
        """Aims at a row, and clicks after a change that would have moved it."""
        self.wait_idle()
        row = f'a.session[data-id="{self.sessions[user]}"]'
        point = self.tab.point_at(row)
        # A waiting customer's row moves with an answer, and any other with a new message.
        if self.has(f"{row} .waits"):
            self.admin.post(f"/api/v1/sessions/{self.sessions[user]}/reply", {"text": FILLER})
            self.tab.expect(f"{row} .waits", [])
        else:
            self.send_as(user)
            self.tab.expect(f"{row} .waits", ["SPAN"], of="tagName")
        self.tab.click_at(point)
        self.tab.expect(".head h1", [f"C{user}"])
        self.user, self.is_in_composer = user, True

    def write(self, kind, interrupt):
        if self.dice.random() < 0.3:
            self.open(self.dice.choice(list(self.sessions)))
        print(kind, self.user, interrupt.__name__)
        self.counts.update([kind, interrupt.__name__])
        self.enter(kind)
        markers, page = self.type_marker(kind), self.pages
        interrupt(kind)
        # Only the composer's drafts are meant to outlast the page.
        if kind in FIELDS and page != self.pages:
            markers = []
        rest = self.type_marker(kind)
        if kind not in FIELDS and interrupt.__name__ in CLICKS:
            assert rest, f"the keys after {interrupt.__name__} reached no field"
        markers += rest
        self.tab.press("Control+Enter")
        self.take_back()
        if kind not in FIELDS:
            self.record.required.update(markers)
            self.wait_for_text(
                ".composer [role=tab][aria-selected=true]", "Reply" if kind == "reply" else "Note")
            self.send_rest()
        elif page == self.pages:
            self.finish_field(kind, markers)

    def enter(self, kind):
        user, is_note = self.user, kind.endswith("note")
        if kind == "search":
            self.tab.press("Alt+s")
        elif kind in FIELDS:
            if kind == "dialog":
                self.open_transfer()
            self.click(FIELDS[kind])
            self.tab.press("Control+a", "Backspace")
        elif is_note != (user in self.in_note) or not self.is_in_composer:
            if self.dice.random() < 0.7:
                self.tab.press("Alt+n" if is_note else "Alt+r")
            else:
                self.click(".composer [role=tab]", "Note" if is_note else "Reply")
            (self.in_note.add if is_note else self.in_note.discard)(user)
        if is_note and (kind == "private note") != (user in self.private):
            self.send_everything()
            self.click(".composer [type=checkbox]")
            self.private ^= {user}
        self.is_in_composer = kind not in FIELDS

    def open_transfer(self):
        self.wait_idle()
        self.tab.press("Alt+t")
        self.tab.expect("dialog", [True], of="open")
        if self.has("dialog .unsent"):
            self.click("dialog footer button", "Continue without it")
        self.click("dialog .choice", "Wei")

    def type_marker(self, kind):
        """Returns the marker in a list, which is empty if no field had the focus."""
        marker = self.record.new_marker(kind, self.user)
        self.tab.evaluate("() => { shift.dropped = 0; }")
        self.tab.type(f" {marker} ")
        is_dropped = self.tab.evaluate("() => shift.dropped > 0")
        print("   ", marker, "dropped" if is_dropped else "")
        self.counts["dropped" if is_dropped else "in a field"] += 1
        return [] if is_dropped else [marker]

    def send_rest(self):
        """Sends what the composer still shows, with its button."""
        if self.value(COMPOSER).strip():
            self.click(".composer > form:not([hidden]) .primary")
        self.is_in_composer = self.has(f"{COMPOSER}:focus")

    def send_everything(self):
        def is_done():
            self.wait_idle()
            if self.has(RETRY):
                # The button goes by itself if the text turns out to have arrived.
                self.tab.evaluate("(button) => document.querySelector(button)?.click()", RETRY)
            elif self.value(COMPOSER).strip():
                self.send_rest()
            else:
                return not self.has(".pending, .unsaved p")
            return False
        wait_until("nothing is unsent", is_done, 4 * WAIT_SECONDS)

    def finish_field(self, kind, markers):
        self.wait_idle()
        self.tab.expect('.profile[aria-busy="true"]', [])
        text = self.value(FIELDS[kind])
        self.record.check_place(kind, self.user, text)
        assert set(markers) <= set(text.split()), f"the {kind} has lost {markers}: {text!r}"
        if kind == "search":
            self.tab.press("Alt+s", "Escape")
        elif kind == "profile":
            self.click(FIELDS[kind])
            self.tab.press("Enter")
            self.tab.expect(".profile[data-unsaved]", [])
            profile = self.admin.get(f"{self.project}/customers/{self.user}/profile", fresh=1)
            assert profile["fields"]["order"].split() == text.split()
        else:
            self.record.required.update(markers)
            # A version conflict and Wei's absence each take another click.
            for _ in range(3):
                if self.has("dialog"):
                    self.click("dialog [type=submit]")
                    self.tab.expect("dialog [type=submit]:disabled", [])
            # The session's old row must be gone, or it could vanish while it is being opened.
            self.tab.expect(f'a.session[data-id="{self.sessions[self.user]}"]', [])
            self.wait_idle()
            self.act("transfer", to=self.office.ids["Ana"], confirm=True)
            self.open(self.user)

    def act(self, verb, **fields):
        path = f"/api/v1/sessions/{self.sessions[self.user]}"
        self.admin.act(self.admin.get(path, fresh=1), verb, **fields)

    def finish_round(self):
        arrivals = []
        for user, session in self.sessions.items():
            self.open(user)
            for key in ("Alt+r", "Alt+n"):
                self.tab.press(key)
                self.send_everything()
            self.act("complete")
            # Only Ana's own sign-in can read her private notes.
            for item in self.tab.evaluate("""async (id) => (await (await fetch(
                    `/api/v1/sessions/${id}/history?limit=200&fresh=1`)).json()).items""", session):
                kind = {"noted": "private note", "remarked": "team note"}.get(item["kind"])
                if kind or (item["from"] == "agent" and item["text"] != FILLER):
                    arrivals.append((kind or "reply", user, item["text"]))
                arrivals.append(("dialog", user, item.get("remark", "")))
            for message in self.office.chat(user):
                if message["from"] == "bot" and message["text"] != FILLER:
                    self.record.check_place("reply", user, message["text"])
        self.record.check_arrivals(arrivals)

    # The interruptions. Behind a dialog, nothing can be clicked.

    def go_on(self, _kind):
        """No interruption."""

    def customer_writes(self, _kind):
        self.send_as(self.dice.choice(list(self.sessions)))

    def send_as(self, user):
        self.desk.user, text = user, f"Order {next(self.office.numbers)}."
        self.desk.send(text=text)
        if user == self.user:
            self.wait_for_text(".log", text)
        return text

    def complete_too_late(self, kind):
        """The customer writes just as the agent clicks, so the session stays open."""
        if kind in FIELDS:
            return
        self.send_both_drafts()
        self.tab.evaluate("() => Object.assign(shift, { holds: true, letGo: null })")
        self.click(".head .main", "Complete")
        # A message that has only just been drawn is refused without a request.
        self.tab.wait("() => Boolean(shift.letGo || document.querySelector('.notice, dialog'))")
        if self.has("dialog"):
            # A reload has closed the transfer dialog, and its note is still a draft.
            self.tab.expect("dialog .unsent strong", ["Note of a transfer that was not made"])
            self.click("dialog footer button", "Complete anyway")
            self.tab.wait("() => Boolean(shift.letGo)")
        self.send_as(self.user)
        self.tab.evaluate("() => { shift.holds = false; shift.letGo?.(); }")
        self.wait_for_text("#notices", "not completed")

    def send_both_drafts(self):
        modes = ["Alt+r", "Alt+n"]
        for key in modes if self.user in self.in_note else modes[::-1]:
            self.tab.press(key)
            self.send_everything()

    def act_on_draft(self, kind):
        """Each action must show the half-written text first. The agent thinks better of it."""
        text = self.value(COMPOSER).strip()
        if kind in FIELDS or not text:
            return
        self.wait_seen()
        for action in ACTIONS:
            self.click(".head .actions button", action)
            self.wait_for_text("dialog .unsent", text)
            if action == "Transfer" and self.dice.random() < 0.5:
                self.click("dialog footer .primary")
                self.tab.wait("() => Boolean(document.querySelector('dialog .choice'))")
            self.click("dialog footer button", "Cancel")

    def wait_seen(self):
        """Lets the second pass for which a new message prevents Complete."""
        self.wait_idle()
        self.tab.evaluate(PAUSE)

    def type_on_button(self, kind):
        """Words that are typed while Complete has the focus press nothing."""
        if kind in FIELDS:
            return
        self.wait_seen()
        self.tab.evaluate("() => document.querySelector('.head .main').focus()")
        self.tab.type("no more")
        self.tab.press("Enter")
        self.wait_idle()
        assert not self.has("dialog") and self.has(".head .main:focus"), "typing pressed Complete"
        self.tab.press("Alt+n" if self.user in self.in_note else "Alt+r")

    def slow_down(self, _kind):
        """It lasts until the agent next clicks, so the responses arrive during later texts."""
        self.tab.evaluate("(delay) => { shift.delay = delay; }", self.dice.choice([100, 300, 600]))

    def transfer_away(self, _kind):
        self.act("transfer", to=self.office.ids["Wei"], confirm=True)
        self.is_away = True

    def take_back(self):
        if self.is_away:
            self.tab.expect(".head h1", ["Session"])
            self.act("transfer", to=self.office.ids["Ana"], confirm=True)
            self.tab.expect(".head h1", [f"C{self.user}"])
        self.is_away = False

    def transfer_away_and_back(self, kind):
        self.transfer_away(kind)
        self.take_back()

    def view_photo(self, kind):
        if kind not in FIELDS and self.has(".thumbnail"):
            self.click(".thumbnail")
            self.tab.expect("dialog", [True], of="open")
            self.tab.press("Escape")

    def click_message(self, kind):
        if kind not in FIELDS:
            self.click(".message .when")

    def click_tag(self, kind):
        if kind != "dialog":
            self.click(".tagset .tag")

    def escape(self, kind):
        """Leaves the field by accident, and presses keys that would also work in the list."""
        if kind == "dialog":
            self.tab.press("Escape")
            self.open_transfer()
            self.click(FIELDS[kind])
            self.tab.press("Control+End")
        elif kind not in FIELDS:
            for key in ("End", "Home"):
                self.tab.press("Escape", key, "Enter")
                self.tab.expect(".head h1", [f"C{self.user}"])

    def save(self, kind):
        """Sends the first half with the button, so the second half is another text."""
        if kind not in FIELDS:
            self.send_rest()

    def visit_other(self, kind):
        if kind not in FIELDS:
            user, text = self.user, self.value(COMPOSER).strip()
            others = [each for each in self.sessions if each != user]
            self.open_while_rows_move(self.dice.choice(others))
            if text:
                self.tab.expect(f'a.session[data-id="{self.sessions[user]}"] .draft', ["I"],
                                of="tagName")
            self.open(user)

    def wait_for_node(self, is_wanted):
        def is_connected():
            # A script fails while the page is being replaced.
            with contextlib.suppress(BrowserError, PlaywrightError):
                url = self.tab.evaluate(NODE_IN_USE)
                return url and is_wanted(url)
        wait_until("the console is connected", is_connected, 2 * WAIT_SECONDS)

    def reload(self, _kind):
        self.tab.evaluate("""() => {
            window.isLeaving = true;
            // Stands for an agent who confirms the browser's question about unsent work.
            BeforeUnloadEvent.prototype.preventDefault = () => {};
            setTimeout(() => location.reload(), 50);
        }""")
        self.wait_for_node(bool)
        self.pages += self.tab.evaluate(INSTRUMENT)

    def fail_over(self, _kind):
        """After a pause in typing, the page moves to another node. Otherwise it stays loaded."""
        cluster, origin = self.office.cluster, self.tab.evaluate("() => origin")
        [node] = [each for each in cluster.nodes if each.url == origin]
        self.tab.wait(HAS_TICKET)
        # A module whose download breaks off needs a reload, which the page would ask for.
        self.tab.wait("(field) => Boolean(document.querySelector(field))", FIELDS["profile"])
        if cluster.wait_leader() is node:
            self.admin.post("/api/v1/cluster/transfer", {"to": node.number % 3 + 1})
        if self.dice.random() < 0.5:
            self.tab.evaluate(PAUSE)
        node.kill()
        self.wait_for_node(lambda url: url != origin)
        node.start()
        node.wait_ready()
        self.wait_for_node(lambda url: url == self.tab.evaluate("() => origin"))
        self.pages += self.tab.evaluate(INSTRUMENT)
