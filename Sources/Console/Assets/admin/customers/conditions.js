// The conditions of a customer filter. Each is { title, controls, part(), read() }. `part` names
// its part of the filter. `read` returns { value }, { error }, or nothing while it is incomplete.

import { select } from '../../lib/dialog.js';
import { h } from '../../lib/dom.js';
import { labelled } from '../../lib/format.js';
import { loadTexts, t } from '../../lib/i18n.js';
import { controlText, readValue, valueControl } from '../../lib/profiles.js';
import { digits } from '../../lib/typed.js';
import { languagePicker } from '../languagepicker.js';

await loadTexts('customers');

const MAX_DAYS = 3660;
const COMPARISONS = {
    text: ['contains', 'is', 'isNot'], link: ['contains', 'is', 'isNot'],
    number: ['is', 'isNot', 'atLeast', 'atMost'], date: ['atLeast', 'atMost', 'is', 'isNot'],
    choice: ['is', 'isNot'], boolean: ['is', 'isNot'],
};
const WITHOUT_VALUE = ['isSet', 'isNotSet'];

function named(control, name, title) {
    control.setAttribute('aria-label', t(`customers.part.${name}`, { title }));
    return control;
}

/** A choice that also shows a value which is no longer on offer, and reports it as an error. */
function picker(options, value, goneName = value) {
    const isGone = value !== '' && !options.some(([key]) => key === value);
    const control = select(
        [['', t('customers.choose')], ...options, ...(isGone ? [[value, goneName]] : [])], value);
    const read = () => (isGone && control.value === value
        ? { error: t('customers.error.gone', { name: goneName }) }
        : control.value && { value: control.value });
    return { control, read };
}

/** `list` is the part of the filter: `tags` or `withoutTags`. */
export function tagCondition({ tags }, list = 'tags', name = '') {
    const title = t('customers.tag');
    const op = select(
        [['tags', t('customers.op.is')], ['withoutTags', t('customers.op.isNot')]], list);
    const { control, read } = picker(tags.map((tag) => [tag.name, tag.name]), name);
    return {
        title, controls: [named(op, 'op', title), named(control, 'value', title)], read,
        part: () => op.value,
    };
}

function fieldValue(field, value) {
    if (field.type === 'choice') {
        return picker(field.choices.map((each) => [each, each]), controlText(value));
    }
    const control = valueControl(field,
        t(field.type === 'boolean' ? 'customers.choose' : 'customers.enterValue'));
    control.value = controlText(value);
    return {
        control,
        read: (op) => {
            const result = readValue(op === 'contains' ? { type: 'text' } : field, control);
            return result.value === null ? null : result;
        },
    };
}

/** The JSON type of each field type's values, where that is not a string. */
const JSON_TYPES = { number: 'number', boolean: 'boolean' };

export function fieldCondition({ fields }, { key, op: chosen, value }) {
    const field = fields.find((each) => each.key === key);
    const ops = [...COMPARISONS[field?.type] ?? [], ...WITHOUT_VALUE];
    const fits = value === undefined || (typeof value === (JSON_TYPES[field?.type] ?? 'string')
        && (field?.type !== 'date' || /^\d{4}-\d\d-\d\d$/.test(value)));
    if (!field || !fits || !ops.includes(chosen ?? ops[0])) {
        return {
            title: field?.label ?? key, controls: [], part: () => 'fields',
            read: () => ({ error: t('customers.error.field', { name: field?.label ?? key }) }),
        };
    }
    const title = field.label;
    const opName = (op) => (field.type === 'date' && op.startsWith('at')
        ? t(`customers.dateOp.${op}`) : t(`customers.op.${op}`));
    const op = select(ops.map((each) => [each, opName(each)]), chosen ?? ops[0]);
    const { control, read } = fieldValue(field, value);
    const show = () => { control.hidden = WITHOUT_VALUE.includes(op.value); };
    op.addEventListener('input', show);
    show();
    return {
        title, controls: [named(op, 'op', title), named(control, 'value', title)],
        part: () => 'fields',
        read: () => {
            const result = control.hidden ? {} : read(op.value);
            if (!result || result.error) return result;
            return { value: { key, op: op.value, ...result } };
        },
    };
}

export function languageCondition(code = '') {
    const title = t('panel.language');
    const control = languagePicker(code);
    return {
        title, controls: [named(control, 'value', title)], part: () => 'language',
        read: () => control.value && { value: control.value },
    };
}

export function linkCondition(links, id = '') {
    const title = t('customers.link');
    const { control, read } = picker(links.map((link) => [link.id, labelled(link)]), id,
        t('customers.linkNumber', { id }));
    return { title, controls: [named(control, 'value', title)], read, part: () => 'link' };
}

/** An agent who has left is no error, because customers can still have one. */
export function dedicatedAgentCondition(agents, id = '') {
    const title = t('common.dedicatedAgent');
    const options = [['none', t('common.noDedicatedAgent')],
        ...agents.map((agent) => [agent.id, labelled(agent)])];
    if (id && !options.some(([key]) => key === id)) {
        options.push([id, t('customers.agentNumber', { id })]);
    }
    const { control, read } = picker(options, id);
    return {
        title, controls: [named(control, 'value', title)], read, part: () => 'dedicatedAgent',
    };
}

/** Matches any of the checked types. A type that is no longer on offer is an error. */
export function outcomeCondition(types, keys = []) {
    const title = t('customers.outcome');
    const gone = keys.filter((key) => !types.some((type) => type.key === key));
    const offered = [...types, ...gone.map((key) => ({ key, name: key }))];
    const boxes = offered.map(({ key }) =>
        h('input', { type: 'checkbox', value: key, checked: keys.includes(key) }));
    const group = h('div.customers-outcomes', { role: 'group', 'aria-label': title },
        offered.map(({ name }, place) => h('label.check', boxes[place], h('bdi', name))));
    return {
        title, controls: [group], part: () => 'outcomes',
        read: () => {
            const value = boxes.filter((box) => box.checked).map((box) => box.value);
            const name = value.find((key) => gone.includes(key));
            if (name) return { error: t('customers.error.gone', { name }) };
            return value.length > 0 && { value };
        },
    };
}

/** `part` is `activeWithinDays` or `inactiveForDays`. */
export function activityCondition(part, days = 30) {
    const title = t(`customers.activity.${part}`);
    const input = h('input.customers-days', { value: days, inputmode: 'numeric' });
    return {
        title, part: () => part,
        controls: [named(input, 'days', title),
            h('span', t(part === 'inactiveForDays' ? 'customers.daysOrNever' : 'customers.days'))],
        read: () => {
            const value = Number(digits(input.value));
            return input.value.trim() && (value >= 1 && value <= MAX_DAYS
                ? { value } : { error: t('customers.error.days', { max: MAX_DAYS }) });
        },
    };
}
