// The account page's card for the languages that the agent reads.

import { field, select } from '../lib/dialog.js';
import { h, icon, reconcile } from '../lib/dom.js';
import { languageName } from '../lib/format.js';
import { t } from '../lib/i18n.js';
import { MAX_READ_LANGUAGES, languageOptions, readLanguages } from '../lib/languages.js';
import { choose } from '../lib/theme.js';
import { state } from '../state/store.js';
import { card } from './page.js';

const save = (codes) => choose('reads', [...new Set(codes)].join(' '));

/** Builds the card, which is hidden unless one of the agent's projects has translation on. */
export function readLanguagesCard() {
    const options = languageOptions(...readLanguages());
    const target = select(options, readLanguages()[0], {
        onchange: () => save([target.value, ...readLanguages().slice(1)]),
    });
    const another = select([['', t('account.reads.choose')], ...options], '');
    // A separate button, because arrow keys change a closed menu's value at each step.
    const add = h('button', {
        type: 'button',
        onclick: () => {
            if (another.value) save([...readLanguages(), another.value]);
            another.value = '';
            another.focus();
        },
    }, icon('plus'), t('account.reads.add'));
    const others = h('ul.accountlanguages');
    const node = card(t('account.reads.title'), h('p.hint', t('account.reads.intro')),
        h('div.accountfields', field(t('account.reads.target'), target),
            h('div.accountadding', field(t('account.reads.others'), another), add, others)));

    const entry = ({ key: code }) => h('li', languageName(code), h('button.bare', {
        type: 'button', 'aria-label': t('account.reads.remove', { language: languageName(code) }),
        onclick: () => {
            save(readLanguages().filter((each) => each !== code));
            another.focus();
        },
    }, icon('close')));

    return {
        node,
        draw() {
            const [first, ...rest] = readLanguages();
            node.hidden = !state.me.projects.some((each) => each.translation);
            if (target.value !== first) target.value = first;
            add.disabled = rest.length + 1 >= MAX_READ_LANGUAGES;
            reconcile(others, rest.map((key) => ({ key })), entry);
        },
    };
}
