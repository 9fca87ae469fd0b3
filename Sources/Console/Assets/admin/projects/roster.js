// The editor of a project's ordered member list.

import { empty, pill } from '../page.js';
import { face, h, icon, iconButton, set, setText } from '../../lib/dom.js';
import { t } from '../../lib/i18n.js';
import { digits } from '../../lib/typed.js';
import { agentTags } from '../agenttags.js';
import { announceEdit, line } from './controls.js';
import { facts } from './form.js';
import { reorderable, step } from './reorder.js';

const PERMISSIONS = ['reply', 'transfer', 'view', 'manage', 'broadcast'];
const MAX_TAGS = 64;
const WEIGHT = { usual: 100, max: 1000 };

/** A member's tags as two fields. `countError` checks the number of tags in the whole project. */
function tagFields(name, tags, countError) {
    const named = (label) => t('projects.team.fieldOf', { name, label });
    const { input, languages, value } = agentTags(
        tags, (current) => current !== tags && countError(), named);
    set(input, { 'aria-label': named(t('projects.team.skills')) });
    return {
        node: h('div.ps-membertags', languages, h('label', t('projects.team.skills'), input)),
        value,
    };
}

/** A member's weight in the mode Fair share. */
function weightField(name, weight = WEIGHT.usual) {
    const label = t('projects.team.weight');
    const read = (text) => Number(digits(text));
    const { input } = line(weight, (text) => !(read(text) >= 1 && read(text) <= WEIGHT.max)
        && t('projects.error.weight', { max: WEIGHT.max }),
    { inputmode: 'numeric', 'aria-label': t('projects.team.fieldOf', { name, label }) });
    return { node: h('label.check.ps-weight', label, input), value: () => read(input.value) };
}

function memberRow(member, account, { moved, removed, countError }, hasWeights) {
    const { name } = account;
    const box = (key, isChecked) => {
        const label = t(`projects.permission.${key}`);
        const input = h('input', {
            type: 'checkbox', checked: isChecked,
            'aria-label': t('projects.team.fieldOf', { name, label }),
        });
        return { key, input, node: h('label.check', input, label) };
    };
    const boxes = PERMISSIONS.map((key) => box(key, member.permissions.includes(key)));
    const scope = box('inScope', member.inScope);
    const tags = tagFields(name, member.tags, countError);
    const weight = hasWeights ? weightField(name, member.weight) : null;
    const handle = iconButton('list', t('projects.team.reorder', { name }));
    handle.classList.add('ps-handle');
    const move = (direction) => () => step(node, direction) && moved(node, name);
    const up = iconButton('up', t('projects.team.up', { name }), move(-1));
    const down = iconButton('lower', t('projects.team.down', { name }), move(1));
    const place = h('span.ps-place');
    const note = pill('', 'warn');
    const node = h('li',
        h('div.ps-member', handle, place, face(name, account.id),
            h('div.ps-name', h('span.title', name), note), up, down,
            iconButton('close', t('projects.team.remove', { name }), () => removed(node))),
        h('div.ps-boxes', boxes.map((each) => each.node), scope.node, weight?.node), tags.node);
    reorderable(node, handle, () => moved(node, name));
    const value = () => ({
        agent: account.id, inScope: scope.input.checked, tags: tags.value(),
        permissions: boxes.filter(({ input }) => input.checked).map(({ key }) => key),
        weight: weight?.value(),
    });
    const show = ({ number, isLast, isScoped, remark }) => {
        setText(place, String(number));
        setText(note, remark ? t(`projects.remark.${remark}`) : '');
        note.hidden = !remark;
        scope.node.hidden = !isScoped && scope.input.checked === member.inScope;
        set(up, { 'aria-disabled': String(number === 1) });
        set(down, { 'aria-disabled': String(isLast) });
    };
    return { node, value, show };
}

/**
 * Returns { node, value(), update(scope, seats) }. `accounts` maps IDs to all accounts. Without
 * `hasWeights`, the value has no weights, so that the server keeps the stored ones.
 */
export function roster(members, accounts, hasWeights) {
    const rows = new WeakMap();
    const list = h('ol.ps-roster', { 'aria-label': t('projects.team.members') });
    const none = empty(t('projects.team.none'), t('projects.team.noneText'));
    const status = h('p.unseen', { role: 'status' });
    const adder = h('select', { 'aria-label': t('projects.team.account') });
    const add = h('button', {
        type: 'button',
        onclick: () => {
            append({ permissions: ['reply', 'transfer'], inScope: true, tags: [] }, adder.value);
            offerOthers();
            announceEdit(list);
            if (add.disabled) list.lastElementChild.querySelector('input').focus();
        },
    }, icon('plus'), t('projects.team.add'));
    const all = () => [...list.children].map((node) => rows.get(node));
    const value = () => all().map((row) => row.value());
    const events = {
        moved(node, name) {
            const place = [...list.children].indexOf(node) + 1;
            status.textContent = t('projects.team.moved', { name, place });
            announceEdit(list);
        },
        removed(node) {
            node.remove();
            offerOthers();
            adder.focus({ preventScroll: true });
            announceEdit(list);
        },
        countError: () => new Set(value().flatMap((each) => each.tags)).size > MAX_TAGS
            && t('projects.error.tagCount', { max: MAX_TAGS }),
    };

    function append(member, id) {
        const row = memberRow(member, accounts.get(id), events, hasWeights);
        rows.set(row.node, row);
        list.append(row.node);
    }

    function offerOthers() {
        const taken = new Set(value().map((each) => each.agent));
        const others = [...accounts.values()].filter(({ id, isActive }) => isActive
            && !taken.has(id));
        adder.replaceChildren(...others.map(({ id, name }) => h('option', { value: id }, name)));
        adder.hidden = !others.length;
        add.disabled = !others.length;
        none.hidden = taken.size > 0;
    }

    function update(scope, seats) {
        const isScoped = scope === 'specifiedAgents';
        let seated = 0;
        const remarkOn = ({ agent, permissions, inScope }) => {
            if (!accounts.get(agent).isActive) return 'deactivated';
            if (!permissions.includes('reply')) return 'cannotReply';
            seated += 1;
            if (seats > 0 && seated > seats) return 'overSeat';
            return isScoped && !inScope ? 'notInScope' : null;
        };
        all().forEach((row, at, { length }) => {
            const remark = remarkOn(row.value());
            row.show({ number: at + 1, isLast: at === length - 1, isScoped, remark });
        });
    }

    for (const member of members) append(member, member.agent.id);
    offerOthers();
    const help = h('details.ps-help', h('summary', t('projects.team.help')),
        facts([
            ...[...PERMISSIONS, 'inScope']
                .map((key) => [t(`projects.permission.${key}`), t(`projects.allows.${key}`)]),
            [t('projects.team.languages'), t('projects.team.languagesText')],
            [t('projects.team.skills'), t('projects.team.skillsText')],
            [t('projects.team.weight'), hasWeights && t('projects.team.weightText')],
        ]));
    return {
        node: h('div.ps-list', help, list, none, status, h('div.ps-inline', adder, add)),
        value, update,
    };
}
