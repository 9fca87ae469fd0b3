// The dialogs that save, rename and delete a segment.

import { call, post, put } from '../../lib/api.js';
import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { tell } from '../../lib/notice.js';

await loadTexts('customers');

/** Asks for a name, which `save` stores. */
function nameDialog(title, value, hint, { save, reload }) {
    const name = h('input', {
        value, required: true, maxlength: 100, dir: 'auto', pattern: '.*\\S.*',
    });
    formDialog(title, field(t('common.name'), name, hint), {
        verb: t('common.save'), reload,
        submit: async ({ said }) => {
            try {
                await save(name.value.trim());
            } catch (problem) {
                if (problem.code !== 'already_exists') throw problem;
                said.textContent = t('customers.segment.taken');
                return false;
            }
            tell(t('customers.segment.saved'));
            return true;
        },
    });
    name.focus();
    name.select();
}

/**
 * The actions on the segments under `path`. `saved(segment)` and `removed(segment)` report a
 * change, and `reload` shows another manager's.
 */
export function segmentActions(path, { saved, removed, reload }) {
    const change = async ({ id, etag }, body) =>
        saved((await put(`${path}/${id}`, body, etag)).data);
    return {
        create: (filter) => nameDialog(t('customers.segment.create'), '',
            t('customers.segment.hint'),
            { save: async (name) => saved((await post(path, { name, filter })).data) }),
        rename: (segment) => nameDialog(t('customers.segment.rename'), segment.name, null,
            { save: (name) => change(segment, { name }), reload }),
        update: (segment, filter) => formDialog(t('customers.segment.updateTitle', segment),
            h('p', t('customers.segment.updateText')), {
                verb: t('common.save'), reload,
                submit: async () => {
                    await change(segment, { filter });
                    tell(t('customers.segment.saved'));
                },
            }),
        remove: (segment) => formDialog(t('customers.segment.deleteTitle', segment),
            h('p', t('customers.segment.deleteText')), {
                verb: t('common.delete'), isDanger: true, reload,
                submit: async () => {
                    await call('DELETE', `${path}/${segment.id}`, {}, { etag: segment.etag });
                    tell(t('customers.segment.deleted'));
                    removed(segment);
                },
            }),
    };
}
