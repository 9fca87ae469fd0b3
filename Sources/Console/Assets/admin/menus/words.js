// The names of steps, of the ways to them, and of languages.

import { languageName as tagName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { shortened } from '../../lib/text.js';
import { DEFAULT, textIn } from './model.js';

await loadTexts('menu');

const EXCERPT_LENGTH = 60;

/** The server's placeholders, which the catalogues would take for their own. */
export const PLACEHOLDERS = {
    customer: '{customer}', project: '{project}', field: '{customer.KEY}',
};

/** The labels that the server uses where none is given. They follow the customer's language. */
const BUILT_IN = {
    back: { [DEFAULT]: '‹ Back', zh: '‹ 返回' },
    contact: { [DEFAULT]: 'Share my phone number', zh: '分享我的手机号' },
    unsubscribe: {
        [DEFAULT]: 'Unsubscribe', zh: '退订', 'zh-hant': '退訂', de: 'Abbestellen',
        es: 'Darse de baja', fr: 'Se désabonner', id: 'Berhenti berlangganan', it: 'Disiscriviti',
        pt: 'Cancelar inscrição', ru: 'Отписаться', tr: 'Abonelikten çık', uk: 'Відписатися',
        vi: 'Hủy đăng ký', ar: 'إلغاء الاشتراك', fa: 'لغو اشتراک',
    },
};

export const builtIn = (name, language) => textIn(BUILT_IN[name], language);

export function languageName(code) {
    return code === DEFAULT ? t('menu.language.default') : tagName(code);
}

/** The beginning of a step's message, or its type if it has none. */
export function excerpt(step, language) {
    const text = textIn(step.text, language).replace(/\s+/g, ' ').trim();
    return text ? shortened(text, EXCERPT_LENGTH) : t(`menu.type.${step.type}`);
}

/** What leads to a node of the tree: a button's label, a command, a link, or a rule. */
export function wayName({ kind, source }, language, links) {
    if (source?.label) return textIn(source.label, language) || t('menu.way.unlabelled');
    if (kind === 'command') {
        return source.command ? `/${source.command}` : t('menu.way.unlabelled');
    }
    const name = links.find(({ id }) => id === source?.linkId)?.name ?? source?.linkId;
    return t(`menu.way.${kind}`, { name });
}
