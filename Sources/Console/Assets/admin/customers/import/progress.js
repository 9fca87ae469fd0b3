// A running import, and its result.

import { h, setText } from '../../../lib/dom.js';
import { number } from '../../../lib/format.js';
import { loadTexts, t } from '../../../lib/i18n.js';
import { explain } from '../../../lib/notice.js';
import { guardEdits } from '../../../lib/unsaved.js';
import { tiles } from '../../page.js';
import { rejectedRows } from './rejected.js';
import { newTally, runImport } from './run.js';

await loadTexts('importing');

/**
 * `file` is { url, body, total }, and `listAddress` that of the project's customers. Returns
 * { node, start(), stop() }.
 */
export function importProgress(file, listAddress, startOver) {
    const tally = newTally(file.total);
    const heading = h('h2', { tabindex: '-1' });
    const bar = h('progress', { 'aria-label': t('importing.running') });
    const [count, body] = [h('p'), h('div.import-steps')];
    const note = h('p.hint', { role: 'status' });
    const node = h('section.card.import-steps', heading, body);
    const button = (spec, text, onclick) => h(spec, { type: 'button', onclick }, text);
    let control = null;

    function draw(isWaiting) {
        Object.assign(bar, { max: tally.total, value: tally.processed });
        setText(count, t('importing.progress', tally));
        setText(note, t(isWaiting ? 'importing.reconnecting' : 'importing.keepOpen'));
    }

    function show(title, ...content) {
        heading.textContent = title;
        body.replaceChildren(...content.filter(Boolean));
        heading.focus();
    }

    function showResult(isFinished, problem) {
        // Such a file may list a customer who has just been erased.
        const canContinue = !isFinished && problem?.code !== 'import_interrupted';
        show(t(isFinished ? 'importing.finished' : 'importing.stopped'),
            problem && h('p.alarm', { role: 'alert' }, explain(problem)),
            !isFinished && h('p', t('importing.stoppedText', tally)),
            isFinished && !tally.total && h('p', t('importing.onlyOptOuts')),
            tiles([
                [t('importing.count.created'), number(tally.created)],
                [t('importing.count.updated'), number(tally.updated)],
                [t('importing.count.unchanged'), number(tally.unchanged)],
                [t('importing.count.rejected'), number(tally.rejectedCount)],
            ]),
            rejectedRows(tally.rejected, tally.rejectedCount),
            h('div.actions',
                canContinue && button('button.primary', t('importing.continue'), start),
                h('a.button', { href: listAddress }, t('importing.showCustomers')),
                button('button', t('importing.another'), startOver)));
    }

    async function start() {
        control = new AbortController();
        const { signal } = control;
        draw(false);
        show(t('importing.running'), bar, count, note,
            h('div.actions', button('button', t('importing.stop'), stop)));
        guardEdits(node, () => control !== null);
        const problem = await runImport(file, tally, signal, draw).catch((failure) => failure);
        control = null;
        showResult(!problem && !signal.aborted, problem);
    }

    function stop() {
        control?.abort();
    }

    return { node, start, stop };
}
