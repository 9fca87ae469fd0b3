// How much of a sale can still be refunded, in exact arithmetic.

/** @param {string} amount */
const placesOf = (amount) => amount.split('.')[1]?.length ?? 0;

/**
 * The first decimal string less the others; null unless that is above zero.
 * @param {string[]} amounts
 */
export function surplus(...amounts) {
    const places = Math.max(...amounts.map(placesOf));
    const units = amounts
        .map((each) => BigInt(each.replace('.', '') + '0'.repeat(places - placesOf(each))))
        .reduce((rest, each) => rest - each);
    if (units <= 0n) return null;
    const digits = String(units).padStart(places + 1, '0');
    return places ? `${digits.slice(0, -places)}.${digits.slice(-places)}` : digits;
}

/**
 * What its refunds leave of an order's sale, with a null `amount` if that is nothing. Null if the
 * order has no sale with an amount.
 * @param {API.Outcome[]} outcomes
 * @param {string} transactionId
 */
export function remainder(outcomes, transactionId) {
    const order = outcomes.filter((each) => each.transactionId === transactionId && !each.voided);
    const sale = order.find(({ kind }) => kind === 'sale');
    if (!sale?.amount) return null;
    const refunds = order.flatMap(({ kind, amount, currency }) =>
        (kind === 'refund' && amount && currency === sale.currency ? [amount] : []));
    return { amount: surplus(sale.amount, ...refunds), currency: sale.currency };
}
