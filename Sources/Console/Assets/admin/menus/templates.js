// The menus from which a manager can start. Their texts are for customers, so each has all its
// languages here instead of one in each of the console's catalogues.

import { language as consoleLanguage } from '../../lib/i18n.js';
import { DEFAULT } from './model.js';
import { builtIn } from './words.js';

/** The language in which the templates are written besides the console's. */
export const SECOND_LANGUAGE = consoleLanguage === 'zh' ? 'en' : 'zh';

const TEXTS = {
    welcomeName: ['Welcome', '欢迎'],
    welcome: ['Hello! How can we help?', '您好！请问有什么可以帮您？'],
    personLabel: ['Talk to a person', '人工客服'],
    person: ['Please describe your question. Someone from our team will reply here.',
        '请描述您的问题，我们的客服会在这里回复您。'],
    closedName: ['Closed', '非工作时间'],
    closed: ['We are closed at the moment. Leave a message, and we will reply when we are back.',
        '现在是非工作时间。请留言，我们上班后会尽快回复。'],
    replyLabel: ['When do you reply?', '多久能收到回复？'],
    reply: ['We reply in this chat as soon as someone from our team is free.',
        '客服有空后会立即在此对话中回复您。'],
    filesLabel: ['Can I send a photo?', '可以发送图片吗？'],
    files: ['Yes. You can send photos, videos and documents in this chat.',
        '可以。您可以在此对话中发送图片、视频和文件。'],
    lead: ['Hello! Leave your details, and we will get in touch.', '您好！请留下联系方式，我们会与您联系。'],
    leadLabel: ['Leave my details', '留下联系方式'],
    nameField: ['Contact name', '联系人'],
    name: ['What is your name?', '请问怎么称呼您？'],
    phoneField: ['Phone', '电话'],
    phone: ['What is your phone number?', '请问您的电话号码是多少？'],
    emailField: ['Email', '邮箱'],
    email: ['What is your email address?', '请问您的邮箱是什么？'],
    thanksName: ['New lead', '新线索'],
    thanks: ['Thank you! Someone from our team will reply here.', '谢谢！我们的客服会在这里回复您。'],
    languageName: ['Language', '语言'],
    changeLanguage: ['Change language', '切换语言'],
};

/** One of the texts in the console's language. */
const own = (key) => TEXTS[key][consoleLanguage === 'zh' ? 1 : 0];

/** One of the texts, with a second version if `isBilingual`. */
export function templateText(key, isBilingual) {
    const second = TEXTS[key][SECOND_LANGUAGE === 'zh' ? 1 : 0];
    return { [DEFAULT]: own(key), ...(isBilingual && { [SECOND_LANGUAGE]: second }) };
}

/** The FAQ's texts that a manager is expected to replace. */
const SAMPLES = ['replyLabel', 'reply', 'filesLabel', 'files'].map((key) => TEXTS[key]);

/** The languages in which a text is still a sample, although it was replaced in another. */
export function leftoverSamples(text) {
    const filled = Object.keys(text).filter((language) => text[language].trim());
    const left = filled.filter((language) => SAMPLES.flat().includes(text[language]));
    const wasReplaced = (language) => filled.includes(language) && !left.includes(language);
    // A template has no other languages, so a text in one of those is a translation of the sample.
    return [DEFAULT, 'en', 'zh'].some(wasReplaced) ? left : [];
}

/** The server's default labels are English, so a menu in another language spells them out. */
const ownLabel = (name, isBilingual) => (consoleLanguage === 'en' ? '' : {
    [DEFAULT]: builtIn(name, consoleLanguage), ...(isBilingual && { en: builtIn(name, 'en') }),
});

/** The handover of a template, with a branch for closed hours if the project has hours. */
function handover({ text, hasHours }) {
    return [
        {
            id: 'person', type: 'handover', name: own('personLabel'), text: text('person'),
            whenClosed: hasHours ? 'closed' : null,
        },
        ...(hasHours
            ? [{ id: 'closed', type: 'end', name: own('closedName'), text: text('closed') }] : [])];
}

/** A step whose last button leads to a person. */
const offer = ({ text }, id, name, message, ...buttons) => ({
    id, type: 'buttons', name: own(name), text: text(message),
    buttons: [...buttons, ['personLabel', 'person']]
        .map(([label, step]) => ({ label: text(label), step })),
});

const faq = (options) => [
    offer(options, 'welcome', 'welcomeName', 'welcome',
        ['replyLabel', 'first-answer'], ['filesLabel', 'second-answer']),
    offer(options, 'first-answer', 'replyLabel', 'reply'),
    offer(options, 'second-answer', 'filesLabel', 'files')];

function lead(options) {
    const { text, label, keys } = options;
    const question = (id, answer, next) => ({
        id, type: 'question', name: own(`${id}Field`), text: text(id), answer, field: keys[id],
        next, allowBack: true, allowSkip: id !== 'name',
        skipLabel: label('skip'), contactLabel: label('contact'),
    });
    return [
        offer(options, 'welcome', 'welcomeName', 'lead', ['leadLabel', 'name']),
        question('name', 'text', 'phone'), question('phone', 'anyPhone', 'email'),
        question('email', 'email', 'lead'),
        { id: 'lead', type: 'handover', name: own('thanksName'), text: text('thanks') }];
}

const blank = (options) => [offer(options, 'welcome', 'welcomeName', 'welcome')];

const languages = (options) => [
    {
        id: 'language', type: 'buttons', name: own('languageName'),
        text: 'Please choose your language.\n请选择语言。',
        buttons: [['English', 'en'], ['中文', 'zh']]
            .map(([label, language]) => ({ label, step: 'welcome', sets: { language } })),
    }, ...blank(options)];

/** `fields` are the text fields that a template needs, by the ID of the question. */
export const TEMPLATES = {
    faq: { icon: 'question', steps: faq },
    lead: {
        icon: 'person', steps: lead,
        fields: {
            name: { key: 'contact_name', label: own('nameField') },
            phone: { key: 'phone', label: own('phoneField') },
            email: { key: 'email', label: own('emailField') },
        },
    },
    languages: { icon: 'globe', steps: languages },
    blank: { icon: 'plus', steps: blank },
};

/** The API document of a template. `keys` has the keys of its `fields` in this project. */
export function templateDocument(name, { isBilingual, hasHours, keys }) {
    const isChoice = name === 'languages';
    const text = (key) => templateText(key, isBilingual || isChoice);
    const label = (key) => ownLabel(key, isBilingual || isChoice);
    const options = { text, label, hasHours, keys };
    const steps = [...TEMPLATES[name].steps(options), ...handover(options)];
    const commands = [{ command: 'agent', description: text('personLabel'), step: 'person' }];
    if (isChoice) {
        const description = text('changeLanguage');
        commands.push({ command: 'language', description, step: 'language' });
    }
    return {
        start: steps[0].id, timeoutSeconds: 300, back: label('back'), commands, links: [], steps,
    };
}
