// The names of steps, of the ways to them, and of languages.

import { languageName as tagName } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { shortened } from '../../lib/text.js';
import { DEFAULT, textIn, versions } from './model.js';

await loadTexts('menu');

const EXCERPT_LENGTH = 60;
const NAME_LENGTH = 40;

/** The texts that the server uses where none is given. They follow the customer's language. */
const BUILT_IN = {
    back: { [DEFAULT]: '‹ Back', zh: '‹ 返回' },
    skip: { [DEFAULT]: 'Skip', zh: '跳过' },
    contact: { [DEFAULT]: 'Share my phone number', zh: '分享我的手机号' },
    ambiguous: {
        [DEFAULT]: 'This number can be read in two ways. Please send {1} or {2}.',
        de: 'Diese Zahl ist nicht eindeutig. Bitte senden Sie {1} oder {2}.',
        es: 'Este número se puede leer de dos formas. Envíe {1} o {2}.',
        fr: 'Ce nombre peut se lire de deux façons. Envoyez {1} ou {2}.',
        pt: 'Este número pode ser lido de duas formas. Envie {1} ou {2}.',
        ru: 'Это число можно понять двояко. Отправьте {1} или {2}.',
        zh: '这个数字有两种理解，请发送 {1} 或 {2}。',
    },
    pressButton: {
        [DEFAULT]: 'Please press the button “{1}” below. A typed number is not accepted.',
        de: 'Bitte tippen Sie unten auf „{1}“, statt die Nummer einzugeben.',
        es: 'Pulse el botón «{1}» de abajo en lugar de escribir el número.',
        fr: 'Appuyez sur le bouton « {1} » ci-dessous au lieu de saisir le numéro.',
        pt: 'Toque no botão “{1}” abaixo em vez de digitar o número.',
        ru: 'Нажмите кнопку «{1}» ниже, а не вводите номер вручную.',
        zh: '请点击下方的“{1}”按钮，不要手动输入号码。',
    },
    unsubscribe: {
        [DEFAULT]: 'Unsubscribe', zh: '退订', 'zh-hant': '退訂', de: 'Abbestellen',
        es: 'Darse de baja', fr: 'Se désabonner', id: 'Berhenti berlangganan', it: 'Disiscriviti',
        pt: 'Cancelar inscrição', ru: 'Отписаться', tr: 'Abonelikten çık', uk: 'Відписатися',
        vi: 'Hủy đăng ký', ar: 'إلغاء الاشتراك', fa: 'لغو اشتراک',
    },
};

export const builtIn = (name, language) => textIn(BUILT_IN[name], language);

/** The sentence with which the server says why it asks again. */
export const retryHint = (name, values, language) => builtIn(name, language)
    .replace(/\{(\d)\}/g, (_, number) => values[number - 1]);

export function languageName(code) {
    return code === DEFAULT ? t('menu.language.default') : tagName(code);
}

/**
 * What people call a step: its name, the start of its message, the label of a button in `menu` that
 * leads to it, or its type. The step is one of a working copy, or of the API's document.
 */
export function stepName(step, menu) {
    const line = textIn(versions(step.text), DEFAULT).trim().split('\n')[0].trim();
    const label = () => menu?.steps.flatMap((each) => (each.type === 'buttons' ? each.buttons : []))
        .find((button) => button.step === step)?.label[DEFAULT];
    return step.name?.trim() || shortened(line, NAME_LENGTH) || label()
        || t(`menu.type.${step.type}`);
}

/** What a button sets, as a list of phrases. */
export function effectNames({ tag, field, value, language }, fields) {
    const label = fields.find(({ key }) => key === field)?.label ?? field;
    return [
        tag && t('menu.effect.tag', { tag }), field && t('menu.effect.field', { label, value }),
        language && t('menu.effect.language', { name: tagName(language) })].filter(Boolean);
}

/** The beginning of a step's message, or its type if it has none. */
export function excerpt(step, language) {
    const text = textIn(step.text, language).replace(/\s+/g, ' ').trim();
    return text ? shortened(text, EXCERPT_LENGTH) : t(`menu.type.${step.type}`);
}

/** What leads to a node of the tree: a button's label, a command, a link, or a rule. */
export function wayName({ kind, source, step }, language, links) {
    if (kind === 'keyword') return t('menu.way.keyword', { name: step.keywords.join(', ') });
    if (source?.label) return textIn(source.label, language) || t('menu.way.unlabelled');
    if (kind === 'command') {
        return source.command ? `/${source.command}` : t('menu.way.unlabelled');
    }
    const name = links.find(({ id }) => id === source?.linkId)?.name ?? source?.linkId;
    return t(`menu.way.${kind}`, { name });
}
