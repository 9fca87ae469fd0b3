// Step 1: check a bot token with Telegram, then create the project.

import { SLOW, addressOf, continueButton, stepForm, stepHead } from './step.js';
import { ALL_PERMISSIONS, setMember } from '../agents/accounts.js';
import { pill } from '../page.js';
import { call, post } from '../../lib/api.js';
import { field } from '../../lib/dialog.js';
import { face, h } from '../../lib/dom.js';
import { duration } from '../../lib/format.js';
import { parts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { readMe } from '../../state/load.js';
import { state } from '../../state/store.js';

const botCard = (name, username, status) => h('div.setup-bot', face(name, username),
    h('div', h('p.title', name), h('p.hint', `@${username}`)), pill(status, 'good'));

/** Why Telegram gave no verdict on a token. */
const whyUnchecked = ({ body: { retryAfter } }) => (retryAfter === undefined
    ? t('setup.bot.unreachable') : t('setup.bot.limited', { duration: duration(retryAfter) }));

/** Asks for the token, or shows the bot of a project that exists already. */
export function botStep(project) {
    if (!project) return tokenForm();
    const settings = h('a', { href: `#/admin/projects/${project.id}` }, t('setup.settings'));
    return stepForm(project, 'bot', [
        stepHead(t('setup.bot.title'), parts('setup.bot.exists', { settings })),
        botCard(project.name, project.botUsername, t('setup.bot.added')),
    ], () => true);
}

function tokenForm() {
    /** Telegram's description of the bot whose token is in the field. */
    let bot = null;
    const token = h('input', {
        required: true, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false',
        autofocus: true, placeholder: '123456789:AA…',
        oninput: (event) => {
            show(null);
            if (event.inputType === 'insertFromPaste' && !button.disabled) form.requestSubmit();
        },
    });
    const name = h('input', { required: true, maxlength: 100, pattern: '.*\\S.*' });
    const found = h('div.setup-group');
    const button = continueButton();

    function show(checked) {
        bot = checked;
        button.textContent = bot ? t('setup.bot.create') : t('setup.bot.check');
        found.replaceChildren();
        if (!bot) return;
        name.value = bot.name || bot.username;
        found.append(botCard(name.value, bot.username, t('setup.bot.verified')),
            field(t('setup.bot.name'), name, t('setup.bot.nameHint')));
        name.focus();
    }

    async function check(said) {
        const typed = token.value;
        button.textContent = t('setup.bot.checking');
        let checked = null;
        try {
            const { data } = await call('POST', '/bots/check', { token: typed }, SLOW);
            if (token.value === typed && !sayTaken(data, said)) checked = data;
        } catch (problem) {
            if (problem.code === 'invalid_token') said.textContent = t('setup.bot.rejected');
            else if (problem.code === 'telegram') said.textContent = whyUnchecked(problem);
            else throw problem;
            token.select();
        } finally {
            show(checked);
        }
    }

    async function create(said) {
        const settings = { name: name.value.trim(), botUsername: bot.username, token: token.value };
        let project;
        try {
            project = (await post('/projects', settings)).data;
        } catch (problem) {
            await readMe();
            if (sayTaken(bot, said)) return;
            throw problem;
        }
        await setMember(project.id, state.me.agent.id, ALL_PERMISSIONS).catch((problem) =>
            alertOf(problem, t('agents.notAdded', { name: state.me.agent.name })));
        await readMe();
        // The browser's Back button should not lead to an empty form.
        if (form.isConnected) location.replace(addressOf(project, 'connect'));
    }

    const botFather = h('a',
        { href: 'https://t.me/BotFather', target: '_blank', rel: 'noreferrer' }, '@BotFather');
    const form = stepForm(null, 'bot', [
        stepHead(t('setup.bot.title'),
            parts('setup.bot.text', { botFather, command: h('code', '/newbot') })),
        field(t('setup.bot.token'), token, t('setup.bot.tokenHint')), found,
    ], async (said) => {
        await (bot ? create(said) : check(said));
        return false;
    }, button);
    show(null);
    return form;
}

/** Says so if a project has this bot already, and returns whether one has. */
function sayTaken({ username }, said) {
    const project = state.me.projects.filter((each) => each.status !== 'deleted')
        .find((each) => each.botUsername.toLowerCase() === username.toLowerCase());
    if (!project) return false;
    const link = h('a', { href: addressOf(project, 'connect') }, project.name);
    said.replaceChildren(...parts('setup.bot.taken', { username, project: link }));
    return true;
}
