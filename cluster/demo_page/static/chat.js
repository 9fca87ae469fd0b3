/** The window that stands in for Telegram. Its address is /t.me/<bot>?start=<payload>. */

import { byID, element, follow, post, setText, showProblem } from './common.js';

/**
 * @typedef {{ text: string, url?: string, callback_data?: string, request_contact?: boolean }} Key
 * @typedef {object} Message
 * @property {number} message_id
 * @property {string} from
 * @property {string} kind
 * @property {string} text
 * @property {string} [file_id]
 * @property {string} [file_name]
 * @property {{ inline_keyboard?: Key[][] }} [reply_markup]
 * @typedef {{ messages: Message[], keyboard: ?(Key | string)[][], force_reply: ?number }} Screen
 */

const MAX_PHOTO_MIB = 5;
const bot = location.pathname.split('/')[2];
const path = `/chats/${bot}`;
const payload = new URLSearchParams(location.search).get('start');
const text = /** @type {HTMLInputElement} */ (byID('text'));
const photo = /** @type {HTMLInputElement} */ (byID('photo'));
/**
 * The bubble of each message as it was last shown, by the message's JSON.
 * @type {Map<string, HTMLElement>}
 */
let bubbles = new Map();
let shownKeyboard = '';
/** @type {?number} */
let replyTo = null;

/**
 * @param {Key} key
 * @param {object} action
 */
function button(key, action) {
    return key.url && /^https?:/.test(key.url)
        ? element('a', { href: key.url, target: '_blank', rel: 'noreferrer' }, key.text)
        : element('button', { type: 'button', onclick: () => post(path, action) }, key.text);
}

/** @param {Message} message */
function bubble({ message_id, from, kind, text, file_id, file_name = '', reply_markup }) {
    const made = element('div', { className: `message ${from}` });
    const file = `${path}/files/${file_id}`;
    if (kind === 'photo') made.append(element('img', { src: file, alt: 'Photo', onload: scroll }));
    else if (file_id) made.append(element('a', { href: file, download: file_name }, file_name));
    else if (kind !== 'text') made.append(element('em', {}, `(${kind})`));
    // Telegram hides the payload of /start.
    if (text) made.append(element('p', {}, text.replace(/^\/start \S+$/, '/start')));
    for (const row of reply_markup?.inline_keyboard ?? []) {
        made.append(element('div', { className: 'buttons' },
            ...row.map((key) => button(key, { message_id, data: key.callback_data }))));
    }
    return made;
}

function scroll() {
    byID('messages').scrollTop = byID('messages').scrollHeight;
}

/** @param {Screen} screen */
function show({ messages, keyboard, force_reply }) {
    replyTo = force_reply;
    const known = bubbles;
    bubbles = new Map(messages.map((message) => {
        const key = JSON.stringify(message);
        return [key, known.get(key) ?? bubble(message)];
    }));
    const list = byID('messages');
    const wanted = [...bubbles.values()];
    for (const old of [...list.children]) if (!wanted.some((each) => each === old)) old.remove();
    wanted.forEach((each, place) => {
        if (list.children[place] === each) return;
        list.insertBefore(each, list.children[place] ?? null);
        scroll();
    });
    if (shownKeyboard === JSON.stringify(keyboard)) return;
    shownKeyboard = JSON.stringify(keyboard);
    byID('keyboard').replaceChildren(...(keyboard ?? []).flat().map((each) => {
        const key = typeof each === 'string' ? { text: each } : each;
        return button(key, key.request_contact ? { contact: true } : { text: key.text });
    }));
    scroll();
}

/** @param {boolean} isStarted */
function showComposer(isStarted) {
    byID('start').hidden = isStarted;
    byID('composer').hidden = !isStarted;
}

byID('start').onclick = async () => {
    showComposer(true);
    if (!await post(path, { start: payload })) {
        showComposer(false);
        return;
    }
    follow(path, 300, show);
    history.replaceState(null, '', location.pathname);
    text.focus();
};

byID('composer').onsubmit = async (event) => {
    event.preventDefault();
    const written = text.value.trim();
    if (!written) return;
    text.value = '';
    if (!await post(path, { text: written, reply_to: replyTo })) text.value ||= written;
};

// The second click of a double click on Start can land here.
byID('attach').onclick = (event) => event.detail > 1 || photo.click();

photo.onchange = () => {
    const file = photo.files?.[0];
    if (!file) return;
    const reader = new FileReader();
    reader.onload = () => post(path, { photo: `${reader.result}`.split(',')[1] });
    if (file.size <= MAX_PHOTO_MIB << 20) reader.readAsDataURL(file);
    else showProblem(`Choose a photo of at most ${MAX_PHOTO_MIB} MiB.`);
    photo.value = '';
};

if (bot) {
    setText(byID('bot'), `@${bot}`);
    showComposer(payload === null);
    if (payload === null) follow(path, 300, show);
    else setText(document.querySelector('.note'), 'Press Start to write as a new customer.');
}
