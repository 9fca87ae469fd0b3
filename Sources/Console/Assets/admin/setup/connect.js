// Step 2: receive the bot's messages by long polling or by webhook.

import { SLOW, option, stepForm, stepHead, warning } from './step.js';
import { pill } from '../page.js';
import { call } from '../../lib/api.js';
import { ask, field } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';

const TELEGRAM_PORTS = ['', '80', '88', '8443'];
const PRIVATE_ADDRESS = /^(0|10|127|169\.254|172\.(1[6-9]|2\d|3[01])|192\.168)(\.\d+)+$/;
const PRIVATE_NAME = /^[^.]*$|\.(localhost|local|internal|lan|home\.arpa)$/;

/** Whether Telegram can deliver webhooks to an address, as far as the address shows. */
function suitsWebhook(address) {
    const { protocol, port, hostname } = new URL(address);
    return protocol === 'https:' && TELEGRAM_PORTS.includes(port)
        && !PRIVATE_ADDRESS.test(hostname) && !PRIVATE_NAME.test(hostname);
}

/** What Telegram says about the project's webhook. */
async function webhookState(project) {
    return (await call('GET', `/projects/${project.id}/webhook`, undefined, SLOW)).data;
}

/** Offers both ways, with the one that suits this node's address chosen. */
export async function connectStep(project) {
    const webhook = await webhookState(project);
    const own = webhook.entrances.find(({ node }) => String(node) === state.me.node)?.url;
    const reachable = [own, location.origin].find((each) => each && suitsWebhook(each));
    const registered = webhook.foreign ? '' : webhook.url?.replace(/\/telegram\/\d+$/, '');
    const recommended = reachable ? 'webhook' : 'polling';
    const choiceKey = `setup.connect.${project.id}`;
    const chosen = registered ? 'webhook' : sessionStorage.getItem(choiceKey) ?? recommended;
    const address = reachable ?? own ?? location.origin;
    const url = h('input', {
        type: 'url', required: true, spellcheck: 'false', value: registered || address,
    });
    const urlField = field(t('setup.connect.address'), url, t('setup.connect.addressHint'));
    const choice = () => form.elements.choice.value;

    function showAddress() {
        urlField.hidden = choice() !== 'webhook';
        url.disabled = urlField.hidden;
    }

    async function submit(said) {
        const way = choice();
        const now = await webhookState(project);
        if (now.foreign && !await ask(t('setup.connect.replaceTitle'),
            t('setup.connect.foreign', { url: now.url }), t('setup.connect.replace'))) return false;
        const body = way === 'webhook' ? { url: url.value.trim() } : { confirm: now.foreign };
        try {
            await call('POST', `/projects/${project.id}/${way}`, body, SLOW);
        } catch (problem) {
            if (problem.code !== 'invalid' || way !== 'webhook') throw problem;
            said.textContent = t('setup.connect.badAddress');
            url.select();
            return false;
        }
        sessionStorage.setItem(choiceKey, way);
        return true;
    }

    const form = stepForm(project, 'connect', [
        stepHead(t('setup.connect.title'), reachable
            ? t('setup.connect.public', { address }) : t('setup.connect.private', { address })),
        webhook.foreign && warning(t('setup.connect.foreign', { url: webhook.url })),
        webhook.url === null && warning(t('setup.connect.unknown')),
        h('fieldset.setup-group', { onchange: showAddress, 'aria-label': t('setup.connect.title') },
            ['polling', 'webhook'].map((way) => option(way, way === chosen,
                t(`setup.connect.way.${way}`), t(`setup.connect.about.${way}`),
                way === recommended && pill(t('setup.recommended'), 'good')))),
        urlField,
    ], submit);
    showAddress();
    return form;
}
