/// How many sessions and customers a link led to first, and last.
package struct LinkAttribution: Hashable, Sendable {
    /// Sessions whose first link it is.
    package var sessionsFirst = 0
    /// Sessions whose last link it is.
    package var sessionsLast = 0
    /// Customers whose first link over all their sessions it is.
    package var customersFirst = 0
    /// Customers whose last link over all their sessions it is.
    package var customersLast = 0

    /// Adds another link's.
    package static func += (sum: inout LinkAttribution, other: LinkAttribution) {
        sum.sessionsFirst += other.sessionsFirst
        sum.sessionsLast += other.sessionsLast
        sum.customersFirst += other.customersFirst
        sum.customersLast += other.customersLast
    }
}
