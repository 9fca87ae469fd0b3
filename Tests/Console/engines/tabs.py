"""A browser tab that is driven with real key presses and clicks. Elements are CSS selectors."""

import base64

from driver.waiting import pause, wait_until

WAIT_SECONDS = 30
# WebDriver's code points for keys that type no character.
KEYS = {
    "Backspace": "\ue003", "Tab": "\ue004", "Enter": "\ue006", "Shift": "\ue008",
    "Control": "\ue009", "Alt": "\ue00a", "Escape": "\ue00c", "End": "\ue010", "Home": "\ue011",
    "ArrowLeft": "\ue012", "ArrowUp": "\ue013", "ArrowRight": "\ue014", "ArrowDown": "\ue015",
    "Delete": "\ue017"}
# The centre of the first matching element that a click would reach.
CENTRE = """(selector, text) => {
    for (const element of document.querySelectorAll(selector)) {
        if (!element.textContent.includes(text) || element.disabled) continue;
        element.scrollIntoView({ block: 'nearest' });
        const box = element.getBoundingClientRect();
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2].map(Math.round);
        if (element.contains(document.elementFromPoint(x, y))) return { x, y };
    }
}"""
WATCH_ERRORS = """() => {
    window.uncaught = [];
    addEventListener('error', (event) => uncaught.push(event.message));
    addEventListener('unhandledrejection', (event) => uncaught.push(String(event.reason)));
    addEventListener('securitypolicyviolation', (event) => uncaught.push(event.violatedDirective));
}"""


class Tab:
    """`engine` is "firefox" or "webkit"."""

    def __init__(self, engine, command):
        self.engine, self.command = engine, command

    def goto(self, url):
        self.command("navigate", url=url)
        self.evaluate(WATCH_ERRORS)

    def resize(self, width, height):
        self.command("resize", width=width, height=height)

    def evaluate(self, function, *arguments):
        """Calls a JavaScript function, which may be async, and returns its result."""
        return self.command("script", script=f"return ({function})(...arguments)", args=arguments)

    def wait(self, function, *arguments):
        """Waits until a JavaScript function returns a true value, and returns that."""
        return wait_until(
            f"{function} holds for {arguments}", lambda: self.evaluate(function, *arguments),
            WAIT_SECONDS)

    def expect(self, selector, values, of="textContent"):
        """Waits until a property has these values in the matching elements, in their order."""
        read = "(selector, of) => [...document.querySelectorAll(selector)].map((each) => each[of])"
        for _ in range(WAIT_SECONDS * 10):
            if (found := self.evaluate(read, selector, of)) == values:
                return
            pause(0.1)
        raise AssertionError(f"{of} of {selector} is {found}, not {values}")

    def click(self, selector, text=""):
        """Waits for an element that contains `text`, and clicks it."""
        self.click_at(self.wait(CENTRE, selector, text))

    def click_at(self, point):
        self._perform("pointer", [
            {"type": "pointerMove", **point},
            {"type": "pointerDown", "button": 0}, {"type": "pointerUp", "button": 0}])

    def point_at(self, selector):
        """Moves the pointer onto an element, and returns the place."""
        point = self.wait(CENTRE, selector, "")
        for each in ({**point, "x": point["x"] - 1}, point):
            self._move(each)
        return point

    def _move(self, point):
        self._perform("pointer", [{"type": "pointerMove", **point}])

    def type(self, text):
        """Presses a key for each character."""
        self._strike([[character] for character in text])

    def press(self, *shortcuts):
        """Presses keys such as "Enter" or "Control+Shift+X", one after another."""
        self._strike([[KEYS.get(key, key) for key in each.split("+")] for each in shortcuts])

    def screenshot(self, path):
        path.write_bytes(base64.b64decode(self.command("screenshot")))

    def reset(self):
        """Signs out and leaves the page. Returns the page's uncaught errors."""
        errors = self.evaluate("""() => {
            localStorage.clear();
            sessionStorage.clear();
            return window.uncaught ?? [];
        }""")
        self.command("delete cookies")
        self.command("navigate", url="about:blank")
        # This notice only says that a resize is reported one frame later.
        return [error for error in errors if not error.startswith("ResizeObserver loop")]

    def _strike(self, chords):
        self._perform("key", [
            {"type": kind, "value": key} for keys in chords
            for kind, order in (("keyDown", keys), ("keyUp", keys[::-1])) for key in order])

    def _perform(self, device, actions):
        source = {"type": device, "id": device, "actions": actions}
        if device == "pointer":
            source["parameters"] = {"pointerType": "mouse"}
        self.command("actions", actions=[source])


class ChromiumTab(Tab):
    """The same keys, clicks and scripts for a Playwright page."""

    def __init__(self, page):
        super().__init__("chromium", None)
        self.page = page

    def goto(self, url):
        self.page.goto(url)

    def resize(self, width, height):
        self.page.set_viewport_size({"width": width, "height": height})

    def evaluate(self, function, *arguments):
        return self.page.evaluate(f"(values) => ({function})(...values)", list(arguments))

    def click_at(self, point):
        self.page.mouse.click(**point)

    def _move(self, point):
        self.page.mouse.move(**point)

    def type(self, text):
        self.page.keyboard.type(text)

    def press(self, *shortcuts):
        for shortcut in shortcuts:
            self.page.keyboard.press(shortcut)
