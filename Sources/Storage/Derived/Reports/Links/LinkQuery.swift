import Routing

/// The clicks that a report covers.
package struct LinkQuery: Sendable {
    /// One link, or all links of a project.
    package enum Scope: Sendable {
        case link(LinkID, of: ProjectID)
        case project(ProjectID)
    }

    /// The longest window of unique clicks.
    package static let maxUniqueHours = Int(VisitChain.windows[VisitChain.windows.count - 1])

    package let scope: Scope
    /// The times of the clicks, in milliseconds since 1970.
    package let span: Range<Int64>
    /// A visitor is unique again after this many hours without a click.
    package let uniqueHours: Int

    package init(_ scope: Scope, in span: Range<Int64>, uniqueHours: Int) {
        precondition((1...Self.maxUniqueHours).contains(uniqueHours))
        self.scope = scope
        self.span = span.clamped(to: TimeBuckets.allTime)
        self.uniqueHours = uniqueHours
    }
}

/// Clicks counted together.
package struct ClickCount: Hashable, Sendable {
    package var total: Int
    package var human: Int
    /// People's clicks without another of the same visitor in the window before, within the range.
    package var unique: Int
    /// People's clicks without a fingerprint; each counts as unique.
    package var unidentified: Int

    package init(total: Int = 0, human: Int = 0, unique: Int = 0, unidentified: Int = 0) {
        self.total = total
        self.human = human
        self.unique = unique
        self.unidentified = unidentified
    }

    package static func += (sum: inout ClickCount, other: ClickCount) {
        sum.total += other.total
        sum.human += other.human
        sum.unique += other.unique
        sum.unidentified += other.unidentified
    }

    package static func -= (sum: inout ClickCount, other: ClickCount) {
        sum.total -= other.total
        sum.human -= other.human
        sum.unique -= other.unique
        sum.unidentified -= other.unidentified
    }
}
