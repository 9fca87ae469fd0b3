// The customer's tags in the profile card, and the list from which more are added.

import { h, icon, reconcile, set } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { changed } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';

await loadTexts('profile');

/** A longer list of tags to add gets a search field. */
const SEARCH_FROM = 8;

/** `save(change, text)` changes the profile. Returns { node, draw(all, own, isOff) }. */
export function tagEditor(save) {
    /** The changes that are being saved, as { isSet } by tag. They are shown at once. */
    const pending = new Map();
    let isOpen = false;
    const chips = h('span.profile-chips');
    const add = h('button.tag.profile-add', { type: 'button', onclick: () => show(!isOpen) },
        icon('plus'), t('profile.addTag'));
    const search = h('input', {
        type: 'search', 'aria-label': t('profile.findTag'), placeholder: t('profile.findTag'),
        oninput: changed,
        onkeydown: ({ key }) => key === 'Enter' && offers.querySelector('button')?.click(),
    });
    const offers = h('div.tagset');
    const none = h('p.hint', t('profile.noTag'));
    const picker = h('div.profile-picker', search, offers, none);
    const node = h('div.profile-tags', {
        role: 'group', 'aria-label': t('profile.tags'), tabindex: '-1',
        onkeydown: (event) => {
            if (event.key !== 'Escape' || !isOpen) return;
            event.stopPropagation();
            show(false);
            add.focus();
        },
    }, h('div.tagset', chips, add), picker);

    function show(value) {
        isOpen = value;
        search.value = '';
        picker.hidden = !isOpen;
        if (isOpen) (search.hidden ? offers.firstChild : search)?.focus();
        changed();
    }

    async function toggle(tag, isSet) {
        const alert = alertsAbout();
        const change = { isSet };
        pending.set(tag, change);
        show(false);
        // The pressed button disappears, and so does the Add button with the last tag.
        (add.hidden || (isSet && offers.children.length === 1) ? node : add).focus();
        try {
            await save({ [isSet ? 'addTags' : 'removeTags']: [tag] }, tag);
        } catch (problem) {
            alert(problem, t('profile.notTagged', { tag }));
        }
        if (pending.get(tag) === change) pending.delete(tag);
        changed();
    }

    const chip = ({ key: tag, stamp: isOff }) => h('span.profile-chip', h('bdi', tag),
        !isOff && h('button.bare', {
            type: 'button', 'aria-label': t('profile.removeTag', { tag }),
            onclick: () => toggle(tag, false),
        }, icon('close')));

    const offer = ({ key: tag }) => h('button.tag',
        { type: 'button', dir: 'auto', onclick: () => toggle(tag, true) }, tag);

    function draw(all, own, isOff) {
        const has = (tag) => pending.get(tag)?.isSet ?? own.includes(tag);
        const others = all.filter((tag) => !has(tag));
        const wanted = search.value.trim().toLowerCase();
        const found = others.filter((tag) => tag.toLowerCase().includes(wanted));
        reconcile(chips, all.filter(has).map((key) => ({ key, stamp: isOff })), chip);
        reconcile(offers, found.map((key) => ({ key })), offer);
        node.hidden = !all.length;
        set(add, { hidden: !others.length || isOff, 'aria-expanded': String(isOpen) });
        picker.hidden = !isOpen || add.hidden;
        search.hidden = others.length < SEARCH_FROM && !wanted;
        none.hidden = found.length > 0;
    }

    return { node, draw };
}
