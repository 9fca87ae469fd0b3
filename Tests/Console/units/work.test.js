// An agent's unsent work in one session. test_units.py puts the console's files into ./assets.

import assert from 'node:assert/strict';
import test from 'node:test';
import * as exported from './assets/state/composer/changes.js';
import { loadDrafts, loadUnconfirmed, toStored } from './assets/state/composer/stored.js';

const changes = { ...exported };
const plain = (text) => ({ text, entities: [] });
const reply = (key, state, text = 'Hi') => ({ key, state, text, after: 3, isInDoubt: false });
const item = (more) => ({ ordinal: '4', text: 'Hi', agent: { id: 'ana' }, outbox: '9', ...more });
const keys = (list) => list.map((each) => each.key);
const after = (work, ...steps) => steps
    .reduce((next, [name, ...values]) => changes.applied(next, changes[name], ...values), work);
const build = (...steps) => after(changes.BLANK, ...steps);

function reloaded(work) {
    const stored = JSON.parse(JSON.stringify(toStored(work)));
    return loadUnconfirmed(loadDrafts(changes.BLANK, stored), stored);
}

const CHOICES = [
    ['chooseMode', 'reply'], ['stepIn'], ['typeReply', plain('Dear')], ['typeNote', 'Rude'],
    ['choosePrivacy', true], ['acceptSuggestion', { id: '7', text: 'Tomorrow' }],
    ['moveReplyToNote'], ['moveNoteToReply'],
];
const OTHERS = [
    ['discardReply', 'r'], ['settleSuggestion', '7'],
    ['setRevision', { path: '/sessions/1/notes/2', base: 'Hm', words: plain('Aha') }],
    ['preferReply'], ['countEdit'], ['setQuote', { ordinal: '1', words: 'Hello' }],
    ['setPreview', { state: 'ready' }], ['addFile', { key: 'f', request: { key: 'u' } }],
    ['updateFiles', ['f'], { kind: 'photo' }], ['beginUpload', plain('Look')], ['endUpload'],
    ['restoreReply', { reply: plain('Look') }], ['confirmUpload', 'u', 'Look'],
    ['removeFiles', ['f']], ['clearReply'], ['addReply', reply('a', 'posting')],
    ['updateReply', 'a', { state: 'unknown' }], ['markLost'], ['confirmReply', item(), 'ana'],
    ['removeReply', 'a'], ['clearNote'], ['beginNote', { key: 'n', text: 'Hm', isPrivate: false }],
    ['failNote', 'n', false], ['removeNote', 'n'], ['editProfile', 'city', { text: 'Oslo' }],
    ['setHandover', 'Owes money'],
];

test('the examples cover every change', () => {
    const names = [...CHOICES, ...OTHERS].map(([name]) => name);
    assert.deepEqual(Object.keys(changes).filter((name) => !names.includes(name)),
        ['BLANK', 'NOTE_LENGTH', 'applied', 'confirms', 'draftsOf', 'erase', 'hasContent']);
});

test('no change modifies its input', () => {
    [...CHOICES, ...OTHERS].reduce((work, step) => {
        const [copy, next] = [structuredClone(work), after(work, step)];
        assert.deepEqual(work, copy, step[0]);
        return next;
    }, changes.BLANK);
});

test('only the agent\'s choices change the mode or the privacy, even across a reload', () => {
    OTHERS.reduce((work, step) => {
        const next = after(work, step);
        for (const { mode, isPrivate } of [next, reloaded(next)]) {
            assert.deepEqual([mode, isPrivate], ['note', true], step[0]);
        }
        return next;
    }, build(['choosePrivacy', true]));
});

test('an erasure clears everything, and nothing comes back', () => {
    const erased = build(...OTHERS, ...CHOICES, ['erase'], ...OTHERS, ...CHOICES);
    assert.deepEqual(erased, { ...changes.BLANK, isErased: true });
    assert.equal(toStored(erased), null);
});

test('a failed note returns to the draft only if that has the same readers', () => {
    const saving = (isPrivate) => build(
        ['beginNote', { key: 'n', text: 'First', isPrivate }], ['typeNote', 'Second']);
    const kept = ({ note, notes }) => [note, keys(notes)];
    assert.deepEqual(kept(after(saving(false), ['failNote', 'n', false])), ['First\nSecond', []]);
    assert.deepEqual(kept(after(saving(true), ['failNote', 'n', false])), ['Second', ['nr']]);
    assert.deepEqual(kept(after(saving(false), ['failNote', 'n', true])), ['Second', ['n']]);
});

test('an unconfirmed note is not stored where release 0.4.0 looks for replies', () => {
    const work = build(['beginNote', { key: 'n', text: 'Rude', isPrivate: true }]);
    assert.deepEqual([toStored(work).pending, toStored(work).draft], [[], '']);
    assert.deepEqual(reloaded(work).notes,
        [{ key: 'n', text: 'Rude', isPrivate: true, isSaving: false }]);
});

test('a reload keeps the key of a reply that may arrive, and sends nothing', () => {
    const { replies } = reloaded(build(...['waiting', 'posting', 'accepted', 'refused']
        .map((state) => ['addReply', reply(state, state)])));
    assert.deepEqual(keys(replies), ['waiting', 'posting', 'refusedr']);
    assert.ok(replies.every((each) => each.state === 'unknown' && each.isInDoubt));
});

test('an item confirms one reply of its author that was posted before it', () => {
    const work = build(...['waiting', 'lost', 'posting'].map((is) => ['addReply', reply(is, is)]));
    const left = (more) => keys(after(work, ['confirmReply', item(more), 'ana']).replies);
    assert.deepEqual(left({}), ['waiting', 'lost']);
    for (const other of [{ ordinal: '3' }, { agent: { id: 'wei' } }, { text: 'Ho' }]) {
        assert.equal(left(other).length, 3);
    }
});

test('the caption of a running upload is stored before later text, with its formatting', () => {
    const bold = (offset) => [{ type: 'bold', offset, length: 2 }];
    const work = build(
        ['beginUpload', plain('Look')], ['typeReply', { text: 'PS', entities: bold(0) }]);
    assert.deepEqual(reloaded(work).reply, { text: 'Look\nPS', entities: bold(5) });
});

test('the drafts are what waits for the agent, not what is on its way', () => {
    const kinds = (work) => changes.draftsOf(work).map(({ kind }) => kind);
    const note = { key: 'n', text: 'Hm', isPrivate: true };
    const sending = build(['addFile', { key: 'f', file: { name: 'a.txt' } }],
        ['beginUpload', plain('Look')], ['addReply', reply('a', 'posting')], ['beginNote', note],
        ['typeNote', ' \n']);
    assert.deepEqual(kinds(sending), []);
    const failed = after(sending, ['endUpload'], ['updateReply', 'a', { state: 'refused' }],
        ['failNote', 'n', true], ['typeNote', 'Rude'], ['setHandover', 'Owes money']);
    assert.deepEqual(kinds(failed), ['reply', 'teamNote', 'handover', 'failedReply', 'failedNote']);
    assert.deepEqual(kinds(reloaded(failed)), kinds(failed).slice(1));
});
