// The composer's Note mode, and the notes that are not saved yet.

import { call, newKey, Problem } from '../../lib/api.js';
import { h, icon, reconcile, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';
import { keyLabel } from '../../lib/richtext/toolbar.js';
import { alertsAbout } from '../../state/alerts.js';
import { conclusively } from '../../state/outcome.js';
import { isWritable } from '../../state/store.js';
import { cancelRequests, trackRequest, whenWritable } from '../../state/unsent.js';
import {
    beginNote, chooseMode, choosePrivacy, clearNote, failNote, NOTE_LENGTH, removeNote, typeNote,
} from '../../state/composer/changes.js';
import { mentionPicker, mentionsIn } from './mentioning.js';
import { colleaguesIn } from './mentionquestion.js';

/** @typedef {import('../../state/composer/changes.js').PendingNote} Note */

/** @param {import('./access.js').WorkHolder} work @param {() => void} onSaved */
export function openNoteBox(work, onSaved) {
    const field = h('textarea', {
        dir: 'auto', 'aria-label': t('composer.tab.note'), 'aria-describedby': 'note-readers',
        placeholder: t('notes.placeholder'), maxlength: NOTE_LENGTH, onkeydown: keyed,
        onfocus: () => work.apply(chooseMode, 'note'),
        oninput: () => work.applyQuietly(typeNote, field.value),
    });
    const privacy = h('input', { type: 'checkbox', onclick: chosePrivacy });
    const [readers, verb] = [h('span.readers', { id: 'note-readers' }), h('span')];
    const node = h('form', mentionPicker(field, work.id), h('div.box', field, h('div.under',
        h('label.check', privacy, t('notes.private')), readers,
        h('span.savekey', t('notes.saveKey', { key: keyLabel('Enter') })),
        h('button.primary', { type: 'button', title: keyLabel('Enter'), onclick: () => submit() },
            icon('note'), verb))));
    const unsaved = h('div.unsaved');
    /** The previous note, which the next one must not overtake. */
    let saving = Promise.resolve(true);

    /** On the checkbox, the next space of the note would switch it back. */
    function chosePrivacy() {
        work.apply(choosePrivacy, privacy.checked);
        field.focus();
    }

    /** @param {KeyboardEvent} event */
    function keyed(event) {
        if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
        event.preventDefault();
        submit(event.shiftKey || work.state.isPrivate);
    }

    function submit(isPrivate = work.state.isPrivate) {
        const text = work.state.note.trim();
        field.focus();
        if (!text) return;
        work.apply(clearNote);
        save({ key: newKey(), text, isPrivate });
        onSaved();
        const [mention] = isPrivate ? colleaguesIn(text, work.id) : [];
        if (mention) inform(t('notes.mention.private', mention));
    }

    /** @param {Omit<Note, 'isSaving'>} note */
    function save(note) {
        saving = trackRequest(work.id, 'note',
            (/** @type {AbortSignal} */ signal) => post(note, signal));
    }

    /** @type {(note: Omit<Note, 'isSaving'>, signal: AbortSignal) => Promise<boolean>} */
    async function post({ key, text, isPrivate }, signal) {
        const alert = alertsAbout(work.id);
        work.apply(beginNote, { key, text, isPrivate });
        try {
            await saving;
            await whenWritable(signal);
            const body = isPrivate ? { text } : { text, mentions: await mentionsIn(text, work.id) };
            const path = `/sessions/${work.id}/${isPrivate ? 'notes' : 'remarks'}`;
            await conclusively({ key, session: work.id, kind: 'note', text, signal },
                (/** @type {string} */ used) => call('POST', path, body, { key: used, signal }));
            work.apply(removeNote, key);
            return true;
        } catch (problem) {
            work.apply(failNote, key, problem instanceof Problem && problem.isUncertain);
            const isCancelled = problem instanceof Problem && problem.code === 'cancelled';
            if (!isCancelled) alert(problem, t('notes.notSaved'));
            return false;
        }
    }

    /** @param {Note} note */
    const unsavedRow = (note) => h('p.confirm',
        h('strong', t(note.isPrivate ? 'notes.unsaved.private' : 'notes.unsaved.team')),
        h('bdi', note.text), note.isSaving ? [
            t('delivery.pending.waiting'),
            h('button.quiet', { onclick: () => cancelRequests(work.id, 'note') }, t('common.edit')),
        ] : [
            h('button.quiet', { onclick: () => save(note) }, t('common.retry')),
            h('button.quiet', { onclick: () => work.apply(removeNote, note.key) },
                t('delivery.discard')),
        ]);

    function draw() {
        const { note, notes, isPrivate } = work.state;
        if (field.value !== note) field.value = note;
        privacy.checked = isPrivate;
        setText(readers, t(isPrivate ? 'notes.privateHint' : 'notes.teamHint'));
        setText(verb, t(isPrivate ? 'notes.save.private' : 'notes.save.team'));
        reconcile(unsaved, notes.filter((each) => !each.isSaving || !isWritable())
            .map((each) => ({ ...each, stamp: each.isSaving })), unsavedRow);
    }

    return { node, field, unsaved, draw, submit };
}
