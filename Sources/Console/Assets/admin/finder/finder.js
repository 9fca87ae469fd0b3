// "Find a setting": the dialog that searches pages, tabs and settings.

import { dialog, field, select } from '../../lib/dialog.js';
import { h, loadStyles } from '../../lib/dom.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { state } from '../../state/store.js';
import { activeProjects, parameter, pill } from '../page.js';
import { entries } from './index.js';
import { matching } from './match.js';

await Promise.all([loadTexts('finder'), loadStyles('/assets/admin/finder/finder.css')]);

const MAX_RESULTS = 30;

/** The project that is on the screen, or else the first. */
function currentProject(projects) {
    const { part, item } = state.route;
    const ids = [part === 'projects' && item, parameter('project'), state.project];
    return ids.find((id) => projects.some((each) => each.id === id)) ?? projects[0]?.id;
}

export function openFinder() {
    if (!state.me || document.querySelector('dialog[open]')) return;
    const projects = activeProjects();
    const project = select(projects.map(({ id, name }) => [id, name]), currentProject(projects),
        { onchange: draw });
    const input = h('input', {
        'aria-label': t('finder.label'), placeholder: t('finder.label'), autocomplete: 'off',
        autocapitalize: 'none', spellcheck: 'false', enterkeyhint: 'go', oninput: draw,
    });
    const status = h('p.hint', { role: 'status' });
    const list = h('ul.finder-results');

    function draw() {
        const all = entries(projects.find(({ id }) => id === project.value));
        const query = input.value.trim();
        const found = query ? matching(all, query) : all.filter((each) => each.isSuggested);
        const shown = found.slice(0, MAX_RESULTS);
        list.replaceChildren(...shown.map(result));
        if (!query) status.textContent = shown.length ? t('finder.suggested') : '';
        else if (!shown.length) status.textContent = t('finder.nothing');
        else status.textContent = t('finder.count', { count: shown.length });
    }

    function result({ title, place, address, isOff }) {
        return h('li', h('a', { href: address, onclick: () => node.close() },
            h('span.title', title), ' ', isOff && [pill(t('finder.off')), ' '],
            place && h('span.hint', place)));
    }

    function pressed(event) {
        const stops = [input, ...list.querySelectorAll('a')];
        const at = stops.indexOf(event.target);
        const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
        if (step && at >= 0) stops.at((at + step) % stops.length).focus();
        else if (event.key === 'Enter' && at === 0) stops[1]?.click();
        else return;
        event.preventDefault();
    }

    const node = dialog(t('nav.find'), h('div.finder-body', { onkeydown: pressed },
        input, projects.length > 1 && field(t('common.project'), project), status, list));
    node.classList.add('finder');
    draw();
    input.focus();
}
