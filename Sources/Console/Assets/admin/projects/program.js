// The Bot program tab: an existing program that answers first, and when it hands over to agents.

import { get } from '../../lib/api.js';
import { ask, copy } from '../../lib/dialog.js';
import { h, iconButton } from '../../lib/dom.js';
import { full, sizeText } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { isCommand } from '../../lib/rules.js';
import { pill } from '../page.js';
import { refreshing, updateChildren } from '../refresh.js';
import { DAY, choice, line, period, toggle } from './controls.js';
import { facts, lastErrorFact, row, section } from './form.js';
import { options, projectForm, saveSettings } from './projectform.js';

await loadTexts('program');

const MAX_COMMANDS = 20;
const BUTTON_DATA = 'roundhouse:agent';

function statusPill({ connected, unreachable, lastSeenAt, backlog }) {
    if (connected) return pill(t('program.connected'), 'good');
    if (unreachable) return pill(t('program.unreachable'), 'bad');
    if (backlog.failing) return pill(t('program.failing', { count: backlog.failing }), 'warn');
    return pill(t(lastSeenAt ? 'program.disconnected' : 'program.neverConnected'), 'warn');
}

function statusFacts(status) {
    const { connected, mode, lastSeenAt, webhookUrl, lastError, lastErrorAt } = status;
    const { updates, bytes, oldestAt, dropped, lastDroppedAt } = status.backlog;
    return facts([
        [t('common.status'), statusPill(status)],
        [t('program.mode'), mode !== 'none' && t(`program.mode.${mode}`)],
        [t('program.webhookURL'), webhookUrl],
        [t('program.lastSeen'), !connected && lastSeenAt && full(lastSeenAt)],
        lastErrorFact(lastError, lastErrorAt),
        [t('program.backlog'), updates
            ? t('program.waiting', { count: updates, size: sizeText(bytes), at: full(oldestAt) })
            : t('program.noBacklog')],
        [t('program.dropped'), dropped > 0
            && t('program.droppedCount', { count: dropped, at: full(lastDroppedAt) })],
    ]);
}

/** The connection and the backlog, kept current for as long as the card is on the page. */
function statusCard(project) {
    const content = h('div');
    let wasShown = false;
    const status = refreshing(content, async () => {
        if (wasShown && !content.isConnected) return status.stop();
        wasShown = true;
        return (await get(`/projects/${project}/bot-program`)).data;
    }, (data) => updateChildren(content, statusFacts(data)));
    return section(t('program.status'), null, h('div.ps-list', status.node));
}

/** A row with a value to copy. */
function copyRow(name, value, tag = 'input') {
    const input = h(`${tag}.ps-code`, { value, readonly: true, spellcheck: 'false' });
    const label = t('program.copy', { name: t(`projects.label.${name}`) });
    const node = h('div.ps-copy', input, iconButton('copy', label, () => copy(input)));
    return row(name, { node, input });
}

function connectionCard() {
    const root = `${location.origin}/api/telegram`;
    return section(t('program.connect'), t('program.connectText'),
        copyRow('programURL', `${root}/bot`),
        copyRow('programFileURL', `${root}/file/bot`),
        copyRow('aiogram', 'bot = Bot(TOKEN, session=AiohttpSession('
            + `api=TelegramAPIServer.from_base("${root}")))`, 'textarea'),
        copyRow('pythonTelegramBot', 'app = Application.builder().token(TOKEN)'
            + `.base_url("${root}/bot").base_file_url("${root}/file/bot").build()`, 'textarea'));
}

/** The commands in a text. The slash may be left out. */
const commandsIn = (text) => [...new Set(text.split(/[\s,，]+/).filter(Boolean)
    .map((each) => each.replace(/^\/?/, '/').toLowerCase()))];

function commandsError(text) {
    const commands = commandsIn(text);
    const command = commands.find((each) => !isCommand(each));
    if (command) return t('program.error.command', { command });
    return commands.length > MAX_COMMANDS && t('program.error.commands', { max: MAX_COMMANDS });
}

function handoverCard(fields, stored) {
    const commands = line(stored.handoverCommands.join(', '), commandsError,
        { autocapitalize: 'none' });
    const time = (name, max) => fields.row(name, period(stored[name], { min: 1, max }));
    return section(t('program.handover'), t('program.handoverText', { data: BUTTON_DATA }),
        fields.row('handoverCommands', { ...commands, value: () => commandsIn(commands.value()) }),
        time('unreachableSeconds', DAY),
        fields.row('duringHandover',
            choice(options('duringHandover', ['pass', 'refuse']), stored.duringHandover)),
        time('idleSeconds', 7 * DAY));
}

const build = (fields, { id, botProgram, chats }) => [
    section(t('projects.tab.bot'), t('program.intro'),
        fields.row('programEnabled', toggle(botProgram.enabled)),
        (chats?.business || chats?.groups) && h('p.confirm', t('program.chats'))),
    botProgram.enabled && statusCard(id), connectionCard(), handoverCard(fields, botProgram),
].filter(Boolean);

export function programTab(view) {
    return projectForm(view, build, async ({ programEnabled: enabled, ...changes }) => {
        if (enabled === false && !await ask(
            t('program.off.title'), t('program.off.text'), t('program.off.verb'))) return false;
        return saveSettings(view, { botProgram: { ...changes, enabled } });
    });
}
