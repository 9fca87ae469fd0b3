// The Account page's card for push notifications: this browser's switch, and the agent's devices.

import { Problem, get, post } from '../lib/api.js';
import { h, icon, reconcile, setText } from '../lib/dom.js';
import { full } from '../lib/format.js';
import { loadTexts, t } from '../lib/i18n.js';
import { alertOf, tell, trouble } from '../lib/notice.js';
import { canPush, ownDevice, removeDevice, renew, turnOn } from '../state/push.js';
import { state } from '../state/store.js';
import { card, pill } from './page.js';
import { clientName } from './security/signins.js';

await loadTexts('push');

/** After a test, the list is read this often and this many milliseconds apart for its result. */
const RESULT_ATTEMPTS = 15;
const RESULT_PAUSE = 1_000;
/** An unknown browser is named by the start of its user agent. */
const NAME_LENGTH = 40;

/** Why push cannot be turned on in this browser, or ''. */
function obstacle(isAvailable) {
    if (!isAvailable) return t('push.obstacle.off');
    if (!isSecureContext) return t('push.obstacle.https');
    if (canPush()) return Notification.permission === 'denied' ? t('push.obstacle.denied') : '';
    // Only iOS has this property.
    return t(navigator.standalone === false ? 'push.obstacle.install' : 'push.obstacle.browser');
}

function resultLine(result) {
    if (!result) return null;
    const time = full(result.at);
    if (result.outcome === 'delivered') return h('p.hint', t('push.delivered', { time }));
    return h('p.said', t('push.failed', { time, reason: result.error ?? `HTTP ${result.status}` }));
}

/**
 * Returns { node, load, draw }. The card stays hidden for an agent who has no use for it. With
 * `isWanted`, it scrolls into view when it appears.
 */
export function pushCard(isWanted) {
    /** The response of GET /me/push. */
    let push = null;
    let isBusy = false;
    let requests = 0;
    /** This browser's device when the card was last drawn. */
    let own = ownDevice();
    const reason = h('p');
    const warning = h('div.accountwarning', icon('warn'), reason);
    const showText = h('input', {
        type: 'checkbox',
        onchange: () => change(() => renew({ showText: showText.checked }), t('push.notChanged')),
    });
    const button = h('button', { type: 'button', onclick: toggle });
    const controls = h('div.pushcontrols',
        h('label.check', showText, t('push.showText')), button);
    const [list, failure] = [h('ul.security-signins'), h('div')];
    const node = card(t('push.title'), h('p.hint', t('push.intro')),
        h('div', { role: 'status' }, warning), controls, list, failure);
    node.hidden = true;

    const isOwn = ({ id }) => id === own?.id;

    function toggle() {
        const device = ownDevice();
        if (device) return change(() => removeDevice(device.id), t('push.notRemoved'));
        return change(() => turnOn({
            publicKey: push.publicKey, showText: showText.checked,
            name: clientName(navigator.userAgent).slice(0, NAME_LENGTH),
        }), t('push.notTurnedOn'));
    }

    async function change(run, failed) {
        if (isBusy) return;
        isBusy = true;
        // Drawn afterwards, because iOS asks for permission only at the start of a tap's handler.
        const running = run();
        draw();
        try {
            await running;
        } catch (problem) {
            alertOf(problem instanceof Problem ? problem
                : { title: t('push.noService'), detail: problem.message }, failed);
        }
        isBusy = false;
        await load();
    }

    async function test({ id, lastResult }) {
        try {
            await post(`/me/push/devices/${id}/test`);
        } catch (problem) {
            alertOf(problem, t('push.notTested'));
            return load();
        }
        tell(t('push.tested'));
        const isPending = () => node.isConnected && push.devices.some(
            (each) => each.id === id && each.lastResult?.at === lastResult?.at);
        for (let attempt = 0; attempt < RESULT_ATTEMPTS && isPending(); attempt += 1) {
            await new Promise((done) => { setTimeout(done, RESULT_PAUSE); });
            await load();
        }
    }

    function row({ device }) {
        const name = device.name || t('signIns.unknown');
        const remove = async () => {
            await change(() => removeDevice(device.id), t('push.notRemoved'));
            button.focus();
        };
        return h('li.pushdevice',
            h('div',
                h('p', h('strong', name), ' ', isOwn(device) && pill(t('push.own'), 'good')),
                h('p.hint', t(device.showText ? 'push.withText' : 'push.withoutText',
                    { expires: full(device.expiresAt) })),
                resultLine(device.lastResult)),
            h('span.pushactions',
                h('button', {
                    type: 'button', 'aria-label': t('push.testNamed', { name }),
                    onclick: () => test(device),
                }, t('push.test')),
                h('button', {
                    type: 'button', 'aria-label': t('push.removeNamed', { name }), onclick: remove,
                }, t('push.remove'))));
    }

    async function load() {
        requests += 1;
        const request = requests;
        const { data, problem } = await get('/me/push').catch((error) => ({ problem: error }));
        if (request !== requests || !state.me) return;
        failure.replaceChildren(problem ? trouble(problem, load) : '');
        push = data ?? push;
        const wasHidden = node.hidden;
        node.hidden = push ? !push.available && !push.devices.length
            : !state.me.projects.some((each) => each.pushNotifications);
        draw();
        if (isWanted && wasHidden) node.scrollIntoView({ block: 'center' });
        // This browser's device was removed elsewhere, or its push service has dropped it.
        if (data && own && !data.devices.some(isOwn) && !isBusy) renew().catch(() => {});
    }

    function draw() {
        const device = ownDevice();
        // A renewal or another tab has changed this browser's device.
        if (JSON.stringify(own) !== JSON.stringify(device) && !isBusy) load();
        own = device;
        setText(reason, push ? obstacle(push.available) : '');
        warning.hidden = !reason.textContent;
        controls.hidden = !push || (!warning.hidden && !device);
        if (device && !isBusy) showText.checked = device.showText;
        // A disabled control would lose the keyboard's focus.
        controls.setAttribute('aria-busy', isBusy);
        button.classList.toggle('primary', !device);
        setText(button, t(device ? 'push.turnOff' : 'push.turnOn'));
        reconcile(list, (push?.devices ?? []).map((each) => (
            { key: each.id, stamp: JSON.stringify([each, isOwn(each)]), device: each })), row);
    }

    return { node, load, draw };
}
