// The signed-in agent's own preferences, notifications, password and sign-ins.

import { put } from '../lib/api.js';
import { ownPasswordInput } from '../lib/code.js';
import { field, select } from '../lib/dialog.js';
import { h, icon, loadStyles, setText } from '../lib/dom.js';
import { LANGUAGES, t } from '../lib/i18n.js';
import { queued } from '../lib/modules.js';
import { explain, tell } from '../lib/notice.js';
import { CHANNELS, choice, choose } from '../lib/theme.js';
import {
    askPermission, blockedChannels, eventName, ownEvents, permission, testNotifications,
} from '../state/notifications.js';
import { reloadPage } from '../state/move.js';
import { isLanguageStale } from '../state/preferences.js';
import { state, watch } from '../state/store.js';
import { card, pageHead, usesPassword } from './page.js';
import { personalRepliesCard } from './personalreplies.js';
import { pushCard } from './pushdevices.js';
import { readLanguagesCard } from './readlanguages.js';
import { signInCard } from './security/signins.js';
import { twoFactorCard } from './security/twofactor.js';
import { telegramAccountCard } from './telegramaccount.js';
import { zoneField } from './zone.js';

await loadStyles('/assets/admin/account.css');

/** The API's limits, in bytes. */
const PASSWORD_BYTES = { least: 8, most: 1024 };

/** Fills the page. `section` is `notifications` or `push` to go straight to that card. */
export async function openAccount(page, section) {
    const { agent: { name, login }, sso, maxCannedReplies } = state.me;
    const company = sso ? [(await queued(() => import('../lib/sso.js'))).accountCard(sso)] : [];
    const notifications = notificationCard();
    const languages = readLanguagesCard();
    const push = pushCard(section === 'push');
    const signIns = signInCard(push.load);
    const password = passwordCard(signIns.load);
    const credentials = usesPassword()
        ? [password.node, twoFactorCard(password.askForCurrent, signIns.load)] : [];
    page.classList.add('account');
    page.replaceChildren(
        pageHead(t('nav.page.account'), t('account.intro', { name, login })),
        preferenceCard(), languages.node, telegramAccountCard(),
        personalRepliesCard(maxCannedReplies),
        notifications.node, push.node, ...company, ...credentials, signIns.node);
    const draw = () => {
        if (!state.me) return;
        // Another tab may have changed a preference.
        for (const control of page.querySelectorAll('[data-choice]')) {
            const value = choice(control.dataset.choice);
            if (control.type === 'checkbox') control.checked = value === 'yes';
            else if (control.value !== value) control.value = value;
        }
        languages.draw();
        notifications.draw();
        push.draw();
    };
    draw();
    if (section === 'notifications') notifications.node.scrollIntoView({ block: 'nearest' });
    if (section === 'translation') languages.node.scrollIntoView({ block: 'nearest' });
    return watch(draw);
}

function menuOf(name, options) {
    return select(options, choice(name), {
        'data-choice': name,
        onchange: (event) => {
            choose(name, event.target.value);
            if (name === 'language' && isLanguageStale()) reloadPage();
        },
    });
}

function checkbox(name, label) {
    return h('input', {
        type: 'checkbox', 'data-choice': name, 'aria-label': label,
        onchange: (event) => choose(name, event.target.checked ? 'yes' : 'no'),
    });
}

function preferenceCard() {
    const themes = ['auto', 'light', 'dark'].map((code) => [code, t(`account.themes.${code}`)]);
    return card(t('account.preferences'),
        h('p.hint', t('account.stored')),
        h('div.accountfields',
            field(t('account.language'), menuOf('language',
                [['', t('account.browserLanguage')], ...Object.entries(LANGUAGES)])),
            field(t('account.theme'), menuOf('theme', themes)),
            field(t('account.sendKey'), menuOf('enterSends',
                [['yes', t('account.enter')], ['no', t('account.ctrlEnter')]])),
            zoneField()),
        h('label.check', checkbox('shortcuts'), t('account.shortcuts')));
}

function notificationCard() {
    const channelName = (channel) => t(`notify.channel.${channel}`);
    const rows = ownEvents().map((code) => {
        const event = eventName(code);
        return h('tr', h('th', { scope: 'row' }, event), CHANNELS.map((channel) => h('td',
            h('label', checkbox(`${code}-${channel}`,
                t('notify.switch', { event, channel: channelName(channel) }))))));
    });
    const warning = (...content) => h('div.accountwarning', icon('warn'), content);
    const sound = warning(h('p', t('notify.fix.sound')));
    const reason = h('p');
    const allow = h('button', { type: 'button', onclick: askPermission }, t('notify.allow'));
    const desktop = warning(reason, allow);
    const node = card(t('account.notifications'), h('p.hint', t('notify.intro')),
        h('div', { role: 'status' }, sound, desktop),
        h('table.accountevents', h('thead', h('tr', h('th', { scope: 'col' }, t('notify.events')),
            CHANNELS.map((channel) => h('th', { scope: 'col' }, channelName(channel))))),
        h('tbody', rows)),
        h('footer', h('button', { type: 'button', onclick: testNotifications },
            icon('bell'), t('notify.test.button'))));
    return {
        node,
        draw() {
            const blocked = blockedChannels();
            sound.hidden = !blocked.includes('sound');
            desktop.hidden = !blocked.includes('desktop');
            allow.hidden = permission() !== 'default';
            if (!desktop.hidden) setText(reason, t(`notify.fix.${permission()}`));
        },
    };
}

function passwordCard(onChange) {
    const secret = () => h('input', {
        type: 'password', autocomplete: 'new-password', required: true,
    });
    const [first, second] = [secret(), secret()];
    const current = ownPasswordInput();
    const currentRow = h('div.accountfields', field(t('account.password.current'), current));
    const said = h('p.said', { role: 'alert' });
    const button = h('button.primary', { type: 'submit' }, t('account.password.submit'));

    function askForCurrent(isAsked) {
        const isNeeded = isAsked || Boolean(state.me.sso);
        currentRow.hidden = !isNeeded;
        current.disabled = !isNeeded;
    }

    function objection() {
        const { length } = new TextEncoder().encode(first.value);
        const { least, most } = PASSWORD_BYTES;
        if (length < least) return t('account.password.short', { count: least });
        if (length > most) return t('account.password.long');
        return first.value === second.value ? '' : t('account.password.different');
    }

    async function submitted(event) {
        event.preventDefault();
        said.textContent = objection();
        if (said.textContent) return;
        button.disabled = true;
        try {
            await put(`/agents/${state.me.agent.id}`, {
                password: first.value,
                currentPassword: current.disabled ? undefined : current.value,
            });
            [current.value, first.value, second.value] = ['', '', ''];
            tell(t('account.password.changed'));
            onChange();
        } catch (problem) {
            if (problem.code === 'current_password_required') askForCurrent(true);
            said.textContent = explain(problem);
        }
        button.disabled = false;
    }

    askForCurrent(false);
    const node = h('form.card', { onsubmit: submitted }, h('h2', t('signin.password')),
        h('p.hint', t('account.password.intro')),
        // Password managers need to know the account.
        h('input', { autocomplete: 'username', value: state.me.agent.login, hidden: true }),
        currentRow,
        h('div.accountfields', field(t('account.password.new'), first),
            field(t('account.password.repeat'), second)),
        said, h('footer', button));
    return { node, askForCurrent };
}
