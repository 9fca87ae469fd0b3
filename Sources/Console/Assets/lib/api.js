// Calls to the node in use. Every failure becomes a Problem that says what happened and what to do.

import { has, language, t } from './i18n.js';
import { credentials, guestAt, nodeURL, noteDate, whenNodeLeft } from './node.js';
import { withPrivateQuery } from './privatequery.js';
import { shortened } from './text.js';
import { obstacleWords, ruleName } from './words.js';

/** The codes whose English `detail` has specifics that the catalogue cannot give. */
const SPECIFIC = ['invalid', 'telegram', 'text_blocked', 'confirm_text', 'account_limit', 'refused',
    'needs_confirmation', 'too_large', 'foreign_webhook', 'other_bot', 'stretch_too_long',
    'translation_failed', 'sso_wrong_address', 'sso_denied', 'sso_unreachable', 'sso_misconfigured',
    'sso_code_rejected', 'sso_invalid_token', 'sso_weak_sign_in'];

/** The title, detail and hint of a failure in the page's language. Status 0 is the console's. */
function describe(status, { code, title, detail, hint, moderation, obstacle, reasons }) {
    const key = status ? `error.${code}` : `failure.${code}`;
    if (!has(`${key}.title`)) {
        const fallback = status ? t('failure.status', { status: String(status) }) : '';
        return { title: title ?? fallback, detail, hint };
    }
    if (code === 'cannot_reply') {
        const { text, advice } = obstacleWords({ code: obstacle, text: detail, advice: hint });
        return { title: t(`${key}.title`), detail: text, hint: advice };
    }
    if (code === 'refused' && reasons?.some((each) => each.code === 'backlogShare')) {
        return {
            title: t(`${key}.title`), detail: t('why.reason.backlogShare'),
            hint: t('why.backlogRefused'),
        };
    }
    const isEnglish = language === 'en';
    const ownHint = has(`${key}.hint`) ? t(`${key}.hint`) : '';
    const rule = !isEnglish && moderation?.rule
        && t('failure.rule', { rule: ruleName(moderation.rule) });
    return {
        title: t(`${key}.title`),
        detail: rule || (isEnglish || SPECIFIC.includes(code) ? detail : ''),
        // The API's hint for a confirmation names a field of the request.
        hint: (isEnglish && code !== 'confirm_text' && hint) || ownHint,
    };
}

/** What went wrong with one call. `body` is the API's problem, untranslated. */
export class Problem extends Error {
    constructor(status, body) {
        const { title, detail, hint } = describe(status, body);
        super(title || t('failure.unknown'));
        this.title = this.message;
        this.status = status;
        this.code = body.code ?? '';
        this.field = body.field ?? '';
        /** For display only: the wording can change, and it is empty in some languages. */
        this.detail = detail ?? '';
        this.body = body;
        this.hint = hint ?? '';
    }
    /** Whether the node may have done it all the same: nobody can tell from here. */
    get isUncertain() {
        if (this.status === 0) return ['unreachable', 'mayArrive'].includes(this.code);
        // An error without a code comes from a proxy, which may have passed the request on.
        return this.status === 504 || (this.status >= 500 && !this.code);
    }
}

let onSignedOut = () => {};

// The newest log index that any answer carried: whichever node is asked next must have it.
let seen = 0;

/** The log index that the next node must have, too. */
export const seenIndex = () => seen;
/** A page that comes from another node has seen this. */
export function hasSeen(index) {
    seen = Math.max(seen, index);
}

/** Names who is told when the sign-in has ended, or (with true) may only enrol a second factor. */
export function whenSignedOut(callback) {
    onSignedOut = callback;
}

/**
 * One call; gives { data, index, etag }, where `index` is the node's applied log index. With an
 * `etag` the change is made only if nobody else has made one since; under one `key` it is made
 * once, however often it is asked for. With `isText`, `data` is the unparsed body. `read`
 * consumes a successful response as it arrives, and `signal` aborts the call.
 */
