// Zooms and pans an image with the wheel, the mouse and fingers, and recognises swipes.

const MAX_SCALE = 8;
/** The pixels that a finger must travel sideways for a swipe. */
const SWIPE = 50;
/** The wheel's travel, in pixels, that doubles the scale. A pinch on a touchpad reports less. */
const WHEEL_DOUBLING = 300;
const PINCH_DOUBLING = 70;
const LINE_PIXELS = 20;

const within = (value, low, high) => Math.min(high, Math.max(low, value));

/**
 * Controls the image that is centred in `stage`. `onZoom` gets the scale, and `onSwipe` gets 1 for
 * the next image or -1 for the previous one.
 */
export function openZoom(stage, { onZoom, onSwipe }) {
    let view = { scale: 1, x: 0, y: 0 };
    /** The positions of the pointers that are down, by their ID. */
    const pointers = new Map();
    let swipeStart = null;

    function setView(scale, x, y) {
        const image = stage.querySelector('img');
        if (!image) return;
        const slackX = Math.max(0, (image.offsetWidth * scale - stage.clientWidth) / 2);
        const slackY = Math.max(0, (image.offsetHeight * scale - stage.clientHeight) / 2);
        view = { scale, x: within(x, -slackX, slackX), y: within(y, -slackY, slackY) };
        image.style.transform = `translate(${view.x}px, ${view.y}px) scale(${scale})`;
        stage.classList.toggle('zoomed', scale > 1);
        onZoom(scale, scale === MAX_SCALE);
    }

    const pan = (x, y) => setView(view.scale, view.x + x, view.y + y);

    /** Zooms around a point, which is measured from the stage's centre. */
    function zoom(factor, { x, y } = { x: 0, y: 0 }) {
        const wanted = within(view.scale * factor, 1, MAX_SCALE);
        const scale = wanted < 1.001 ? 1 : wanted;
        const ratio = scale / view.scale;
        setView(scale, x + (view.x - x) * ratio, y + (view.y - y) * ratio);
    }

    function pointOf({ clientX, clientY }) {
        const { left, top, width, height } = stage.getBoundingClientRect();
        return { x: clientX - left - width / 2, y: clientY - top - height / 2 };
    }

    function pressed(event) {
        if (event.button) return;
        pointers.set(event.pointerId, pointOf(event));
        swipeStart = pointers.size === 1 && view.scale === 1 ? pointOf(event) : null;
        // A touch is captured already.
        if (event.pointerType === 'mouse') stage.setPointerCapture(event.pointerId);
    }

    function moved(event) {
        const before = pointers.get(event.pointerId);
        if (!before) return;
        const now = pointOf(event);
        const other = [...pointers.values()].find((point) => point !== before);
        pointers.set(event.pointerId, now);
        if (!other) return pan(now.x - before.x, now.y - before.y);
        // The point under the other finger stays where it is.
        const distance = (point) => Math.max(1, Math.hypot(point.x - other.x, point.y - other.y));
        zoom(distance(now) / distance(before), other);
    }

    function released(event) {
        pointers.delete(event.pointerId);
        const start = swipeStart;
        swipeStart = null;
        if (!start || event.type === 'pointercancel') return;
        const { x, y } = pointOf(event);
        if (Math.abs(x - start.x) > Math.max(SWIPE, Math.abs(y - start.y))) {
            onSwipe(Math.sign(start.x - x));
        }
    }

    stage.addEventListener('pointerdown', pressed);
    stage.addEventListener('pointermove', moved);
    stage.addEventListener('pointerup', released);
    stage.addEventListener('pointercancel', released);
    stage.addEventListener('dblclick', (event) => zoom(view.scale > 1 ? 0 : 3, pointOf(event)));
    stage.addEventListener('wheel', (event) => {
        event.preventDefault();
        const travel = event.deltaY * (event.deltaMode ? LINE_PIXELS : 1);
        zoom(2 ** (-travel / (event.ctrlKey ? PINCH_DOUBLING : WHEEL_DOUBLING)), pointOf(event));
    }, { passive: false });

    return { zoom, pan, reset: () => setView(1, 0, 0), isZoomed: () => view.scale > 1 };
}
