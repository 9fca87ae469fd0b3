// A chat like Telegram's, in which the menu can be tried while it is edited.

import { face, h, icon, iconButton, reconcile } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';
import { previewNodes, versionIn } from '../formatted.js';
import { stepDocument } from './document.js';
import { DEFAULT, hasContactButton, textIn } from './model.js';
import { pictureOf } from './picture.js';
import { Walk, addedButtons } from './walk.js';
import { builtIn, effectNames, retryHint } from './words.js';

/**
 * Returns { node, draw(), show(step), forgetLanguage() }. Without a step, `show` starts a new
 * conversation.
 */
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
    const languageOf = (entry) => entry.language ?? editor.language;
    const words = (text, entry) => textIn(text, languageOf(entry));
    const lang = (entry) => (languageOf(entry) === DEFAULT ? null : languageOf(entry));
    const asksPhone = ({ step }) => step.type === 'question' && hasContactButton(step);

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
        if (text) act(() => walk.say(text, editor.language));
    }

    function keys(entry) {
        const key = (button, label, onclick) => h('button', {
            type: 'button', lang: lang(entry), disabled: entry !== walk.prompt, onclick,
            'aria-current': entry.pressed === button ? 'true' : null,
        }, h('bdi', label), typeof button.url === 'string' && icon('link'));
        const press = (button) => (typeof button.url === 'string'
            ? inform(t('menu.preview.opens'), { detail: button.url })
            : act(() => walk.press(button)));
        const own = entry.step.type === 'buttons' ? entry.step.buttons : [];
        const all = [
            ...own.map((button, at) => key(button,
                words(button.label, entry) || t('menu.way.unlabelled'),
                () => press(entry.step.buttons[at]))),
            ...addedButtons(menu, entry, languageOf(entry))
                .map(([name, label]) => key(name, label, () => press(name)))];
        return all.length > 0 && h('div.mn-keys', all);
    }

    /** The buttons that replace the keyboard at a question for a phone number. */
    function phoneKeys(entry) {
        const key = (label, action) => h('button',
            { type: 'button', lang: lang(entry), onclick: () => act(action) }, label);
        return [key(contactLabel(entry), () => walk.shareContact()),
            ...addedButtons(menu, entry, languageOf(entry))
                .map(([, label]) => key(label, () => walk.say(label, editor.language)))];
    }

    function outcome({ step, owed }) {
        const handover = step.type === 'end' ? owed : step;
        if (!handover) return t('menu.note.end');
        const pool = editor.pools.find(({ id }) => id === handover.poolId);
        return pool ? t('menu.note.handoverTo', pool) : t('menu.note.handover');
    }

    const contactLabel = (entry) => words(entry.step.contactLabel, entry)
        || builtIn('contact', languageOf(entry));

    /** Why the question is asked again, where the server says so. */
    function reason(entry) {
        const { step, isRetry, readings } = entry;
        if (readings) return retryHint('ambiguous', readings, languageOf(entry));
        return isRetry && step.answer === 'phone' && !words(step.retry, entry)
            && retryHint('pressButton', [contactLabel(entry)], languageOf(entry));
    }

    function message(entry) {
        const { step, isRetry } = entry;
        const version = isRetry && words(step.retry, entry)
            ? versionIn(step.retry, step.retryFormatting, languageOf(entry))
            : versionIn(step.text, step.formatting, languageOf(entry));
        const why = reason(entry);
        const picture = !isRetry && pictureOf(editor.project, step);
        const isLast = ['end', 'handover'].includes(step.type);
        const text = version.text
            ? h('p', { dir: 'auto', lang: lang(entry) }, why && `${why}\n\n`, previewNodes(version))
            : h('p.mn-sample', t('menu.preview.noText'));
        return h('div.mn-message',
            Boolean(version.text || picture || step.type !== 'handover')
                && h('div.mn-bubble', picture, text),
            isLast ? h('p.mn-note', outcome(entry)) : !asksPhone(entry) && keys(entry));
    }

    function element({ key: entry }) {
        if (entry.step) return message(entry);
        if (entry.sets) return h('p.mn-note', effectNames(entry.sets, editor.fields).join(' · '));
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
                && [stepDocument(entry.step), entry === prompt, languageOf(entry), menu.back]),
        })), element);
        keyboard.replaceChildren(...(prompt && asksPhone(prompt) ? phoneKeys(prompt) : []));
        closed.hidden = !menu.steps.some((step) => step.type === 'handover' && step.whenClosed);
        if (isAtEnd) chat.scrollTop = chat.scrollHeight;
    }

    function show(step) {
        if (step) walk.jumpTo(editor.homeOf(step));
        else walk.restart();
        draw();
        chat.scrollTop = chat.scrollHeight;
    }

    return { node, draw, show, forgetLanguage: () => walk.forgetLanguage() };
}
