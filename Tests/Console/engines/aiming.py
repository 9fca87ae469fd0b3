"""Interruptions of a random shift in which the agent types for a control that is not ready."""

ORDER = {"key": "order", "type": "text"}
FIELDS = [ORDER, {"key": "plan", "type": "choice", "choices": ["Free"]}]
# Unlike `Tab.click`, this does not wait until a click would reach the element.
PLACE = """(selector) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return box && { x: Math.round(box.right - 20), y: Math.round(box.y + box.height / 2) };
}"""
HOLD_PROFILES = "() => { shift.profiles = new Promise((done) => { shift.sendProfiles = done; }); }"


class Aiming:
    """Each interruption ends with the agent's return to the composer."""

    def __init__(self, shift):
        self.shift, self.tab = shift, shift.tab
        self.set_fields(FIELDS)

    def interruptions(self):
        return [self.aim_at_loading_field, self.aim_at_disabled_field, self.aim_at_removed_field]

    def set_fields(self, fields):
        self.shift.admin.put(
            f"{self.shift.project}/customer-schema", {"fields": fields, "confirm": True})

    def aim_at_loading_field(self, _kind):
        self.reopen_without_profile()
        marker = self.type_at(self.tab.wait(PLACE, "#profile-order"))
        self.tab.evaluate("() => shift.sendProfiles()")
        self.shift.wait_idle()
        if self.shift.has(".profile-overtaken"):
            self.shift.click(".profile-note button", "Replace")
        self.tab.expect(".profile[data-unsaved]", [])
        self.return_to_composer()
        path = f"{self.shift.project}/customers/{self.shift.user}/profile"
        assert self.shift.admin.get(path, fresh=1)["fields"].get("order") == marker

    def aim_at_disabled_field(self, _kind):
        self.reopen_without_profile()
        self.type_at(self.tab.wait(PLACE, "#profile-plan:disabled"))
        self.tab.evaluate("() => shift.sendProfiles()")
        self.return_to_composer()

    def aim_at_removed_field(self, _kind):
        self.shift.wait_idle()
        point = self.tab.wait(PLACE, "#profile-order")
        self.set_fields([])
        self.tab.expect("#profile-order", [])
        self.type_at(point)
        self.set_fields(FIELDS)
        self.tab.wait(PLACE, "#profile-order")
        self.return_to_composer()

    def reopen_without_profile(self):
        shift, user = self.shift, self.shift.user
        shift.open(shift.dice.choice([each for each in shift.sessions if each != user]))
        shift.wait_idle()
        self.tab.evaluate(HOLD_PROFILES)
        shift.open(user)
        self.tab.wait("() => Boolean(document.querySelector('.why-card'))")

    def type_at(self, point):
        marker = self.shift.record.new_marker("profile", self.shift.user)
        self.tab.click_at(point)
        self.tab.type(marker)
        assert not self.shift.has(".composer :focus"), f"{marker} went into the composer"
        self.tab.press("Enter")
        return marker

    def return_to_composer(self):
        shift = self.shift
        self.tab.press("Alt+n" if shift.user in shift.in_note else "Alt+r")
        shift.is_in_composer = True
