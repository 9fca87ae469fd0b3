"""JavaScript functions that measure a conversation, for tests in every browser."""

SCROLL = "document.querySelector('.middle > .scroll')"
IS_AT_END = f"""() => {{
    const {{ scrollHeight, scrollTop, clientHeight }} = {SCROLL};
    return scrollHeight > clientHeight && scrollHeight - scrollTop - clientHeight < 2;
}}"""
SCROLL_TO = f"(top) => {{ {SCROLL}.scrollTop = top; }}"
# Where the message with a text is drawn, once the page has reacted to every change.
TOP_OF = """async (text) => {
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    const node = [...document.querySelectorAll('.log .text')].find((p) => p.textContent === text);
    return node.getBoundingClientRect().top;
}"""
# The direction of each line that ends with "!", from the side on which the mark is drawn.
DIRECTIONS = """(selector) => {
    const walker = document.createTreeWalker(
        [...document.querySelectorAll(selector)].at(-1), NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) {
        const middle = (at) => {
            const range = new Range();
            range.setStart(walker.currentNode, at);
            range.setEnd(walker.currentNode, at + 1);
            const box = [...range.getClientRects()].find(({ width }) => width > 0);
            return box.left + box.width / 2;
        };
        for (const { index } of walker.currentNode.data.matchAll(/!/g)) {
            found.push(middle(index) < middle(index - 1) ? 'rtl' : 'ltr');
        }
    }
    return found;
}"""
# Latin, Persian, a Persian code block, Persian and Latin. Bold text spans the first line break.
MIXED = {
    "text": "Hello!\nسلام دنیا!\nکد من!\nخوب است!\nBye!",
    "entities": [
        {"type": "bold", "offset": 2, "length": 9}, {"type": "pre", "offset": 18, "length": 6}]}
MIXED_DIRECTIONS = ["ltr", "rtl", "rtl", "rtl", "ltr"]
