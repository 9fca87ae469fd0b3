// The page that imports customers from a CSV file. The server reads the file, first for a preview.

import { call, get } from '../../../lib/api.js';
import { field } from '../../../lib/dialog.js';
import { h, icon, loadStyles } from '../../../lib/dom.js';
import { has, loadTexts, t } from '../../../lib/i18n.js';
import { explain, retryButton } from '../../../lib/notice.js';
import { card, managedProjects, pageHead, projectFilter } from '../../page.js';
import { columnEditor } from './columns.js';
import { previewOf } from './preview.js';
import { importProgress } from './progress.js';

await Promise.all([
    loadTexts('importing'), loadStyles('/assets/admin/customers/import/import.css'),
]);

const MAX_FILE_BYTES = 64 << 20;
/** How long sending and checking a file may take, in milliseconds. */
const PREVIEW_TIMEOUT = 600_000;

/** Why a whole file is refused. */
function refusal(problem) {
    const key = `importing.error.${problem.field}.${problem.body?.rule}`;
    return has(key) ? t(key, { line: String(problem.body.line) }) : explain(problem);
}

export function openImport(page) {
    const projects = projectFilter(choose);
    const input = h('input', { type: 'file', accept: '.csv,.tsv,.txt', onchange: choose });
    const back = h('a.button', icon('left'), t('nav.page.customers'));
    const status = h('p.hint', { role: 'status' });
    const said = h('p.said', { role: 'alert' });
    const [columns, preview] = [h('div'), h('div')];
    const form = h('div.import-steps',
        card(t('importing.step.file'), h('div.import-controls', projects.node,
            field(t('importing.file'), input, t('importing.fileHint'))), status, said),
        columns, preview);
    const content = h('div', form);
    /** The chosen file as { path, body, editor }. */
    let chosen = null;
    let turn = 0;
    let isChecking = false;
    let progress = null;

    async function choose() {
        const [mine, project, [file]] = [++turn, projects.id(), input.files];
        chosen = null;
        back.href = `#/admin/customers?project=${project}`;
        for (const part of [columns, preview, said, status]) part.replaceChildren();
        if (!file) return;
        if (file.size > MAX_FILE_BYTES) return fail(t('importing.error.file.limit'));
        try {
            // A copy, so that the import is of the previewed bytes even if the file is saved again.
            const [bytes, schema] = await Promise.all([
                file.arrayBuffer().catch(() => null), get(`/projects/${project}/customer-schema`)]);
            if (mine !== turn) return;
            if (!bytes) return fail(t('importing.unreadable'));
            chosen = {
                path: `/projects/${project}/customers/import`, body: new Blob([bytes]),
                editor: columnEditor(schema.data, check),
            };
            check();
        } catch (problem) {
            if (mine === turn) fail(explain(problem), choose);
        }
    }

    function forget() {
        input.value = '';
        choose();
    }

    function fail(text, retry) {
        said.replaceChildren(text, ' ', retry ? retryButton(retry) : '');
        said.scrollIntoView({ block: 'nearest' });
        preview.replaceChildren();
    }

    /** Shows the preview. Each one sends the whole file, so only one is requested at a time. */
    async function check() {
        turn += 1;
        said.replaceChildren();
        status.textContent = t('importing.checking');
        preview.setAttribute('aria-busy', 'true');
        preview.querySelector('button.primary')?.setAttribute('disabled', '');
        if (isChecking) return;
        const [mine, { path, body, editor }] = [turn, chosen];
        const url = `${path}?${editor.query()}`;
        isChecking = true;
        const { data, problem } = await call('POST', `${url}&preview=1`, body,
            { timeout: PREVIEW_TIMEOUT }).catch((failure) => ({ problem: failure }));
        isChecking = false;
        if (mine !== turn && chosen && page.isConnected) return check();
        preview.removeAttribute('aria-busy');
        status.textContent = '';
        if (mine !== turn) return;
        if (problem) return fail(refusal(problem), problem.code !== 'invalid' && check);
        editor.show(data.columns);
        if (!columns.firstChild) columns.append(card(t('importing.step.columns'), editor.node));
        status.textContent = t('importing.rows', { count: data.rows });
        preview.replaceChildren(card(t('importing.step.preview'),
            previewOf(data, editor.fields(), () => start(url, body, data.valid))));
    }

    function start(url, body, total) {
        progress = importProgress({ url, body, total }, back.href, () => {
            content.replaceChildren(form);
            forget();
            input.focus();
        });
        content.replaceChildren(progress.node);
        progress.start();
    }

    // A browser reports no change if the same file is chosen again after a correction.
    input.addEventListener('click', forget);
    projects.node.hidden = managedProjects().length < 2;
    page.replaceChildren(pageHead(t('importing.title'), t('importing.intro'), back), content);
    choose();
    return () => {
        turn += 1;
        chosen = null;
        progress?.stop();
    };
}
