import APIModels
import NodeRuntime
import Raft
import Replica
import Routing
import Wire

/// What `restore --until` prints about the archive.
struct ArchiveReport {
    /// The fields that are shown of one audited change.
    private static let maxFields = 3

    let replay: ArchiveReplay
    let target: RestoreTarget
    let erases: Bool
    let unsubscribes: Bool

    func show() {
        let (restored, later) = (replay.restored, replay.later)
        let undone = "UNDONE, as requested"
        print(
            """
            \(replay.base.path)
              backup's log time:   \(replay.base.time.text)
              restores through:    entry \(restored.index), log time \(restored.meta.time.text)
              archive ends at:     \(replay.endTime.text)

            Found after that entry\(replay.isIncomplete ? " (incomplete; see the warnings)" : ""):
              customers' messages: \(later.customerMessages) (lost; Telegram will not resend them)
              erasures:            \(later.erasures.count) (\(erases ? "issued again" : undone))
              unsubscribes:        \(later.unsubscribeCount) \
            (\(unsubscribes ? "issued again" : undone))
              sent or uncertain:   \(later.deliveries.withheldMessages.count) of the queued \
            messages (not sent again)

            Audited changes:
            """)
        replay.changesBefore.forEach(show)
        print("  ---- the restore stops here ----")
        replay.changesAfter.forEach(show)
        if replay.moreChanges > 0 { print("  and \(replay.moreChanges) more") }
        print("")
        for warning in warnings { print("Warning: \(warning)\n") }
    }

    private func show(_ change: ArchiveReplay.Change) {
        let line = change.line
        let actor = line.actor.map { id in
            replay.restored.state.routing.agent(id).map { quoted($0.login) } ?? "agent \(id)"
        }
        var fields = line.changes.prefix(Self.maxFields).map { change in
            let values = "\(quoted(change.before)) -> \(quoted(change.after))"
            return "\(quoted(change.field).dropFirst().dropLast()) "
                + (change.isSecret ? "(secret)" : values)
        }
        if line.changes.count > Self.maxFields { fields.append("...") }
        print(
            "  \(line.at.text)  entry \(change.index)  \(line.act) \(line.subject) by "
                + "\(actor ?? "the cluster"): \(fields.joined(separator: ", "))")
    }

    /// Escapes the characters that could control a terminal.
    private func quoted(_ text: Text) -> String { text.string.debugDescription }

    private var warnings: [String] {
        var all = replay.problems.map { "not used: \($0)" } + replay.gaps.map(describe)
        if let file = replay.unread {
            all.append(
                """
                naming a backup leaves out newer files, such as \(file).
                  If they are this cluster's, their erasures and unsubscribes are UNKNOWN.
                """)
        }
        if case .time(let time) = target, time > replay.endTime {
            all.append("the archive ends before the target time.")
        }
        for time in replay.laterHistories {
            all.append("the cluster was restored or recovered at \(time.text); that is undone too.")
        }
        if replay.isIncomplete || !replay.laterHistories.isEmpty {
            all.append(
                """
                it is not fully known what was sent. Every queued message becomes `uncertain`,
                  and webhook events, conversions and a bot program's updates can be repeated.
                """)
        }
        for erasure in replay.later.erasures.unidentified {
            all.append(
                """
                erasure \(erasure.id) in project \(erasure.project), of \(erasure.askedAt.text), \
                is NOT issued again,
                  because no restored session tells whose it was. Repeat it from your own records.
                """)
        }
        return all
    }

    private func describe(_ gap: ArchiveReplay.Gap) -> String {
        var text =
            "entries \(gap.entries.lowerBound) to \(gap.entries.upperBound), after "
            + "\(gap.after.text), are missing."
        if gap.entries.lowerBound == replay.restored.index.next {
            text += "\n  The restore cannot get further than entry \(replay.restored.index)."
        }
        guard let backup = gap.backup else {
            return text + "\n  No backup follows, so the erasures in the gap and all unsubscribes "
                + "from there on are UNKNOWN."
        }
        return text + "\n  Their erasures and unsubscribes are taken from \(backup)."
    }
}
