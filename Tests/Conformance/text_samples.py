"""Texts and URLs on which the fake server must agree with TDLib, and pieces for random ones."""

HTML = [
    "<b>a</b><strong>b</strong> <i>c</i><em>d</em> <u>e</u><ins>f</ins>",
    "<s>a</s> <strike>b</strike> <del>c</del> <tg-spoiler>d</tg-spoiler>",
    "<B>a</b >", "<b>a</>", "<b></b>a", "<b>a<i>b</i>c</b>", "<b><b>a</b></b>", "<b> </b>a",
    "<b>open", "a</b>", "<b><i>a</b></i>", "<b", "<b ", "<b>a</b", "<br>", "<br/>", "<p>a</p>",
    "1 < 2", "2 > 1", "a <> b", "é😀<x>", "<b/>a", "<b a>a</b>", "<b a=>a</b>", "<b =a>a</b>",
    "<b a='>'>a</b>", "<b a=\"x>a</b>", "<b a=x/y>a</b>", "<b a", "<b a=",
    "&lt;&gt;&amp;&quot;", "&lt &amp", "&nbsp;&apos;&LT;", "AT&T", "&amp;lt;", "&#39;&#x27;&#X27;",
    "&#128512;<b>&#x1F600;</b>", "&#0;&#x110000;&#00000065;", "&#xD83D;&#xDE00;", "a&#13;&#9;b",
    '<span class="tg-spoiler">a</span>', "<span>a</span>", '<span class="x">a</span>',
    '<a href="https://example.com">a</a>', "<a href='Example.COM/?a=1&amp;b=2'>a</a>",
    "<a href=example.com>a</a>", "<a href=https://example.com>a</a>", "<a>example.com</a>",
    '<a href="">a</a>', '<a href="http://localhost">a</a>', '<a href="mailto:a@b.c">a</a>',
    '<a title="x" href="t.me/a">a</a>', '<a HREF="t.me/a">a</a>', '<a href="tg://user?id=7">a</a>',
    '<b>a<a href="a.b">b</a>c</b>', '<a href="a.b">a<a href="c.d">b</a></a>',
    "<code>a<b>b</b></code>", "<b>a<code>b</code>c</b>", "<pre>a\nb</pre>",
    '<pre><code class="language-py">a</code></pre>',
    '<code class="language-py"><pre>a</pre></code>',
    '<code class="language-py">a</code>', "<pre><code>a</code></pre>",
    '<pre>a<code class="language-py">b</code></pre>',
    "<blockquote>a\n<b>b</b></blockquote>", "<blockquote expandable>a</blockquote>",
    "<blockquote>a<blockquote>b</blockquote></blockquote>", "<b>a<blockquote>b</blockquote></b>",
    '<tg-emoji emoji-id="5368324170671202286">👍</tg-emoji>', "<tg-emoji>👍</tg-emoji>",
    '<tg-time unix="1647531900" format="TDw">a</tg-time>', '<tg-time unix="5">a</tg-time>',
    '<tg-time unix="5" format="R">a</tg-time>', '<tg-time unix="5" format="x">a</tg-time>',
    "<tg-time>a</tg-time>", "<b>a\r\nb</b>\r\n<i>c</i>", "  <b> a </b>  ", "<b></b>"]

MARKDOWN = [
    "*a* _b_ `c`", "*a _b_ c*", "**a**", "__a__", "snake_case", "2*3", "a`b", "a[b", "a]b",
    r"\*a\_b\`c\[d\]e\\", r"*a\*b*", "é😀*a", "*😀*_é_", "[a](https://example.com)", "[a](b)", "[a]",
    "[example.com]", "*a* [example.com]", "[a](example.com", "[](example.com)", "[a] (example.com)",
    "[a](tg://user?id=7)", "[*a*](a.b)", "```a```", "```py\na```", "```\r\na\n```", "```py a```",
    "```py", "```a``", "``a", "~a~ ||b|| > c. d!"]

MARKDOWN_V2 = [
    "*a* _b_ __c__ ~d~ ||e|| `f`", "*a _b ~c~ b_ a*", "___a_\r__", "___a___", "*a_b*c_", "**a",
    *(f"a{each}b" for each in "_*[]()~`>#+-=|{}.!"), *(f"a\\{each}b" for each in "_*.!\\aé\n"),
    "a\\", "é😀*a", "[a](https://example.com/\\))", "[a](b)", "[example\\.com]", "[a](b",
    "[*a*](a.b)",
    "*[a](a.b)*", "[a](tg://user?id=7)", "`a.*_\\``", "```a```", "```py\na.b\n```", "```\na`b```",
    "```py\na", "```a", "![👍](tg://emoji?id=5368324170671202286)", "![a](tg://emoji?id=0)", "![a]",
    "![a](https://example.com)", "![a](tg://time?unix=1647531900&format=wDT)",
    "![a](tg://time?unix=5)", "![a](tg://time?unix=0)", ">a\n>b\nc", ">a\n\n>b", "a\n>b", " >a",
    ">a\n**>b\n>c||", ">a||\nb", ">a||\r\nb", ">*a\nb*", ">*a\n>b*", "*>a*", ">", ">\na", ">||a||",
    ">`a\n>b`", "`a\n`>b"]

