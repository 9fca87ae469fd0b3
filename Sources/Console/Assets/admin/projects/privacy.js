// The Privacy tab of a project: requests about one customer, and the list of erasures.

import { get } from '../../lib/api.js';
import { field } from '../../lib/dialog.js';
import { face, h } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';
import { drawEach } from '../../lib/placeholder.js';
import { erasureProgress, followErasures, privacyButtons } from '../../lib/privacy.js';
import { digits } from '../../lib/typed.js';
import { project as projectOf } from '../../state/store.js';
import { card, pill, table } from '../page.js';

/** Erasures shown at first, and added by each "Load more". */
const PAGE = 20;

/** The tab's content for a project. */
export async function privacyTab(project) {
    const list = h('div.privacy-erasures', h('p.quiet', t('common.loading')));
    let shown = PAGE;
    const draw = (erasures) => {
        const more = () => {
            shown += PAGE;
            draw(erasures);
        };
        list.replaceChildren(erasureTable(erasures.slice(0, shown)));
        if (erasures.length <= shown) return;
        list.append(h('button', { type: 'button', onclick: more }, t('common.loadMore')));
    };
    const reload = followErasures(project.id, list, draw);
    return h('div.privacy-tab', lookup(project.id, reload), h('h2', t('privacy.erasures')), list);
}

function lookup(project, changed) {
    const input = h('input', { inputmode: 'numeric', autocomplete: 'off', required: true });
    const result = h('div.privacy-found');
    let turn = 0;

    async function find(id) {
        const mine = ++turn;
        const fail = (text) => result.replaceChildren(h('p.said', { role: 'alert' }, text));
        if (!/^[1-9]\d{0,17}$/.test(id)) return fail(t('privacy.invalidID'));
        try {
            const { data } = await get(`/projects/${project}/customers/${id}/summary`);
            if (mine !== turn) return;
            result.replaceChildren(...found(project, data, () => {
                find(id);
                changed();
            }));
        } catch (problem) {
            if (mine === turn) fail(explain(problem));
        }
    }

    return card(t('privacy.lookup'), h('p.hint', t('privacy.lookupHint')),
        h('form.privacy-lookup', {
            onsubmit: (event) => {
                event.preventDefault();
                find(digits(input.value));
            },
        }, field(t('privacy.telegramID'), input),
        h('button.primary', { type: 'submit' }, t('privacy.find'))), result);
}

function found(project, { user, isBarred, session }, changed) {
    const name = session?.customer.name ?? t('privacy.user', { id: user });
    // A person who has only written in groups has no session.
    const { hasChats } = projectOf(project);
    return [
        face(session ? name : '', user),
        h('div.privacy-who', { role: 'status' },
            h('p.title', h('bdi', name), ' ', isBarred && pill(t('privacy.isBlocked'), 'bad')),
            session ? h('a', { href: `#/all/${session.id}` },
                t('privacy.latestSession', { time: full(session.openedAt) }))
                : h('p.hint', t(hasChats ? 'privacy.noOwnSession' : 'privacy.noData'))),
        privacyButtons({
            project, customer: { id: user, name, isBarred, kind: session?.customer.kind },
            isManager: true, hasData: Boolean(session || hasChats), hasChats, changed,
        }),
    ];
}

function erasureTable(erasures) {
    return table(t('privacy.erasures'),
        [t('privacy.progress'), t('privacy.requested'), t('privacy.requestedBy'),
            { name: t('privacy.sessions'), isNumeric: true }],
        drawEach(erasures, (each) => [
            erasureProgress(each), full(each.askedAt), each.by.name, number(each.sessions),
        ]),
        [t('privacy.noErasures'), t('privacy.noErasuresHint')]);
}
