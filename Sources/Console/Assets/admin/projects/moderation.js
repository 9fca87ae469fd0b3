// The Moderation tab: rules that flag, hold or block messages.

import { get, put } from '../../lib/api.js';
import { t } from '../../lib/i18n.js';
import { choice, line, rowList } from './controls.js';
import { facts, section, settingsForm } from './form.js';
import { options } from './projectform.js';
import { textError } from './validation.js';

const CHOICES = {
    match: ['word', 'pattern'], direction: ['both', 'in', 'out'],
    action: ['flag', 'confirm', 'block'],
};

function ruleRow(rule) {
    const choices = Object.entries(CHOICES).map(([name, values]) => [name,
        choice(options(name, values), rule[name], { 'aria-label': t(`projects.rule.${name}`) })]);
    const label = t('projects.rule.text');
    const text = line(rule.text, (typed) => textError(typed, 64)
        || value().match === 'pattern' && [...typed.replace(/[*?]/g, '')].length < 2
            && t('projects.error.pattern'),
    { dir: 'auto', 'aria-label': label, placeholder: label });
    const value = () => Object.fromEntries([['text', text], ...choices]
        .map(([name, control]) => [name, control.value()]));
    return { node: [text.node, choices.map(([, control]) => control.node)], value };
}

export async function moderationTab({ project, reload }) {
    const path = `/projects/${project.id}/moderation`;
    let { data } = await get(path);
    return settingsForm({
        build: (fields) => [
            section(t('projects.moderation.title'), t('projects.moderation.text'),
                fields.track('rules', rowList(data.rules, {
                    kind: 'rules', make: ruleRow, max: 200,
                    fresh: () => ({ text: '', match: 'word', direction: 'both', action: 'flag' }),
                    add: t('projects.moderation.add'), remove: t('projects.moderation.remove'),
                }))),
            section(t('projects.moderation.help'), null, facts(
                [...options('action', CHOICES.action), ...options('match', ['pattern'])]
                    .map(([key, name]) => [name, t(`projects.effect.${key}`)]))),
        ],
        reload,
        save: async (changes) => {
            ({ data } = await put(path, changes, data.etag));
        },
    });
}
