// How a project receives updates: the state of its webhook or polling, and the switch between them.

import { call } from '../../lib/api.js';
import { ask, field } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { full } from '../../lib/format.js';
import { explain, tell } from '../../lib/notice.js';

const SLOW = { timeout: 40_000 };

/** The card: where the webhook is, and a form that registers another address. */
export function webhookCard(id, found) {
    const path = found.webhookPath ?? `/telegram/${id}`;
    const url = h('input', {
        type: 'url', required: true, value: location.origin, spellcheck: 'false',
    });
    const said = h('p.said', { role: 'alert' });
    const facts = h('dl.facts');
    show(id, facts);

    const etag = async () => (await call('GET', `/projects/${id}`)).data.etag;

    async function change(route, body, title) {
        said.textContent = '';
        try {
            const { data } = await call('GET', `/projects/${id}/webhook`, undefined, SLOW);
            if (data.foreign && !await ask('Remove the other webhook?',
                `Telegram delivers this bot’s updates to ${data.url}. The program behind that `
                    + 'URL will stop receiving them.', 'Remove webhook')) return;
            const before = await etag();
            await call('POST', `/projects/${id}/${route}`, body(data), SLOW);
            // The switch changes the project's version, which the settings form sends on saving.
            if (found.etag === before) found.etag = await etag();
            tell(title);
        } catch (problem) {
            said.textContent = explain(problem);
        }
        show(id, facts);
    }

    const poll = h('button', {
        type: 'button',
        onclick: () => change('polling', (data) => ({ confirm: data.foreign }), 'Polling started'),
    }, 'Use polling');
    return h('form.card', {
        onsubmit: (event) => {
            event.preventDefault();
            change('webhook', () => ({ url: url.value.trim() }), 'Webhook registered');
        },
    }, h('h2', 'Webhook or polling'), facts, field('Public address of the nodes', url,
        'Telegram needs HTTPS on port 443, 80, 88 or 8443; '
            + `${path} is added to the address. Polling needs no public address.`),
    said, h('footer', poll, h('button', { type: 'submit' }, 'Register with Telegram')));
}

/** Fills in what Telegram says; it may take a while, and the page does not wait. */
async function show(id, facts) {
    try {
        const { data } = await call('GET', `/projects/${id}/webhook`, undefined, SLOW);
        facts.replaceChildren(...rows(data).map(([name, text]) =>
            h('div', h('dt', name), h('dd', text))));
    } catch {
        facts.replaceChildren(); // The form works without it.
    }
}

function rows(data) {
    const shown = [['Delivered to', place(data)]];
    if (data.pending !== null) shown.push(['Waiting at Telegram', String(data.pending)]);
    if (data.lastError) shown.push(['Last error', `${data.lastError}, ${full(data.lastErrorAt)}`]);
    if (data.pollingError) shown.push(['Polling error', data.pollingError]);
    if (data.syncError) shown.push(['Change not applied yet', data.syncError]);
    if (data.pointed && data.intake !== 'polling') {
        shown.push(['Registered', registered(data.pointed)]);
    }
    return shown;
}

function place(data) {
    if (data.url === null) return `Not known: ${data.problem}`;
    if (!data.url) return data.intake === 'polling' ? 'Roundhouse, by polling' : 'Nowhere yet';
    const nodes = data.nodes.map((each) => `node ${each}`).join(', ');
    return nodes ? `${data.url} (${nodes})` : data.url;
}

function registered(point) {
    let who = 'found there by the cluster';
    if (point.by) who = `by ${point.by.name}`;
    else if (point.gone !== null) who = `by the cluster, because node ${point.gone} was gone`;
    const where = point.node === null ? point.url : `node ${point.node}`;
    return `${where}, ${who}, ${full(point.at)}${point.confirmed ? '' : ' (not confirmed yet)'}`;
}
