// Dialogs for the formatting that needs a value: a link's address and a code block's language.

import { field, formDialog } from '../dialog.js';
import { h } from '../dom.js';
import { t } from '../i18n.js';
import { plain } from '../typed.js';
import { ADDRESS_BYTES, isTooLong, misleads, webAddress } from './addresses.js';

function addressError(typed, label) {
    const address = webAddress(typed);
    if (!address) {
        return t(/^(https?:\/\/)?[\p{L}\d-]+(:\d+)?\/|^https?:\/\/[\p{L}\d:-]+$/iu.test(typed)
            ? 'editor.link.internal' : 'editor.link.invalid');
    }
    if (isTooLong(address)) return t('editor.link.tooLong', { limit: ADDRESS_BYTES });
    return misleads(label, address) ? t('editor.link.misleading') : '';
}

/** Describes the first link that Telegram would refuse, as an older draft or message may have. */
export function linkError({ text, entities }) {
    const link = entities.find(({ type, url }) => type === 'text_link' && !webAddress(url));
    return link && t('editor.link.refused', {
        url: link.url, text: text.slice(link.offset, link.offset + link.length),
    });
}

/** Tidies a typed address. Its path and query stay as they are, in any script. */
const tidied = (typed) => typed.replace(/\p{Cf}/gu, '').trim().replace(
    /^(.{4,5}[:：][/／]{2})?[^/?#]*/, (start) => plain(start).replaceAll('。', '.'));

/** Calls `apply` on submission, after closing: an open dialog makes the text field inert. */
function prompt(title, fields, apply) {
    const node = formDialog(title, fields, {
        verb: t('editor.apply'), subject: 'editor',
        submit: () => {
            node.close();
            apply();
        },
    });
    // Its text belongs to the field behind it, so Escape returns there.
    node.dataset.editsField = 'yes';
    node.querySelector('input').focus();
}

/** Asks for the address of `text`, or also for a label. An empty address removes the link. */
export function askLink({ url = '', text, needsLabel }, apply) {
    const address = h('input', {
        value: url, required: !url, inputmode: 'url', autocapitalize: 'off', spellcheck: 'false',
        oninput: check,
    });
    const label = h('input', { dir: 'auto', oninput: check });

    function check() {
        const typed = tidied(address.value);
        address.setCustomValidity(url && !typed ? '' : addressError(typed, text || label.value));
    }

    prompt(url ? t('editor.link.edit') : t('editor.link.add'), [
        field(t('editor.link.address'), address, url && t('editor.link.removeHint')),
        needsLabel && field(t('editor.link.label'), label, t('editor.link.labelHint')),
    ], () => apply(webAddress(tidied(address.value)), label.value || tidied(address.value)));
}

/** Asks for the language in which Telegram highlights a code block. */
export function askLanguage(language, apply) {
    const name = h('input', {
        value: language ?? '', maxlength: 20, autocapitalize: 'off', spellcheck: 'false',
    });
    prompt(t('editor.style.pre'), field(t('editor.language'), name, t('editor.languageHint')),
        () => apply(name.value.trim()));
}
