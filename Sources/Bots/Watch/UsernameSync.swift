import Base
import Jobs
import Routing
import Telegram
import Wire

/// Replaces a project's bot username with the one from `getMe`, on the leader. It may have been
/// typed during an outage, or for an earlier release. Loop's thread only.
final class UsernameSync {
    private struct Subject: Equatable {
        var epoch: UInt64?
        var sealedToken: [UInt8]
        var username: Text
    }

    private unowned let node: any BotContext
    /// What was last checked, or is being checked.
    private var checked: [ProjectID: Subject] = [:]

    init(node: any BotContext) { self.node = node }

    /// Call whenever Telegram has accepted a project's token. Asks once for each term, token and
    /// username, and again after a failure.
    func check(_ project: Project) {
        let (id, subject) = (project.id, self.subject(of: project))
        guard checked[id] != subject, let token = node.secrets.botToken(of: project) else { return }
        checked[id] = subject
        node.bots.inquiries.identify(token: token) { [weak self] result in
            guard let self else { return }
            guard case .success(let bot) = result else { return forget(id) }
            if bot.username != subject.username { rename(id, from: subject, to: bot.username) }
        }
    }

    private func rename(_ id: ProjectID, from old: Subject, to username: Text) {
        guard !node.isStopping, let project = node.read({ $0.project(id) }),
            subject(of: project) == old,
            let version = node.read({ $0.version(of: Setting(.project, of: id)) })
        else { return forget(id) }
        var settings = project.settings
        settings.botUsername = username
        // The checkup reports a name that another project holds.
        guard !node.read({ $0.takesOtherBot(settings, for: id) }) else { return forget(id) }
        let change = Command.updateProject(id, by: nil, settings)
        node.submit(.ifUnchanged(since: version, change)) { [weak self] answer in
            guard let self else { return }
            if case .applied(_, .done) = answer {
                node.log.warning(
                    "replaced the bot's username with the one that telegram reports",
                    ["project": .count(id.rawValue), "username": .text(username.string)])
            }
            forget(id)
        }
    }

    private func subject(of project: Project) -> Subject {
        Subject(
            epoch: node.officeEpoch, sealedToken: project.settings.sealedToken,
            username: project.settings.botUsername)
    }

    private func forget(_ id: ProjectID) { checked[id] = nil }
}
