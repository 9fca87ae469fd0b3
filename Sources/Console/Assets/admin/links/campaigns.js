// The links of ad campaigns: those in an imported file, and those that a project remembers.

import { post } from '../../lib/api.js';
import { field, formDialog, select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { table } from '../page.js';

await loadTexts('spend');

/** @param {API.Link[]} links */
export const linkOptions = (links) => links.map((each) => [each.id, labelled(each)]);

/**
 * The campaigns of a file.
 * @param {API.Link[]} links
 * @param {() => void} changed
 */
export function campaignChooser(links, changed) {
    /** @type {Map<string, string>} By first line, because names would make the URL too long. */
    const chosen = new Map();
    const node = h('div.import-steps.import-columns');
    let drawn = '';

    /** @param {API.ImportCampaign} campaign */
    function row({ name, line, link = '' }) {
        const control = select([['', t('spend.campaigns.skip')], ...linkOptions(links)], link, {
            'aria-label': t('spend.campaigns.linkOf', { name }),
            onchange: () => {
                chosen.set(`#${line}`, control.value);
                changed();
            },
        });
        return [h('bdi', name), control];
    }

    /** @param {API.ImportCampaign[]} campaigns */
    function show(campaigns) {
        const listed = JSON.stringify(campaigns, ['name', 'line']);
        if (listed === drawn) return;
        drawn = listed;
        node.replaceChildren();
        if (!campaigns.length) return;
        node.append(h('h3', t('spend.campaigns.title')), h('p.hint', t('spend.campaigns.hint')),
            table(t('spend.campaigns.title'), [t('spend.campaigns.name'), t('spend.link')],
                campaigns.map(row), []));
    }

    /** With other columns, a line can name another campaign. */
    function forget() {
        chosen.clear();
        drawn = '';
    }

    return { node, show, forget, query: () => JSON.stringify(Object.fromEntries(chosen)) };
}

/**
 * The campaigns that a project remembers.
 * @param {string} path
 * @param {API.Campaign[]} campaigns
 * @param {API.Link[]} links
 * @param {() => void} changed
 */
export function rememberedCampaigns(path, campaigns, links, changed) {
    /** @param {API.Campaign} campaign */
    function edit({ name, link }) {
        const control = select([...linkOptions(links), ['', t('spend.campaigns.forget')]], link);
        formDialog(t('spend.campaigns.editOf', { name }),
            [field(t('spend.link'), control, t('spend.campaigns.editHint'))], {
                verb: t('common.save'),
                submit: async () => {
                    await post(path, { items: [{ name, link: control.value }] });
                    changed();
                },
            });
    }

    const names = new Map(links.map((each) => [each.id, labelled(each)]));
    const title = t('spend.campaigns.remembered');
    return h('section.report-section.spend-campaigns', h('h2', title),
        table(title, [t('spend.campaigns.name'), t('spend.link'), ''], campaigns.map((each) => [
            h('bdi', each.name), names.get(each.link), h('span.rowactions', h('button', {
                type: 'button', 'aria-label': t('spend.campaigns.editOf', { name: each.name }),
                onclick: () => edit(each),
            }, t('common.edit')))]), []));
}
