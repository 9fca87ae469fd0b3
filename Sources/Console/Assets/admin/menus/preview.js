// A chat like Telegram's, in which the menu can be tried while it is edited.

import { face, h, icon, iconButton, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';
import { DEFAULT, hasContactButton, stepDocument, textIn } from './model.js';
import { pictureOf } from './picture.js';
import { Walk, backFrom } from './walk.js';
import { builtIn, retryHint } from './words.js';

const PLACEHOLDER = /(\{[\w.]+\})/;

/** A text as children of an element, with its placeholders marked. */
export const withPlaceholders = (text) => text.split(PLACEHOLDER)
    .map((part, at) => (at % 2 ? h('var', part) : part));

/** Returns { node, draw(), show(step) }. Without a step, `show` starts a new conversation. */
export function preview(editor) {
    const { menu } = editor;
    const walk = new Walk(menu, editor.settings.botUsername,
        (key) => editor.fields.find((each) => each.key === key)?.type);
    const chat = h('div.mn-chat',
        { role: 'log', tabindex: '0', 'aria-label': t('menu.preview.chat') });
    const input = h('input', {
        placeholder: t('menu.preview.message'), 'aria-label': t('menu.preview.message'),
        autocomplete: 'off', dir: 'auto',
    });
    const keyboard = h('div.mn-keyboard');
    const closed = h('label.check', h('input', {
        type: 'checkbox', onchange: ({ target }) => { walk.isClosed = target.checked; },
    }), t('menu.preview.closed'));
    const node = h('section.mn-preview', { 'aria-label': t('menu.preview.title') },
        h('header', face(editor.settings.name, editor.project),
            h('div', h('h2', t('menu.preview.title')),
                h('p.hint', `@${editor.settings.botUsername}`)),
            iconButton('reopen', t('menu.preview.restart'), () => act(() => walk.restart()))),
        chat, keyboard,
        h('form', { onsubmit: send }, input,
            h('button.bare', { type: 'submit', 'aria-label': t('menu.preview.send') },
                icon('send'))),
        closed);
    const words = (text) => textIn(text, editor.language);
    const lang = () => (editor.language === DEFAULT ? null : editor.language);

    /** Does what the customer does, and opens the step that it leads to. */
    function act(action) {
        const focused = document.activeElement;
        action();
        draw();
        chat.scrollTop = chat.scrollHeight;
        if (!focused.isConnected || focused.disabled) {
            (node.querySelector('.mn-keys :enabled, .mn-keyboard button') ?? input)
                .focus({ preventScroll: true });
        }
        if (!menu.steps.includes(walk.lastStep)) return;
        // On a phone the form is above the preview, which must not move when the form changes.
        const { top } = node.getBoundingClientRect();
        editor.follow(walk.lastStep);
        node.closest('.content').scrollTop += node.getBoundingClientRect().top - top;
    }

    function send(event) {
        event.preventDefault();
        const text = input.value.trim();
        input.value = '';
        if (text) act(() => walk.say(text));
    }

    function keys(entry) {
        const key = (button, label, onclick) => h('button', {
            type: 'button', lang: lang(), disabled: entry !== walk.prompt, onclick,
            'aria-current': entry.pressed === button ? 'true' : null,
        }, h('bdi', label), typeof button.url === 'string' && icon('link'));
        const press = (button) => (typeof button.url === 'string'
            ? inform(t('menu.preview.opens'), { detail: button.url })
            : act(() => walk.press(button)));
        return h('div.mn-keys',
            entry.step.buttons.map((button, at) => key(button,
                words(button.label) || t('menu.way.unlabelled'),
                () => press(entry.step.buttons[at]))),
            backFrom(entry.path) && key('back',
                words(menu.back) || builtIn('back', editor.language), () => press('back')));
    }

    function outcome({ step, owed }) {
        const handover = step.type === 'end' ? owed : step;
        if (!handover) return t('menu.note.end');
        const pool = editor.pools.find(({ id }) => id === handover.poolId);
        return pool ? t('menu.note.handoverTo', pool) : t('menu.note.handover');
    }

    const contactLabel = (step) => words(step.contactLabel) || builtIn('contact', editor.language);

    /** Why the question is asked again, where the server says so. */
    function reason({ step, isRetry, readings }) {
        if (readings) return retryHint('ambiguous', readings, editor.language);
        return isRetry && step.answer === 'phone' && !words(step.retry)
            && retryHint('pressButton', [contactLabel(step)], editor.language);
    }

    function message(entry) {
        const { step, isRetry } = entry;
        const retry = isRetry && words(step.retry);
        const text = [reason(entry), retry || words(step.text)].filter(Boolean).join('\n\n');
        const picture = !isRetry && pictureOf(editor.project, step);
        return h('div.mn-message',
            (text || picture || step.type !== 'handover') && h('div.mn-bubble', picture,
                text ? h('p', { dir: 'auto', lang: lang() }, withPlaceholders(text))
                    : h('p.mn-sample', t('menu.preview.noText'))),
            step.type === 'buttons' && keys(entry),
            ['end', 'handover'].includes(step.type) && h('p.mn-note', outcome(entry)));
    }

    function element({ key: entry }) {
        if (entry.step) return message(entry);
        if (entry.note) return h('p.mn-note', t(`menu.note.${entry.note}`));
        return h('div.mn-bubble.mn-own', entry.sample
            ? h('p.mn-sample', t(`menu.sample.${entry.sample}`))
            : h('p', { dir: 'auto' }, entry.said));
    }

    function draw() {
        const isAtEnd = chat.scrollHeight - chat.scrollTop - chat.clientHeight < 2;
        const { prompt } = walk;
        reconcile(chat, walk.entries.map((entry) => ({
            key: entry,
            stamp: JSON.stringify(entry.step
                && [stepDocument(entry.step), entry === prompt, editor.language, menu.back]),
        })), element);
        const asksPhone = prompt?.step.type === 'question' && hasContactButton(prompt.step);
        keyboard.replaceChildren(asksPhone ? h('button',
            { type: 'button', lang: lang(), onclick: () => act(() => walk.shareContact()) },
            contactLabel(prompt.step)) : '');
        closed.hidden = !menu.steps.some((step) => step.type === 'handover' && step.whenClosed);
        if (isAtEnd) chat.scrollTop = chat.scrollHeight;
    }

    function show(step) {
        if (step) walk.jumpTo(editor.homeOf(step));
        else walk.restart();
        draw();
        chat.scrollTop = chat.scrollHeight;
    }

    return { node, draw, show };
}
