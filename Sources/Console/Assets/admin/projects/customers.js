// The Customer profiles tab: the fields and tags that a project's customers can have.

import { get, put } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { loadStyles } from '../../lib/dom.js';
import { loadTexts, locale, t } from '../../lib/i18n.js';
import { fieldList } from './customerfields.js';
import { tagList } from './customertags.js';
import { confirmed, countLoss } from './dataloss.js';
import { section, settingsForm } from './form.js';

await Promise.all([loadTexts('schema'), loadStyles('/assets/admin/projects/customers.css')]);

const LIST = new Intl.ListFormat(locale, { type: 'conjunction' });

/** What customers would lose if these lists replaced the stored ones. */
function losses(stored, { fields = stored.fields, tags = stored.tags }) {
    const values = stored.fields.flatMap(({ key, type, label, choices = [] }) => {
        const next = fields.find((each) => each.key === key && each.type === type);
        if (!next) return t('schema.loss.field', { label });
        return choices.filter((each) => !next.choices?.includes(each))
            .map((choice) => t('schema.loss.choice', { label, choice }));
    });
    const kept = tags.map((each) => each.previousName ?? each.name);
    const removed = stored.tags.filter(({ name }) => !kept.includes(name));
    return [...values, ...removed.map(({ name }) => t('schema.loss.tag', { name }))];
}

/** Asks before saving lists that remove something. Returns the request, or null to cancel. */
async function confirmLosses(project, stored, changes) {
    const lost = losses(stored, changes);
    if (!lost.length) return changes;
    const counts = await countLoss(project.id, { customerSchema: changes });
    const text = t('schema.loss.text', { list: LIST.format(lost) });
    const amount = counts
        ? t('schema.loss.count', { count: counts.values }) : t('schema.loss.uncounted');
    const isAccepted = await ask(
        t('schema.loss.title'), `${text} ${amount}`, t('schema.loss.confirm'));
    return isAccepted ? confirmed(changes, counts) : null;
}

export async function customersTab({ project, reload }) {
    const path = `/projects/${project.id}/customer-schema`;
    const [schema, pools] = await Promise.all([get(path), get(`/projects/${project.id}/pools`)]);
    let { data } = schema;
    return settingsForm({
        reload,
        build: (form) => [
            section(t('schema.fields'), t('schema.fieldsText'),
                form.track('fields', fieldList(data.fields))),
            section(t('schema.tags'), t('schema.tagsText'),
                form.track('tags', tagList(data.tags, project, pools.data.items))),
        ],
        save: async (changes) => {
            const body = await confirmLosses(project, data, changes);
            if (!body) return false;
            ({ data } = await put(path, body, data.etag));
            return true;
        },
    });
}
