// The Ratings tab: whether and how customers are asked to rate a completed session.

import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { choice, period, toggle } from './controls.js';
import { section } from './form.js';
import { localizedText } from './localized.js';
import { projectForm, saveSettings } from './projectform.js';

await loadTexts('ratings');

const TEXT_BYTES = 1000;
const MAX_DELAY = 3600;

function build(fields, { id, ratings }) {
    const poor = choice([0, 1, 2, 3, 4].map((score) =>
        [String(score), score ? t('ratings.atMost', { score }) : t('ratings.never')]),
    String(ratings.poorAtMost));
    const text = (name, applies) => fields.row(name, localizedText(
        ratings[name], TEXT_BYTES, false, { placeholder: t(`ratings.builtIn.${name}`) }), applies);
    const isOn = () => fields.value('ratingsEnabled');
    return [
        section(t('projects.tab.ratings'), t('ratings.settingsIntro'),
            fields.row('ratingsEnabled', toggle(ratings.enabled)),
            fields.row('delaySeconds', period(ratings.delaySeconds, { max: MAX_DELAY }), isOn),
            fields.row('askComment', toggle(ratings.askComment), isOn),
            fields.row('poorAtMost', { ...poor, value: () => Number(poor.value()) }, isOn),
            h('p', h('a', { href: `#/admin/ratings?project=${id}` }, t('ratings.openReport')))),
        section(t('ratings.texts'), t('ratings.textsIntro'),
            text('question'), text('commentPrompt', () => fields.value('askComment')),
            text('thanks')),
    ];
}

export function ratingsTab(view) {
    return projectForm(view, build, ({ ratingsEnabled: enabled, ...changes }) =>
        saveSettings(view, { ratings: { ...changes, enabled } }));
}
