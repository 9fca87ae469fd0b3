/** What the demo's page and its chat share. */

/** @param {string} id */
export const byID = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} tag
 * @param {Record<string, unknown>} properties
 * @param {...(Node | string)} children
 */
export function element(tag, properties, ...children) {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...children);
    return made;
}

/**
 * Changes a text only if it differs, so that a selection stays and a screen reader is not told.
 * @param {Element | null} target
 * @param {string} text
 */
export function setText(target, text) {
    if (target && target.textContent !== text) target.textContent = text;
}

/** @param {string} text */
export function showProblem(text) {
    setText(byID('problem'), text);
    byID('problem').hidden = !text;
}

const STOPPED = 'The demo has stopped. Start it again with make run.';

/**
 * Returns whether the request succeeded, and shows why if it did not.
 * @param {string} path
 * @param {object} [body]
 */
export async function post(path, body = {}) {
    const response = await fetch(path, { method: 'POST', body: JSON.stringify(body) })
        .catch(() => new Response(STOPPED, { status: 503 }));
    showProblem(response.ok ? '' : await response.text());
    return response.ok;
}

/**
 * Passes the JSON at a path to `show`, again and again while the page is visible.
 * @template Value
 * @param {string} path
 * @param {number} milliseconds
 * @param {(value: Value) => void} show
 */
export async function follow(path, milliseconds, show) {
    for (;;) {
        const response = document.hidden ? undefined : await fetch(path).catch(() => null);
        if (response?.ok) {
            if (byID('problem').textContent === STOPPED) showProblem('');
            show(await response.json());
        } else if (response !== undefined) {
            showProblem(response ? await response.text() : STOPPED);
        }
        await new Promise((resolve) => setTimeout(resolve, milliseconds));
    }
}
