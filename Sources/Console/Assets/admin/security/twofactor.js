// The Account page's card for the agent's own two-factor sign-in.

import { get, post } from '../../lib/api.js';
import { confirmedDialog, ownPasswordInput } from '../../lib/code.js';
import { dialog, field } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { alertOf, tell, trouble } from '../../lib/notice.js';
import { card, pill } from '../page.js';
import { enrolmentFields, recoveryCodeView } from './enrolment.js';

/** With this many recovery codes or fewer, the card warns. */
const FEW_CODES = 2;

function showCodes({ recoveryCodes }) {
    const node = dialog(t('twoFactor.recoveryCodes'), recoveryCodeView(recoveryCodes),
        h('footer', h('button.primary', { type: 'button', onclick: () => node.close() },
            t('twoFactor.saved'))));
}

async function enrol(done) {
    try {
        const { fields, values } = await enrolmentFields();
        confirmedDialog(t('twoFactor.setUp'), fields, {
            verb: t('twoFactor.turnOn'),
            send: async (currentCode) => {
                showCodes((await post('/me/two-factor', { ...values(), currentCode })).data);
                done();
            },
        });
    } catch (problem) {
        alertOf(problem);
    }
}

function newCodes(done) {
    const password = ownPasswordInput();
    confirmedDialog(t('twoFactor.newCodes'),
        [h('p', t('twoFactor.newCodesText')), field(t('twoFactor.password'), password)], {
            verb: t('twoFactor.createCodes'),
            send: async (code) => {
                const body = { password: password.value, code };
                showCodes((await post('/me/recovery-codes', body)).data);
                done();
            },
        });
}

function turnOff(done) {
    const password = ownPasswordInput();
    confirmedDialog(t('twoFactor.turnOffTitle'),
        [h('p', t('twoFactor.turnOffText')), field(t('twoFactor.password'), password)], {
            verb: t('twoFactor.turnOff'),
            isDanger: true,
            send: async (code) => {
                await post('/me/two-factor/disable', { password: password.value, code });
                tell(t('twoFactor.turnedOff'));
                done();
            },
        });
}

/** The card. `onLoad(isEnabled)` runs when the status is known, `onChange` after a change. */
export function twoFactorCard(onLoad, onChange) {
    const body = h('div', h('p.hint', t('common.loading')));
    const done = () => Promise.all([load(), onChange()]);
    const button = (spec, name, action) => h(spec,
        { type: 'button', onclick: () => action(done) }, name);

    function content({ enabled, required, recoveryCodesLeft: count }) {
        if (!enabled) {
            return [h('p.security-status', pill(t('twoFactor.off'))),
                h('footer', button('button.primary', t('twoFactor.setUp'), enrol))];
        }
        return [
            h('p.security-status', pill(t('twoFactor.on'), 'good'),
                pill(t('twoFactor.codesLeft', { count }), count > FEW_CODES ? 'plain' : 'warn'),
                required && h('span.hint', t('twoFactor.isRequired'))),
            h('footer.security-buttons', button('button', t('twoFactor.newCodes'), newCodes),
                button('button', t('twoFactor.replace'), enrol),
                !required && button('button', t('twoFactor.turnOff'), turnOff)),
        ];
    }

    async function load() {
        try {
            const { data } = await get('/me/two-factor');
            body.replaceChildren(...content(data));
            onLoad(data.enabled);
        } catch (problem) {
            body.replaceChildren(trouble(problem, load));
        }
    }

    load();
    return card(t('twoFactor.title'), h('p.hint', t('twoFactor.intro')), body);
}
