// Archive, Restore and Delete for projects, links and agents, and the filter for their lists.

import { parameter, pill, setParameters } from './page.js';
import { post, remove } from '../lib/api.js';
import { field, formDialog, select } from '../lib/dialog.js';
import { h } from '../lib/dom.js';
import { t } from '../lib/i18n.js';
import { reportResult, tell } from '../lib/notice.js';
import { mayLeave } from '../lib/unsaved.js';

const STATUSES = ['active', 'archived', 'deleted'];

/** The status that a list shows, from the page's address. */
export const listedStatus = () => STATUSES.find((each) => each === parameter('status')) ?? 'active';

/** The filter of a list. Create it once and keep it, so that it does not lose the focus. */
export function statusFilter(changed) {
    const control = select(STATUSES.map((each) => [each, t(`lifecycle.status.${each}`)]),
        listedStatus(), {
            onchange: () => {
                setParameters({ status: control.value === 'active' ? '' : control.value });
                changed();
            },
        });
    return h('div.filters', field(t('lifecycle.show'), control));
}

/** The arguments of `empty` for a list of archived or deleted items. */
export const noneListed = () => [t(`lifecycle.none.${listedStatus()}`), t('lifecycle.noneHint')];

/** The label of an archived or deleted item. */
export const statusPill = (status) => pill(t(`lifecycle.status.${status}`),
    status === 'archived' ? 'warn' : 'plain');

const consequences = (kind, verb) => h('p', t(`lifecycle.text.${kind}.${verb}`));

function archive(kind, { id, name, openSessions }, done) {
    formDialog(t('lifecycle.archiveTitle', { name }), [
        consequences(kind, 'archive'),
        openSessions > 0 && h('p', h('strong', t('lifecycle.completes', { count: openSessions }))),
    ], {
        verb: t('lifecycle.archive'),
        isDanger: true,
        submit: async () => {
            await post(`/${kind}s/${id}/archive`, { confirm: true });
            tell(t('lifecycle.archived', { name }));
            done();
        },
    });
}

async function restore(kind, { id, name }, done) {
    await reportResult(post(`/${kind}s/${id}/restore`),
        t('lifecycle.restored', { name }), t('lifecycle.notRestored', { name }));
    done();
}

/** Asks, and then deletes. `kind` is 'project', 'link' or 'agent'. */
export function confirmDeletion(kind, { id, name }, done) {
    formDialog(t('lifecycle.deleteTitle', { name }), [
        consequences(kind, 'delete'),
        h('label.check', h('input', { type: 'checkbox', required: true }), t('lifecycle.final')),
    ], {
        verb: t('common.delete'),
        isDanger: true,
        submit: async () => {
            await remove(`/${kind}s/${id}?confirm=true`);
            tell(t('lifecycle.deleted', { name }));
            done();
        },
    });
}

/** The buttons for the page of a project or link. `done` reloads the page. */
export function lifecycleButtons(kind, item, done) {
    const button = (name, run) => h('button', {
        type: 'button', onclick: async () => await mayLeave() && run(kind, item, done),
    }, name);
    if (item.status === 'deleted') return [];
    if (item.status !== 'archived') return [button(t('lifecycle.archive'), archive)];
    return [button(t('lifecycle.restore'), restore), button(t('common.delete'), confirmDeletion)];
}
