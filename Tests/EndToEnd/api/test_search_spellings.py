"""Search finds words however they are spelled, and customers by their details."""

import contextlib
import json
import os
import sqlite3
import subprocess
import unicodedata

import pytest
from desk import Desk, new_update_id, new_user
from driver import telegram
from driver.processes import binary
from driver.waiting import wait_until
from playwright.sync_api import expect

# Each spelling of a group finds every other one.
EQUIVALENT = [
    ("платёж", "платеж", "ПЛАТЁЖ", "плате\u0308ж"), ("Андрей", "АНДРЕИ\u0306"),
    ("tiền", "tien", "TIỀN", "tie\u0302\u0300n"), ("Đặng", "dang"),
    ("İstanbul", "istanbul", "ISTANBUL"), ("ışık", "IŞIK", "isik"),
    ("Straße", "strasse", "STRAẞE"), ("Müller", "Muller"), ("Köln", "Koeln"),
    ("Łódź", "lodz"), ("Søren", "soren"), ("cœur", "coeur"), ("oﬃce", "office"),
    ("οδός", "ΟΔΟΣ", "οδοσ"), ("أَحْمَد", "احمد", "احـــمد"), ("كتابي", "کتابی"),
    ("مدرسة", "مدرسه"), ("ﻣﺮﺣﺒﺎ", "مرحبا"), ("می\u200cخواهم", "میخواهم"),
    ("نمی\u200cدانم", "نمی دانم"), ("שָׁלוֹם", "שלום"), ("٤٨٢١٣", "۴۸۲۱۳", "48213", "४८२१३", "４８２１３"),
    ("ｐａｒｃｅｌ", "parcel", "𝐩𝐚𝐫𝐜𝐞𝐥", "𝓟𝓪𝓻𝓬𝓮𝓵", "ⓟⓐⓡⓒⓔⓛ", "ᴘᴀʀᴄᴇʟ", "par\u00adcel"),
    ("ｶﾞｲﾄﾞ", "ガイド", "がいど", unicodedata.normalize("NFD", "ガイド")),
    ("환불", unicodedata.normalize("NFD", "환불")), ("don\u2019t", "don't"),
    ("п\u02bcять", "п'ять"), ("ज़रूर", "जरूर")]
# A text, the queries that find it, and the queries that do not.
TEXTS = [
    ("🤔refund👍🏽invoice€50™x", ["refund", "invoice", "50", "refund🤔"], ["fund"]),
    ("Acme™ ☎\ufe0fhotline 🫨shaken", ["acme", "hotline", "shaken"], ["acmetm"]),
    ("मेरी किताब कहाँ है", ["किताब", "किता", "कहां"], ["ताब", "कुतुब", "कातिब"]),
    ("ต้องการคืนเงินค่าข้าว", ["คืนเงิน", "ข้าว"], ["ขาว", "คนงาน"]),
    ("мой", ["МОЙ"], ["мои"]), ("שלומות", ["שלום"], []),
    ("call +1 202 555-0177 24 hours",
     ["2025550177", "12025550177", "+12025550177", "(202) 555-0177", "202.555.0177", "555-0177",
      "001 202 555 0177", "call 2025550177", "٢٠٢٥٥٥٠١٧٧"],
     ["2025550178", "+44 202 555 0177", "parcel 2025550177"]),
    ("415-555-0123", ["+1 (415) 555 0123", "14155550123"], ["416 555 0123"]),
    ("тел. 8 (916) 123\u201145\u201167", ["+79161234567", "89161234567", "9161234567"], []),
    ("+7 903 765 43 21", ["8 903 765-43-21"], []),
    ("+44 (0)20 7946 0958", ["020 7946 0958", "+442079460958"], []),
    ("030/23125678", ["+49 30 23125678", "0049 30 2312 5678"], []),
    ("电话138\u00a00013\u00a08000谢谢", ["13800138000", "+86 138 0013 8000"], [])]


@pytest.fixture(scope="module")
def desk(module_cluster):
    """One node. Ana sees every session, and Wei only his own and the waiting ones."""
    cluster = module_cluster(
        nodes=1, changes={"limits": {"trailingEntries": 100, "erasureMinutes": 0}})
    desk = Desk(cluster, None, ["Ana", "Wei"])
    desk.admin.put(f"/api/v1/projects/{desk.id}/members", [
        {"agent": desk.ids["Ana"], "permissions": ["view", "reply"]},
        {"agent": desk.ids["Wei"], "permissions": ["reply"]}])
    return desk


def write(desk, user, name="Customer", username=None, **content):
    update = json.loads(telegram.message_update(new_update_id(), user, "", name=name))
    del update["message"]["text"]
    update["message"].update(content)
    if username:
        update["message"]["from"]["username"] = username
    assert desk.post_update(json.dumps(update).encode()).status == 200


def wait_indexed(desk):
    index = int(desk.admin.get("/api/v1/me")["index"])
    desk.cluster.settle()
    wait_until("the index is current", lambda: int(
        desk.admin.get("/api/v1/search", text="a")["searchIndex"]) >= index, 20)


def search(desk, text, agent="Ana"):
    return desk.browser(agent).get("/api/v1/search", text=text)["items"]


def customers(desk, text, agent="Ana"):
    return [(int(hit["session"]["customer"]["id"]), hit["match"])
            for hit in search(desk, text, agent)]


