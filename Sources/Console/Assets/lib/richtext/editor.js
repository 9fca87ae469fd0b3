// The editor of a <rich-text> field. Its model is text with entities; the field only shows it.
//
// The browser performs typing, composition and corrections, and the editor then reads the text
// back. The editor performs every other edit itself, because browsers disagree about them.

import { h, leaveField, setText } from '../dom.js';
import { t } from '../i18n.js';
import { queued } from '../modules.js';
import { alertNotLoaded } from '../notice.js';
import { isAddress, misleads, withoutStaleLinks } from './addresses.js';
import {
    cleared, difference, editable, EMPTY, inherited, replaced, sliced, spliced, styled, wholeLines,
} from './entities.js';
import { handleExchange } from './exchange.js';
import { askLanguage, askLink } from './formatdialogs.js';
import './richtext.js';
import { commandOf, openToolbar, shortcutOf } from './toolbar.js';
import { openRevisions } from './undo.js';

/** Directions in the undo history, by shortcut and by `inputType`. */
const DIRECTIONS = { Z: -1, 'Shift+Z': 1, Y: 1, historyUndo: -1, historyRedo: 1 };
/** The commands of a browser's own formatting menu. */
const FORMATS = {
    formatBold: 'bold', formatItalic: 'italic', formatUnderline: 'underline',
    formatStrikeThrough: 'strikethrough', formatRemove: 'clear',
};
const BREAKS = ['insertParagraph', 'insertLineBreak'];
/** The `inputType`s of which a sequence is one undo step. */
const CONTINUOUS = /^(insertText|deleteContent.+|.*Composition.*)$/;

const isLink = (type) => type === 'text_link';
const rangeOf = ({ offset, length }) => [offset, offset + length];
const caretAt = (at) => [at, at];

/** Types text over a range. `armed` has the styles that were switched for that place. */
function typed(value, range, words, armed, isCorrection) {
    // A link does not grow at its end, so it would keep only the first letter typed over that.
    const isReplaced = (link) => isLink(link.type) && rangeOf(link)[1] === range[1];
    const kept = !isCorrection && value.entities.some(isReplaced)
        ? cleared(value, range, isLink) : value;
    let next = replaced(kept, range, words);
    if (words && armed?.at === range[0]) {
        const place = [range[0], range[0] + words.length];
        next = cleared(next, place, (type) => !armed.types.includes(type));
        for (const type of armed.types) {
            const has = inherited(next, place).some((each) => each.type === type);
            if (!has && !isLink(type)) next = styled(next, place, { type });
        }
    }
    return withoutStaleLinks(next, value);
}

/** Whether an edit stays inside a text node, where all browsers do the same. */
function isSimple({ collapsed, startContainer, endContainer, startOffset, endOffset }) {
    return collapsed || (startContainer === endContainer && startContainer instanceof Text
        && endOffset - startOffset < startContainer.length);
}

/**
 * Makes a <rich-text> an editor, and calls `onChanged` after each change by the user. Returns
 * { toolbar, value, insert, type, replace, load }; the caller places the toolbar.
 */
