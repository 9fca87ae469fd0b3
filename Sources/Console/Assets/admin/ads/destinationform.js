// The dialog that creates or edits a conversion destination.

import { post, put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain, tell } from '../../lib/notice.js';
import { plain } from '../../lib/typed.js';
import { line, toggle } from '../projects/controls.js';
import { settingsDialog } from '../projects/form.js';
import { checked, reject, textError } from '../projects/validation.js';
import { isUnfinished, triggerName } from './platforms.js';

await loadTexts('ads');

const NAME_BYTES = 100;
const SECRET_BYTES = 2048;
const MAX_EVENTS = 32;
const PLACEHOLDERS = ['click_id', 'fbclid', 'gclid', 'gbraid', 'wbraid', 'ttclid', 'event',
    'event_id', 'amount', 'currency', 'transaction_id', 'time', 'link', 'order_id', 'status',
    'net_amount', 'net_currency', 'click_status', 'click_net_amount', 'click_net_currency'];
const CONTACT_PLACEHOLDERS = ['email', 'phone', 'telegram_id'];

/** A row for each trigger, with a checkbox and the name that the platform receives. */
function eventList(stored, platform, types) {
    const isSame = (a, b) => a.on === b.on && (a.outcome ?? null) === (b.outcome ?? null);
    const offered = [{ on: 'started' }, { on: 'reachedPerson' },
        ...types.map(({ key, kind }) => ({ on: 'outcome', outcome: key, kind }))];
    const others = (stored ?? []).filter((each) => !offered.some((known) => isSame(known, each)));
    const isUsual = ({ on, kind }) => (types.length ? ['lead', 'sale'].includes(kind)
        : on === 'started');
    const rows = [...offered, ...others].map((trigger) => {
        const known = stored?.find((each) => isSame(each, trigger));
        const label = triggerName(trigger, types);
        const box = toggle(stored ? known : isUsual(trigger)).input;
        const name = line(known?.name ?? platform.events[trigger.kind ?? trigger.on] ?? label,
            (text) => textError(text, NAME_BYTES), { 'aria-label': t('ads.eventName', { label }) });
        const show = () => { name.input.hidden = !box.checked; };
        box.addEventListener('input', show);
        show();
        return {
            box, input: name.input,
            node: h('li', h('label.check', box, h('bdi', label)), name.node),
            value: () => ({ on: trigger.on, outcome: trigger.outcome, name: name.value() }),
        };
    });
    const chosen = () => rows.filter(({ box }) => box.checked);
    checked(rows[0].box, () => (chosen().length
        ? chosen().length > MAX_EVENTS && t('ads.error.events', { max: MAX_EVENTS })
        : t('projects.error.noEvents')));
    return {
        node: h('fieldset', h('legend', t('projects.hooks.events')),
            h('p.hint', t(`ads.eventsHint.${platform.type}`)),
            h('ul.ads-events', rows.map(({ node }) => node))),
        input: rows[0].box, value: () => chosen().map((row) => row.value()), chosen,
    };
}

export function templateError(url, hasContactDetails) {
    if (!/^https?:\/\/\S+$/i.test(url)) return t('projects.error.url');
    if (isUnfinished(url)) return t('ads.error.unfinished');
    // A browser or a chat app may have encoded the braces, and the tracker would get the name.
    const encoded = [...PLACEHOLDERS, ...CONTACT_PLACEHOLDERS].find((name) =>
        url.toLowerCase().includes(`%7b${name}%7d`));
    if (encoded) return t('ads.error.encoded', { name: `{${encoded}}` });
    const used = [...url.matchAll(/\{([^{}]*)\}/g)].map(([, name]) => name);
    const unknown = used.find((name) => ![...PLACEHOLDERS, ...CONTACT_PLACEHOLDERS].includes(name));
    if (unknown !== undefined) return t('ads.error.placeholder', { name: `{${unknown}}` });
    const personal = !hasContactDetails && used.find((name) => CONTACT_PLACEHOLDERS.includes(name));
    return personal && t('ads.error.contact', { name: `{${personal}}` });
}

