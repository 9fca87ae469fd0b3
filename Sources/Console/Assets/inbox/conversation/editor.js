// A text field with formatting. The text stays in a plain <textarea> and is never parsed. Entities
// are kept beside it, follow every edit, and are shown in a preview.

import { h, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import {
    cleared, difference, editable, EMPTY, inherited, replaced, styled, trimmed, wholeLines,
} from './entities.js';
import { formatted } from './format.js';
import { askLanguage, askLink } from './formatdialogs.js';
import { commandOf, openToolbar, shortcutOf } from './toolbar.js';
import { openRevisions } from './undo.js';

/** Directions in the undo history, by shortcut and by `inputType`. */
const DIRECTIONS = { Z: -1, 'Shift+Z': 1, Y: 1, historyUndo: -1, historyRedo: 1 };

/** After a dialog, Chromium can return the focus to a field without its caret, and ignore keys. */
function refocus(field) {
    field.blur();
    field.focus();
}

addEventListener('close', () => {
    if (document.activeElement?.matches('textarea')) refocus(document.activeElement);
}, true);

/**
 * Adds formatting to a textarea, and calls `onChanged` after each change by the user. Returns
 * { toolbar, preview, value, insert, load }; the caller places the two elements.
 */
export function openEditor(field, onChanged) {
    let revisions = openRevisions(EMPTY);
    /** Styles switched without a selection, for the text typed next: { at, types }. */
    let armed = null;
    let selectionBeforeInput = [0, 0];
    const toolbar = openToolbar(run);
    const sample = h('div.text', {
        dir: 'auto', role: 'group', 'aria-label': t('editor.preview'), tabindex: '0',
    });
    const language = h('button.quiet', { type: 'button', onclick: editLanguage });
    const preview = h('div.preview', h('p.hint', t('editor.previewHint'), language), sample);

    const value = () => revisions.current();
    const selection = () => [field.selectionStart, field.selectionEnd];
    const entityAt = (type) => inherited(value(), selection()).find((each) => each.type === type);
    const rangeOf = ({ offset, length }) => [offset, offset + length];

    field.addEventListener('keydown', keyed);
    field.addEventListener('beforeinput', (event) => {
        selectionBeforeInput = selection();
        stepFormatting(event, DIRECTIONS[event.inputType]);
    });
    field.addEventListener('input', edited);
    // Older browsers send no `selectionchange` to a textarea.
    for (const type of ['selectionchange', 'select', 'keyup', 'pointerup']) {
        field.addEventListener(type, drawControls);
    }
    field.addEventListener('scroll', followScroll, { passive: true });
    draw();

    function keyed(event) {
        const shortcut = shortcutOf(event);
        stepFormatting(event, DIRECTIONS[shortcut]);
        const command = commandOf(shortcut);
        if (!command) return;
        event.preventDefault();
        run(command);
    }

    function stepFormatting(event, direction) {
        if (!direction || !revisions.stepFormatting(direction)) return;
        event.preventDefault();
        announce();
    }

    function edited({ inputType }) {
        const direction = DIRECTIONS[inputType];
        const before = selectionBeforeInput;
        selectionBeforeInput = [0, 0];
        if (field.value === value().text) return;
        if (!direction || !revisions.seek(direction, field.value)) {
            const { range, inserted } = difference(
                value().text, field.value, before, field.selectionEnd);
            let next = replaced(value(), range, inserted);
            if (inserted && armed?.at === range[0]) {
                const typed = [range[0], range[0] + inserted.length];
                next = cleared(next, typed, (type) => !armed.types.includes(type));
                for (const type of armed.types) {
                    const has = inherited(next, typed).some((each) => each.type === type);
                    if (!has) next = styled(next, typed, { type });
                }
            }
            revisions.add(next);
        }
        announce();
    }

    function activeTypes() {
        return armed?.types ?? inherited(value(), selection()).map((each) => each.type);
    }

    function run(command) {
        field.focus();
        drawControls();
        if (command === 'text_link') {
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
            armed = { at: range[0], types: type === 'clear' ? [] : types };
            drawControls();
        } else if (type === 'clear') format(cleared(value(), range));
        else if (isOn) format(cleared(value(), range, (each) => each === type));
        else format(styled(value(), range, { type }));
    }

    function editLink() {
        const link = entityAt('text_link');
        const [start, end] = link ? rangeOf(link) : selection();
        const opened = value();
        askLink({ url: link?.url, needsLabel: start === end }, (url, label) => {
            // Another draft may have been loaded while the dialog was open.
            if (value() !== opened) return;
            refocus(field);
            if (start === end) {
                field.setSelectionRange(start, end);
                // Unlike setRangeText, this keeps the browser's undo history.
                document.execCommand('insertText', false, label);
            }
            const range = [start, end + value().text.length - opened.text.length];
            format(url ? styled(value(), range, { type: 'text_link', url })
                : cleared(value(), range, (type) => type === 'text_link'));
        });
    }

    function editLanguage() {
        const block = entityAt('pre');
        const opened = value();
        askLanguage(block.language, (name) => {
            if (value() !== opened) return;
            refocus(field);
            format(styled(opened, rangeOf(block), { type: 'pre', language: name || undefined }));
        });
    }

    /** Replaces a range with unformatted text, as an edit that can be undone. */
    function insert(range, words) {
        const { text } = editable({ text: words });
        field.focus();
        field.setSelectionRange(...range);
        selectionBeforeInput = range;
        document.execCommand('insertText', false, text);
        format(cleared(value(), [range[0], range[0] + text.length]));
    }

    function format(next) {
        if (JSON.stringify(next.entities) === JSON.stringify(value().entities)) return;
        revisions.add(next);
        announce();
    }

    function announce() {
        armed = null;
        draw();
        onChanged();
    }

    function draw() {
        const { text, entities } = trimmed(value());
        preview.hidden = !entities.length;
        if (entities.length) {
            sample.replaceChildren(...formatted(text, entities));
            followScroll();
        } else setText(sample, '');
        drawControls();
    }

    function drawControls() {
        if (selection().some((at) => at !== armed?.at)) armed = null;
        toolbar.draw(activeTypes());
        const block = entityAt('pre');
        language.hidden = !block;
        setText(language, block?.language
            ? t('editor.languageIs', { language: block.language }) : t('editor.setLanguage'));
    }

    /** Keeps the part that is being edited visible in a long preview. */
    function followScroll() {
        const hidden = field.scrollHeight - field.clientHeight;
        const part = hidden > 0 ? field.scrollTop / hidden
            : field.selectionEnd / (field.value.length || 1);
        sample.scrollTop = part * (sample.scrollHeight - sample.clientHeight);
    }

    return {
        toolbar: toolbar.node, preview, value, insert,
        /** Replaces the content and starts a new undo history. */
        load(next) {
            revisions = openRevisions(editable(next));
            field.value = value().text;
            armed = null;
            draw();
        },
    };
}
