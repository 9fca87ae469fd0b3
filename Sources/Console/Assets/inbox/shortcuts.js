// The dialog that lists the keyboard shortcuts.

import { dialog } from '../lib/dialog.js';
import { h, loadStyles } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { choice, choose } from '../lib/theme.js';
import { LISTS, state } from '../state/store.js';
import { doesEnterSend } from './conversation/sendkey.js';
import { keyLabel, SHORTCUTS } from '../lib/richtext/toolbar.js';

await loadStyles('/assets/inbox/shortcuts.css');

/** Shows the dialog. `alt` returns the label of a key with the platform's modifier. */
export function showShortcuts(alt) {
    if (document.querySelector('dialog[open]')) return;
    const single = h('input', {
        type: 'checkbox', checked: choice('shortcuts') === 'yes',
        onchange: () => choose('shortcuts', single.checked ? 'yes' : 'no'),
    });
    const hasOutcomes = state.me.projects.some((each) => each.outcomeTypesRevision);
    const sendKey = doesEnterSend() ? 'Enter' : keyLabel('Enter');
    dialog(t('keys.title'), h('div.shortcut-groups',
        group(t('keys.navigation'), [
            [alt('j'), t('keys.next')], [alt('k'), t('keys.previous')],
            [alt(`1…${LISTS.length}`), t('keys.tabs')], [alt('s'), t('search.label')],
            [alt('r'), t('keys.reply')], [alt('i'), t('keys.details')],
            [alt('u'), t('keys.close')], [alt('/'), t('keys.title')],
            [keyLabel('K'), t('keys.find')], [['↑', '↓'], t('keys.history')],
        ]),
        group(t('keys.writing'), [
            [sendKey, t('keys.send')],
            [doesEnterSend() ? 'Shift+Enter' : 'Enter', t('keys.newLine')],
            ['↑', t('keys.editLast')], [sendKey, t('keys.saveEdit')], ['/', t('canned.title')],
            [keyLabel('Shift+V'), t('keys.pastePlain')], [alt('g'), t('keys.suggestion')],
        ]),
        group(t('keys.notes'), [
            [alt('n'), t('keys.note')], [keyLabel('Enter'), t('keys.saveNote')],
            [keyLabel('Shift+Enter'), t('keys.savePrivateNote')],
        ]),
        group(t('keys.formatting'), SHORTCUTS),
        group(t('keys.session'), [
            [alt('c'), t('keys.claim')], [alt('t'), t('keys.transfer')],
            [alt('b'), t('keys.unassign')], [alt('e'), t('keys.complete')],
            [alt('o'), t('keys.reopen')], [alt('z'), t('action.name.snooze')],
            [alt('w'), t('action.name.wake')], [alt('x'), t('talk.markUnread')],
            ...hasOutcomes ? [[alt('m'), t('talk.recordOutcome')]] : [],
        ]),
        group(t('keys.list'), [
            ['↓', t('keys.toList')], ['↓', t('keys.down')], ['↑', t('keys.up')],
            [['Home', 'End'], t('keys.ends')], ['Enter', t('keys.open')],
            ['Space', t('keys.select')],
        ])),
    h('label.check', single, t('keys.single'))).classList.add('shortcuts');
}

function group(title, entries) {
    return h('section', h('h3', title), h('dl', entries.map(([keys, name]) => h('div',
        h('dt', name), h('dd', [keys].flat().map((key) => h('kbd', key)))))));
}
