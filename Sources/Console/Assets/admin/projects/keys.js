// The control for the key by which the API names a customer field or an outcome type.

import { loadTexts, t } from '../../lib/i18n.js';
import { isKey } from '../../lib/rules.js';
import { folded } from '../../lib/text.js';
import { line } from './controls.js';

await loadTexts('projects');

/** A free key that resembles a label. A label without Latin letters gets a numbered one. */
export function keyFor(label, taken, fallback) {
    const stem = folded(label)
        .replace(/[^a-z\d]+/g, '_').replace(/^[\d_]+/, '').slice(0, 28).replace(/_$/, '');
    let key = stem || `${fallback}_1`;
    for (let n = 2; taken.includes(key); n += 1) key = `${stem || fallback}_${n}`;
    return key;
}

/** A new key follows the control `label` until it is edited. `keys` returns those of all rows. */
export function keyLine(stored, label, keys, fallback) {
    const key = line(stored, (text) => (isKey(text)
        ? keys().filter((each) => each === text).length > 1 && t('projects.error.takenKey')
        : t('projects.error.key')), { autocapitalize: 'none' });
    let followsLabel = !stored;
    key.input.addEventListener('input', () => { followsLabel = false; });
    label.input.addEventListener('input', () => {
        if (!followsLabel) return;
        key.input.value = '';
        if (label.value()) key.input.value = keyFor(label.value(), keys(), fallback);
    });
    return key;
}
