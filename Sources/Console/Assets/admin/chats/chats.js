// The Accounts and groups tab: the two switches, the connected chats and the colleagues.

import { ask } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { toggle } from '../projects/controls.js';
import { section } from '../projects/form.js';
import { projectForm, saveSettings } from '../projects/projectform.js';
import { colleaguesCard } from './colleagues.js';
import { chatCards } from './list.js';

await Promise.all([loadTexts('chats'), loadStyles('/assets/admin/chats/chats.css')]);

const STEPS = [1, 2, 3];

/**
 * What to do in Telegram for a kind of chat. The steps unfold when its switch is turned on, and
 * `unfolded` keeps them open when the form is drawn again.
 */
function steps(fields, name, bot, unfolded) {
    const node = h('details.ps-help.chats-steps', {
        open: unfolded[name], ontoggle: () => { unfolded[name] = node.open; },
    }, h('summary', t(`chats.steps.${name}.title`)),
    h('ol', STEPS.map((step) => h('li', t(`chats.steps.${name}.${step}`, { bot })))));
    fields.onEdit(() => {
        if (fields.isChanged(name)) node.open = fields.value(name);
    });
    return node;
}

function switches(view) {
    const unfolded = {};

    function build(fields, { chats, botUsername }) {
        const kind = (name, isOn) => {
            const row = fields.row(name, toggle(isOn));
            row.append(steps(fields, name, `@${botUsername}`, unfolded));
            return row;
        };
        return [section(t('projects.tab.chats'), t('chats.intro'),
            kind('businessChats', chats?.business), kind('groupChats', chats?.groups))];
    }

    return projectForm(view, build, async ({ businessChats: business, groupChats: groups }) => {
        if ([business, groups].includes(false) && !await ask(
            t('chats.off.title'), t('chats.off.text'), t('chats.off.verb'))) return false;
        return saveSettings(view, { chats: { business, groups } });
    });
}

export async function chatsTab(view) {
    return h('div.ps-stack', switches(view),
        await Promise.all([chatCards(view), colleaguesCard(view.project.id)]));
}
