// The node that this page calls: its own, or another one as a guest while its own is away.

let host = null;
let ticket = null;
const requests = new Set();

/** A `Date` header has whole seconds, and can be slightly old. In milliseconds. */
const DATE_TOLERANCE = 3_000;
let clockOffset = 0;

/** The time by the node's clock, which sets the deadlines. The browser's clock can be wrong. */
export const nodeTime = () => Date.now() + clockOffset;

/** Corrects `nodeTime` if a response's date lies outside its request, which began at `sentAt`. */
export function noteDate(response, sentAt) {
    const date = Date.parse(response.headers.get('Date'));
    if (date < sentAt + clockOffset - DATE_TOLERANCE || date > nodeTime() + DATE_TOLERANCE) {
        clockOffset = date - Date.now();
    }
}

/** The base URL of the node whose guest the page is, or null. */
export const guestAt = () => host;

/** The URL of a path at the node in use. */
export const nodeURL = (path) => (host ?? location.origin) + path;

/** The failover ticket, which stands in for the cookie at another node. */
export const currentTicket = () => ticket;

export function setTicket(next) {
    ticket = next;
}

/** The headers that sign a request in. At the page's own node, the cookie does. */
export const credentials = () => (host ? { Authorization: `Ticket ${ticket}` } : {});

/** Sends further requests to another node, or with null to the page's own. */
export function useNode(url) {
    host = url;
}

/** Calls `abort` if the node in use is given up as failed. Returns the function that stops this. */
export function whenNodeLeft(abort) {
    requests.add(abort);
    return () => requests.delete(abort);
}

/** Aborts the requests in flight. A frozen node would hold them until they time out. */
export function abortRequests() {
    for (const abort of [...requests]) abort();
}
