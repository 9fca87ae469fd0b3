// The Moderation tab: rules that flag, hold or block messages.

import { get, put } from '../../lib/api.js';
import { t } from '../../lib/i18n.js';
import { choice, line, rowList } from './controls.js';
import { facts, section, settingsForm } from './form.js';
import { options } from './projectform.js';
import { reject, textError } from './validation.js';

const CHOICES = {
    match: ['word', 'pattern'], direction: ['both', 'in', 'out'],
    action: ['flag', 'confirm', 'block'],
};
// The server checks the exact format and the checksum.
const ADDRESS = /^[\w+/:-]{26,67}$/;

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

function walletSection(fields, { action, approved } = { action: 'off', approved: [] }) {
    const label = t('projects.wallets.address');
    const check = (typed) => !ADDRESS.test(typed) && t('projects.wallets.invalid');
    const addressRow = (text) => line(text, check, { 'aria-label': label, placeholder: label });
    const actions = [['off', t('projects.wallets.off')], ...options('action', CHOICES.action)];
    return section(t('projects.wallets.title'), t('projects.wallets.text'),
        fields.row('walletAction', choice(actions, action)),
        fields.track('approved', rowList(approved, {
            kind: 'wallets', make: addressRow, max: 100, fresh: () => '',
            add: t('projects.wallets.add'), remove: t('projects.wallets.remove'),
        })));
}

export async function moderationTab({ project, reload }) {
    const path = `/projects/${project.id}/moderation`;
    let { data } = await get(path);
    const form = settingsForm({
        build: (fields) => [
            section(t('projects.moderation.title'), t('projects.moderation.text'),
                fields.track('rules', rowList(data.rules, {
                    kind: 'rules', make: ruleRow, max: 200,
                    fresh: () => ({ text: '', match: 'word', direction: 'both', action: 'flag' }),
                    add: t('projects.moderation.add'), remove: t('projects.moderation.remove'),
                }))),
            walletSection(fields, data.wallets),
            section(t('projects.moderation.help'), null, facts(
                [...options('action', CHOICES.action), ...options('match', ['pattern'])]
                    .map(([key, name]) => [name, t(`projects.effect.${key}`)]))),
        ],
        reload,
        save: async (_, fields) => {
            const wallets = {
                action: fields.value('walletAction'), approved: fields.value('approved'),
            };
            try {
                ({ data } = await put(path, { rules: fields.value('rules'), wallets }, data.etag));
            } catch (problem) {
                const [, index] = /^wallets\.approved\[(\d+)/.exec(problem.field) ?? [];
                if (!index) throw problem;
                const input = form.querySelectorAll('.ps-wallets input')[index];
                return reject(input, t('projects.wallets.wrong'));
            }
        },
    });
    return form;
}
