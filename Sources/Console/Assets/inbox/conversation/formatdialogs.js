// Dialogs for the formatting that needs a value: a link's address and a code block's language.

import { field, formDialog } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

/** The API's limit for a link's address. */
const ADDRESS_BYTES = 2_048;

/** The address as typed, with a scheme added if it has none; null if it is no web address. */
function webAddress(typed) {
    const hasScheme = /^https?:\/\//i.test(typed);
    const address = hasScheme ? typed : `https://${typed}`;
    try {
        const { hostname, username } = new URL(address);
        // Without a scheme, an email address would pass as a user name and a host.
        const isWeb = /[.:]/.test(hostname) && !/\s/.test(typed) && (hasScheme || !username);
        return isWeb ? address : null;
    } catch {
        return null;
    }
}

function addressError(typed) {
    const address = webAddress(typed);
    if (!address) return t('editor.link.invalid');
    return new TextEncoder().encode(address).length > ADDRESS_BYTES
        ? t('editor.link.tooLong', { limit: ADDRESS_BYTES }) : '';
}

/** Calls `apply` on submission, after closing: an open dialog makes the text field inert. */
function prompt(title, fields, apply) {
    const node = formDialog(title, fields, {
        verb: t('editor.apply'),
        submit: () => {
            node.close();
            apply();
        },
    });
    node.querySelector('input').focus();
}

/** Asks for an address, and for a label if `needsLabel`. An empty address removes the link. */
export function askLink({ url = '', needsLabel }, apply) {
    const address = h('input', {
        value: url, required: !url, inputmode: 'url', autocapitalize: 'off', spellcheck: 'false',
        oninput: () => address.setCustomValidity(
            url && !address.value.trim() ? '' : addressError(address.value.trim())),
    });
    const label = h('input', { dir: 'auto' });
    prompt(url ? t('editor.link.edit') : t('editor.link.add'), [
        field(t('editor.link.address'), address, url && t('editor.link.removeHint')),
        needsLabel && field(t('editor.link.label'), label, t('editor.link.labelHint')),
    ], () => apply(webAddress(address.value.trim()), label.value || address.value.trim()));
}

/** Asks for the language in which Telegram highlights a code block. */
export function askLanguage(language, apply) {
    const name = h('input', {
        value: language ?? '', maxlength: 20, autocapitalize: 'off', spellcheck: 'false',
    });
    prompt(t('editor.style.pre'), field(t('editor.language'), name, t('editor.languageHint')),
        () => apply(name.value.trim()));
}
