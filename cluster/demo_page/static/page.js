/** The demo's page: the nodes, the stream of assignments, the links and the consoles. */

import { byID, element, follow, post, setText } from './common.js';

/**
 * @typedef {{ number: number, url: string, state: string, term?: number, applied?: number }} Member
 * @typedef {{ number: number, agent: string, isInTurn: boolean }} Assignment
 * @typedef {{ term: number, leader: ?number, firstNumber: ?number, gapSeconds: ?number }} Election
 * @typedef {object} State
 * @property {Member[]} nodes
 * @property {string} project
 * @property {string} webhook The URL to which Telegram sends the support bot's updates.
 * @property {Record<string, number>} counts
 * @property {{ id: string, name: string }[]} agents
 * @property {Assignment[]} assignments
 * @property {Election[]} elections
 * @property {?{ node: number, seconds: number }} click
 * @property {{ code: string, name: string, hint: string }[]} links
 * @property {{ name: string, login: string, password: string }} account
 */

const FAULTS = ['lost', 'duplicated', 'outOfTurn'];
/** A healthy cluster leaves a message or two at Telegram for a moment. */
const USUALLY_HELD = 2;
/** An election is quicker than a double click, which would kill the new leader too. */
const KILL_PAUSE_MILLISECONDS = 1500;
let killedAt = 0;

/** @param {Member} node */
const isAnswering = (node) => ['leader', 'follower', 'candidate'].includes(node.state);
/** @param {Element} parent */
const buttonsIn = (parent) => [...parent.querySelectorAll('button')];

/** @param {State} state */
function build({ nodes, agents, links, account, project }) {
    for (const { number } of nodes) {
        const template = /** @type {HTMLTemplateElement} */ (byID('node'));
        const row = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
        setText(row.querySelector('strong'), `Node ${number}`);
        row.ariaLabel = `Node ${number}`;
        for (const button of buttonsIn(row)) {
            button.onclick = () => post(`/nodes/${number}/${button.dataset.action}`);
        }
        byID('nodes').append(row);
        byID('consoles').append(element(
            'button', { formAction: `/nodes/${number}/console` }, `Console on node ${number}`));
    }
    byID('agents').append(...agents.map(({ name }) => element('th', { scope: 'col' }, name)));
    byID('links').append(...links.map(({ name, hint }) => element(
        'li', {}, element('a', { target: 'telegram' }, name), ' ', element('small', {}, hint))));
    byID('records').setAttribute('value', `admin/assignments?project=${project}`);
    setText(byID('account'), `You are ${account.name}, an administrator. `
        + `The login is “${account.login}”, and the password “${account.password}”.`);
}

/** @param {Member[]} nodes */
function showNodes(nodes) {
    nodes.forEach((node, place) => {
        const row = byID('nodes').children[place];
        row.className = node.state;
        setText(row.querySelector('.state'), node.state);
        setText(row.querySelector('small'),
            isAnswering(node) ? `term ${node.term}, log index ${node.applied}` : '');
        const [kill, freeze] = buttonsIn(row);
        kill.disabled = node.state === 'down';
        freeze.disabled = node.state === 'down';
        freeze.dataset.action = node.state === 'frozen' ? 'resume' : 'freeze';
        setText(freeze, node.state === 'frozen' ? 'Resume' : 'Freeze');
        buttonsIn(byID('consoles'))[place].disabled = !isAnswering(node);
    });
    const leader = nodes.find((node) => node.state === 'leader');
    const killLeader = /** @type {HTMLButtonElement} */ (byID('kill-leader'));
    killLeader.disabled = !leader || Date.now() < killedAt + KILL_PAUSE_MILLISECONDS;
    killLeader.onclick = () => {
        killedAt = Date.now();
        killLeader.disabled = true;
        post(`/nodes/${leader?.number}/kill`);
    };
}

/**
 * Points the magic links and the console's pages at a node that responds.
 * @param {State} state
 */
function showLinks({ nodes, links }) {
    const node = nodes.find(isAnswering);
    byID('links').querySelectorAll('a').forEach((link, place) => {
        if (node) link.href = `${node.url}/${links[place].code}`;
        else link.removeAttribute('href');
    });
    for (const button of buttonsIn(byID('pages'))) {
        button.formAction = `/nodes/${node?.number}/console`;
        button.disabled = !node;
    }
}

/** @param {Election} election */
function electionText({ term, leader, gapSeconds }) {
    const gap = gapSeconds === null ? '' : `, gap ${gapSeconds.toFixed(2)} s`;
    return `${leader ? `Node ${leader}` : 'A leader'} elected in term ${term}${gap}`;
}

/** @param {State} state */
function showStatus({ nodes, counts, click, elections, webhook }) {
    for (const id of ['sent', 'acknowledged', ...FAULTS]) setText(byID(id), `${counts[id]}`);
    for (const id of FAULTS) byID(id).className = counts[id] ? 'bad' : 'good';
    const up = nodes.filter(isAnswering).length;
    const hasQuorum = 2 * up > nodes.length;
    setText(byID('quorum'), `${up} of ${nodes.length} nodes ${up === 1 ? 'is' : 'are'} up. `
        + (hasQuorum ? 'The cluster has a quorum.' : 'Without a quorum, nothing is assigned.'));
    byID('quorum').className = hasQuorum ? '' : 'warning';
    const isHolding = counts.held > USUALLY_HELD;
    setText(byID('telegram'), isHolding
        ? `Telegram is holding ${counts.held} updates until the cluster can store them.`
        : 'The stream’s updates arrive at once.');
    byID('telegram').className = isHolding ? 'warning' : '';
    const failed = nodes.find((node) => !isAnswering(node) && webhook.startsWith(`${node.url}/`));
    byID('webhook').hidden = !failed || !hasQuorum;
    setText(byID('webhook'), `The support bot’s webhook is on node ${failed?.number}. Telegram `
        + 'holds its messages for about ten seconds, until the cluster moves it.');
    setText(byID('click'), click
        ? `Magic links ${hasQuorum ? '' : 'still '}redirect: node ${click.node} took `
            + `${Math.ceil(click.seconds * 1000)} ms.`
        : up ? 'Checking the magic links…' : 'No node is up to redirect magic links.');
    const last = elections.at(-1);
    setText(byID('last-election'), last ? `Last election: ${electionText(last)}.` : '');
}

/**
 * Shows each turn of the rotation as a row, with a column for each agent.
 * @param {State} state
 */
function showAssignments({ agents, assignments, elections }) {
    /** @type {HTMLElement[]} */
    const rows = [];
    let lastColumn = agents.length;
    for (const { number, agent, isInTurn } of assignments) {
        for (const election of elections.filter((each) => each.firstNumber === number)) {
            rows.push(element('tr', { className: 'election' },
                element('td', { colSpan: agents.length }, electionText(election))));
            lastColumn = agents.length;
        }
        const column = agents.findIndex((each) => each.id === agent);
        if (column < 0) continue;
        if (column <= lastColumn) {
            rows.push(element('tr', {}, ...agents.map(() => element('td', {}))));
        }
        rows[rows.length - 1].children[column].append(element(
            'span', { className: isInTurn ? `agent-${column}` : 'out-of-turn' },
            isInTurn ? `#${number}` : `#${number} out of turn`));
        lastColumn = column;
    }
    byID('assignments').replaceChildren(...rows.reverse());
}

follow('/state', 150, (/** @type {State} */ state) => {
    if (!byID('nodes').children.length) build(state);
    showNodes(state.nodes);
    showLinks(state);
    showStatus(state);
    showAssignments(state);
});
