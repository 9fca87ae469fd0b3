// The photo viewer: one of a conversation's photos at full size, with next, previous and zoom.

import { dialog } from '../../lib/dialog.js';
import { h, iconButton, loadStyles, set } from '../../lib/dom.js';
import { concerning } from '../../lib/erasure.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { openZoom } from './zoom.js';

await Promise.all([loadStyles('/assets/inbox/conversation/viewer.css'), loadTexts('viewer')]);

const ZOOM_STEP = 1.5;
/** The pixels that an arrow key moves a zoomed photo. */
const PAN_STEP = 80;
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };

/** Opens the photo at `start` of `photos`: [{ name, address, thumbnail, caption, saveLink }]. */
export function openViewer(photos, start) {
    let at = start;
    const previous = iconButton('left', t('viewer.previous'), () => show(at - 1));
    const next = iconButton('right', t('viewer.next'), () => show(at + 1));
    const smaller = iconButton('minus', t('viewer.zoomOut'), () => view.zoom(1 / ZOOM_STEP));
    const larger = iconButton('plus', t('viewer.zoomIn'), () => view.zoom(ZOOM_STEP));
    const count = h('span', { role: 'status' });
    const percent = h('span.percent');
    const status = h('p', { role: 'status' });
    const caption = h('p.caption', { dir: 'auto', tabindex: '0' });
    const save = h('span.save');
    const stage = h('div.stage', { tabindex: '-1' });
    const view = openZoom(stage, {
        onSwipe: (step) => show(at + step),
        onZoom: (scale, isLargest) => {
            percent.textContent = `${Math.round(scale * 100)}%`;
            enable(smaller, scale > 1);
            enable(larger, !isLargest);
        },
    });
    const node = dialog('', stage, caption, h('footer',
        h('div', { hidden: photos.length < 2 }, previous, count, next),
        h('div', smaller, percent, larger), save));
    concerning(state.route.id, node).classList.add('viewer');
    node.addEventListener('keydown', keyed);
    const close = () => node.close();
    addEventListener('hashchange', close);
    node.addEventListener('close', () => removeEventListener('hashchange', close));

    function show(place) {
        if (!photos[place]) return;
        at = place;
        const photo = photos[at];
        const image = h('img', {
            src: photo.address, alt: photo.name, draggable: 'false',
            onload: () => { if (image.isConnected) status.textContent = ''; },
            onerror: () => {
                if (!image.isConnected) return;
                // An animated sticker is no image, but its thumbnail is.
                if (photo.kind === 'sticker' && photo.thumbnail && !image.src.includes('size=')) {
                    image.src = photo.thumbnail;
                    return;
                }
                image.hidden = true;
                status.textContent = t('file.imageFailed');
            },
        });
        status.textContent = t('common.loading');
        stage.replaceChildren(status, image);
        view.reset();
        node.querySelector('h2').replaceChildren(h('bdi', photo.name));
        if (caption === document.activeElement || save.contains(document.activeElement)) {
            stage.focus();
        }
        set(caption, { hidden: !photo.caption }).textContent = photo.caption ?? '';
        count.textContent = t('viewer.place', { place: at + 1, total: photos.length });
        save.replaceChildren(photo.saveLink());
        enable(previous, at > 0);
        enable(next, at < photos.length - 1);
    }

    function keyed(event) {
        if (event.altKey || event.ctrlKey || event.metaKey) return;
        const [x, y] = ARROWS[event.key] ?? [0, 0];
        if (y && event.target === caption) return;
        const run = x || y
            ? () => (view.isZoomed() ? view.pan(-x * PAN_STEP, -y * PAN_STEP) : x && show(at + x))
            : {
                PageUp: () => show(at - 1), PageDown: () => show(at + 1),
                Home: () => show(0), End: () => show(photos.length - 1),
                '+': () => view.zoom(ZOOM_STEP), '=': () => view.zoom(ZOOM_STEP),
                '-': () => view.zoom(1 / ZOOM_STEP), 0: view.reset,
            }[event.key];
        if (!run) return;
        event.preventDefault();
        run();
    }

    show(start);
}

/** A button with `disabled` would drop the focus, and the keys would stop working. */
function enable(button, isEnabled) {
    set(button, { 'aria-disabled': isEnabled ? null : 'true' });
}
