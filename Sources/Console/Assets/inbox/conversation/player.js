// The player of a voice message, an audio file or a video, with its length and speed.

import { h, icon } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';

const SPEEDS = [0.5, 0.75, 1, 1.25, 1.5, 1.75, 2];
/** Shorter sounds are loaded whole: WebKitGTK otherwise misjudges an Ogg file's length. */
const WHOLE_BYTES = 4 << 20;

// Reading a length makes the node fetch the file, so only players in view do it.
const inView = new IntersectionObserver((entries) => {
    for (const { target, isIntersecting } of entries) {
        if (!isIntersecting) continue;
        inView.unobserve(target);
        target.preload = target.dataset.preload;
        target.src = target.dataset.address;
    }
});

/** "0:07" or "1:02:03". */
function lengthText(duration) {
    const seconds = Math.max(1, Math.round(duration));
    const two = (value) => String(Math.floor(value) % 60).padStart(2, '0');
    return seconds < 3600 ? `${Math.floor(seconds / 60)}:${two(seconds)}`
        : `${Math.floor(seconds / 3600)}:${two(seconds / 60)}:${two(seconds)}`;
}

/** Stops a player's download, and frees the connection that it uses. */
export function release(media) {
    inView.unobserve(media);
    media.removeAttribute('src');
    media.load();
}

/** A player for a file of `fileOf`. `save` is the link that saves the file. */
export function player({ kind, name, size, address, thumbnail }, save) {
    const isAudio = kind === 'voice' || kind === 'audio';
    const isRound = kind === 'video_note';
    const length = h('span.length');
    const speed = h('select', {
        'aria-label': t('file.speed', { name }),
        onchange: () => {
            media.defaultPlaybackRate = Number(speed.value);
            media.playbackRate = Number(speed.value);
        },
    }, SPEEDS.map((rate) => h('option', { value: rate, selected: rate === 1 }, `${rate}×`)));
    const failure = h('span.failure', { hidden: true, title: t('file.cannotPlayHint') },
        t('file.cannotPlay'));
    const retry = h('button.quiet', {
        type: 'button', hidden: true, onclick: () => media.load(),
    }, t('common.retry'));
    const showFailure = (hasFailed) => {
        for (const node of [failure, retry]) node.hidden = !hasFailed;
        for (const node of [length, speed]) node.hidden = hasFailed;
    };
    const media = h(isAudio ? 'audio' : 'video', {
        controls: !isRound, preload: 'none', 'data-address': address, 'aria-label': name,
        'data-preload': isAudio && (size ?? 0) <= WHOLE_BYTES ? 'auto' : 'metadata',
        playsinline: !isAudio, loop: kind === 'animation', poster: !isAudio && thumbnail,
        onloadstart: () => showFailure(false),
        onerror: () => showFailure(true),
        ondurationchange: () => {
            length.textContent = Number.isFinite(media.duration) ? lengthText(media.duration) : '';
        },
        onratechange: () => { speed.value = media.playbackRate; },
        onplay: () => {
            for (const other of document.querySelectorAll('.player :is(audio, video)')) {
                if (other !== media) other.pause();
            }
        },
    });
    inView.observe(media);
    return h('div.file.player',
        kind === 'audio' && h('p.name', { dir: 'auto', title: name }, name),
        isRound ? round(media, name) : media,
        h('div.facts', length, failure, retry, speed, save));
}

/** A circle would cut off the browser's controls, so the video is round only until it plays. */
function round(video, name) {
    const start = h('button.start', {
        type: 'button', 'aria-label': t('file.play', { name }),
        // The player's `error` event reports a failure.
        onclick: () => video.play().catch(() => {}),
    }, icon('play'));
    video.addEventListener('play', () => {
        video.controls = true;
        if (document.activeElement === start) video.focus({ preventScroll: true });
        start.remove();
    }, { once: true });
    return h('div.round', video, start);
}