def test_words_and_numbers_are_found_in_any_spelling_and_returned_as_written(desk):
    cases = [(text, group, []) for group in EQUIVALENT for text in group] + TEXTS
    user = new_user()
    for text, _, _ in cases:
        write(desk, user, text=text)
    wait_indexed(desk)
    queries = {query for _, hits, misses in cases for query in (*hits, *misses)}
    found = {query: [hit["item"]["text"] for hit in search(desk, query)] for query in queries}
    assert not [(text, query) for text, hits, _ in cases for query in hits
                if text not in found[query]]
    assert not [(text, query) for text, _, misses in cases for query in misses
                if text in found[query]]


def test_a_customer_is_found_once_by_name_username_id_and_shared_contact(desk):
    user = 7_312_450_981
    write(desk, user, "Zoë Nguyễn", "zoe_travels", sticker={"file_id": "a"})
    write(desk, user, "Zoë Nguyễn", "zoe_travels",
          contact={"phone_number": "33639980142", "first_name": "Me"})
    wait_indexed(desk)
    for query in ("nguyen zoe", "NGUY", "@Zoe_Travels", "zoe_tr", str(user), f"#{user}"):
        assert customers(desk, query) == [(user, "customer")], query
    assert customers(desk, "73124") == []
    for query in ("+33 6 39 98 01 42", "06.39.98.01.42"):
        assert customers(desk, query) == [(user, "text")], query


def test_a_renamed_customer_is_found_by_the_current_name_only(desk):
    user = new_user()
    for name in ("Ирина Соколова", "Ирина Орлова"):
        write(desk, user, name, text="hello")
        wait_indexed(desk)
    assert customers(desk, "ирина") == customers(desk, "орлова") == [(user, "customer")]
    assert customers(desk, "соколова") == []


def test_hidden_and_erased_customers_are_not_found(desk):
    user = new_user()
    write(desk, user, "Quillfeather", "quill_handle", text="+1 646 555 0199")
    wait_indexed(desk)
    queries = ("quillfeather", "@quill_handle", str(user), "6465550199")
    assert all(customers(desk, query, "Wei") for query in queries)
    session = desk.session_of(user)
    desk.browser("Ana").post(
        f"/api/v1/sessions/{session['id']}/claim", {"version": session["version"]})
    assert not any(customers(desk, query, "Wei") for query in queries)
    assert all(customers(desk, query) for query in queries)
    project = f"/api/v1/projects/{desk.id}"
    erasure = desk.admin.attempt("DELETE", f"{project}/customers/{user}").json()["id"]
    assert not any(customers(desk, query) for query in queries[:3])
    desk.cluster.advance_until(
        "erased", lambda: desk.admin.get(f"{project}/erasures/{erasure}")["done"])
    wait_indexed(desk)
    assert not any(customers(desk, query) for query in queries)
    stored = b"".join(path.read_bytes() for path in desk.cluster[1].data.glob("search.db*"))
    for trace in ("quill", str(user), "6465550199"[::-1]):
        assert trace.encode() not in stored.lower()


def test_the_command_line_finds_customers(desk):
    user = new_user()
    write(desk, user, "Şebnem Yıldız", "sebnem_y", text="merhaba")
    wait_indexed(desk)
    environment = {
        **os.environ, "ROUNDHOUSE_URL": desk.cluster[1].url, "ROUNDHOUSE_LOGIN": "admin",
        "ROUNDHOUSE_PASSWORD": desk.cluster.admin_password}
    result = subprocess.run(
        [binary("roundhouse"), "session", "search", "şebnem", "YILDIZ", "--project", desk.bot],
        env=environment, capture_output=True, text=True, timeout=60, check=True)
    _, row = result.stdout.splitlines()
    assert row.split()[2:7] == ["Şebnem", "Yıldız", "sebnem_y", str(user), "customer"]


def test_the_console_finds_customers(desk, chromium):
    user = new_user()
    write(desk, user, "Paweł Żółć", "pawel_z", text="dzień dobry")
    wait_indexed(desk)
    with chromium.new_context() as context:
        page = context.new_page()
        page.goto(desk.cluster[1].url)
        page.get_by_label("Login").fill(desk.seeded.agents[0]["login"])
        page.get_by_label("Password").fill("password of Ana")
        page.get_by_role("button", name="Sign in").click()
        found = page.locator(".result")
        for query in ("pawel zolc", str(user), "@pawel_z"):
            page.get_by_role("searchbox").fill("")
            expect(found).to_have_count(0)
            page.get_by_role("searchbox").fill(query)
            expect(found).to_contain_text(["Paweł Żółć"])
            expect(found).to_have_count(1)
        expect(found).to_contain_text("@pawel_z")
        found.click()
        expect(page.get_by_role("heading", name="Paweł Żółć", level=1)).to_be_visible()


def test_an_index_of_the_previous_release_is_rebuilt(desk):
    user = new_user()
    write(desk, user, "Fyodor", text="жёлтый")
    wait_indexed(desk)
    node = desk.cluster[1]
    node.stop()
    # The tables and layout number of release 0.1.0, with a position that says nothing is missing.
    with contextlib.closing(sqlite3.connect(node.data / "search.db")) as database, database:
        database.executescript("""
            DROP TABLE partitions;
            ALTER TABLE items DROP COLUMN customer;
            CREATE VIRTUAL TABLE words
                USING fts5(text, content='', columnsize=0, tokenize='unicode61');""")
        [progress] = database.execute("SELECT body FROM progress").fetchone()
        database.execute("UPDATE progress SET body = ?", [b"\x02" + progress[1:]])
    node.start()
    node.wait_ready()
    wait_indexed(desk)
    assert customers(desk, "желтый") == [(user, "text")]
    assert customers(desk, "fyodor") == [(user, "customer")]
