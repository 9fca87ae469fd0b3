// Points out the setting that a search result leads to.

import { has, loadTexts, t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';

await loadTexts('finder');

/** Marks the label or heading with the text of `key`, and focuses its control or its card. */
export function reveal(page, key) {
    if (!has(key)) return;
    const name = t(key);
    const found = [...page.querySelectorAll('label, h2')]
        .findLast((each) => each.textContent === name);
    if (!found) return;
    found.closest('details')?.setAttribute('open', '');
    let place = found.closest('.ps-setting, .field, label.check, .card') ?? found;
    if (!place.offsetParent && place.closest('.ps-form')) {
        inform(t('finder.dependent', { name }));
        const card = place.closest('.card');
        place = card?.offsetParent ? card : page.querySelector('.card');
    }
    place.classList.add('revealed');
    place.scrollIntoView({ block: place.matches('.card') ? 'start' : 'center' });
    const { control } = found;
    const isUsable = control?.offsetParent && !control.disabled;
    if (!isUsable) place.tabIndex = -1;
    (isUsable ? control : place).focus({ preventScroll: true });
}
