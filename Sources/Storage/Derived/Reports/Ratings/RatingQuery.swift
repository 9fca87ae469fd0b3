import Routing

/// Questions for a rating and their scores, added up.
package struct RatingFigures: Hashable, Sendable {
    package private(set) var asked = 0
    /// How often each score was given, from 1 to 5.
    package private(set) var scores = [Int](repeating: 0, count: RatingLimits.scores.count)

    /// No questions.
    package init() {}

    mutating func add(_ count: RatingCount) {
        asked += Int(count.count)
        guard let score = count.score, RatingLimits.scores.contains(score) else { return }
        scores[Int(score) - 1] += Int(count.count)
    }
}

/// A project's ratings in a time range.
package struct RatingTotals: Sendable {
    package var all = RatingFigures()
    package var agents: [AgentID: RatingFigures] = [:]
    /// Nil stands for the customers who came by no link.
    package var links: [LinkID?: RatingFigures] = [:]
    package var periods: [(span: Range<Int64>, figures: RatingFigures)]

    /// Adds up the questions that were asked in consecutive periods.
    package init(
        of project: ProjectID, in periods: [Range<Int64>], _ store: ReportStore
    ) throws(StorageError) {
        self = try store.read(RatingTables.self) { (tables) throws(StorageError) in
            var totals = RatingTotals(periods)
            guard let first = periods.first, let last = periods.last else { return totals }
            var place = 0
            try tables.forEach(of: project, in: first.lowerBound..<last.upperBound) { at, count in
                while periods[place].upperBound <= at { place += 1 }
                totals.all.add(count)
                totals.agents[count.agent, default: RatingFigures()].add(count)
                totals.links[count.link, default: RatingFigures()].add(count)
                totals.periods[place].figures.add(count)
            }
            return totals
        }
    }

    private init(_ periods: [Range<Int64>]) { self.periods = periods.map { ($0, RatingFigures()) } }
}

/// Where to find a comment, and the rating that it belongs to.
package struct RatingComment: Sendable {
    /// The time of the question, and the comment's place in its session's history.
    package typealias Position = AssignmentRecord.Position

    package let position: Position
    package let rating: RatingCount
}

/// A request for a project's comments, by the time of their questions, newest first.
package struct RatingCommentQuery: Sendable {
    let project: ProjectID
    let agent: AgentID?
    let maxScore: Int
    let from: Int64
    /// The exclusive end.
    let before: RatingComment.Position

    /// `cursor` is the last position of the previous page.
    package init(
        of project: ProjectID, agent: AgentID?, maxScore: Int, in span: Range<Int64>,
        cursor: RatingComment.Position?
    ) {
        (self.project, self.agent, self.maxScore) = (project, agent, maxScore)
        let end = RatingComment.Position(at: span.upperBound, session: .min, ordinal: .min)
        (from, before) = (span.lowerBound, min(cursor ?? end, end))
    }

    /// The newest matching comments.
    package func comments(in store: ReportStore, limit: Int) throws(StorageError) -> [RatingComment]
    {
        try store.read(RatingTables.self) { (tables) throws(StorageError) in
            try tables.comments(self, limit: limit)
        }
    }
}
