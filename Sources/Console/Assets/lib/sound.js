// Notification sounds, synthesised with Web Audio.

/** The pitches of each event's sound, in hertz. */
const TUNES = {
    assigned: [659, 880], transferred: [587, 740, 880], message: [784], alerted: [880, 659, 880],
};
/** In seconds. */
const NOTE_GAP = 0.13;
const NOTE_LENGTH = 0.35;
const VOLUME = 0.18;
/** In milliseconds. A blocked `resume` never settles. */
const RESUME_TIMEOUT = 1_500;

let context = null;
let hasFailed = false;
let onChange = () => {};

/** Whether the browser refuses to play sound. Most do until the user clicks or types. */
export const isSoundBlocked = () => hasFailed;

/** Prepares the sound, and calls back whenever `isSoundBlocked` changes. */
export function watchSound(callback) {
    onChange = callback;
    for (const type of ['click', 'keydown']) {
        // A gesture also counts while the first attempt is still waiting.
        addEventListener(type, () => {
            if (hasFailed || context?.state === 'suspended') canPlay();
        }, true);
    }
    if (!navigator.userActivation?.hasBeenActive) canPlay();
}

function setFailed(value) {
    if (hasFailed === value) return;
    hasFailed = value;
    onChange();
}

/** Starts the audio output if the browser allows it. */
export async function canPlay() {
    context ??= globalThis.AudioContext && new AudioContext();
    if (context && context.state !== 'running') {
        await Promise.race([
            context.resume().catch(() => {}),
            new Promise((done) => { setTimeout(done, RESUME_TIMEOUT); }),
        ]);
    }
    setFailed(context?.state !== 'running');
    return !hasFailed;
}

/** Plays an event's sound after `canPlay`, and resolves when it has ended. */
export function play(event) {
    return Promise.all(TUNES[event].map((frequency, place) => new Promise((ended) => {
        const at = context.currentTime + place * NOTE_GAP;
        const tone = new OscillatorNode(context, { frequency });
        const volume = new GainNode(context, { gain: 0 });
        volume.gain.setValueAtTime(0, at).linearRampToValueAtTime(VOLUME, at + 0.01)
            .exponentialRampToValueAtTime(0.001, at + NOTE_LENGTH);
        tone.connect(volume).connect(context.destination);
        tone.onended = ended;
        tone.start(at);
        tone.stop(at + NOTE_LENGTH);
    })));
}
