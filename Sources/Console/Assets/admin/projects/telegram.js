// The Telegram tab: the bot token, and whether updates arrive by webhook or by long polling.

import { call, get } from '../../lib/api.js';
import { ask } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { t } from '../../lib/i18n.js';
import { alertOf, trouble } from '../../lib/notice.js';
import { botTestPanel } from '../bottest/bottest.js';
import { choice, line, urlError } from './controls.js';
import { facts, lastErrorFact, section } from './form.js';
import { options, projectForm, saveSettings } from './projectform.js';
import { reject } from './validation.js';

/** For requests that wait for Telegram. */
const SLOW = { timeout: 40_000 };

function destination({ url, intake, problem, fallback }) {
    if (url === null) return t('projects.telegram.unknown', { problem });
    if (url) return url;
    return intake === 'polling' || fallback?.polling
        ? t('projects.telegram.polling') : t('projects.telegram.nowhere');
}

const fallbackFacts = ({ since, error, retryAt }) => [
    [t('projects.telegram.brokenSince'), full(since)],
    [t('projects.telegram.brokenCause'), error ?? t('projects.telegram.noError')],
    [t('projects.telegram.retry'), retryAt ? full(retryAt) : t('projects.telegram.onTrial')],
];

function address({ url, ipAddress, pointed }) {
    const fixed = pointed?.url === url && pointed.ipAddress;
    return fixed ? t('projects.telegram.fixedAddress', { address: fixed }) : ipAddress;
}

function registration({ by, gone, at, confirmed }) {
    if (!confirmed) return t('projects.telegram.unconfirmed', { at: full(at) });
    if (by) return t('projects.telegram.byAgent', { name: by.name, at: full(at) });
    return gone === null ? t('projects.telegram.found', { at: full(at) })
        : t('projects.telegram.byFailover', { node: String(gone), at: full(at) });
}

const statusFacts = (data) => facts([
    [t('projects.telegram.destination'), destination(data)],
    ...data.fallback ? fallbackFacts(data.fallback) : [],
    [t('projects.telegram.address'), address(data)],
    [t('projects.telegram.node'), data.nodes.join(', ')],
    [t('projects.telegram.pending'), data.pending !== null && number(data.pending)],
    lastErrorFact(data.lastError, data.lastErrorAt),
    [t('projects.telegram.pollingError'), data.pollingError],
    [t('projects.telegram.syncError'), data.syncError],
    [t('projects.telegram.registered'),
        data.pointed && data.intake !== 'polling' && !data.foreign && registration(data.pointed)],
]);

/** Telegram's view of the connection. The form does not wait for it. */
function statusCard(path) {
    const content = h('div');
    // The form cannot do this, because long polling is already selected.
    const removal = () => h('button', {
        type: 'button', onclick: () => startPolling(path).then(load, (problem) => alertOf(problem)),
    }, t('projects.telegram.foreignRemove'));
    const load = async () => {
        content.replaceChildren(h('p.hint', { role: 'status' }, t('common.loading')));
        content.replaceChildren(await call('GET', `${path}/webhook`, undefined, SLOW).then(
            ({ data }) => h('div.ps-list', statusFacts(data),
                data.intake === 'polling' && Boolean(data.url) && removal()),
            (problem) => trouble(problem)));
    };
    load();
    return section(t('projects.telegram.status'), null, h('div.ps-list', content,
        h('button', { type: 'button', onclick: load }, icon('reopen'), t('projects.refresh'))));
}

/** Whether to save a new token. Throws if Telegram rejects it. */
async function isTokenAccepted(token, project) {
    try {
        await call('POST', '/bots/check', { token, project }, SLOW);
        return true;
    } catch (problem) {
        if (problem.status !== 502) throw problem;
        return ask(t('projects.telegram.uncheckedTitle'), t('projects.telegram.uncheckedText'),
            t('projects.telegram.saveAnyway'));
    }
}

/** Returns false if the user keeps another program's webhook. */
async function startPolling(path) {
    const { data } = await call('GET', `${path}/webhook`, undefined, SLOW);
    if (data.foreign && !await ask(t('projects.telegram.foreignTitle'),
        t('projects.telegram.foreignText', data), t('projects.telegram.foreignRemove'))) {
        return false;
    }
    await call('POST', `${path}/polling`, { confirm: data.foreign }, SLOW);
    return true;
}

export function telegramTab(view) {
    const path = `/projects/${view.project.id}`;
    let tokenField = null;
    // Built once, so that saving the form keeps the link of a running test.
    const testCard = section(t('botTest.title'), t('botTest.intro'), botTestPanel(view.project.id));

    function build(fields, project) {
        const kept = t('projects.telegram.unchanged');
        const isWebhook = () => fields.value('intake') === 'webhook';
        tokenField = line('', () => null, {
            type: 'password', autocomplete: 'new-password', placeholder: project.hasToken && kept,
        });
        const urlField = line('', (text) => {
            if (!isWebhook()) return text && t('projects.error.urlUnused');
            return (text || fields.isChanged('intake') || fields.value('webhookAddress'))
                && urlError(text);
        }, { inputmode: 'url', placeholder: project.intake !== 'polling' && kept });
        const secret = line('', (text) => !/^[\w-]{0,256}$/.test(text)
            && t('projects.error.secret'), { placeholder: kept });
        return [
            statusCard(path),
            section(t('projects.telegram.connection'), null,
                fields.row('token', tokenField),
                fields.row('intake',
                    choice(options('intake', ['polling', 'webhook']), project.intake ?? 'webhook')),
                fields.row('webhookURL', urlField, isWebhook),
                fields.row('webhookAddress', line('', () => null), isWebhook),
                fields.row('webhookSecret', secret, isWebhook)),
            testCard,
        ];
    }

    async function save({ intake, webhookURL, webhookAddress, ...settings }) {
        const { token } = settings;
        try {
            if (token && !await isTokenAccepted(token, view.project.id)) return false;
            await saveSettings(view, settings);
        } catch (problem) {
            if (token && problem.code === 'already_exists') {
                return reject(tokenField.input, t('projects.error.botTaken'));
            }
            if (!token || !['invalid_token', 'invalid', 'other_bot'].includes(problem.code)) {
                throw problem;
            }
            return reject(tokenField.input, problem.code === 'other_bot'
                ? t('projects.error.otherBot') : t('projects.error.token'));
        }
        if (intake === 'polling' && !await startPolling(path)) return false;
        if (webhookURL) {
            const ipAddress = webhookAddress === 'none' ? '' : webhookAddress;
            await call('POST', `${path}/webhook`, { url: webhookURL, ipAddress }, SLOW);
        }
        if (intake || webhookURL) {
            // The switch has succeeded even if the project cannot be read now.
            view.show(await get(path).then(({ data }) => data,
                () => ({ ...view.project, intake: intake ?? view.project.intake })));
        }
        return true;
    }

    return projectForm(view, build, save);
}
