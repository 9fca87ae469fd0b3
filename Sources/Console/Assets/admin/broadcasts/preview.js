// A broadcast as a customer sees it in Telegram.

import { face, h, icon, reconcile } from '../../lib/dom.js';
import { sizeText } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { inform } from '../../lib/notice.js';
import { project as projectOf } from '../../state/store.js';
import { previewNodes, versionIn } from '../formatted.js';
import { DEFAULT, textIn } from '../menus/model.js';
import { builtIn } from '../menus/words.js';
import { isAboutCustomer, namesIn } from '../placeholders.js';

await loadTexts('broadcast');

function attachment(project, { file, fileAs }) {
    if (fileAs === 'picture') {
        return h('img', { src: `/api/v1/projects/${project}/files/${file.id}`, alt: file.name });
    }
    return h('p.bc-file', icon('clip'), h('bdi', file.name), h('span', sizeText(file.size)));
}

/** What pressing a button does. */
function effect({ url, step }, menuSteps) {
    if (url !== null) return [t('menu.preview.opens'), { detail: url }];
    return [menuSteps.has(step) ? t('broadcast.preview.step', { step: menuSteps.get(step) })
        : t('broadcast.preview.answer')];
}

function message(draft, language, top, menuSteps) {
    const lang = language === DEFAULT ? null : language;
    const version = versionIn(draft.text, draft.formatting, language);
    const key = (label, notice, isLink) => h('button',
        { type: 'button', lang, onclick: () => inform(...notice) },
        h('bdi', label), isLink && icon('link'));
    return [
        h('div.mn-bubble', top,
            version.text ? h('p', { dir: 'auto', lang }, previewNodes(version))
                : !top && h('p.mn-sample', t('menu.preview.noText'))),
        h('div.mn-keys',
            draft.buttons.map((button) => key(
                textIn(button.label, language) || t('menu.way.unlabelled'),
                effect(button, menuSteps), button.url !== null)),
            key(textIn(draft.unsubscribeLabel, language) || builtIn('unsubscribe', language),
                [t('broadcast.preview.unsubscribe')])),
        namesIn(version.text).some(isAboutCustomer) && h('figure.bc-nameless',
            h('figcaption', t('broadcast.preview.nameless')),
            h('p', { dir: 'auto', lang }, previewNodes(version, { isNameless: true }))),
    ];
}

/** Returns { node, draw(draft, language) }. `tools` go into its header. */
export function preview({ project, menuSteps }, ...tools) {
    const { name } = projectOf(project);
    const chat = h('div.mn-chat');
    /** The element of the file, which is kept so that typing does not load a picture again. */
    let top = { stamp: null, node: null };

    function draw(draft, language) {
        const stamp = JSON.stringify([draft.file?.id, draft.fileAs]);
        if (stamp !== top.stamp) top = { stamp, node: draft.file && attachment(project, draft) };
        reconcile(chat, [{ key: 'message', stamp: JSON.stringify([draft, language]) }],
            () => h('div.mn-message', message(draft, language, top.node, menuSteps)));
    }

    const node = h('section.mn-preview.bc-preview', { 'aria-label': t('menu.preview.title') },
        h('header', face(name, project),
            h('div', h('h2', t('menu.preview.title')), h('p.hint', name)), tools), chat);
    return { node, draw };
}
