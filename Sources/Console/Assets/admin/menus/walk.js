// A trial conversation with the working copy of a menu, by the rules that the server applies.
// Nothing leaves the browser.

import { answerIn, readings } from './answers.js';
import { stepForKeyword } from './keywords.js';
import { hasEffects, pathTo, textIn } from './model.js';
import { builtIn } from './words.js';

/** The name of the command that a message begins with; null if it has none for this bot. */
export function commandIn(text, bot) {
    const [, name = null, addressee] = /^\/(\w*)(?:@(\w*))?/.exec(text.toLowerCase()) ?? [];
    return addressee === undefined || addressee === bot.toLowerCase() ? name : null;
}

/** The step to which Back leads from the end of a path. */
const backFrom = (path) => path.slice(0, -1)
    .findLast(({ type }) => type === 'buttons' || type === 'question');

/** The buttons that the server adds to a message, as ['skip' or 'back', label]. */
export function addedButtons(menu, { step, path }, language) {
    const isQuestion = step.type === 'question';
    const button = (name, label) => [name, textIn(label, language) || builtIn(name, language)];
    return [
        isQuestion && step.allowSkip && button('skip', step.skipLabel),
        (!isQuestion || step.allowBack) && backFrom(path) && button('back', menu.back),
    ].filter(Boolean);
}

/**
 * `entries` is the transcript. An entry is a bot's message { step, path, isRetry, pressed, owed },
 * a customer's message { said } or { sample }, or a remark { note } or { sets }. `owed` makes an
 * end hand over: it is the handover step that was closed, or {} after a message that only a person
 * can answer. A retry after an ambiguous number has its two `readings`. A message has a `language`
 * once a button has set one.
 */
export class Walk {
    entries = [];
    isClosed = false;
    #owed = null;
    #language = null;

    /** `fieldType` returns the type of the customer field with a key. */
    constructor(menu, botUsername, fieldType) {
        this.fieldType = fieldType;
        this.menu = menu;
        this.botUsername = botUsername;
    }

    /** The message that waits for the customer. */
    get prompt() {
        const last = this.entries.at(-1);
        return ['buttons', 'question'].includes(last?.step?.type) ? last : null;
    }

    get lastStep() {
        return this.entries.findLast(({ step }) => step)?.step;
    }

    /** Shows all messages in the editor's language again. */
    forgetLanguage() {
        this.#language = null;
        for (const entry of this.entries) entry.language = null;
    }

    restart() {
        this.#clear();
        this.#start();
    }

    /** Replaces the transcript with the shortest conversation that reaches a node of the tree. */
    jumpTo(node) {
        const path = [];
        this.#clear();
        for (const { kind, source, step } of pathTo(node)) {
            if (kind === 'button') this.entries.at(-1).pressed = source;
            if (kind === 'command') this.entries.push({ said: `/${source.command}` });
            if (kind === 'keyword') this.entries.push({ said: step.keywords[0] });
            if (kind === 'next') this.entries.push({ sample: 'answer' });
            if (kind === 'whenClosed') this.entries.splice(-1, 1, { note: 'closed' });
            if (kind === 'whenClosed') this.#owed = path.at(-1);
            path.push(step);
            this.entries.push({ step, path: [...path], owed: this.#owed });
        }
    }

    /** Presses one of the prompt's buttons, 'back' or 'skip'. */
    press(button) {
        const { prompt } = this;
        prompt.pressed = button;
        if (button === 'back') this.#enter(backFrom(prompt.path), prompt.path);
        else if (button === 'skip') this.#enter(prompt.step.next, prompt.path);
        else {
            if (hasEffects(button)) this.entries.push({ sets: { ...button.sets } });
            this.#language = button.sets.language || this.#language;
            this.#enter(button.step, prompt.path);
        }
    }

    shareContact() {
        const { step, path } = this.prompt;
        this.entries.push({ sample: 'contact' });
        this.#enter(step.next, path);
    }

    /** `language` is the customer's, unless a button has set one. */
    say(text, language) {
        const { prompt } = this;
        const [typed] = (prompt?.step.type === 'question'
            && addedButtons(this.menu, prompt, prompt.language ?? language)
                .find(([, label]) => label === text)) || [];
        if (typed) {
            this.entries.push({ said: text });
            this.#enter(typed === 'back' ? backFrom(prompt.path) : prompt.step.next, prompt.path);
            return;
        }
        const name = commandIn(text, this.botUsername);
        const command = this.menu.commands.find((each) => each.command === name);
        const isCommand = name === 'start' || (command && !/\s/.test(text));
        const answers = name === null && prompt?.step.type === 'question'
            && answerIn(text, prompt.step.answer, this.fieldType(prompt.step.field)) !== null;
        const opened = name === null && !answers && stepForKeyword(this.menu, text);
        if (!prompt) this.#owed = null;
        if (!isCommand && !answers && !opened) this.#owed ??= {};
        this.entries.push({ said: text });
        if (command) this.#enter(command.step, []);
        else if (opened) this.#enter(opened, []);
        else if (!prompt || name === 'start') this.#start();
        else if (prompt.step.type === 'buttons') this.entries.push({ note: 'freeText' });
        else if (answers) this.#enter(prompt.step.next, prompt.path);
        else if (prompt.isRetry) this.entries.push({ note: 'invalid' });
        else {
            const found = prompt.step.answer === 'number' ? readings(text) : null;
            this.entries.push({ ...prompt, isRetry: true, readings: found });
        }
    }

    #clear() {
        this.entries = [];
        this.#owed = null;
        this.#language = null;
    }

    #start() {
        if (this.menu.start) this.#enter(this.menu.start, []);
        else this.entries.push({ note: 'noStart' });
    }

    #enter(step, before) {
        if (!step) {
            this.entries.push({ note: 'deadEnd' });
            return;
        }
        const at = before.indexOf(step);
        const path = at < 0 ? [...before, step] : before.slice(0, at + 1);
        if (step.type === 'handover' && step.whenClosed && this.isClosed && at < 0) {
            this.entries.push({ note: 'closed' });
            this.#owed = step;
            this.#enter(step.whenClosed, path);
        } else this.entries.push({ step, path, owed: this.#owed, language: this.#language });
    }
}
