import APIModels
import Routing

/// Lists page by page: `next` of a page is the `cursor` of the one behind it.
extension APICall {
    /// Most things on a page of what administrators configure, and how many without `limit`.
    static let maxThings = 1000
    /// Most items on a page of sessions, notes, history items or search results.
    static let maxPageItems = 200

    /// The parameter `limit` of such a page.
    var pageLimit: Int {
        get throws(Problem) { try number("limit", default: 50, in: 1...Self.maxPageItems) }
    }

    /// The numbers that the parameter `cursor` consists of; nil for the first page.
    func cursor(
        of count: Int, separator: Character, or problem: Problem = .badCursor
    ) throws(Problem) -> [Int64]? {
        guard let parts = parameter("cursor")?.split(separator: separator) else { return nil }
        let numbers = parts.compactMap { Int64($0) }
        guard parts.count == count, numbers.count == count else { throw problem }
        return numbers
    }

    /// The number behind which a page begins.
    var idCursor: Int64? {
        get throws(Problem) {
            guard let text = parameter("cursor") else { return nil }
            guard let number = Int64(text), number > 0 else { throw .badCursor }
            return number
        }
    }

    /// The place behind which a page of a list in order of time begins.
    var placeCursor: QueuePlace? {
        get throws(Problem) {
            try cursor(of: 2, separator: "-").map {
                QueuePlace(since: LogTime(milliseconds: $0[0]), session: SessionID($0[1]))
            }
        }
    }

    /// Answers with a page of things that stand in the order of their ids.
    func respondPage<Thing>(
        _ things: [Thing], id: (Thing) -> Int64, view: @escaping (Thing) -> some Encodable
    ) throws(Problem) {
        let limit = try number("limit", default: APICall.maxThings, in: 1...APICall.maxThings)
        let after = try idCursor ?? 0
        let rest = things.drop { id($0) <= after }
        let shown = rest.prefix(limit)
        let next = rest.count > limit ? shown.last.map { "\(id($0))" } : nil
        respond(items: Array(shown), next: next, view: view)
    }
}

extension Problem {
    static let badCursor = Problem.invalidParameter(
        "cursor", .format, "must be the value of `next` from a previous page of this list.")
}
