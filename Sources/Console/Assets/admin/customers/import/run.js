// Sends a file to be imported and follows its progress. If the connection or the node is lost, it
// sends the file again and names the rows that are finished.

import { call, get, Problem } from '../../../lib/api.js';

/** The pause before another attempt, in milliseconds. */
const RETRY_PAUSE = 2_000;
/** Attempts end after this long without progress. */
const RETRY_PERIOD = 120_000;
/** The time for sending and checking the file, and then for each line of the response. */
const FIRST_LINE_TIMEOUT = 600_000;
const LINE_TIMEOUT = 60_000;
/** No request takes longer. */
const REQUEST_TIMEOUT = 6 * 3_600_000;
const COUNTS = ['created', 'updated', 'unchanged', 'rejectedCount'];

/** The progress of an import that has not started. */
export const newTally = (total) => ({
    total, processed: 0, created: 0, updated: 0, unchanged: 0, rejectedCount: 0, rejected: [],
});

async function readLines(response, take) {
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
        const lines = (rest + part.value).split('\n');
        rest = lines.pop();
        for (const line of lines) if (line) take(JSON.parse(line));
    }
}

/** One request. Throws a Problem unless it has finished the import. */
async function attempt({ url, body }, tally, signal, changed) {
    // A request that skips nothing lists the file's rejected rows again.
    if (!tally.processed) Object.assign(tally, newTally(tally.total));
    // A proxy that buffers the file, or a failed request, hides when the upload began.
    tally.checkedIndex ??= (await get('/me')).data.index;
    signal.throwIfAborted();
    const [before, control] = [{ ...tally }, new AbortController()];
    const abort = () => control.abort();
    let timer = setTimeout(abort, FIRST_LINE_TIMEOUT);
    let last = null;

    function take(line) {
        clearTimeout(timer);
        timer = setTimeout(abort, LINE_TIMEOUT);
        last = line;
        for (const name of COUNTS) tally[name] = before[name] + line[name];
        Object.assign(tally, { total: line.total, processed: line.processed });
        tally.checkedIndex = line.checkedIndex;
        tally.rejected.push(...line.rejected);
        changed();
    }

    const checked = tally.checkedIndex ? `&checkedIndex=${tally.checkedIndex}` : '';
    signal.addEventListener('abort', abort);
    try {
        await call('POST', `${url}${checked}&skip=${tally.processed}`, body, {
            timeout: REQUEST_TIMEOUT, signal: control.signal,
            read: (response) => readLines(response, take),
        });
    } finally {
        clearTimeout(timer);
        signal.removeEventListener('abort', abort);
    }
    if (last?.error) throw new Problem(last.error.status, last.error);
    if (!last?.done) throw new Problem(0, { code: 'unreachable' });
}

/**
 * Imports the rows that `tally` has not counted yet, and keeps it up to date. `changed` is told
 * whether the import waits for another attempt. Resolves when it is finished or `signal` aborts.
 */
export async function runImport(file, tally, signal, changed) {
    let deadline = null;
    while (!signal.aborted) {
        const before = tally.processed;
        try {
            return await attempt(file, tally, signal, () => changed(false));
        } catch (problem) {
            if (signal.aborted) return;
            if (deadline === null || tally.processed > before) deadline = Date.now() + RETRY_PERIOD;
            const isTemporary = [0, 502, 503, 504].includes(problem.status);
            if (!isTemporary || Date.now() > deadline) throw problem;
        }
        changed(true);
        await new Promise((resolve) => setTimeout(resolve, RETRY_PAUSE));
    }
}