export async function call(method, path, body, {
    timeout = 20_000, etag, key, isText, read, signal,
} = {}) {
    const [host, control] = [guestAt(), new AbortController()];
    const { url, headers } = withPrivateQuery(`/api/v1${path}`);
    const options = {
        method,
        credentials: 'same-origin',
        cache: 'no-store',
        headers: { Accept: 'application/json', ...headers, ...credentials() },
        signal: control.signal,
    };
    // A sign-in waits for nothing.
    if (seen > 0 && path !== '/sign-in') options.headers['Roundhouse-At-Least'] = String(seen);
    if (method !== 'GET') {
        const isFile = body instanceof Blob;
        options.headers['Content-Type'] = isFile ? 'application/octet-stream' : 'application/json';
        options.body = isFile ? body : JSON.stringify(body ?? {});
        if (etag) options.headers['If-Match'] = `"${etag}"`;
        if (key) options.headers['Idempotency-Key'] = key;
    }
    let response;
    let text;
    const timer = setTimeout(() => control.abort(), timeout);
    const forget = whenNodeLeft(() => control.abort());
    signal?.addEventListener('abort', () => control.abort());
    try {
        const sentAt = Date.now();
        response = await fetch(nodeURL(url), options);
        noteDate(response, sentAt);
        text = await (read && response.ok ? read(response) : response.text());
    } catch {
        throw new Problem(0, { code: 'unreachable' });
    } finally {
        clearTimeout(timer);
        forget();
    }
    const data = isText && response.ok ? text : parse(text);
    seen = Math.max(seen, Number(response.headers.get('Roundhouse-Index') ?? 0));
    if (!response.ok) {
        // A node that can't get there in time may still be read, and the next call has no demand.
        if (data?.code === 'behind') seen = 0;
        // An expired ticket says nothing about the cookie of a page that has returned since.
        const isCurrent = host === guestAt() && !path.startsWith('/sign-in');
        if (response.status === 401 && isCurrent) onSignedOut();
        if (data?.code === 'enrolment_required') onSignedOut(true);
        throw new Problem(response.status, data ?? {});
    }
    return {
        data, index: Number(response.headers.get('Roundhouse-Index') ?? data?.index ?? 0),
        etag: response.headers.get('ETag')?.split('"')[1],
    };
}

function parse(text) {
    if (!text) return null;
    try {
        return JSON.parse(text);
    } catch {
        return { detail: shortened(text, 200) };
    }
}

/** What a call that was made elsewhere learned: nobody is signed in any more. */
export const signedOut = () => onSignedOut();

/** A name for one intention; only pages over TLS have the better source. */
export const newKey = () => crypto.randomUUID?.() ?? `${Date.now()}-${Math.random()}`;

/** Reads. */
export const get = (path) => call('GET', path);
/** Creates or does. */
export const post = (path, body) => call('POST', path, body);
/** Replaces, if it is still as it was with this `etag`. */
export const put = (path, body, etag) => call('PUT', path, body, { etag });
/** Deletes. */
export const remove = (path) => call('DELETE', path);

/** The list in an answer, which may be bare or under `items`. */
export const itemsIn = (data) => (Array.isArray(data) ? data : data?.items ?? []);

/** The items on all pages of a list. */
export async function allItems(path, parameters = {}) {
    const items = [];
    let cursor = null;
    do {
        const query = String(new URLSearchParams({ ...parameters, ...(cursor && { cursor }) }));
        const { data } = await get(query ? `${path}?${query}` : path);
        items.push(...data.items);
        cursor = data.next;
    } while (cursor);
    return items;
}

/** Whether the node has a leader and is caught up: 'ready', 'readOnly' or 'unreachable'. */
export async function probe() {
    const url = nodeURL('/readyz');
    const answer = await probeAt(url);
    return url === nodeURL('/readyz') ? answer : probe();
}

/** With these reasons, a node is not ready for load balancers but still accepts changes. */
const STILL_WRITABLE = new Set(['draining\n', 'certificate expired\n', 'cannot reach Telegram\n']);

async function probeAt(url) {
    try {
        const options = { cache: 'no-store', signal: AbortSignal.timeout(6_000) };
        const response = await fetch(url, options);
        const isReadOnly = response.status === 503 && !STILL_WRITABLE.has(await response.text());
        return isReadOnly ? 'readOnly' : 'ready';
    } catch {
        return 'unreachable';
    }
}
