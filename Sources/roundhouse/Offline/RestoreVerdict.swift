import APIModels
import Base
import NodeRuntime
import Replica
import Routing
import Wire

/// The last lines of a restore: whether the target was reached, and what is left to do.
struct RestoreVerdict {
    /// How the command ends.
    enum Ending { case dryRun, refused, done }

    let undone: UndoneAccount
    let configuration: NodeConfiguration
    let secrets: Keyring
    /// How many warnings were printed before.
    let warnings: Int

    private var replay: ArchiveReplay { undone.replay }

    func show(_ ending: Ending) {
        print("\nVerdict: \(reach)")
        for line in results + tasks(ending) { print("  \(line)") }
    }

    private var reach: String {
        let end = "entry \(replay.restored.index), \(replay.restored.meta.time.text)"
        guard replay.reachesTarget else {
            return "the target was NOT reached. The restore stops at \(end)."
        }
        return replay.target == .latest
            ? "the target was reached. The restore goes to the end of these files: \(end)."
            : "the target was reached. The restore goes through \(end)."
    }

    private var results: [String] {
        var lines: [String] = []
        let further = replay.furtherDirectory(own: configuration.backup?.directory)
        if replay.target == .backup {
            lines.append("Requests and erasures are carried over until \(replay.endTime.text).")
            if let further {
                lines.append("To lose nothing, restore \(further) with --until latest instead.")
            }
        } else if let further, !replay.reachesTarget || replay.target == .latest {
            lines.append(
                "This node's archive goes further. To restore from it, add \(further) to the "
                    + "command.")
        } else if !replay.reachesTarget || replay.target == .latest {
            lines.append("If the cluster did anything after that, add another node's directory.")
        } else {
            lines.append(
                "Requests and erasures are carried over until \(replay.endTime.text). "
                    + "If the cluster ran longer, add another node's directory.")
        }
        let state = replay.restored.state.routing
        let projects = state.projects.count { $0.lifecycle != .deleted }
        lines.append(
            "Restored: \(count(projects, "project")) and \(count(state.sessionCount, "session")).")
        if !undone.isEmpty {
            lines.append(
                "Undone, unless carried over: "
                    + "the messages of \(count(undone.customers, "customer")), "
                    + "\(count(undone.outcomes, "outcome")) such as sales, and "
                    + "\(count(replay.changesAfter.count, "audited change")).")
        }
        let (changes, forwarded) = (undone.history.restrictions, undone.history.forwardedRequests)
        let carried = changes.count { $0.result == .carried }
        if carried + forwarded.count > 0 {
            lines.append(
                "Carried over: \(count(forwarded.count, "unanswered request")), for the agents, "
                    + "and \(count(carried, "change")) of access and protection.")
        }
        if undone.unanswered > forwarded.count {
            lines.append(
                "\(count(undone.unanswered - forwarded.count, "unanswered request")) CANNOT reach "
                    + "the agents, because the project or chat was not in use at the target.")
        }
        let requested = changes.count { $0.result == .undone }
        if requested > 0 {
            lines.append("UNDONE: \(count(requested, "change")) of access and protection.")
        }
        for change in changes
        where [.wouldLockOut, .lacksKey, .destructive].contains(change.result) {
            lines.append("Attention: \(change.text(in: state)).")
        }
        if warnings > 0 { lines.append("Read the \(count(warnings, "warning")) above.") }
        return lines
    }

    private func tasks(_ ending: Ending) -> [String] {
        var lines: [String] = []
        if secrets.listed.count > 1 {
            lines.append(
                "The cluster uses the key \(Hex.string(secrets.active.fingerprint)), so give "
                    + "every node this node's key file.")
        }
        switch ending {
        case .refused: break
        case .dryRun:
            if !undone.isEmpty { lines.append("A restore lists all it undoes in \(undone.path).") }
            lines.append(Backup.dryRunNote)
            if replay.isIncomplete { lines.append("Because of the gaps, also add --accept-gaps.") }
        case .done:
            if !undone.isEmpty {
                let extent = replay.isIncomplete ? "Except for the gaps, all" : "All"
                lines.append("\(extent) that was undone is listed in \(undone.path)")
                lines.append("Work through that file and then delete it: it holds personal data.")
            }
            lines.append("Delete any fetched copy of the backups, which erasures do not reach.")
        }
        return lines
    }

    private func count(_ number: Int, _ noun: String) -> String {
        "\(number) \(noun)\(number == 1 ? "" : "s")"
    }
}
