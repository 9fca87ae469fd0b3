import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing

/// What-if: what the last days would have looked like under other rules, for managers.
struct WhatIfHandlers: Handlers {
    let context: APIContext
    private let quota = Quota("what-if runs", each: 2)

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/projects/*/what-if", scope: .manage, askWhatIf)
    }

    private func askWhatIf(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let zone = try call.zone
        let fits = try call.number("fit", default: 0, in: 0...1) == 1
        try call.hold(quota)
        let now = logTime
        call.decodeOffLoop(API.WhatIfBody.self) { body throws(Problem) in
            (try body.span(now: now), try body.changes(for: project))
        } completion: { span, changes in
            let oldest = fits ? state.oldestSession(in: project.id) : nil
            call.borrow(listed: oldest.map { [$0] } ?? []) {
                let first = oldest.flatMap(state.session)?.openedAt
                let run = WhatIfRun(
                    project: project.id,
                    sessions: state.sessions(seenBy: call.caller.agent, in: [project.id]),
                    span: span.starting(at: first) ?? span, changes: changes,
                    isEnding: { [end = workers.end] in end.isGiven })
                // The histories that are compared must be those of everything applied so far.
                call.whenStateIsWritten { play(run, fits: fits, zone, call) }
            }
        }
    }

    private func play(_ run: WhatIfRun, fits: Bool, _ zone: Zone, _ call: APICall) {
        let (journal, reader) = (stores.journal, stores.reader)
        // One is played at a time, and some wait.
        let started = workers.whatIf.attempt(on: loop) { () throws(WhatIfRun.Failure) in
            try run.run(journal, reader)
        } completion: { result in
            // A node that has given way knows no names any more.
            guard !node.isRetired else { return call.respond(Problem.ending) }
            switch result {
            case .success(let found):
                call.respond(
                    API.WhatIfView(
                        found, run.span, index: "\(appliedIndex)", zone: zone, named: state.named))
            case .failure(let failure):
                guard fits, case .begins(let since) = failure,
                    let span = run.span.starting(at: since)
                else { return respond(failure, zone, call) }
                let shorter = WhatIfRun(
                    project: run.project, sessions: run.sessions, span: span, changes: run.changes,
                    isEnding: run.isEnding)
                play(shorter, fits: false, zone, call)
            }
        }
        if !started { call.respond(Problem.overloaded) }
    }

    private func respond(_ failure: WhatIfRun.Failure, _ zone: Zone, _ call: APICall) {
        switch failure {
        case .begins(let since): call.respond(Problem.journalBegins(since?.text(in: zone)))
        case .beforeProject: call.respond(Problem.beforeProject)
        case .tooLong(let entries): call.respond(Problem.stretchTooLong(entries))
        case .dropped: call.respond(Problem.journalBegins(nil))
        case .refused(let refusal): call.respond(call.problem(refusal))
        case .ended: call.respond(Problem.ending)
        case .unreadable(let reason):
            log.warning("routing journal error", ["reason": .text(reason)])
            call.respond(Problem.journalFails)
        }
    }
}

extension Range<LogTime> {
    /// The rest of the range from a moment on; nil if the range does not contain the moment.
    fileprivate func starting(at start: LogTime?) -> Range<LogTime>? {
        start.flatMap { contains($0) ? $0..<upperBound : nil }
    }
}

extension Problem {
    static func journalBegins(_ since: String?) -> Problem {
        Problem(
            409, "journal_begins_later", "Time range not in the journal",
            detail: since.map { "This node's routing journal begins at \($0)." }
                ?? "This node's routing journal does not cover the requested time range.",
            hint: "Choose a later start time, or use another node, whose journal may begin earlier."
        )
    }

    static let beforeProject = Problem(
        409, "journal_begins_later", "Time range starts before the project",
        detail: "This node's routing journal does not contain the project at the start of the time "
            + "range.",
        hint: "Choose a later start time. If the project was just created, try again shortly.")

    static func stretchTooLong(_ entries: Int) -> Problem {
        Problem(
            422, "stretch_too_long", "Time range too large",
            detail: "Replaying this time range requires \(entries) log entries, counted from the "
                + "journal's last saved state before it; the limit is \(WhatIfRun.Limits.entries).",
            hint: "Choose a shorter time range.", rule: .range, field: "from")
    }

    static let journalFails = Problem(
        503, "journal_fails", "What-if unavailable",
        detail: "This node cannot read its routing journal. If the journal is corrupt, the node "
            + "starts a new one.",
        hint: "Use another node.")
}
