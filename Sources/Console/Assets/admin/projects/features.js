// The Features tab: what each optional feature does, and the switch that lists its pages.

import { get, put } from '../../lib/api.js';
import { h, set, setText } from '../../lib/dom.js';
import { loadTexts, parts, t } from '../../lib/i18n.js';
import { alertOf } from '../../lib/notice.js';
import { readMe } from '../../state/load.js';
import { listsFeature, may, project as projectOf, state, watch } from '../../state/store.js';
import { section } from './form.js';
import { FEATURE_TABS, tabAddress } from './layout.js';

await loadTexts('features');

/** Where a feature's work starts, as [address, name]. */
function linksOf(feature, id) {
    const page = (path, key) => [`#/admin/${path}?project=${id}`, t(key)];
    const pages = {
        customers: [page('customers', 'nav.page.customers'),
            page('customers/import', 'features.task.import')],
        broadcasts: [page('broadcasts', 'nav.page.broadcasts')],
        revenue: [page('links/spend', 'features.adSpend')],
    };
    return [...pages[feature] ?? [],
        ...FEATURE_TABS[feature].map((tab) => [tabAddress(id, tab), t(`projects.tab.${tab}`)])];
}

/** Changes one switch in the stored list, which another manager may have changed meanwhile. */
async function save(id, feature, isOn) {
    const { data } = await get(`/projects/${id}`);
    const others = data.features.filter((each) => each !== feature);
    await put(`/projects/${id}`, { features: isOn ? [...others, feature] : others }, data.etag);
    await readMe();
}

/** Why a feature cannot be turned off; empty if it can. */
function reasonToStay({ visibleFeatures }, feature) {
    if (visibleFeatures?.inUse.includes(feature)) return t(`features.inUse.${feature}`);
    return visibleFeatures?.permitted.includes(feature) ? t('features.permitted') : '';
}

/** Returns { node, draw }. `change(isOn)` saves the switch and never rejects. */
function featureRow(feature, id, change) {
    let saving = 0;
    const name = `feature-${feature}`;
    const input = h('input', {
        type: 'checkbox', id: name, 'aria-describedby': `${name}-text ${name}-reason`,
        onchange: async () => {
            saving += 1;
            await change(input.checked);
            saving -= 1;
            draw();
        },
    });
    const reason = h('p.hint', { id: `${name}-reason` });
    const links = h('p.ps-featurelinks',
        linksOf(feature, id).map(([href, text]) => h('a', { href }, text)));
    const permission = feature === 'broadcasts' && h('p', parts('features.needsPermission',
        { team: h('a', { href: tabAddress(id, 'team') }, t('projects.tab.team')) }));
    const node = h('div.ps-setting',
        h('div', h('label', { htmlFor: name }, t(`features.name.${feature}`)),
            h('p.hint', { id: `${name}-text` }, t(`features.text.${feature}`)),
            reason, links, permission),
        h('div.ps-control', input));

    function draw() {
        if (!state.me) return;
        const project = projectOf(id);
        const [isListed, why] = [listsFeature(project, feature), reasonToStay(project, feature)];
        if (!saving) {
            set(input, { checked: isListed, disabled: Boolean(why) });
        }
        setText(reason, why);
        const isAllowed = !permission || state.me.agent.isAdmin || may(id, 'broadcast');
        links.hidden = !isListed || !isAllowed;
        if (permission) permission.hidden = !isListed || isAllowed;
    }

    return { node, draw };
}

export function featuresTab({ project: { id }, signal }) {
    let saves = Promise.resolve();
    const rows = Object.keys(FEATURE_TABS).map((feature) => featureRow(feature, id, (isOn) => {
        saves = saves.then(() => save(id, feature, isOn))
            .catch((problem) => alertOf(problem, t('features.notSaved')));
        return saves;
    }));

    function draw() {
        if (!state.me) return;
        for (const row of rows) row.draw();
    }

    signal.addEventListener('abort', watch(draw));
    draw();
    return section(t('projects.tab.features'), t('features.intro'),
        rows.map(({ node }) => node));
}
