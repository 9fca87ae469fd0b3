// <rich-text>: an editable element that shows formatted text. Like a <textarea>, it has `value`,
// `placeholder` and a selection in UTF-16 offsets that outlasts the focus. See editor.js for edits.

import { set } from '../dom.js';
import { linesOf, pointAt, readLines } from './lines.js';

class RichText extends HTMLElement {
    /** The last known selection, as [anchor, focus]. */
    #ends = [0, 0];
    #isComposing = false;
    #isInterrupting = false;

    constructor() {
        super();
        this.addEventListener('compositionstart', () => { this.#isComposing = true; });
        this.addEventListener('compositionend', () => { this.#isComposing = false; });
        for (const type of ['blur', 'beforeinput', 'input', 'compositionend']) {
            this.addEventListener(type, (event) => {
                if (this.#isInterrupting) event.stopImmediatePropagation();
            });
        }
        this.addEventListener('blur', () => {
            this.#isComposing = false;
            this.selection();
        });
        // A browser may type at the selection although a button has the focus.
        this.addEventListener('beforeinput', (event) => {
            if (document.activeElement === this || /Drag|Drop/.test(event.inputType)) return;
            event.preventDefault();
            event.stopImmediatePropagation();
        });
        // A browser puts the caret at the start when the focus returns without a click.
        this.addEventListener('focus', () => {
            if (!this.#liveEnds()?.some(Boolean)) this.#place();
        });
    }

    connectedCallback() {
        set(this, {
            contenteditable: 'true', role: 'textbox', 'aria-multiline': 'true', tabindex: '0',
            enterkeyhint: 'enter', translate: 'no', spellcheck: 'true',
        });
    }

    get value() { return readLines(this).text; }

    get isComposing() { return this.#isComposing; }

    get selectionStart() { return this.selection()[0]; }

    get selectionEnd() { return this.selection()[1]; }

    get placeholder() { return this.getAttribute('aria-placeholder') ?? ''; }

    set placeholder(text) { set(this, { 'aria-placeholder': text || null }); }

    /** The selection as [start, end]. */
    selection() {
        this.#ends = this.#liveEnds() ?? this.#ends;
        return [Math.min(...this.#ends), Math.max(...this.#ends)];
    }

    setSelectionRange(start, end) {
        this.#ends = [start, end];
        // Selecting in an editable element would take the focus.
        if (document.activeElement === this) this.#place();
        else if (this.#liveEnds()) getSelection().removeAllRanges();
    }

    focus(options) {
        if (document.activeElement === this) {
            if (!this.#liveEnds()) this.#place();
            return;
        }
        const ends = this.#liveEnds() ?? this.#ends;
        super.focus(options);
        this.setSelectionRange(...ends);
        this.#revealCaret();
    }

    /** The text offsets of [node, offset] points; null unless all are inside this element. */
    offsetsOf(...points) {
        return points.every(([node]) => this.contains(node))
            ? readLines(this, points).offsets : null;
    }

    /**
     * Shows a formatted text with a selection. Lines that are already right stay untouched, which
     * keeps the state of spell checkers, touch keyboards and screen readers.
     */
    show(value, [start, end]) {
        if (this.#isComposing) this.#interruptComposition();
        const isBackward = this.#ends[0] === end && this.#ends[1] === start;
        const [shown, wanted] = [[...this.childNodes], linesOf(value)];
        let following = null;
        while (wanted.length && shown.at(-1)?.isEqualNode(wanted.at(-1))) {
            following = shown.pop();
            wanted.pop();
        }
        let first = 0;
        while (first < wanted.length && shown[first]?.isEqualNode(wanted[first])) first += 1;
        for (const line of shown.slice(first)) line.remove();
        for (const line of wanted.slice(first)) this.insertBefore(line, following);
        this.classList.toggle('blank', !value.text);
        const ends = isBackward ? [end, start] : [start, end];
        const isRedrawn = first < Math.max(shown.length, wanted.length);
        if (!isRedrawn && String(this.#liveEnds()) === String(ends)) return;
        this.setSelectionRange(...ends);
        this.#revealCaret();
    }

    /** Makes the input method let go of its text, which it would otherwise insert again. */
    #interruptComposition() {
        this.#isComposing = false;
        if (document.activeElement !== this) return;
        this.#isInterrupting = true;
        this.blur();
        super.focus();
        this.#isInterrupting = false;
    }

    #liveEnds() {
        const { anchorNode, anchorOffset, focusNode, focusOffset } = getSelection();
        return this.offsetsOf([anchorNode, anchorOffset], [focusNode, focusOffset]);
    }

    #place() {
        const { leaves } = readLines(this);
        if (!leaves.length) return;
        getSelection().setBaseAndExtent(...this.#ends.flatMap((at) => pointAt(leaves, at)));
    }

    #revealCaret() {
        const { focusNode, focusOffset } = getSelection();
        if (!this.contains(focusNode) || this.scrollHeight <= this.clientHeight) return;
        const range = new Range();
        range.setStart(focusNode, focusOffset);
        const caret = range.getClientRects()[0] ?? focusNode.getBoundingClientRect?.();
        if (!caret) return;
        const { top, bottom } = this.getBoundingClientRect();
        const margin = 8;
        this.scrollTop += Math.max(0, caret.bottom + margin - bottom)
            || Math.min(0, caret.top - margin - top);
    }
}

customElements.define('rich-text', RichText);

document.addEventListener('selectionchange', () => {
    const field = document.activeElement;
    if (field instanceof RichText) field.dispatchEvent(new Event('caretmove'));
});
