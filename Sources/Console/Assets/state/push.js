// This browser's push subscription, and its registration as one of the agent's devices.

import { get, post, remove } from '../lib/api.js';
import { language, t } from '../lib/i18n.js';
import { warn } from '../lib/notice.js';
import { startWorker, workers } from './serviceworker.js';
import { changed, isWritable, state, watch } from './store.js';
import { closeNotification } from './systemnotifications.js';

/** The key in localStorage of { agent, id, endpoint, publicKey, name, showText } while it is on. */
const DEVICE = 'push.device';
const RETRY_PAUSE = 30_000;

let isRenewalDue = false;
let last = Promise.resolve();

const stored = () => JSON.parse(localStorage.getItem(DEVICE));

/** Whether this browser can receive pushes. On iOS, only an installed app can. */
export const canPush = () => Boolean(workers && globalThis.PushManager && globalThis.Notification);

/** This browser's device, or null while push is off here. */
export const ownDevice = () => (stored()?.agent === state.me?.agent.id ? stored() : null);

/** Whether the agent keeps customers' names and texts off this device's lock screen. */
export const hidesText = () => ownDevice()?.showText === false;

/** Runs changes one at a time in all tabs, so that a slow renewal cannot undo a later choice. */
function exclusively(change) {
    const result = navigator.locks ? navigator.locks.request('push', change) : last.then(change);
    last = result.catch(() => {});
    return result.finally(changed);
}

async function currentSubscription() {
    return (await workers?.getRegistration())?.pushManager?.getSubscription();
}

async function subscribe(publicKey) {
    const { pushManager } = await startWorker();
    // A browser keeps one subscription, and refuses another key while it exists.
    await (await pushManager.getSubscription())?.unsubscribe();
    const bytes = atob(publicKey.replaceAll('-', '+').replaceAll('_', '/'));
    const applicationServerKey = Uint8Array.from(bytes, (each) => each.charCodeAt(0));
    return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
}

/** Registers or renews a subscription. `endpoint` is the device's previous one, if any. */
async function register(subscription, { agent, endpoint, publicKey, name, showText }) {
    const { data } = await post('/me/push/devices', {
        ...subscription.toJSON(), name, showText, language,
        replaces: endpoint === subscription.endpoint ? undefined : endpoint,
    });
    localStorage.setItem(DEVICE, JSON.stringify(
        { agent, id: data.id, endpoint: subscription.endpoint, publicKey, name, showText }));
}

async function unsubscribe() {
    localStorage.removeItem(DEVICE);
    closeNotification();
    // If this fails, the subscription is replaced when push is turned on again.
    await currentSubscription().then((each) => each?.unsubscribe()).catch(() => {});
}

/** Turns push on, unless the agent refuses permission. iOS asks only directly in a tap. */
export async function turnOn({ publicKey, name, showText }) {
    const agent = state.me.agent.id;
    if (await Notification.requestPermission() !== 'granted') return;
    await exclusively(async () => register(await subscribe(publicKey),
        { ...ownDevice(), agent, publicKey, name, showText }));
}

/** Removes any of the agent's devices, and unsubscribes if it is this browser. */
export const removeDevice = (id) => exclusively(async () => {
    await remove(`/me/push/devices/${id}`).catch((problem) => {
        if (problem.status !== 404) throw problem;
    });
    if (ownDevice()?.id === id) await unsubscribe();
});

/** After a sign-out, which has ended the device in the cluster. */
export const forgetDevice = () => exclusively(unsubscribe);

/** Renews this browser's device, with `changes` to its settings, and repairs its subscription. */
export const renew = (changes) => exclusively(async () => {
    const device = ownDevice();
    if (!device) return;
    // A node that lags would not list a new device.
    const { publicKey, devices } = (await get('/me/push?fresh=1')).data;
    const isListed = devices.some(({ id }) => id === device.id);
    const current = publicKey === device.publicKey ? await currentSubscription() : null;
    // A device that was removed, revoked or has expired must not come back by itself.
    const hasEnded = !isListed && current?.endpoint === device.endpoint;
    if (hasEnded || !publicKey || Notification.permission !== 'granted') {
        if (isListed) await remove(`/me/push/devices/${device.id}`);
        return end();
    }
    try {
        await register(current ?? await subscribe(publicKey), { ...device, publicKey, ...changes });
    } catch (problem) {
        // Safari may want a tap to subscribe again.
        if (problem.code !== 'invalid' && problem.name !== 'NotAllowedError') throw problem;
        await end();
    }
});

function end() {
    warn(t('notify.pushEnded.title'), t('notify.pushEnded.text'));
    return unsubscribe();
}

/** Runs when the console starts or an agent signs in. */
export function resumePush() {
    // The previous agent's sign-in expired, and their pushes must not reach the next one.
    if (state.me && stored() && !ownDevice()) forgetDevice();
    isRenewalDue = Boolean(ownDevice());
    renewIfDue();
}

function renewIfDue() {
    if (!isRenewalDue || !state.me || !isWritable()) return;
    isRenewalDue = false;
    renew().catch(() => setTimeout(resumePush, RETRY_PAUSE));
}

watch(renewIfDue);
addEventListener('storage', ({ key }) => key === DEVICE && changed());