PLAIN = [
    "a\r\nb\rc", "a\tb\x00c\x1fd\x7fe\x85", " \n a \n ", "\ta\t", "\u00a0a\u00a0", "a\n\n\n\nb",
    "a\u2028b\u2029c\u202ad\u202ee\u202ff", "a\u030a\u0333\u033f\u0301",
    "\u200e\u200f\u200ea\u200f",
    "\u200e\r\u200ea", " ", "\r\n", "\u202e", "<b>*a*</b>"]

URLS = [
    "https://example.com", "HTTPS://Example.COM/A?b#c", "example.com", "example.com?a", "a.b#c",
    "http://127.0.0.1:8080/a", "http://localhost", "http://localhost:8080/a", "https://intranet/a",
    "localhost.", "http://[::1]:80/", "http://[::g]/", "http://[]/", "http://[::1",
    "http://[1.2.3.4]",
    "https://a.b:0", "https://a.b:00443", "https://a.b:65535", "https://a.b:65536", "https://a.b:",
    "https://a.b:x", "https://a.b:+1", "https://a.b:-1", "https://:80", "https://", "https:///a",
    "https://.", "https://..", "https:a.b", "//a.b", "/a.b", "://a.b", "ftp://a.b", "file:///a",
    "mailto:a@b.c", "tel:+123", "javascript:alert(1)", "data:text/plain,a", "viber://chat",
    "https://u:p@a.b", "https://u@v@a.b", "https://u p@a.b", "https://%zz@a.b", "https://a.b@c",
    "https://a b.c", " https://a.b", "https://a.b ", "https://a.b/c d\n", "https://a%20.b",
    "https://a%2.b", "https://a%", "https://{host}.b", "https://a.b/{id}", "https://a|b.c",
    "https://a\\b.c", "https://a_b.c", "https://Пример.рф/я", "https://a。b", "https://😀.b", "text",
    "tg://resolve?domain=a", "tg:resolve", "TG://Settings/a", "tg://", "tg://a.b", "tg://a:1",
    "tg://u@a", "tg://http://a", "tg://[::1]", "tg://é", "tg://user?id=7", "tg:USER/?a&id=7#b",
    "tg://user?id=0", "tg://user?id=07", "tg://user?id=x", "tg://user?id=1099511627776",
    "ton://transfer/a", "ton://a.b", "tonsite://a.ton", "tonsite://a:1"]

CHARACTERS = [
    "a", "bc", "d e", " ", "\n", "é", "😀", "\r", "\r\n", "\t", "\u202e", "\u0333", "a\u200e\u200f"]
URL_PIECES = [
    "https://", "http://", "tg://", "ton:", "tonsite://", "a", "B", "a.b", "a.b", ".", ":", ":80",
    "0", "/", "?", "#", "@", "%", "%4a", "[", "]", "[::1]", " ", "é", "_", "{", "user?id=7"]
# Pairs that enclose a text, and pieces that are put anywhere.
MARKUP = {
    "HTML": (
        [(f"<{each}>", f"</{each.split()[0]}>") for each in (
            "b", "i", "u", "s", "code", "pre", "blockquote", "blockquote expandable", "a",
            "a href='a.b'", 'a href="tg://user?id=7"', "code class=language-c",
            "span class='tg-spoiler'", "tg-emoji emoji-id=5", "tg-time unix=5 format=t")],
        ["<", ">", "</", "<b", "</b>", "=", "'", '"', "&", "&lt", "&#", "x", "65", ";", "/"]),
    "Markdown": (
        [("*", "*"), ("_", "_"), ("`", "`"), ("```", "```"), ("```c\n", "```"), ("[", "](a.b)")],
        [*"*_`[]()\\"]),
    "MarkdownV2": (
        [*((each, each) for each in ("*", "_", "__", "~", "||", "`", "```")), ("```c\n", "```"),
         ("[", "](a.b)"), ("[", "]"), ("![", "](tg://emoji?id=5)"), ("\n>", "\n"), ("\n>", "||\n")],
        [*"*_~|`[]()>!.\\", "\\.", "\n>", "||"])}
