// New steps, with the defaults that suit the place where they are added.

import { DEFAULT, LIMITS, allTexts, languagesOf, newButton, newStep } from './model.js';
import { SECOND_LANGUAGE, templateText } from './templates.js';

/** The usual type of a step, by the property that leads to it. */
const USUAL_TYPES = { next: 'handover', whenClosed: 'end' };

/** The ID is random, because the report would count a reused one with the deleted step. */
function append(menu, fields) {
    const id = `s${crypto.getRandomValues(new Uint32Array(1))[0]}`;
    const step = newStep({ id, allowBack: true, ...fields });
    menu.steps.push(step);
    return step;
}

/** A button to the menu's general handover. A menu without a handover gets one. */
function personButton(menu) {
    const handovers = menu.steps.filter(({ type }) => type === 'handover');
    const buttons = menu.steps.flatMap((step) => (step.type === 'buttons' ? step.buttons : []));
    const usesOf = (step) => buttons.filter((each) => each.step === step && each.url === null);
    const isBilingual = languagesOf(allTexts(menu)).includes(SECOND_LANGUAGE);
    const label = templateText('personLabel', isBilingual);
    const [usual] = handovers.sort((a, b) => usesOf(b).length - usesOf(a).length
        || Boolean(a.poolId) - Boolean(b.poolId));
    if (!usual && menu.steps.length >= LIMITS.steps) return null;
    const step = usual ?? append(menu,
        { type: 'handover', name: label[DEFAULT], text: templateText('person', isBilingual) });
    return { ...newButton({ label: usesOf(step).at(-1)?.label ?? label }), step };
}

/**
 * Appends a step. It is an answer that offers a person, unless `way`, the property that leads to
 * it, suggests another type. `label` is that of the button which leads to it, and names it.
 */
export function addStep(menu, way, label) {
    const step = append(menu, { type: USUAL_TYPES[way] ?? 'buttons', name: label?.[DEFAULT] });
    const person = step.type === 'buttons' && personButton(menu);
    if (person) step.buttons.push(person);
    return step;
}
