// What a manager can do about one member of a group: list as a colleague, block, export or erase.

import { get, put, remove } from '../../lib/api.js';
import { dialog, field, formDialog, select } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { concerning, personIn } from '../../lib/erasure.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { alertOf, reportResult, tell } from '../../lib/notice.js';
import { privacyButtons } from '../../lib/privacy.js';
import { loadTalk } from '../../state/load.js';
import { isWritable, project } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';
import { openWhenLoaded } from '../../state/focus.js';

await loadTexts('author');

const colleaguePath = (each, { id }) => `/projects/${each.project}/colleagues/${id}`;

function markAsColleague(each, author) {
    const { name, username } = author;
    const subject = personIn(each.project, author.id);
    const agent = select([['', t('author.noAgent')],
        ...project(each.project).members.map((member) => [member.id, member.name])], '');
    formDialog(t('author.markTitle', { name }), [
        h('p', t('author.markText')), field(t('common.agent'), agent, t('author.agentHint')),
    ], {
        verb: t('author.mark'), subject,
        late: (problem) => alertOf(problem, null, name, subject),
        submit: async () => {
            await put(colleaguePath(each, author),
                { name, username, agent: agent.value || undefined });
            tell(t('author.marked', { name }), { subject });
        },
    });
}

function colleagueButton(each, author, colleague) {
    const unmark = () => reportResult(remove(colleaguePath(each, author)),
        t('author.unmarked', author), t('author.notUnmarked'), personIn(each.project, author.id));
    return h('button', {
        type: 'button', disabled: !isWritable(),
        onclick: colleague ? unmark : () => markAsColleague(each, author),
    }, icon('people'), t(colleague ? 'author.unmark' : 'author.mark'));
}

/** Opens the dialog for the `author` of a message in the session `each`. */
export function openAuthor(each, author) {
    openWhenLoaded(Promise.all([
        get(`/projects/${each.project}/customers/${author.id}/summary`),
        get(`/projects/${each.project}/colleagues`),
    ]), (answers) => showAuthor(each, author, answers)).catch(alertsAbout(each.id));
}

function showAuthor(each, author, answers) {
    const [{ isBarred }, { items }] = answers.map(({ data }) => data);
    const colleague = items.find(({ telegramId }) => telegramId === author.id);
    const fact = (name, value) => value && h('div', h('dt', name), h('dd', value));
    const buttons = privacyButtons({
        project: each.project, customer: { ...author, kind: 'author', isBarred },
        isManager: true, isOff: !isWritable(), changed: () => loadTalk(each.id),
    });
    if (author.kind === 'person' && colleague?.source !== 'linked') {
        buttons.prepend(colleagueButton(each, author, colleague));
    }
    const standing = [
        colleague?.isActive ? t(`author.standing.${colleague.source}`)
            : author.kind === 'person' && t('author.standing.client'),
        isBarred && t('privacy.isBlocked'),
    ];
    const node = dialog(author.name || t('privacy.user', author),
        h('dl.panel-facts',
            fact(t('author.username'), author.username && `@${author.username}`),
            fact(t('privacy.telegramID'), author.id),
            fact(t('common.status'), standing.filter(Boolean).join(' · '))),
        h('footer', buttons));
    concerning(each.id, node);
    // Each button makes this dialog's facts stale, and some open a dialog of their own.
    buttons.addEventListener('click', ({ target }) => {
        if (target.closest('button')) node.close();
    }, true);
}