/** A secret is never shown again. While one is stored, an empty control keeps it. */
function secretControl(input, hasSecret, check = () => false) {
    const value = () => input.value.trim();
    input.placeholder = hasSecret ? t('ads.secretKept') : '';
    checked(input, () => textError(value(), SECRET_BYTES, !hasSecret) || value() && check(value()));
    return { node: input, input, value: () => value() || undefined };
}

const placeholderHelp = () => h('details.ps-help', h('summary', t('ads.placeholders')),
    h('p.hint', t('ads.placeholdersText')),
    h('dl.ads-placeholders', [...PLACEHOLDERS, ...CONTACT_PLACEHOLDERS].map((name) => h('div',
        h('dt', h('code', `{${name}}`)),
        h('dd.hint', t(`ads.placeholder.${/clid$|braid$/.test(name) ? 'network' : name}`,
            { name }))))));

/** The controls of a platform, by the API's field. */
function controlsFor(platform, stored) {
    const typed = { autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' };
    const sendContactDetails = toggle(stored?.sendContactDetails);
    if (platform.type === 'google') return {};
    if (platform.type === 'postback') {
        const input = h('textarea', typed,
            { rows: 4, inputmode: 'url', value: platform.url ?? '' });
        return {
            url: secretControl(input, stored?.hasSecret,
                (url) => templateError(url, sendContactDetails.value())),
            sendContactDetails,
        };
    }
    const pixel = line(stored?.pixelId ?? '',
        (text) => !/^\d+$/.test(plain(text)) && t('ads.error.pixel'), { inputmode: 'numeric' });
    return {
        pixelId: { ...pixel, value: () => plain(pixel.value()) },
        accessToken: secretControl(h('input', typed), stored?.hasSecret),
        testEventCode: line(stored?.testEventCode ?? '', () => false),
        sendContactDetails,
    };
}

/** Shows a refusal at its control. Returns false for "not saved", or throws any other problem. */
function showRefusal(problem, controls) {
    if (problem.code === 'already_exists') {
        return reject(controls.name.input, t('projects.error.duplicate'));
    }
    if (problem.code === 'private_address' && controls.url) {
        return reject(controls.url.input, t('projects.error.privateAddress'));
    }
    const [, name, place] = /^(\w*)(?:\[(\d+)\])?/.exec(problem.field);
    const control = place ? controls.events.chosen()[place] : controls[name];
    if (!control) throw problem;
    return reject(control.input, explain(problem));
}

/** Edits the destination `stored`, or creates one for a platform. `path` is that of the list. */
export function editDestination({ path, types, refresh }, platform, stored) {
    const controls = {
        name: line(stored?.name ?? platform.name, (text) => textError(text, NAME_BYTES)),
        ...controlsFor(platform, stored),
        events: eventList(stored?.events, platform, types),
    };
    const { name, events, sendContactDetails: contact, ...own } = controls;
    const title = stored ? t('ads.editDestination') : t('ads.newDestination', platform);
    settingsDialog(title, (fields) => [
        fields.row('destinationName', name),
        Object.entries(own).map(([key, control]) =>
            fields.row(key === 'url' ? 'postbackURL' : key, control)),
        own.url && placeholderHelp(),
        fields.track('events', events),
        contact && fields.row('sendContactDetails', contact),
    ], {
        verb: stored ? t('common.save') : t('ads.create'),
        reload: refresh,
        submit: async () => {
            const body = Object.fromEntries(
                Object.entries(controls).map(([key, control]) => [key, control.value()]));
            try {
                if (stored) await put(`${path}/${stored.id}`, body, stored.etag);
                else await post(path, { type: platform.type, ...body });
            } catch (problem) {
                return showRefusal(problem, controls);
            }
            tell(t('ads.saved'));
            refresh();
        },
    });
}
