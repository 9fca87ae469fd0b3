// The cluster: a diagram of its nodes, recent elections and leadership transfer.

import { call, post } from '../lib/api.js';
import { formDialog } from '../lib/dialog.js';
import { h, icon, loadStyles, set } from '../lib/dom.js';
import { calendarDate, duration, full, number } from '../lib/format.js';
import { has, loadTexts, parts, t } from '../lib/i18n.js';
import { tell } from '../lib/notice.js';
import { drawEach } from '../lib/placeholder.js';
import { earliestExpiry, expiryWarning, hasExpired } from './certificates.js';
import { pageHead, pill, table, tiles } from './page.js';
import { refreshing, updateChildren, updateRows } from './refresh.js';

await Promise.all([loadStyles('/assets/admin/cluster.css'), loadTexts('cluster')]);

/** A node reports itself as catching up beyond this many entries. */
const HIGH_LAG = 1000;
/** A node logs a warning beyond this clock offset, in milliseconds. */
const HIGH_SKEW = 5000;
/** Without a response in this many milliseconds, as from a frozen node, the health is unknown. */
const TIMEOUT = 4000;

const nodeName = (node) => t('cluster.node', { node: String(node) });

/** Shows the cluster and keeps it current; returns the function that stops it. */
export function openCluster(page) {
    const summary = h('p.clusterhealth', { role: 'status' });
    const certificates = h('div.clustercertificates', { role: 'status' });
    const backups = h('div.clusterbackups', { role: 'status' });
    const figures = tiles([]);
    const leader = h('ul.clusterleader');
    const vacant = h('p.clusternode.clustervacant', t('cluster.noLeader'));
    const followers = h('ul.clusterfollowers');
    const elections = h('div');
    const content = h('div.clusterview', summary, certificates, backups, figures,
        h('section.card', h('h2', t('cluster.nodes')),
            h('div.clusterdiagram', h('div.clusterroot', leader, vacant), followers)),
        h('div.clusterelections', h('h2', t('cluster.elections')),
            h('p.hint', t('cluster.electionsHint')), elections));
    let shownElections = null;
    let latest = null;

    /** With `isStale`, the overview is the last one known, and the present state is unknown. */
    function show(cluster) {
        latest = cluster;
        content.classList.toggle('isstale', Boolean(cluster.isStale));
        const [tone, text] = health(cluster);
        set(summary, { 'data-tone': tone });
        updateChildren(summary, icon(tone === 'good' ? 'check' : 'warn'), text);
        showExpiry(certificates, earliestExpiry(cluster));
        showBackup(backups, cluster.backup);
        updateChildren(figures, ...tiles(keyFigures(cluster)).children);
        for (const [list, leads] of [[leader, true], [followers, false]]) {
            const nodes = cluster.nodes.filter(({ role }) => (role === 'leader') === leads);
            updateRows(list, nodes.map((member) => ({ member, cluster })),
                ({ member }) => member.node, () => nodeCard(live.now));
            list.hidden = !nodes.length;
        }
        vacant.hidden = !leader.hidden;
        if (shownElections === JSON.stringify(cluster.elections)) return;
        shownElections = JSON.stringify(cluster.elections);
        elections.replaceChildren(table(t('cluster.elections'),
            [t('cluster.time'), t('cluster.elected'), { name: t('cluster.term'), isNumeric: true }],
            drawEach(cluster.elections, (each) =>
                [full(each.at), nodeName(each.leader), number(each.term)]),
            [t('cluster.noElections'), t('cluster.noElectionsHint')]));
    }

    const load = async () => (
        await call('GET', '/cluster/overview', null, { timeout: TIMEOUT })).data;
    const live = refreshing(content, load, show, () => show({ ...latest, isStale: true }));
    page.replaceChildren(pageHead(t('nav.page.cluster'), t('cluster.intro')), live.node);
    return live.stop;
}

function showExpiry(node, expiry) {
    node.hidden = !expiry;
    if (!expiry) return;
    set(node, { 'data-tone': hasExpired(expiry) ? 'bad' : 'warn' });
    updateChildren(node, icon('warn'),
        h('div', h('p', expiryWarning(expiry)), h('p', t('cluster.certificateHint'))));
}

