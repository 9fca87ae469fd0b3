import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import APIModels
@testable import Reports

/// What is given out in several answers where one would be too large: nothing is missing and
/// nothing comes twice.
@Suite struct ExportTests {
    private static let project = ProjectID(1)
    private let shelf: Shelf

    /// Sessions with messages: two of the customer 7, and one of another between them.
    init() throws {
        shelf = try Shelf()
        var rows: [RowChange] = []
        for (id, user, count) in [(3, 7, 5), (4, 8, 2), (9, 7, 3)] as [(Int64, Int64, Int64)] {
            let at = LogTime(milliseconds: id)
            let session = Session(
                id: SessionID(id), project: Self.project, user: TelegramID(user), name: "",
                username: "", language: "", openedAt: at, place: at)
            rows.append(
                RowChange(table: .session, major: id, minor: 0, value: session.encoded()))
            for ordinal in 0..<count {
                let message = HistoryItem.Inbound(
                    opening: .none, messageID: ordinal + 1, kind: "text", text: "hello",
                    fileID: "", touch: nil, payload: "")
                let item = HistoryItem(
                    index: id + ordinal, at: at, what: .inbound(message), decision: nil)
                rows.append(
                    RowChange(table: .history, major: id, minor: ordinal, value: item.encoded()))
            }
        }
        try shelf.put(rows)
    }

    /// The items of the customer 7 in each answer, with sessions.
    private func customer(most: Int) throws -> [[String]] {
        var answers: [[String]] = []
        var start: CustomerScan.Place?
        repeat {
            let scan = CustomerScan(
                TelegramID(7), of: Self.project, from: start, size: AnswerSize(most: most))
            var goesOn = true
            while goesOn {
                goesOn = try scan.step(shelf.reader)
                scan.show(in: RoutingState())
            }
            answers.append(
                scan.sessions.flatMap { session in
                    session.items.map { "\(session.id).\($0.ordinal)" }
                })
            start = scan.next
        } while start != nil
        return answers
    }

    @Test func `A customer's data goes on in the next answer, also within a session`() throws {
        let all = ["3.0", "3.1", "3.2", "3.3", "3.4", "9.0", "9.1", "9.2"]
        #expect(try customer(most: 1 << 20) == [all])
        // A row counts 200 bytes and its own.
        #expect(
            try customer(most: 300) == [
                ["3.0", "3.1"], ["3.2", "3.3"], ["3.4", "9.0"], ["9.1", "9.2"],
            ])
    }

    /// The sessions of each answer with their messages; with a plus where there are more.
    private func sessions(limit: Int, most: Int) throws -> [[String]] {
        var answers: [[String]] = []
        var start: SessionID? = SessionID(0)
        while let after = start {
            let export = SessionExport(
                after: after, limit: limit, size: AnswerSize(most: most))
            while try export.step(shelf.reader) {}
            answers.append(
                export.found.map { "\($0.session): \($0.messages.count)\($0.isWhole ? "" : "+")" })
            start = export.next
        }
        return answers
    }

    @Test func `Sessions are exported whole, and only one that is too long alone is cut`() throws {
        #expect(try sessions(limit: 9, most: 1 << 20) == [["3: 5", "4: 2", "9: 3"]])
        #expect(try sessions(limit: 2, most: 1 << 20) == [["3: 5", "4: 2"], ["9: 3"]])
        #expect(try sessions(limit: 9, most: 800) == [["3: 4+"], ["4: 2"], ["9: 3"]])
    }
}
