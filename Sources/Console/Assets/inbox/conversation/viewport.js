// Fits the page above an on-screen keyboard. Safari on iOS ignores `interactive-widget`, and would
// push the header and the messages off the screen instead.

/** Up to this many pixels of visible height, the composer saves space. */
const LOW = 620;

function fit() {
    const { height, scale } = visualViewport;
    const root = document.documentElement;
    const isCovered = Math.abs(scale - 1) < 0.01 && height < root.clientHeight - 1;
    root.style.setProperty('--visible-height', isCovered ? `${height}px` : '');
    // The keyboard covers the home indicator, too.
    root.style.setProperty('--safe-bottom', isCovered ? '0px' : '');
    // Unlike a media query, this follows the keyboard on iOS too.
    root.toggleAttribute('data-low', (isCovered ? height : innerHeight) <= LOW);
    if (isCovered) scrollTo(0, 0);
}

/** Follows the visible part of the page from now on. Further calls change nothing. */
export function fitAboveKeyboard() {
    fit();
    visualViewport.addEventListener('resize', fit);
    visualViewport.addEventListener('scroll', fit);
}
