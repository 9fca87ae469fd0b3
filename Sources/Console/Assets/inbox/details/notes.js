// The card for a session's tags, private notes and team notes.

import { Problem, call, newKey, post } from '../../lib/api.js';
import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { keyLabel } from '../../lib/richtext/toolbar.js';
import { mentionPicker, mentionsIn } from './mentioning.js';
import { conclusively } from '../../state/outcome.js';
import { absorbSession, isErased, isWritable, may, project, talk } from '../../state/store.js';
import { alertsAbout } from '../../state/alerts.js';

/** The card's row in the panel, or null; it is kept while one types. */
export function aboutRow(each) {
    if (talk(each.id).isGone || isErased(each)) return null;
    const tags = each.tags ?? [];
    if (field?.one.id === each.id) refreshCard(each);
    return {
        key: 'about', each, part: aboutPart,
        stamp: JSON.stringify([each.id, tags, project(each.project).tags,
            project(each.project).permissions]),
    };
}

/** Follows a failover in place. A new text field would lose the caret and a composition. */
function refreshCard(each) {
    const { one, text } = field;
    if (text.value !== one.about) text.value = one.about;
    if (field.isOn === isWritable()) return;
    field.isOn = isWritable();
    const mayTag = may(each.project, 'reply', 'manage');
    for (const button of text.closest('.card').querySelectorAll('.tag, footer button')) {
        button.disabled = !field.isOn || (button.matches('.tag') && !mayTag);
    }
}

function aboutPart({ each }) {
    return h('section.card', h('h2', t('notes.card')), tagList(each), writing(each));
}

function tagList(each) {
    const set = each.tags ?? [];
    const mayTag = may(each.project, 'reply', 'manage');
    const known = project(each.project).tags ?? [];
    const others = mayTag ? known.filter((tag) => !set.includes(tag)) : [];
    if (!set.length && !others.length) return null;
    const toggle = (tag, isSet) => h(isSet ? 'button.tag.set' : 'button.tag', {
        type: 'button', 'aria-pressed': String(isSet), disabled: !mayTag || !isWritable(),
        onmousedown: (event) => {
            // The field in use keeps the focus, unless its note has just been saved.
            if (!field.isSaved || field.text.value) event.preventDefault();
        },
        onclick: async (click) => {
            const alert = alertsAbout(each.id);
            const button = click.currentTarget;
            button.disabled = true;
            try {
                const change = isSet ? { remove: [tag] } : { add: [tag] };
                const { data, index } = await post(`/sessions/${each.id}/tags`, change);
                if (data) absorbSession(data, index);
            } catch (problem) {
                alert(problem, t('notes.notTagged'));
                button.disabled = !isWritable();
            }
        },
    }, isSet && icon('check'), tag);
    return h('div.tagset', { role: 'group', 'aria-label': t('notes.tags') },
        set.map((tag) => toggle(tag, true)), others.map((tag) => toggle(tag, false)));
}

/** Where one writes about the session that is shown: { one, text, isOn, isSaved }. */
let field = null;

function writing(each) {
    const one = talk(each.id);
    const text = h('textarea', {
        rows: 2, maxlength: 1000, dir: 'auto', 'aria-label': t('notes.field'),
        placeholder: t('notes.placeholder'),
        oninput: () => { one.about = text.value; },
        onfocus: () => { field.isSaved = false; },
        onkeydown: (event) => {
            if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            if (isWritable() && !event.repeat) write(event.shiftKey ? 'notes' : 'remarks')();
        },
    });
    text.value = one.about;
    field = { one, text, isOn: isWritable(), isSaved: false };
    const write = (kind) => () => {
        const words = text.value.trim();
        if (!words) {
            text.focus();
            return;
        }
        // What is written from now on is another note.
        redraft(one, '');
        field.isSaved = true;
        send(one, kind, words, each);
    };
    const isOff = !isWritable();
    return h('div.about', text, mentionPicker(text, each), h('footer',
        h('button', {
            type: 'button', disabled: isOff, onclick: write('notes'),
            title: `${t('notes.privateHint')} (${keyLabel('Shift+Enter')})`,
        }, t('notes.private')),
        h('button', {
            type: 'button', disabled: isOff, onclick: write('remarks'),
            title: `${t('notes.teamHint')} (${keyLabel('Enter')})`,
        }, t('notes.team'))));
}

function redraft(one, words) {
    one.about = words;
    if (field.one === one) field.text.value = words;
}

const cannotMention = ({ name }) => new Problem(422, {
    title: t('notes.mention.cannotSee', { name }), hint: t('notes.mention.remove'),
});

/** Sends a note or remark; words that may have arrived are sent again under their old key. */
async function send(one, kind, words, each) {
    const alert = alertsAbout(one.id);
    const stamp = `${kind} ${words}`;
    const key = one.unsure?.stamp === stamp ? one.unsure.key : newKey();
    one.unsure = null;
    one.notes.push(words);
    try {
        const mentioned = kind === 'remarks' ? await mentionsIn(words, each) : [];
        const barred = mentioned.find(({ canSee }) => !canSee);
        if (barred) throw cannotMention(barred);
        const body = { text: words };
        if (mentioned.length) body.mentions = mentioned.map(({ id }) => id);
        await conclusively({ key, session: one.id, kind: 'note', text: words },
            (used) => call('POST', `/sessions/${one.id}/${kind}`, body, { key: used }));
    } catch (problem) {
        if (problem.isUncertain) one.unsure = { stamp, key };
        redraft(one, [words, one.about].filter(Boolean).join('\n'));
        alert(problem, t('notes.notSaved'));
    }
    one.notes.splice(one.notes.indexOf(words), 1);
}
