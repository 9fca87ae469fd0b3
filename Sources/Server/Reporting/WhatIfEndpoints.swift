import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Transport

/// What-if: what the last days would have looked like under other rules, for managers.
extension APIServer {
    func addWhatIfRoutes(_ routes: inout Router) {
        api(.post, "/api/v1/projects/*/what-if", &routes) { server, call throws(Problem) in
            try server.askWhatIf(call)
        }
    }

    private func askWhatIf(_ call: APICall) throws(Problem) {
        let project = try managedProject(call)
        try call.hold(quotas.whatIfs)
        let now = logTime
        call.decodeOffLoop(API.WhatIfBody.self) { body throws(Problem) in
            (try body.span(now: now), try body.changes(for: project))
        } completion: { [self] span, changes in
            let run = WhatIfRun(
                project: project.id,
                sessions: state.sessions(seenBy: call.caller.agent, in: [project.id]), span: span,
                changes: changes, isEnding: { [end = workers.end] in end.isGiven })
            flushAndPlay(run, call)
        }
    }

    private func flushAndPlay(_ run: WhatIfRun, _ call: APICall) {
        // The histories that are compared must be those of everything applied so far.
        let ticket = LoopBound(call, loop: loop)
        stores.state.flush(through: appliedIndex) { [loop, weak self] isWritten in
            let server = self
            loop.post {
                let call = ticket.take()
                guard isWritten, let server else { return call.respond(Problem.overloaded) }
                server.play(run, call)
            }
        }
    }

    private func play(_ run: WhatIfRun, _ call: APICall) {
        let (journal, reader) = (stores.journal, stores.reader)
        // One is played at a time, and some wait.
        let started = workers.whatIf.submit(on: loop) {
            () -> Result<WhatIfRun.Result, WhatIfRun.Failure> in
            do throws(WhatIfRun.Failure) {
                return .success(try run.run(journal, reader))
            } catch {
                return .failure(error)
            }
        } completion: { [self] result in
            // A node that has given way knows no names any more.
            guard !node.isRetired else { return call.respond(Problem.ending) }
            switch result {
            case .success(let found):
                call.respond(
                    API.WhatIfView(
                        found, run.span, index: "\(appliedIndex)", named: state.named))
            case .failure(let failure): respond(failure, call)
            }
        }
        if !started { call.respond(Problem.overloaded) }
    }

    private func respond(_ failure: WhatIfRun.Failure, _ call: APICall) {
        switch failure {
        case .begins(let since): call.respond(Problem.journalBegins(since))
        case .beforeProject: call.respond(Problem.beforeProject)
        case .tooLong(let entries): call.respond(Problem.stretchTooLong(entries))
        case .dropped: call.respond(Problem.journalBegins(nil))
        case .refused(let refusal): call.respond(call.problem(refusal))
        case .ended: call.respond(Problem.ending)
        case .unreadable(let reason):
            log.warning("the routing journal fails", ["reason": .text(reason)])
            call.respond(Problem.journalFails)
        }
    }
}

extension Problem {
    static func journalBegins(_ since: LogTime?) -> Problem {
        Problem(
            409, "journal_begins_later", "The journal does not go back that far",
            detail: since.map { "This node's routing journal begins at \($0.text)." }
                ?? "This node's routing journal has nothing of that time yet, or no more.",
            hint: "Ask from that moment on, or ask another node, whose journal may go further back."
        )
    }

    static let beforeProject = Problem(
        409, "journal_begins_later", "The project was not there yet",
        detail: "When that time begins, this node's routing journal has no such project whose "
            + "rules could be others.",
        hint: "Ask from a later moment on; of a project made just now the journal reads soon.")

    static func stretchTooLong(_ entries: Int) -> Problem {
        Problem(
            422, "stretch_too_long", "Too much happened in that time",
            detail: "It has \(entries) log entries, from the state that the journal has before "
                + "it on; a what-if plays \(WhatIfRun.Limits.entries) at most.",
            hint: "Ask about a shorter time.")
    }

    static let journalFails = Problem(
        503, "journal_fails", "What-if does not work here now",
        detail: "This node's routing journal can't be read; if it is damaged, a new one begins.",
        hint: "Use another node.")
}