export function openEditor(field, onChanged) {
    let revisions = openRevisions(EMPTY);
    /** Styles switched without a selection, for the text typed next: { at, types }. */
    let armed = null;
    /** The state before the browser's current edit: { selection, target }. */
    let beforeInput = null;
    /** A composition is one edit of { value, target, armed }; `caret` is where it last was. */
    let beforeComposition = null;
    const toolbar = openToolbar(run);
    const language = h('button.quiet.language', { type: 'button', onclick: editLanguage });

    const value = () => revisions.current();
    const selection = () => field.selection();
    const entityAt = (type) => inherited(value(), selection()).find((each) => each.type === type);

    field.addEventListener('keydown', keyed);
    field.addEventListener('beforeinput', intercept);
    field.addEventListener('input', readBack);
    field.addEventListener('compositionstart', () => {
        // Browsers join lines with inline styles. Capturing runs before the field is composing.
        if (value().text.slice(...selection()).includes('\n')) {
            put(selection(), EMPTY, 'insertText');
        }
        beforeComposition = { value: value(), target: selection(), armed, caret: selection() };
    }, true);
    field.addEventListener('compositionend', () => {
        readBack({ inputType: 'insertFromComposition' }, true);
        beforeComposition = null;
        // An input method may start its next composition in the same keystroke.
        setTimeout(() => field.isComposing || field.show(value(), selection()));
    });
    field.addEventListener('caretmove', drawControls);
    handleExchange(field, { value, put, move });
    field.show(EMPTY, caretAt(0));
    drawControls();

    function keyed(event) {
        const shortcut = shortcutOf(event);
        const command = commandOf(shortcut);
        if (!command && !DIRECTIONS[shortcut]) return;
        event.preventDefault();
        if (command) run(command);
        else step(DIRECTIONS[shortcut]);
    }

    function intercept(event) {
        const { inputType } = event;
        const [aim] = event.getTargetRanges();
        const target = (aim && field.offsetsOf(
            [aim.startContainer, aim.startOffset], [aim.endContainer, aim.endOffset]))
            ?? selection();
        beforeInput = { selection: selection(), target };
        if (!event.cancelable || field.isComposing) return;
        const words = BREAKS.includes(inputType) ? '\n'
            : event.data ?? event.dataTransfer?.getData('text/plain') ?? '';
        const isTyping = /^(insertText|insertReplacementText|delete)/.test(inputType);
        if (isTyping && !/[\r\n]/.test(words) && (!aim || isSimple(aim))) return;
        event.preventDefault();
        beforeInput = null;
        if (DIRECTIONS[inputType]) step(DIRECTIONS[inputType]);
        else if (FORMATS[inputType]) run(FORMATS[inputType]);
        else if (words || isTyping) put(target, editable({ text: words }), inputType);
    }

    /** Takes over an edit that the browser has made. */
    function readBack({ inputType }, isComposing = field.isComposing) {
        const before = beforeInput;
        beforeInput = null;
        const text = field.value;
        if (text === value().text) return;
        const after = selection();
        const base = (isComposing && beforeComposition)
            || { value: value(), target: before?.target ?? caretAt(0), armed };
        const { range, inserted } = difference(base.value.text, text, base.target, after[1]);
        const isCorrection = inputType === 'insertReplacementText'
            || base.target[0] === base.target[1];
        const next = typed(base.value, range, inserted, base.armed, isCorrection);
        revisions.add({
            value: next, before: base.caret ?? before?.selection ?? range, after,
            kind: kindOf(inputType),
        });
        base.caret = after;
        // Changing the elements would break the composition.
        if (isComposing) field.classList.toggle('blank', !text);
        else field.show(next, after);
        announce();
    }

    function kindOf(inputType) {
        if (!CONTINUOUS.test(inputType)) return null;
        return inputType.startsWith('deleteContent') ? 'delete' : 'type';
    }

    /** Makes and shows a change, and reports it with an `input` event as the browser would. */
    function commit(next, after, inputType = '') {
        revisions.add({ value: next, before: selection(), after, kind: kindOf(inputType) });
        show(after, inputType);
    }

    function show(range, inputType) {
        beforeComposition = null;
        field.show(value(), range);
        announce();
        field.dispatchEvent(new InputEvent('input', { bubbles: true, inputType }));
    }

    function step(direction) {
        const range = revisions.step(direction);
        if (range) show(range, direction < 0 ? 'historyUndo' : 'historyRedo');
    }

    /** Replaces a range. A piece without formatting takes that of its place. */
    function put(range, piece, inputType) {
        if (!piece.text && range[0] === range[1]) return;
        const next = piece.entities.length
            ? withoutStaleLinks(spliced(value(), range, piece), value(), piece)
            : typed(value(), range, piece.text, armed, inputType === 'insertReplacementText');
        commit(next, caretAt(range[0] + piece.text.length), inputType);
    }

    function move([start, end], to) {
        if (start <= to && to <= end) return;
        const piece = sliced(value(), [start, end]);
        const at = to > end ? to - piece.text.length : to;
        const next = spliced(replaced(value(), [start, end], ''), caretAt(at), piece);
        commit(withoutStaleLinks(next, value()), [at, at + piece.text.length], 'insertFromDrop');
    }

    function activeTypes(range = selection()) {
        if (range.some((at) => at !== armed?.at)) armed = null;
        return armed?.types ?? inherited(value(), range).map((each) => each.type);
    }

    function run(command) {
        if (command === 'emoji') {
            addEmoji();
            return;
        }
        field.focus();
        if (isLink(command)) {
            editLink();
            return;
        }
        const { text } = value();
        const isMultiline = text.slice(...selection()).slice(0, -1).includes('\n');
        const type = command === 'code' && isMultiline ? 'pre' : command;
        const isOn = activeTypes().includes(type);
        const isBlock = type === 'pre' || type === 'blockquote';
        const range = isBlock ? wholeLines(text, selection()) : selection();
        if (range[0] === range[1]) {
            const others = activeTypes().filter((each) => each !== type);
            const types = isOn ? others : [...others, type];
            // A touch keyboard's composition spans the whole word, and must end here.
            if (field.isComposing) field.show(value(), range);
            armed = { at: range[0], types: type === 'clear' ? [] : types };
            drawControls();
        } else if (type === 'clear') format(cleared(value(), range));
        else if (isOn) format(cleared(value(), range, (each) => each === type));
        else format(styled(value(), range, { type }));
    }

    async function addEmoji() {
        // While the picker loads, the words for its search must not go into the text.
        leaveField();
        const [opened, focused] = [revisions, document.activeElement];
        try {
            const { pickEmoji } = await queued(() => import('./emoji.js'));
            if (focused !== document.activeElement || !field.checkVisibility()) return;
            pickEmoji(toolbar.node.lastChild, (text) => {
                field.focus();
                // Another draft may have been loaded while the picker was open.
                if (text && revisions === opened) put(selection(), { text, entities: [] });
            });
        } catch {
            alertNotLoaded();
        }
    }

    function editLink() {
        const link = entityAt('text_link');
        const range = link ? rangeOf(link) : selection();
        const opened = value();
        const shown = opened.text.slice(...range);
        // The text of a link that shows its own address follows a new address.
        const follows = link && isAddress(shown);
        const text = follows ? '' : shown;
        askLink({ url: link?.url, text, needsLabel: !shown }, (url, label) => {
            // Another draft may have been loaded while the dialog was open.
            if (value() !== opened) return;
            field.blur();
            field.focus();
            if (!url) format(cleared(opened, range, isLink));
            else if (shown && !(follows && misleads(shown, url))) {
                format(styled(opened, range, { type: 'text_link', url }));
            } else {
                const place = [range[0], range[0] + label.length];
                const next = typed(opened, range, label, armed);
                commit(styled(next, place, { type: 'text_link', url }), caretAt(place[1]));
            }
        });
    }

    function editLanguage() {
        const block = entityAt('pre');
        const opened = value();
        askLanguage(block.language, (name) => {
            if (value() !== opened) return;
            field.focus();
            format(styled(opened, rangeOf(block), { type: 'pre', language: name || undefined }));
        });
    }

    function format(next) {
        if (JSON.stringify(next.entities) === JSON.stringify(value().entities)) return;
        commit(next, selection());
    }

    function announce() {
        armed = null;
        drawControls();
        onChanged();
    }

    function drawControls() {
        const range = selection();
        toolbar.draw(activeTypes(range));
        const block = inherited(value(), range).find((each) => each.type === 'pre');
        language.hidden = !block;
        setText(language, block?.language
            ? t('editor.languageIs', { language: block.language }) : t('editor.setLanguage'));
    }

    return {
        toolbar: [toolbar.node, language], value,
        /** Replaces a range with unformatted text, as an edit that can be undone. */
        insert(range, words) {
            const piece = editable({ text: words });
            field.focus();
            commit(withoutStaleLinks(spliced(value(), range, piece), value()),
                caretAt(range[0] + piece.text.length));
        },
        /** Like `insert`, but the text takes the formatting of its place. */
        type(range, words) {
            field.focus();
            put(range, editable({ text: words }));
        },
        /** Replaces the content, as an edit that can be undone. */
        replace: (next) => commit(next, caretAt(next.text.length)),
        /** Replaces the content and starts a new undo history. */
        load(next) {
            revisions = openRevisions(editable(next));
            armed = null;
            beforeComposition = null;
            field.show(value(), caretAt(value().text.length));
            drawControls();
        },
    };
}
