// Setting up an authenticator app: on the Account page, or instead of the console when two-factor
// sign-in is required.

import { get, post } from '../../lib/api.js';
import { codeInput, ownPasswordInput } from '../../lib/code.js';
import { copy, field } from '../../lib/dialog.js';
import { h, icon, loadStyles, saveFile, svg } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { queued } from '../../lib/modules.js';
import { alertOf, explain } from '../../lib/notice.js';

await loadStyles('/assets/admin/security/security.css');

/** The light margin around a QR code, in modules. */
const MARGIN = 4;

function qrCode(rows) {
    const side = rows.length + 2 * MARGIN;
    const runs = rows.flatMap((row, y) => [...row.matchAll(/1+/g)]
        .map((run) => `M${run.index} ${y}h${run[0].length}v1H${run.index}z`));
    return svg('svg', {
        class: 'security-qr', viewBox: `${-MARGIN} ${-MARGIN} ${side} ${side}`, role: 'img',
        'aria-label': t('twoFactor.qr'),
    }, svg('path', { d: runs.join('') }));
}

/** Fetches a new secret. Returns the form's `fields`, and `values()` for the request. */
export async function enrolmentFields() {
    const { secret, qr } = (await post('/me/two-factor/secret')).data;
    const [password, code] = [ownPasswordInput(), codeInput()];
    return {
        fields: [
            h('p', t('twoFactor.scan')), qrCode(qr),
            h('p.security-key', h('span.hint', t('twoFactor.key')),
                h('code', secret.match(/.{4}/g).join(' '))),
            field(t('twoFactor.firstCode'), code), field(t('twoFactor.password'), password),
        ],
        values: () => ({ secret, code: code.value, password: password.value }),
    };
}

/** The recovery codes, with buttons to copy and download them. */
export function recoveryCodeView(codes) {
    const value = codes.join('\n');
    const text = h('textarea.security-codes', {
        value, readonly: true, rows: codes.length, 'aria-label': t('twoFactor.recoveryCodes'),
    });
    const download = () => saveFile('roundhouse-recovery-codes.txt', 'text/plain', `${value}\n`);
    return h('div.security-recovery', h('p', t('twoFactor.saveCodes')), text,
        h('div.security-buttons',
            h('button', { type: 'button', onclick: () => copy(text) }, icon('copy'),
                t('common.copy')),
            h('button', { type: 'button', onclick: download }, icon('download'),
                t('twoFactor.download'))));
}

/** A company sign-in needs no second factor, so linking is the other way past the requirement. */
async function companyOption() {
    if (!(await get('/sign-in/methods')).data.sso) return null;
    return (await queued(() => import('../../lib/sso.js'))).linkInstead();
}

/** Shows the forced enrolment. `onDone` starts the console again; `signOut` returns a promise. */
export async function openEnrolment(page, { onDone, signOut }) {
    const [{ fields, values }, company] =
        await Promise.all([enrolmentFields(), companyOption().catch(() => null)]);
    const said = h('p.said', { role: 'alert' });
    const button = h('button.primary', { type: 'submit' }, t('twoFactor.turnOn'));
    const leave = () => signOut().then(onDone,
        (problem) => alertOf(problem, t('signin.notSignedOut')));

    function show(title, content) {
        document.title = `${title} · Roundhouse`;
        const heading = h('h1', { tabindex: '-1' }, title);
        page.replaceChildren(h('main.entry', h('div.security-entry', heading, content)));
        heading.focus();
    }

    async function submit(event) {
        event.preventDefault();
        button.disabled = true;
        said.textContent = '';
        try {
            // Another tab may have enrolled, and its secret must not be replaced.
            if ((await get('/me/two-factor')).data.enabled) return await onDone();
            const { data } = await post('/me/two-factor', values());
            show(t('twoFactor.recoveryCodes'), [recoveryCodeView(data.recoveryCodes),
                h('button.primary', { type: 'button', onclick: onDone }, t('twoFactor.saved'))]);
        } catch (problem) {
            if (problem.status === 401) return onDone();
            said.textContent = explain(problem);
        }
        button.disabled = false;
    }

    show(t('twoFactor.setUp'), h('form', { onsubmit: submit },
        h('p.hint', t('twoFactor.forced')), fields, said, button, company,
        h('button', { type: 'button', onclick: leave }, t('twoFactor.signOut'))));
}
