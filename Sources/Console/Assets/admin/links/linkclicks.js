// The clicks on a link, one by one.

import { table } from '../page.js';
import { get } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { trouble } from '../../lib/notice.js';
import { zoned } from '../zone.js';

const PAGE = 50;
const KINDS = { human: 'Person', head: 'HEAD request', prefetch: 'Prefetch', bot: 'Bot' };

/** The card as { node, redraw() }; clicks are read when somebody wants to see them. */
export function clickList(link) {
    const body = h('div');
    const clicks = [];
    let cursor = null;
    const more = h('button', { type: 'button', onclick: () => load() }, 'Show the clicks');

    function draw() {
        body.replaceChildren(table('Clicks', ['Time', 'Who', 'Source', 'Campaign', 'Referrer',
            'Address', 'Device', 'Language', 'Query', 'Node'], clicks.map(row),
        cursor ? ['None on this page', 'There are more.']
            : ['No clicks yet', 'They are shown here once a node has passed them on.']));
    }

    async function load() {
        more.disabled = true;
        const query = new URLSearchParams({ limit: PAGE, ...(cursor ? { cursor } : {}) });
        try {
            const { data } = await get(`/links/${link.id}/clicks?${query}`);
            clicks.push(...data.items);
            cursor = data.next;
            draw();
            more.textContent = 'Show more clicks';
            more.hidden = !cursor;
        } catch (problem) {
            body.replaceChildren(trouble(problem, load));
        }
        more.disabled = false;
    }

    const node = h('section.card.report', h('h2', 'Clicks'),
        h('p.hint', 'In no order of time, as long as the project keeps them.'), body,
        h('footer', more));
    return { node, redraw: () => clicks.length > 0 && draw() };
}

function row(click) {
    return [
        zoned(click.at), KINDS[click.kind] ?? click.kind, click.utm.source || '—',
        click.utm.campaign || '—', click.referrer || '—', click.address || '—',
        `${click.device}, ${click.system}, ${click.browser}`, click.language || '—',
        h('code', click.query || '—'), click.node,
    ];
}
