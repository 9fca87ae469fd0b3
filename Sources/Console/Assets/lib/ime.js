// Keeps the keys of an input method (IME) away from the console's key handlers and forms.
//
// Browsers report the Enter that confirms a composition in different ways:
// - Chromium and Firefox: a keydown with `isComposing`, then compositionend.
// - Safari: compositionend, then a keydown with `keyCode` 229.
// - Korean input methods: as above, followed by a second, ordinary keydown for the same press.

const IME_KEY_CODE = 229;
/** The longest delay between compositionend and a second keydown for the same press. */
const ECHO_MILLISECONDS = 20;

/** Installs the guard for every field of the page. */
export function guardComposition() {
    let endedAt = -Infinity;
    /** Whether an Enter that the input method consumed is still down. */
    let isHeld = false;

    addEventListener('compositionend', (event) => { endedAt = event.timeStamp; }, true);
    addEventListener('keyup', () => { isHeld = false; }, true);
    addEventListener('keydown', (event) => {
        const isEnter = event.key === 'Enter' || /Enter$/.test(event.code);
        const isConsumed = event.isComposing || event.keyCode === IME_KEY_CODE;
        const delay = event.timeStamp - endedAt;
        const isEcho = isEnter
            && (delay <= 0 || (isHeld && (event.repeat || delay < ECHO_MILLISECONDS)));
        isHeld = isEnter && (isConsumed || isEcho);
        if (!isConsumed && !isEcho) return;
        event.stopImmediatePropagation();
        // A touch keyboard's Return ends the composition and is also meant to break the line.
        const isReturn = !isConsumed && event.target.isContentEditable
            && matchMedia('(pointer: coarse)').matches;
        // After the composition, the default action would submit a form or break the line.
        if (event.key === 'Enter' && !event.isComposing && !isReturn) event.preventDefault();
    }, true);
}
