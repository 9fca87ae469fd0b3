"""Pasting from word processors, mail and web pages. The samples imitate each program's markup."""

import json
import re

import pytest
from playwright.sync_api import expect
from steps import open_note

PASTE = """(field, formats) => {
    const clipboardData = new DataTransfer();
    for (const [type, text] of Object.entries(formats)) clipboardData.setData(type, text);
    field.focus();
    field.dispatchEvent(
        new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    return field.value;
}"""
PLAIN = "the plain text"


def paste(field, html, **formats):
    field.clear()
    return field.evaluate(PASTE, {"text/plain": PLAIN, "text/html": html, **formats})


def word(body, sheet=""):
    return ('<html xmlns:w="urn:schemas-microsoft-com:office:word"><head><style><!--\r\n'
            f'/* Style Definitions */ @font-face {{font-family:Symbol;}} {sheet} --></style></head>'
            f"<body><!--StartFragment-->{body}<!--EndFragment--></body></html>")


def deleted(text):
    return f'<span class=msoDel><del cite="mailto:Bo" datetime="2026-03-02">{text}</del></span>'


def word_item(marker, text, level=1, font="Calibri"):
    return (f"<p class=MsoListParagraph style='mso-list:l0 level{level} lfo1'>"
            f"<![if !supportLists]><span style='font-family:{font}'><span\r\n"
            f"style='mso-list:Ignore'>{marker}<span style='font:7.0pt \"Times New Roman\"'>&nbsp; "
            f"</span></span></span><![endif]>{text}<o:p></o:p></p>")


def web_run(text):
    return f'<span class="TextRun"><span class="NormalTextRun">{text}</span></span>'


def web_paragraph(runs):
    return (f'<p class="Paragraph SCXW1" style="margin: 0px; white-space: pre-wrap">{runs}'
            '<span class="EOP SCXW1">&nbsp;</span></p>')


def web_item(pattern, level, number, text, style="decimal"):
    return (f'<div class="ListContainerWrapper"><ol start="{number}" style="list-style-type: '
            f'{style}"><li data-leveltext="{pattern}" data-aria-level="{level}">'
            f"{web_paragraph(web_run(text))}</li></ol></div>")


REVIEWED = word(
    "<p class=MsoNormal>We refund <a style='mso-comment-reference:B_1'>" + deleted("all")
    + '<span class=msoIns><ins cite="mailto:Bo">half</ins></span></a><span\r\n'
    "class=MsoCommentReference><![if !supportAnnotations]><a class=msocomanchor "
    "href=\"#_msocom_1\">[B1]</a><![endif]><span style='mso-special-character:\r\ncomment'>&nbsp;"
    "</span></span>.</p><div style='mso-element:comment-list'><hr class=msocomoff>"
    "<div style='mso-element:comment'><p class=MsoNormal>He always complains</p></div></div>")
