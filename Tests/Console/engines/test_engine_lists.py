"""The session lists in Firefox and WebKitGTK."""


def test_a_row_appears_live_and_opens_its_conversation(desk):
    desk.office.customer_writes("Marta Kowalska", "Where is my parcel?")
    desk.office.customer_writes("Omid Karimi", "I need an invoice")
    desk.tab.expect(".session", ["A", "A"], of="tagName")
    for name, text in [("Omid Karimi", "an invoice"), ("Marta Kowalska", "my parcel")]:
        desk.tab.click(".session", name)
        desk.tab.wait("(text) => document.querySelector('.log')?.textContent.includes(text)", text)
