"""Forwarded addresses, and numbers in the digits of any script."""

from playwright.sync_api import expect


def test_a_forwarded_invitation_opens(office):
    agent = office.add_agent("Ana")
    token = office.admin.post(f"/api/v1/agents/{agent}/invitation")["url"].split("/")[-1]
    page = office.blank_page()
    for address in (
            f"#/invite/{token}.", f"#/invite/{token}）。\u200f", f"#%2FInvite%2F{token}%29",
            f"%23/invite/{token},"):
        page.goto(f"{office.url}/{address}")
        expect(page.get_by_role("heading", level=1)).to_contain_text("Ana")
        page.goto("about:blank")


def test_a_forwarded_session_address_opens(office):
    office.add_agent("Ana")
    session = office.session_of(office.customer_writes("Marta Kowalska", "Hello"))["id"]
    page = office.desk_of("Ana", at=f"#/mine/{session}).")
    expect(page.get_by_role("heading", name="Marta Kowalska", level=1)).to_be_visible()


def test_decimals_are_read_as_people_write_them(office):
    read = """async (texts) => {
        const { decimal } = await import('/assets/lib/typed.js');
        return texts.map((text) => String(decimal(text)));
    }"""
    cases = {"1,5": "1.5", "۱٫۵": "1.5", "0,125": "0.125", "2.": "2", "0": "0",
             "1,500": "NaN", "1.2.3": "NaN", "": "NaN"}
    assert office.page(at="healthz").evaluate(read, list(cases)) == list(cases.values())


def test_a_number_field_takes_typed_and_pasted_digits(office):
    office.add_agent("Ana")
    page = office.desk_of_admin(at="#/admin/agents")
    page.get_by_role("button", name="Edit Ana").click()
    limit = page.get_by_label("Maximum open sessions")
    for chunks in (["۱", "۲", "0", "０"], ["\u200f1,200 "]):
        limit.fill("")
        for chunk in chunks:
            page.keyboard.insert_text(chunk)
        expect(limit).to_have_value("1200")
