"""The session lists in Firefox and WebKitGTK."""


def test_a_row_appears_live_and_opens_its_conversation(desk):
    desk.write_as("Marta Kowalska", "Where is my parcel?")
    desk.write_as("Omid Karimi", "I need an invoice")
    desk.tab.expect(".session", ["A", "A"], of="tagName")
    for name, text in [("Omid Karimi", "an invoice"), ("Marta Kowalska", "my parcel")]:
        desk.tab.click(".session", name)
        desk.tab.wait("(text) => document.querySelector('.log')?.textContent.includes(text)", text)


def test_the_longest_wait_stays_first_and_opens_after_an_answer(desk):
    desk.send(text="Hello")
    desk.tab.expect(".session .text", ["Hello"])
    desk.standin.customer_writes(desk.bot, next(desk.office.numbers), "Second")
    desk.tab.expect(".session .text", ["Hello", "Second"])
    desk.send(text="hello??")
    desk.tab.expect(".session .text", ["hello??", "Second"])
    desk.open()
    desk.tab.type("Here I am")
    desk.tab.press("Enter")
    desk.tab.expect(".session .text", ["Second", "Agent: Here I am"])
    desk.tab.press("Alt+j")
    desk.tab.expect(".session[aria-current] .text", ["Second"])


def test_a_row_follows_an_edit_and_the_reply_target(desk):
    first = desk.send(text="Main Street 1")
    path = f"/api/v1/projects/{desk.office.project}"
    desk.office.admin.put(path, {"replyTargetSeconds": 7200})
    desk.tab.expect(".session .target", ["Due in 2 h"])
    desk.act("edit", message_id=first, text="Main Street 7")
    desk.tab.expect(".session .text", ["Main Street 7"])
    desk.office.admin.put(path, {"replyTargetSeconds": 1})
    desk.tab.expect(".session .target", ["Overdue"])