UNSEEN = [
    (REVIEWED, "We refund half."),
    (word("<p class=MsoNormal>a <del>b</del> c</p>"), "a c"),
    (word(f"<p class=MsoNormal>{deleted('everything')}</p>"), ""),
    (word(word_item("1.", "a") + word_item("2.", deleted("b")) + "<p class=MsoNormal>c</p>"),
     "1. a\nc"),
    (word("<p class=MsoNormal>a<span style='display:none;mso-hide:all'>b</span>"
          "<span class=Secret>c</span></p>", "span.Secret {mso-style-name:S; display:none;}"), "a"),
    (word("<p class=MsoNormal><span class=MsoCommentReference>typed</span>" + deleted("b")),
     "typed"),
    (web_paragraph(web_run("in ") + '<span class="TrackChangeTextDeletionMarker TrackedChange">'
                   + web_run("2") + '</span><span class="TrackChangeTextInsertion TrackedChange" '
                   f'style="text-decoration: underline">{web_run("5")}</span>' + web_run(" days"))
     + web_paragraph(web_run("Bye")), "in 5 days\nBye"),
    (word("<p>a <span class=msoMoveFrom>b</span><w:del>c</w:del> <span class=msoMoveTo>b</span>"),
     "a b"),
    (word("<table><tr><td>a<td>b<tr style='mso-table-deleted:Bo 20260302T0900'><td>c<td>d</table>"),
     "a\tb"),
    # Outlook on the web
    (('<p class="x_MsoNormal">a<span class="x_msoDel">b</span></p><p class="x_MsoNormal">c</p>'
      '<p class="x_MsoCommentText">d</p>'), "a\nc"),
    # LibreOffice
    (('<meta name="generator" content="LibreOffice 25.2"><table><tr><td><a class="comment-'
      'indicator"></a><comment>our cost is 3</comment>9<td>a<!-- note --><del>b</del></table>'),
     "9\ta"),
    # A web page that Google Docs exported
    (('<p>a<sup><a href="#cmnt1" id="cmnt_ref1">[a]</a></sup></p>'
      '<div><p><a href="#cmnt_ref1" id="cmnt1">[a]</a>b</p><p>c</p></div>'), "a"),
    ('<ol><li>a<li><del datetime="2026-03-02">b</del><li hidden>c<li>d</ol>', "1. a\n2. d"),
    ('<div style="font-size:0">a<div style="font-size:14px">b</div></div>', "b"),
    ('<p style="visibility:hidden">a<span style="visibility:visible">b</span></p>', "b"),
    (("<style>@media print { p { display: none } } !? { opacity: 0 } .x { display: none }</style>"
      "<p>a<i class=x>b"), "a"),
    ("<details><summary>a</summary><p>b</p>c</details>", "a"),
    ('<div style="font-size:0">a<p style="font:700 14px/1 Arial">b<font size=3>c</font>', "bc"),
    ('<div style="font-size:0">a<font size=3>b</font></div>', "b"),
    ("""a<span title='5" disk' style='display:none'>b</span>""", "a"),
    ("a<span title=Bo's style=display:none>b</span>", "a"),
    (f'<p>a<img src="data:image/png;base64,{"A" * 3_000_000}"><span hidden>b</span>', "a"),
    *((f'a<span style="{style}">b</span>', "a") for style in (
        "DISPLAY: none !important", "opacity:0", "color:transparent", "font-size:1px",
        "max-height:0;overflow:hidden", "position:absolute;left:-9999px", "mso-hide:all",
        "position: absolute; clip: rect(0px, 0px, 0px, 0px)", "clip-path:inset(100%)")),
    ('<p style="height:0;opacity:0.5;font-size:0.9em">nothing is hidden</p>', PLAIN),
]
LISTS = [
    ('<ol start="4"><li>a<li value="9">b<li>c</ol>', "4. a\n9. b\n10. c"),
    ("<ol reversed><li>a<li>b</ol>", "2. a\n1. b"),
    ('<ol type="A" start="26"><li>a<li>b</ol>', "Z. a\nAA. b"),
    (('<ol><li>a<ol type="a"><li>b<ol style="list-style: upper-roman" start="4"><li>c</ol>'
      "<li>d</ol><li>e<ul><li>f</ul></ol>"), "1. a\n   a. b\n      IV. c\n   b. d\n2. e\n   • f"),
    ("Steps<ol><li>a</ol>", "Steps\n1. a"),
    ("<ul><li>one copied line</ul>", PLAIN),
    ('<ul style="list-style: none"><li>Home<li>Shop</ul>', PLAIN),
    ('<ol style="list-style: none"><li>Home<li>Shop</ol>', PLAIN),
    ('<ol class="log"><li>Hello<li>Hi</ol>', PLAIN),
    ('<ol style="list-style: none; counter-reset: step 0"><li>a<li>2 days</ol>', "1. a\n2. 2 days"),
    # Slack
    (('<ul data-stringify-type="unordered-list" style="list-style-type: none">'
      '<li data-stringify-indent="0">a</ul><ol data-stringify-type="ordered-list" '
      'style="list-style-type: none"><li data-stringify-indent="1">b</ol>'), "• a\n   1. b"),
    # Google Docs and LibreOffice put a nested list beside its item.
    (('<ol start="3"><li aria-level="1" style="list-style-type:decimal"><p>a</p></li><ol>'
      '<li aria-level="2" style="list-style-type:lower-alpha"><p>b</p></li></ol>'
      '<li aria-level="1" style="list-style-type:decimal"><p>c</p></li></ol>'),
     "3. a\n   a. b\n4. c"),
    ('<ol><ol type="i"><li><p>a</p><li><p>b</p></ol></ol>', "i. a\nii. b"),
    (word(word_item("7", "a") + word_item("b)", "b", 2) + word_item("7.2.1", "c", 3)
          + word_item("o", "d", 2, '"Courier New"') + word_item("v", "e", 1, "Wingdings")
          + word_item("一", "f")), "7 a\n   b) b\n      7.2.1 c\n   • d\n• e\n一 f"),
    (("<p class=MsoNormal><!--[if !supportLists]--><span>3.<span>&nbsp;&nbsp; </span></span>"
      "<!--[endif]-->a</p>"), "3. a"),
    (web_item("%1.", 1, 2, "a") + web_item("%1.%2", 2, 1, "b")
     + web_item("(%3)", 3, 2, "c", "lower-alpha") + web_item("%1.", 1, 3, "d"),
     "2. a\n   2.1 b\n      (b) c\n3. d"),
    # Outlook on the web
    (("<ol><li style='list-style-type: \"A) \"'><div>a</div></li>"
      "<li style='list-style-type: \"B) \"'><div>b</div></li></ol>"), "A) a\nB) b"),
]


