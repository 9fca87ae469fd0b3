// When the agent's input is reported to the node.

import assert from 'node:assert/strict';
import test from 'node:test';
import { Activity } from './assets/state/activity.js';

test('input is reported once, and at most every three seconds', () => {
    const activity = new Activity();
    assert.equal(activity.takeReport(0), false);
    activity.touch(0);
    assert.equal(activity.takeReport(0), true);
    activity.touch(100);
    assert.deepEqual([2_999, 3_000, 6_000].map((now) => activity.takeReport(now)),
        [false, true, false]);
});

test('input during an outage is reported afterwards only if it is recent', () => {
    const activity = new Activity();
    activity.touch(0);
    assert.equal(activity.takeReport(29_000), true);
    activity.touch(40_000);
    assert.equal(activity.takeReport(70_000), false);
});

test('a clock that is set back does not stop the reports', () => {
    const activity = new Activity();
    activity.touch(3_600_000);
    activity.takeReport(3_600_000);
    activity.touch(0);
    assert.equal(activity.takeReport(0), true);
});
