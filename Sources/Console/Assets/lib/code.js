// The input for a second factor, which the sign-in, one-time links and the Account page share.

import { field, formDialog } from './dialog.js';
import { h, loadStyles, set } from './dom.js';
import { duration } from './format.js';
import { loadTexts, t } from './i18n.js';
import { explain } from './notice.js';

await Promise.all([loadStyles('/assets/lib/code.css'), loadTexts('twoFactor')]);

/** An input for a code of the authenticator app. */
export const codeInput = () => h('input', {
    autocomplete: 'one-time-code', inputmode: 'numeric', required: true, maxlength: 64,
    autocapitalize: 'none', spellcheck: 'false',
});

/** A field for a code of the app or a recovery code. Returns { node, input }. */
export function codeField(label = t('twoFactor.code')) {
    const input = codeInput();
    const node = field(label, input, t('twoFactor.codeHint'));
    let isRecovery = false;
    const toggle = h('button.codeswitch', {
        type: 'button',
        onclick: () => {
            isRecovery = !isRecovery;
            node.querySelector('label').textContent =
                isRecovery ? t('twoFactor.recoveryCode') : label;
            node.querySelector('.hint').textContent =
                isRecovery ? t('twoFactor.recoveryHint') : t('twoFactor.codeHint');
            toggle.textContent = isRecovery ? t('twoFactor.useApp') : t('twoFactor.useRecovery');
            set(input, { value: '', inputmode: isRecovery ? 'text' : 'numeric' }).focus();
        },
    }, t('twoFactor.useRecovery'));
    node.append(toggle);
    return { node, input };
}

/** Says why a code was refused. */
export function explainCode(problem) {
    if (problem.code !== 'too_many_codes') return explain(problem);
    return t('twoFactor.delayed', { time: duration(problem.body.retryAfter) });
}

/** An input for the signed-in agent's password. */
export const ownPasswordInput = () => h('input',
    { type: 'password', autocomplete: 'current-password', required: true });

/** A form dialog that adds a field for a code when the node asks for one. */
export function confirmedDialog(title, fields, { send, ...options }) {
    let code = null;
    const node = formDialog(title, fields, {
        ...options,
        submit: async ({ said }) => {
            try {
                await send(code?.input.value);
                return true;
            } catch (problem) {
                if (problem.code === 'code_required' && !code) {
                    code = codeField(t('twoFactor.currentCode'));
                    said.before(code.node);
                    code.input.focus();
                } else said.textContent = explainCode(problem);
                return false;
            }
        },
    });
    node.querySelector('input').focus({ preventScroll: true });
}
