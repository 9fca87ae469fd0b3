// The Translation tab: the service, its daily budget, and what is sent to it.

import { call, get, put } from '../../lib/api.js';
import { h } from '../../lib/dom.js';
import { full, number } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { explain } from '../../lib/notice.js';
import { state } from '../../state/store.js';
import { pill } from '../page.js';
import { choice, count, line, toggle, urlError } from './controls.js';
import { facts, section, settingsForm } from './form.js';
import { options } from './projectform.js';
import { reject, textError } from './validation.js';

await loadTexts('translation');

const SERVICES = options('translationService', ['openai', 'deepl', 'libretranslate']);
const MODEL_BYTES = 200;
const KEY_BYTES = 1024;
const MAX_CHARACTERS = 1_000_000_000;
/** For the request that waits for the service. */
const SLOW = { timeout: 90_000 };

/** The name of the row for each of the API's fields. */
const ROWS = {
    enabled: 'translationEnabled', service: 'translationService', url: 'translationURL',
    model: 'translationModel', apiKey: 'translationKey', dailyCharacters: 'translationBudget',
};

const originOf = (url) => (URL.canParse(url) ? new URL(url).origin : '');

/** The form's controls, by the API's field. */
function controlsFor(stored) {
    const enabled = toggle(stored.enabled);
    const service = choice(SERVICES, stored.service);
    const isDeepL = () => service.value() === 'deepl';
    const url = line(stored.url,
        (text) => (text || (enabled.value() && !isDeepL())) && urlError(text),
        { inputmode: 'url', autocapitalize: 'none' });
    // One service's key must not go to the address of the service before it.
    service.input.addEventListener('input', () => {
        url.input.value = service.value() === stored.service ? stored.url : '';
    });
    const isNeeded = () => enabled.value() && service.value() === 'openai';
    const model = line(stored.model, (text) => textError(text, MODEL_BYTES, isNeeded()),
        { autocapitalize: 'none' });
    // The stored key is never sent to another service or host.
    const keepsKey = () => stored.hasApiKey && service.value() === stored.service
        && originOf(url.value()) === originOf(stored.url);
    const apiKey = line('',
        (text) => textError(text, KEY_BYTES, enabled.value() && isDeepL() && !keepsKey()),
        { type: 'password', autocomplete: 'new-password' });
    const dailyCharacters = count(stored.dailyCharacters, MAX_CHARACTERS, false);
    return {
        controls: { enabled, service, url, model, apiKey, dailyCharacters },
        removeKey: toggle(false), keepsKey,
    };
}

function serviceCard(fields, stored, { controls, removeKey, keepsKey }) {
    const row = (name, applies) => fields.row(ROWS[name], controls[name], applies);
    const service = () => controls.service.value();
    fields.onEdit(() => {
        controls.url.input.placeholder = service() === 'deepl'
            ? t('translation.admin.usualURL') : '';
        controls.apiKey.input.placeholder = stored.hasApiKey
            ? t(keepsKey() ? 'translation.admin.keyKept' : 'translation.admin.keyDropped') : '';
    });
    const { isAdmin } = state.me.agent;
    for (const { input } of Object.values(controls)) input.disabled = !isAdmin;
    return section(t('projects.tab.translation'), t('translation.admin.intro'),
        row('enabled'), row('service'), row('url'), row('model', () => service() === 'openai'),
        row('apiKey'),
        fields.row('translationRemoveKey', removeKey,
            () => isAdmin && keepsKey() && !controls.apiKey.value()),
        row('dailyCharacters'));
}

function usageCard({ usedCharacters: used, dailyCharacters: limit, resetsAt }) {
    const text = t('translation.admin.usedOf', { used: number(used), limit: number(limit) });
    return section(t('translation.admin.usage'), null, facts([
        [t('translation.admin.used'),
            [text, used >= limit && [' ', pill(t('translation.admin.usedUp'), 'bad')]]],
        [t('translation.admin.resets'), full(resetsAt)],
    ]));
}

/** Tries the saved settings, so it waits while the form has unsaved ones. */
function testCard(fields, path) {
    const result = h('div', { role: 'status' });
    const button = h('button', { type: 'button', onclick: run }, t('translation.admin.test'));
    let isRunning = false;

    async function run() {
        if (isRunning) return;
        isRunning = true;
        result.replaceChildren(h('p.hint', t('translation.admin.testing')));
        result.replaceChildren(await call('POST', `${path}/test`, {}, SLOW).then(
            ({ data }) => h('p', pill(t('translation.admin.works'), 'good'), ' ',
                h('bdi', data.text)),
            (problem) => h('p.said', explain(problem))));
        isRunning = false;
    }

    fields.onEdit(() => { button.disabled = fields.isEdited; });
    return section(t('translation.admin.testTitle'), t('translation.admin.testText'),
        h('div.ps-list', button, result));
}

export async function translationTab(view) {
    const path = `/projects/${view.project.id}/translation`;
    let { data: stored } = await get(path);
    let form = null;

    function build(fields) {
        form = controlsFor(stored);
        return [
            serviceCard(fields, stored, form), stored.enabled && usageCard(stored),
            state.me.agent.isAdmin && (stored.url || stored.hasApiKey) && testCard(fields, path),
            section(t('translation.admin.sent'), t('translation.admin.sentText')),
        ].filter(Boolean);
    }

    async function save() {
        const values = Object.fromEntries(
            Object.entries(form.controls).map(([name, control]) => [name, control.value()]));
        // An omitted key is kept, and an empty one is removed.
        if (!values.apiKey && !form.removeKey.value()) delete values.apiKey;
        try {
            ({ data: stored } = await put(path, values, stored.etag));
            return true;
        } catch (problem) {
            if (!Object.hasOwn(form.controls, problem.field)) throw problem;
            return reject(form.controls[problem.field].input, explain(problem, false));
        }
    }

    return settingsForm({ build, save, reload: view.reload });
}
