// The dialog that asks until when to snooze a session.

import { field, formDialog } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { dayAndTime, localValue } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { nodeTime } from '../../lib/node.js';

await Promise.all([loadTexts('snooze'), loadStyles('/assets/inbox/conversation/snooze.css')]);

const HOUR = 3_600_000;
const MORNING_HOUR = 9;
/** The API's limit. */
const MAX_DAYS = 366;

function morningIn(days) {
    const date = new Date(nodeTime());
    date.setDate(date.getDate() + days);
    date.setHours(MORNING_HOUR, 0, 0, 0);
    return date;
}

/** Each is computed again when it is chosen, because the dialog may have been open for a while. */
const QUICK = {
    hour: () => new Date(nodeTime() + HOUR),
    threeHours: () => new Date(nodeTime() + 3 * HOUR),
    tomorrow: () => morningIn(1),
    // The first Monday after tomorrow.
    nextWeek: () => morningIn(8 - new Date(nodeTime()).getDay()),
};

/** Shows the dialog. `send` takes the chosen time and the dialog, and may throw a Problem. */
export function openSnooze(session, send, late) {
    const time = h('input', { type: 'datetime-local', value: localValue(QUICK.tomorrow()) });
    let quick = null;
    const choices = h('div.snooze-choices', Object.entries(QUICK).map(([name, timeOf]) => (
        h('button', {
            type: 'button',
            onclick: ({ currentTarget: { form } }) => {
                if (form.querySelector('[type=submit]').disabled) return;
                quick = timeOf();
                form.requestSubmit();
            },
        }, h('span', t(`snooze.choice.${name}`)), ' ', h('span.hint', dayAndTime(timeOf()))))));

    async function submit({ said }) {
        const until = quick ?? new Date(time.value);
        quick = null;
        const ahead = until - nodeTime();
        try {
            const isInRange = ahead > 0 && ahead <= MAX_DAYS * 24 * HOUR;
            if (isInRange) return await send(until.toISOString(), node);
        } catch (problem) {
            if (problem.field !== 'until') throw problem;
        }
        said.textContent = t('snooze.range', { count: MAX_DAYS });
        time.focus();
        return false;
    }

    const node = formDialog(t('snooze.title', { name: session.customer.name }),
        [h('p.hint', t('snooze.hint')), choices, field(t('snooze.custom'), time)],
        { verb: t('action.name.snooze'), submit, late, subject: session.id });
    // A half-typed date must not block the quick choices.
    node.querySelector('form').noValidate = true;
    choices.firstChild.focus();
}
