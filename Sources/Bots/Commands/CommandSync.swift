import Base
import Jobs
import Routing
import Telegram
import Transport
import Wire

/// Keeps each bot's command lists in line with its project's menu, on the leader. It makes no call
/// for a project that never had menu commands. Loop's thread only.
///
/// The languages of a change are committed before its calls, so a later leader knows every list
/// that may exist.
final class CommandSync: Job {
    /// One change of one bot's lists.
    private struct Run {
        var project: ProjectID
        var epoch: UInt64
        var wanted: WantedCommands
        var calls: ArraySlice<BotMethod>
        var failures = 0
    }

    private static let commitPause: Duration = .seconds(1)

    private unowned let node: any BotContext
    private let client: BotClient
    /// The projects with a run, and the term in which it began.
    private var running: [ProjectID: UInt64] = [:]

    init(node: any BotContext, client: BotClient) { (self.node, self.client) = (node, client) }

    var subscriptions: Set<EventKind> { [.project] }

    func applied(_ event: Event) {
        if case .projectChanged(let id) = event { check(id) }
    }

    func leadershipChanged() {
        guard node.officeEpoch != nil else { return }
        for project in node.state.projects { check(project.id) }
    }

    /// An archived project's bot answers no commands, so it offers none.
    private func wanted(of id: ProjectID) -> WantedCommands {
        let isActive = node.state.project(id)?.lifecycle == .active
        return WantedCommands(isActive ? node.state.menuCommands(of: id) : [])
    }

    private func token(of id: ProjectID) -> Text? {
        node.secrets.botToken(of: node.state.project(id))
    }

    private func check(_ id: ProjectID) {
        guard let epoch = node.officeEpoch, !node.isStopping, running[id] != epoch else { return }
        let (wanted, known) = (wanted(of: id), node.state.commandLists(of: id))
        guard wanted.record != known else { return }
        var run = Run(project: id, epoch: epoch, wanted: wanted, calls: [])
        guard token(of: id) != nil else {
            // A deleted project has no token, and only its record is left to remove.
            guard node.state.project(id)?.lifecycle == .deleted else { return }
            running[id] = epoch
            return proceed(run)
        }
        running[id] = epoch
        run.calls = wanted.calls(replacing: known.languages)[...]
        let languages = Set(known.languages + wanted.record.languages).sorted()
        commit(CommandLists(languages: languages), run) { [weak self] in self?.proceed(run) }
    }

    private func proceed(_ run: Run) {
        guard node.officeEpoch == run.epoch, !node.isStopping else { return }
        guard wanted(of: run.project) == run.wanted else { return end(run) }
        guard let method = run.calls.first else {
            return commit(run.wanted.record, run) { [weak self] in self?.end(run) }
        }
        guard let token = token(of: run.project) else { return end(run) }
        client.call(method, token: token) { [weak self] result in
            guard let self else { return }
            var run = run
            if case .failure(let error) = BotCallFailure.check(result) {
                if run.failures == 0 { report(error, of: run.project) }
                // A list that Telegram rejects, as for an unknown language, would fail again.
                guard error.failure.cause == .rejected else { return retry(run, after: error) }
            }
            (run.calls, run.failures) = (run.calls.dropFirst(), 0)
            proceed(run)
        }
    }

    private func retry(_ run: Run, after error: BotCallFailure) {
        var run = run
        run.failures += 1
        _ = node.loop.schedule(after: error.pause(after: run.failures)) { [weak self] in
            self?.proceed(run)
        }
    }

    private func report(_ error: BotCallFailure, of project: ProjectID) {
        node.log.warning(
            "failed to register the menu's commands with telegram",
            ["project": .count(project.rawValue), "reason": .text(error.failure.reason.string)])
    }

    private func commit(_ lists: CommandLists, _ run: Run, then next: @escaping () -> Void) {
        node.submit(.commandLists(.record(run.project, lists))) { [weak self] answer in
            if case .applied(_, .done) = answer { return next() }
            _ = self?.node.loop.schedule(after: Self.commitPause) { [weak self] in self?.end(run) }
        }
    }

    /// Begins another run if the menu has changed meanwhile, or this one is incomplete.
    private func end(_ run: Run) {
        guard running[run.project] == run.epoch else { return }
        running[run.project] = nil
        check(run.project)
    }
}