/** `backup` is absent in a rehearsal. */
function showBackup(node, backup) {
    const isLate = ['overdue', 'unknown', 'unscheduled'].includes(backup?.state);
    const stoppedAt = backup?.offSiteStoppedAt;
    node.hidden = !isLate && !stoppedAt;
    if (node.hidden) return;
    set(node, { 'data-tone': 'warn' });
    updateChildren(node, icon('warn'), h('div',
        isLate && h('p', t(`cluster.backup.${backup.state}`)),
        isLate && backup.newestAt
            && h('p', t('cluster.backupNewest', { time: full(backup.newestAt) })),
        stoppedAt && h('p', t('cluster.offSiteStopped', { time: full(stoppedAt) }))));
}

/** How many more voters can fail before the quorum is lost; negative if it is lost. */
function spareVoters({ nodes }) {
    const voters = nodes.filter(({ role }) => role !== 'learner');
    const working = voters.filter((each) => each.isReachable && each.fault !== 'disk');
    return working.length - Math.floor(voters.length / 2) - 1;
}

const isSkewed = (member) => Math.abs(member.clockSkewMilliseconds) > HIGH_SKEW;
const needsAttention = (member) => member.isReady === false || member.lag > HIGH_LAG
    || ['low', 'full'].includes(member.disk) || isSkewed(member) || member.certificateExpiresAt;

/** A node still names a failed leader, or leads without a majority, until an election timeout. */
function hasLeader({ node, leader, nodes }) {
    const voters = nodes.filter(({ role }) => role !== 'learner');
    const reachable = voters.filter((each) => each.isReachable);
    if (leader === node) return reachable.length > voters.length / 2;
    return leader !== null && !nodes.some((each) => each.node === leader && !each.isReachable);
}

function health(cluster) {
    if (cluster.isStale) return ['warn', t('cluster.stale')];
    const down = cluster.nodes.filter((each) => !each.isReachable).length;
    const troubled = cluster.nodes.filter(needsAttention).length;
    if (!hasLeader(cluster)) {
        return ['bad', t(spareVoters(cluster) < 0 ? 'cluster.noQuorum' : 'cluster.electing')];
    }
    if (down) return ['warn', t('cluster.down', { count: down })];
    if (troubled) return ['warn', t('cluster.troubled', { count: troubled })];
    return ['good', t(cluster.nodes.length > 1 ? 'cluster.healthy' : 'cluster.single')];
}

function keyFigures(cluster) {
    const { nodes, level, levelRisesAt } = cluster;
    const count = nodes.filter((each) => each.isReachable).length;
    const supported = Math.min(...nodes.map((each) => each.newestLevel ?? 0));
    const isUpgrading = nodes.some((each) => each.newestLevel > level);
    const spare = Math.max(0, spareVoters(cluster));
    const ifCurrent = (text) => (cluster.isStale ? t('cluster.unknown') : text);
    return [
        [t('common.name'), cluster.cluster],
        [t('cluster.reachable'), ifCurrent(t('cluster.ofTotal', { count, total: nodes.length }))],
        [t('cluster.tolerance'), ifCurrent(t('cluster.spare', { count: spare }))],
        [t('cluster.level'), number(level),
            levelRisesAt ? t('cluster.levelRises', { level: supported, time: full(levelRisesAt) })
                : isUpgrading && t('cluster.levelWaits')],
    ];
}

