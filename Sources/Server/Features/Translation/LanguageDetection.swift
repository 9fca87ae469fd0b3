import APIModels
import Routing
import Storage
import Translators
import Wire

/// Derives a customer's language from the translations in a session's history. Loop's thread only.
final class LanguageDetection {
    /// Only the latest history items count.
    private static let maxRows: Int64 = 1_000
    /// History rows that one step on the query thread reads.
    private static let rowsPerStep: Int64 = 100

    private struct Finding: Sendable {
        var message: Int64
        var target: Text
        var vote: ConversationLanguage.Vote
    }

    private let call: APICall
    private let session: Session
    private let completion: (Text?) throws(Problem) -> Void
    private var findings: [Finding] = []

    /// Completes with the language, or with nil if no message has a detected one.
    static func run(
        for session: Session, _ call: APICall, completion: @escaping (Text?) throws(Problem) -> Void
    ) {
        LanguageDetection(call, session, completion)
            .read(from: max(0, session.translatedThrough - maxRows))
    }

    private init(
        _ call: APICall, _ session: Session, _ completion: @escaping (Text?) throws(Problem) -> Void
    ) {
        (self.call, self.session, self.completion) = (call, session, completion)
    }

    private func read(from first: Int64) {
        let range = first...first + Self.rowsPerStep - 1
        call.read { [id = session.id] reader throws(StorageError) in
            var found: [Finding] = []
            let rows = try reader.rows(
                .history, major: id.rawValue, minorIn: range, limit: range.count)
            for row in rows {
                // An item that cannot be read has no vote.
                guard case .translation(let item)? = (try? HistoryItem(value: row.value))?.what,
                    let text = try reader.item(item.of, of: id)?.customerText?.text,
                    let vote = ConversationLanguage.vote(of: text, detected: item.sourceLanguage)
                else { continue }
                found.append(Finding(message: item.of, target: item.language, vote: vote))
            }
            return found
        } completion: { [self] (found: [Finding]) throws(Problem) in
            findings += found
            let next = range.upperBound + 1
            guard next >= session.translatedThrough else { return read(from: next) }
            try completion(ConversationLanguage.decide(votes, app: session.spokenLanguage))
        }
    }

    /// One per message. A repeated translation is an agent's correction, which replaces the first.
    private var votes: [ConversationLanguage.Vote] {
        Dictionary(grouping: findings, by: \.message).sorted { $0.key < $1.key }.map { _, all in
            var targets: Set<Text> = []
            return (all.filter { !targets.insert($0.target).inserted }.last ?? all[0]).vote
        }
    }
}
