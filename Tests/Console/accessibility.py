"""Page scripts that list text with too little contrast and controls without a name."""

CONTRAST = """() => {
    const luminance = ([r, g, b]) => [r, g, b].map((value) => value / 255)
        .map((value) => value <= 0.03928 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
        .reduce((sum, value, at) => sum + value * [0.2126, 0.7152, 0.0722][at], 0);
    const parse = (text) => text.match(/[\\d.]+/g).map(Number);
    const backdrop = (node) => {
        for (let each = node; each; each = each.parentElement) {
            const color = parse(getComputedStyle(each).backgroundColor);
            if (color.length === 3 || color[3] === 1) return color;
        }
        return [255, 255, 255];
    };
    const bad = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
        const node = walker.currentNode.parentElement;
        if (!walker.currentNode.textContent.trim() || !node.checkVisibility()) continue;
        if (node.closest(':disabled, noscript, option, [class~=unseen]')) continue;
        const [a, b] = [parse(getComputedStyle(node).color), backdrop(node)].map(luminance);
        const ratio = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
        if (ratio < 4.5) bad.push(`${node.className} ${node.textContent} ${ratio.toFixed(2)}`);
    }
    return bad;
}"""

NAMES = """() => [...document.querySelectorAll('a[href], button, input, select, textarea')]
    .filter((node) => node.checkVisibility())
    .filter((node) => !(node.getAttribute('aria-label') || node.textContent.trim()
        || node.labels?.length || node.title))
    .map((node) => node.outerHTML)"""