function nodeCard(reload) {
    let id = null;
    const details = h('div');
    const button = h('button', { type: 'button', onclick: () => transfer(id, reload) },
        icon('transfer'), t('cluster.makeLeader'));
    const node = h('li', h('div.clusternode', details, button));

    function update({ member, cluster }) {
        id = member.node;
        node.classList.toggle('isdown', !member.isReachable);
        updateChildren(details,
            h('div.clustertitle', icon('cluster'), h('h3', nodeName(id)),
                statusPill(member, cluster),
                id === cluster.node && h('span.hint', t('cluster.thisNode'))),
            unreadyReason(member),
            h('dl', facts(member, cluster)
                .map(([name, value]) => h('div', h('dt', name), h('dd', value)))));
        button.hidden = member.role !== 'follower' || !member.isReachable || !hasLeader(cluster)
            || Boolean(member.fault || cluster.isStale);
        set(button, { 'aria-label': t('cluster.makeLeaderNamed', { name: nodeName(id) }) });
    }

    return { node, update };
}

function statusPill({ role, isReachable, isReady }, cluster) {
    const status = t(isReachable ? `cluster.role.${role}` : 'cluster.unreachable');
    if (cluster.isStale) return pill(t('cluster.lastKnown', { status }));
    if (!isReachable) return pill(status, 'bad');
    return [pill(status, role === 'leader' && hasLeader(cluster) ? 'good' : 'plain'),
        isReady === false && pill(t('cluster.notReady'), 'warn')];
}

function unreadyReason({ isReachable, fault, reason }) {
    if (!isReachable || !reason) return null;
    const key = `cluster.fault.${fault}`;
    return h('p.clusterreason', has(key) ? t(key)
        : parts('cluster.reason', { reason: h('span', { lang: 'en' }, reason) }));
}

function facts(member, { nodes, isStale }) {
    const { version, peer, newestLevel, clockSkewMilliseconds: skew } = member;
    const isOlder = newestLevel && nodes.some((each) => each.newestLevel > newestLevel);
    const offset = { time: duration(Math.abs(skew) / 1000) };
    return [
        [t('cluster.lag'), isStale ? t('cluster.unknown') : lagText(member)],
        [t('cluster.disk'), diskText(member, member.isReachable && !isStale)],
        [t('cluster.version'), [version ?? t('cluster.unknown'), ' ',
            Boolean(isOlder) && pill(t('cluster.older'), 'warn')]],
        peer && [t('cluster.address'), peer],
        member.certificateExpiresAt && [t('cluster.certificate'), certificateText(member)],
        isSkewed(member) && [t('cluster.clock'),
            pill(t(skew > 0 ? 'cluster.clockAhead' : 'cluster.clockBehind', offset), 'warn')],
    ].filter(Boolean);
}

function certificateText({ certificateExpiresAt: expiry }) {
    const date = calendarDate(expiry);
    return hasExpired(expiry) ? pill(t('cluster.certificateExpired', { date }), 'bad')
        : pill(t('cluster.certificateExpires', { date }), 'warn');
}

function lagText({ lag, isReachable }) {
    if (lag === null || (!isReachable && !lag)) return t('cluster.unknown');
    if (lag === 0) return t('cluster.caughtUp');
    const text = t('cluster.entries', { count: lag });
    return lag > HIGH_LAG ? pill(text, 'warn') : text;
}

/** An old warning stays, because it may explain why the node failed. */
function diskText({ disk, diskFreeBytes: bytes }, isCurrent) {
    if (!disk || (disk === 'ok' && !isCurrent)) return t('cluster.unknown');
    const state = t(`cluster.diskState.${disk}`);
    if (bytes === null) return state;
    const size = bytes < 2 ** 30 ? `${number(Math.round(bytes / 2 ** 20))} MiB`
        : `${number(bytes / 2 ** 30)} GiB`;
    return [t('cluster.free', { size }), ' ',
        disk !== 'ok' && pill(state, disk === 'full' ? 'bad' : 'warn')];
}

function transfer(to, reload) {
    const name = nodeName(to);
    formDialog(t('cluster.transferTitle', { name }), h('p', t('cluster.transferText')), {
        verb: t('cluster.transfer'),
        submit: async ({ said }) => {
            try {
                await post('/cluster/transfer', { to });
            } catch (problem) {
                if (problem.code !== 'wrong_state') throw problem;
                said.textContent = t('cluster.refused', { name });
                return false;
            }
            tell(t('cluster.transferred', { name }));
            reload();
            return true;
        },
    });
}