@pytest.mark.quick
def test_comments_deletions_and_hidden_text_are_left_out(chat):
    assert [paste(chat.field, html) for html, _ in UNSEEN] == [text for _, text in UNSEEN]
    paste(chat.field, REVIEWED)
    chat.field.press("Enter")
    [message] = chat.received(1)
    assert (message["text"], message.get("entities") or []) == ("We refund half.", [])


def test_a_web_pages_old_price_stays_struck_through(chat):
    assert paste(chat.field, "<del>20</del> <ins>15</ins>") == "20 15"
    expect(chat.field.locator("s")).to_have_text("20")
    expect(chat.field.locator("u")).to_have_text("15")


def test_raised_and_lowered_numbers_do_not_join_their_neighbours(chat):
    assert paste(chat.field, "$19<sup>99</sup> for 10<sup>-3</sup> m of CO<sub>2</sub>") == (
        "$19⁹⁹ for 10⁻³ m of CO₂")
    assert paste(chat.field, '5 m<span style="vertical-align:super">2</span>') == "5 m²"
    assert paste(chat.field, "1<sup>st</sup>") == PLAIN


def test_google_docs_suggested_deletions_are_left_out(chat):
    # U+E907 stands for a smart chip, whose label only the HTML has.
    text = "😀 Ask \ue907 for twothree days\nold step\nlast step\n"
    units = text.replace("😀", "..")
    changes = [None] * len(units)
    for words in ("two", "old step\n"):
        changes[units.index(words)] = ["suggest.1"]
        changes[units.index(words) + len(words)] = []
    data = {"resolved": {"dsl_spacers": text, "dsl_suggesteddeletions": {"sgsl_sugg": changes}}}
    html = ('<b style="font-weight:normal" id="docs-internal-guid-1"><p style="margin-bottom:0pt">'
            "<span>😀 Ask </span><span>Bo</span><span> for twothree days</span></p>"
            "<ol><li><p>old step</p></li><li><p>last step</p></li></ol></b>")
    kind = "application/x-vnd.google-docs-document-slice-clip+wrapped"
    assert paste(chat.field, html, **{kind: json.dumps({"data": json.dumps(data)})}) == (
        "😀 Ask Bo for three days\n1. last step")
    assert "twothree" in paste(chat.field, html, **{kind: '{"data": 1}'})


def test_lists_keep_their_numbers_and_levels(chat):
    assert [paste(chat.field, html) for html, _ in LISTS] == [text for _, text in LISTS]


def test_plain_pastes_and_plain_fields_are_cleaned_too(chat):
    chat.field.dispatch_event("keydown", {"key": "V", "ctrlKey": True, "shiftKey": True})
    html = word(f"<b>a</b>{deleted('b')}")
    assert chat.field.evaluate(PASTE, {"text/plain": "ab", "text/html": html}) == "a"
    expect(chat.field.locator("strong")).to_have_count(0)
    note = open_note(chat.page)
    assert paste(note, REVIEWED) == "We refund half."
    assert paste(note, "<ol start=2><li>a<li>b</ol>") == "2. a\n3. b"


def test_messages_copied_from_the_conversation_get_no_numbers(chat):
    chat.send(text="Order 4411")
    expect(chat.page.locator(".message.theirs")).to_have_count(2)
    chat.page.locator(".log").evaluate("""(log) => {
        document.activeElement.blur();
        getSelection().selectAllChildren(log);
    }""")
    chat.page.keyboard.press("Control+c")
    note = open_note(chat.page)
    note.press("Control+v")
    expect(note).to_have_value(re.compile(r"^Order 4411$", re.MULTILINE))


def test_a_paste_that_does_not_fit_a_note_says_so(chat):
    note = open_note(chat.page)
    warning = chat.page.locator(".notice", has_text="up to 1,000 characters")
    paste(note, f"<ol start=2><li>{'a' * 997}</ol>")
    expect(warning).to_have_count(0)
    paste(note, f"<ol start=2><li>{'a' * 998}</ol>")
    expect(warning).to_be_visible()
