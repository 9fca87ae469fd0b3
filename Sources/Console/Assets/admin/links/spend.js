// What a project's links cost on each day.

import { get, post } from '../../lib/api.js';
import { ask, field, formDialog, select } from '../../lib/dialog.js';
import { h, icon } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { moneyText, readAmount } from '../../lib/money.js';
import { alertOf, tell, trouble } from '../../lib/notice.js';
import { listAll } from '../agents/accounts.js';
import { periodName } from '../charts/periods.js';
import { loadMoreButton, managedProjects, projectFilter, table } from '../page.js';
import { noProject, tableSection } from '../reports/view.js';
import { csvAddress, toLocal } from '../zone.js';
import { rememberedCampaigns } from './campaigns.js';
import { currencyField, ratesCard, refuse } from './rates.js';

await loadTexts('spend');

/** The name of a date such as "2026-03-01". */
export const dayName = (day) => periodName(`${day}T00:00`, 'day');

/** The links of a project that can get spend. */
export const linksOf = async (project) => (await listAll('/links', 'all'))
    .filter((each) => each.project === project && each.status !== 'deleted');

/** Fills the page with `head`, the exchange rates and the spend of one project. */
export async function spendPage(page, head) {
    if (!managedProjects().length) {
        page.replaceChildren(...head, noProject());
        return null;
    }
    const project = projectFilter(draw);
    const body = h('div.report-body');
    let turn = 0;
    async function draw() {
        const mine = ++turn;
        const nodes = await content(project.id(), draw)
            .catch((problem) => [trouble(problem, draw)]);
        if (mine === turn) body.replaceChildren(...nodes);
    }
    await draw();
    page.replaceChildren(...head, h('div.filters', project.node), body);
    return null;
}

async function content(project, changed) {
    const [path, ratesPath] = ['spend', 'outcome-types'].map((name) =>
        `/projects/${project}/${name}`);
    const [first, settings, links, campaigns] = await Promise.all([
        get(path), get(ratesPath), linksOf(project), get(`${path}/campaigns`)]);
    const { items } = first.data;
    let { next } = first.data;
    const list = h('div.report-section.spend-list');
    const more = loadMoreButton('button', async () => {
        const { data } = await get(`${path}?cursor=${next}`);
        items.push(...data.items);
        next = data.next;
        fill();
    });
    function fill() {
        list.replaceChildren(table(t('spend.title'),
            [t('spend.day'), t('spend.link'), { name: t('spend.amount'), isNumeric: true }, ''],
            items.map((item) => row(path, item, changed)), [t('spend.none'), t('spend.noneHint')]));
        if (next) list.append(h('div', more));
    }
    fill();
    const fresh = {
        day: toLocal(Date.now()).slice(0, 10),
        currency: items[0]?.currency ?? settings.data.reportingCurrency,
    };
    const button = (name, text, onclick) =>
        h('button', { type: 'button', disabled: !links.length, onclick }, icon(name), text);
    return [
        ratesCard(ratesPath, settings.data, changed),
        tableSection(t('spend.title'), csvAddress(path, []), 'ad-spend.csv',
            h('div.spend-actions',
                button('plus', t('spend.add'), () => edit(path, links, fresh, changed)),
                button('clip', t('spend.import.title'), () => {
                    location.hash = `#/admin/links/spend/import?project=${project}`;
                })),
            list),
        campaigns.data.items.length > 0
            && rememberedCampaigns(`${path}/campaigns`, campaigns.data.items, links, changed),
    ].filter(Boolean);
}

function row(path, item, changed) {
    const { day, link, amount, currency } = item;
    const names = { name: link.name, day: dayName(day) };
    async function remove() {
        const title = t('spend.deleteOf', names);
        if (!await ask(title, t('spend.deleteText'), t('common.delete'))) return;
        await post(path, { items: [{ link: link.id, day, amount: '0', currency }] }).catch(alertOf);
        changed();
    }
    return [names.day, labelled(link), moneyText(amount, currency), h('span.rowactions',
        h('button', {
            type: 'button', 'aria-label': t('spend.editOf', names),
            onclick: () => edit(path, [link], item, changed),
        }, t('common.edit')),
        h('button', { type: 'button', 'aria-label': t('spend.deleteOf', names), onclick: remove },
            t('common.delete')))];
}

/** `item` has an amount only if it is stored. Its link and day are then fixed. */
function edit(path, links, item, changed) {
    const disabled = Boolean(item.amount);
    const link = select(links.map((each) => [each.id, labelled(each)]), links[0].id, { disabled });
    const day = h('input', { type: 'date', required: true, value: item.day, disabled });
    const amount = h('input', { required: true, inputmode: 'decimal', value: item.amount ?? '' });
    const currency = currencyField(t('spend.currency'), item.currency, { required: true });
    formDialog(disabled ? t('spend.edit') : t('spend.add'), [
        field(t('spend.link'), link), field(t('spend.day'), day),
        field(t('spend.amount'), amount, t('spend.amountHint')), currency.node,
    ], {
        verb: t('common.save'),
        submit: async ({ said }) => {
            const entry = {
                link: link.value, day: day.value, currency: currency.code(),
                amount: readAmount(amount.value, currency.code()),
            };
            try {
                await post(path, { items: [entry] });
            } catch (problem) {
                const refusal = {
                    'items[0].day': [day, t('spend.badDay')],
                    'items[0].amount': [amount, t('spend.badAmount')],
                    'items[0].currency': [currency.input, t('spend.badCurrency')],
                }[problem.field];
                if (!refusal) throw problem;
                return refuse(said, ...refusal);
            }
            tell(t('spend.saved'));
            changed();
            return true;
        },
    });
}
