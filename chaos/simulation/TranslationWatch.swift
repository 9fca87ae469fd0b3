import Raft
import Replica
import Routing
import Wire

/// Checks after every committed command that a stored translation is never claimed or stored again,
/// that none is stored for an erased customer, and that the budget holds.
///
/// It applies the log to a state of its own.
struct TranslationWatch {
    /// The daily budget of the simulated project, which longer runs use up.
    static let budget: Int64 = 600

    private struct Key: Hashable {
        var session: SessionID
        var ordinal: Int64
        var language: Text
    }

    private var state = ReplicatedState()
    private var time = LogTime(milliseconds: 0)
    private var stored: Set<Key> = []

    /// The number of stored translations.
    var count: Int { stored.count }

    /// Takes the next committed command.
    mutating func commits(_ entry: Entry) throws(Violation) {
        var applied = Applied()
        let (command, outcome): (Command, Outcome)
        do {
            (command, outcome) = try state.replay(entry, time: &time, into: &applied)
        } catch {
            throw Violation("entry \(entry.index) is unreadable: \(error)")
        }
        guard let command = command.of(TranslationCommand.self), case .done(let id) = outcome,
            applied.rows.contains(where: {
                [.translationClaim, .translationUsage].contains($0.table)
            })
        else { return }
        if case .claim(let request, _) = command {
            for (place, message) in request.messages.enumerated()
            where TranslationGrant(at: place, in: id) == .granted {
                let key = Key(
                    session: request.session, ordinal: message.ordinal, language: request.language)
                if stored.contains(key) {
                    throw Violation("at \(entry.index) \(key) is paid again")
                }
            }
        }
        if case .store(let item, let session) = command {
            let key = Key(session: session, ordinal: item.of, language: item.language)
            guard stored.insert(key).inserted, state.routing.isErased(session) == false else {
                throw Violation("at \(entry.index) \(key) is stored again or after an erasure")
            }
        }
        for project in state.routing.projects {
            let used = state.routing.translation(of: project.id).usage.characters(at: time)
            guard (0...Self.budget).contains(used) else {
                throw Violation(
                    "at \(entry.index) project \(project.id) has used \(used) characters")
            }
        }
    }
}
