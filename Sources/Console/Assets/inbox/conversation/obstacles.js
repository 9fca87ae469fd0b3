// Whether Telegram accepts a reply in a Business chat or a group, as the session's `sending` says.

import { nodeTime } from '../../lib/node.js';
import { obstacleWords } from '../../lib/words.js';

/** Why a reply is impossible or may fail, as { text, advice, blocks }, or null. */
export function obstacleOf(each) {
    const { obstacle, canReply, windowClosesAt } = each?.sending ?? {};
    // No event announces the end of the 24-hour window.
    if (canReply && Date.parse(windowClosesAt) <= nodeTime()) {
        return { ...obstacleWords({ code: 'windowClosed' }), blocks: true };
    }
    return obstacle ? { ...obstacleWords(obstacle), blocks: !canReply } : null;
}

/** Whether replies, files and edits can be sent. */
export const canSend = (each) => !obstacleOf(each)?.blocks;

/** A basic group's message numbers have this added. */
const BASIC_GROUP_OFFSET = 10_000_000_000;
/** A supergroup's Telegram ID is at most this. */
const SUPERGROUP_IDS = -1_000_000_000_000;

/** Whether a reply was delivered before its group's upgrade, so that it cannot be changed. */
export const isBeforeUpgrade = (item, each) => Number(item.number) > BASIC_GROUP_OFFSET
    && Number(each?.customer.telegramId) <= SUPERGROUP_IDS;

/** Whether a sent reply can be deleted. */
export const canDelete = (each) => each?.sending?.canDelete !== false;
