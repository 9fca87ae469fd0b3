import APIModels
import NodeRuntime
import Raft
import Replica
import Routing
import Wire

/// What `restore` prints about the archive.
struct ArchiveReport {
    /// The fields that are shown of one audited change.
    private static let maxFields = 3

    let replay: ArchiveReplay
    let choices: LaterHistory.Choices

    func show() {
        let (restored, state) = (replay.restored, replay.restored.state.routing)
        let projects = state.projects.count { $0.lifecycle != .deleted }
        print(
            """
            \(replay.base.path)
              backup's log time:   \(replay.base.time.text)
              restores through:    entry \(restored.index), log time \(restored.meta.time.text)
              restored projects:   \(projects)
              restored sessions:   \(state.sessionCount)
              archive ends at:     \(replay.endTime.text)

            \(findings)

            Audited changes:
            """)
        replay.changesBefore.forEach(show)
        print("  ---- the restore stops here ----")
        replay.changesAfter.prefix(ArchiveReplay.maxChanges).forEach(show)
        let more = replay.changesAfter.count - ArchiveReplay.maxChanges
        if more > 0 { print("  and \(more) more") }
        print("")
        for warning in warnings { print("Warning: \(warning)\n") }
    }

    /// Lists what was withdrawn, narrowed or replaced after the target.
    func show(_ changes: [LaterRestrictions.Change]) {
        var counts: [String: Int] = [:]
        let lines = changes.map { $0.text(in: replay.restored.state.routing) }.filter { line in
            counts[line, default: 0] += 1
            return counts[line] == 1
        }
        guard !lines.isEmpty else { return }
        print("Changes of access and protection after the restored entry:")
        for line in lines {
            print("  \(line)\(counts[line] == 1 ? "" : " (\(counts[line]!) times)")")
        }
        print("")
    }

    private var findings: String {
        let (erases, unsubscribes) = (choices.erases, choices.unsubscribes)
        if replay.lacksSegments, replay.gaps.isEmpty, replay.laterHistories.isEmpty {
            return "Nothing is known about later messages, erasures and unsubscribes."
        }
        let (later, undone) = (replay.later, "UNDONE, as requested")
        let remark = replay.isIncomplete ? " (incomplete; see the warnings)" : ""
        return """
            In the archive after that entry\(remark):
              customers' messages: \(later.customerMessages) (undone; Telegram will not resend them)
              erasures:            \(replay.erasureCount) (\(erases ? "issued again" : undone))
              unsubscribes:        \(later.unsubscribeCount) \
            (\(unsubscribes ? "issued again" : undone))
              sent or uncertain:   \(later.deliveries.withheldMessages.count) of the queued \
            messages (not sent again)
            Anything after \(replay.endTime.text) is lost too, and cannot be counted.
            """
    }

    private func show(_ change: ArchiveReplay.Change) {
        let line = change.line
        let actor = line.actor.map { id in
            replay.restored.state.routing.agent(id).map { quoted($0.login) } ?? "agent \(id)"
        }
        var fields = line.readableChanges.prefix(Self.maxFields).map { change in
            let isDuration = change.field.string.hasSuffix("Seconds")
            let sides = change.before.isEmpty ? [change.after] : [change.before, change.after]
            let values = sides.map { value -> String in
                guard isDuration, Double(value.string) != nil else { return quoted(value) }
                return "\(value.string.dropLast(value.string.hasSuffix(".0") ? 2 : 0)) seconds"
            }.joined(separator: " -> ")
            return "\(quoted(change.field).dropFirst().dropLast()) "
                + (change.isSecret ? "(secret)" : values)
        }
        if line.changes.count > Self.maxFields { fields.append("...") }
        if line.act == .erasedCustomer { fields = ["the audit log does not name the customer"] }
        let isAboutCluster = line.subject == 0 || line.act.isAboutMembership
        let subject = isAboutCluster ? "" : " \(line.subject)"
        print(
            "  \(line.at.text)  entry \(change.index)  \(line.act)\(subject) by "
                + "\(actor ?? "the cluster"): \(fields.joined(separator: ", "))")
    }

    /// Escapes the characters that could control a terminal.
    private func quoted(_ text: Text) -> String { text.string.debugDescription }

    var warnings: [String] {
        var all = replay.problems + replay.gaps.map(describe)
        if replay.restored.state.routing.projects.isEmpty {
            all.append(
                "the restored cluster is EMPTY. Check the target, and which copy you fetched.")
        }
        if replay.lacksSegments {
            all.append("no segment of this backup's history was found. Add the archive's folder.")
        }
        if let time = replay.unreachedHistory {
            all.append(
                """
                the target is in the history that began at \(time.text), which has no backup
                  before the target in these directories. This restores an EARLIER history instead.
                """)
        }
        if let file = replay.unread {
            all.append(
                """
                naming a backup leaves out newer files, such as \(file).
                  If they are this cluster's, their erasures and unsubscribes are UNKNOWN.
                """)
        }
        for time in replay.laterHistories {
            all.append("the cluster was restored or recovered at \(time.text); that is undone too.")
        }
        if replay.later.deliveries.hasGap {
            all.append(
                """
                it is not fully known what was sent. Every queued message becomes `uncertain`,
                  and webhook events, conversions and a bot program's updates can be repeated.
                """)
        } else if !replay.laterHistories.isEmpty {
            all.append(
                "webhook events, conversions and a bot program's updates that were delivered\n"
                    + "  since then can be repeated.")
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
        let (first, last) = (gap.entries.lowerBound, gap.entries.upperBound)
        let entries = first == last ? "entry \(first)" : "entries \(first) to \(last)"
        if gap.lacksBase {
            return
                "the history of \(entries) has no usable backup, so its unsubscribes are UNKNOWN."
        }
        var text = "\(entries), after \(gap.after.text), \(first == last ? "is" : "are") missing."
        if gap.entries.lowerBound == replay.restored.index.next {
            text += "\n  The restore cannot get further than entry \(replay.restored.index)."
        }
        guard let backup = gap.backup else {
            return text + "\n  No backup of that history follows, so the erasures and unsubscribes "
                + "in the gap are UNKNOWN,\n  and later unsubscribes can be incomplete."
        }
        return text + "\n  Their erasures and unsubscribes are taken from \(backup)."
    }
}
