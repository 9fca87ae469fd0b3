import APIModels
import HTTP
import Routing
import Storage

/// A project's menu, for its managers.
struct MenuHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    /// The range of a report without `from`.
    private static let reportMilliseconds: Int64 = 7 * 86_400_000

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/menu", scope: .read) { call throws(Problem) in
            respondMenu(of: try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*/menu/draft", scope: .manage, dryRun: true, saveMenuDraft)
        routes.api(.post, "/projects/*/menu/check", scope: .manage, dryRun: true, checkMenu)
        routes.api(.post, "/projects/*/menu/publish", scope: .manage, hasBody: false, publishMenu)
        routes.api(.post, "/projects/*/menu/unpublish", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let project = try call.managedProject().id
            call.submit(.menu(.unpublish(project, by: call.caller.agent))) { _ in
                respondMenu(of: project, call)
            }
        }
        routes.api(.get, "/projects/*/menu/report", scope: .read, reportOnMenu)
    }

    private func respondMenu(of project: ProjectID, _ call: APICall) {
        call.respond(
            large: API.MenuState(of: project, in: state), setting: Setting(.menu, of: project))
    }

    private func saveMenuDraft(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        call.decodeOffLoop(API.MenuBody.self) { body throws(Problem) in
            try body.menu()
        } completion: { menu throws(Problem) in
            // The state machine would save the draft without the picture.
            let problems = state.problems(of: menu, in: project)
            if let lost = problems.first(where: { $0.code == .unknownPicture }) {
                throw .unknownPicture(lost, of: menu)
            }
            call.submit(.menu(.saveDraft(project, by: call.caller.agent, menu))) { _ in
                respondMenu(of: project, call)
            }
        }
    }

    private func checkMenu(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        call.decodeOffLoop(API.MenuBody.self) { body throws(Problem) in
            try body.menu()
        } completion: { menu throws(Problem) in
            guard call.dryRun != nil else {
                let problems = state.problems(of: menu, in: project) + menu.buttonProblems
                return call.respond(API.MenuCheck(problems, of: menu))
            }
            // The fields, tags, pools and links of a dry run may not exist yet.
            if let problem = (menu.problems + menu.keywordProblems).first(where: \.isBlocking) {
                throw .menuIncomplete(problem, of: menu)
            }
            call.respondNothing()
        }
    }

    private func publishMenu(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        // The state machine checks neither the draft's references to the project nor its buttons.
        if let draft = state.menu(of: project).draft {
            var problems = state.problems(of: draft, in: project)
            // An import must be able to restore a menu that an earlier release has published.
            if call.parameter("checkButtons") != "false" { problems += draft.buttonProblems }
            if let problem = problems.first(where: \.isBlocking) {
                throw .menuIncomplete(problem, of: draft)
            }
        }
        moderation.refuseWallets(
            inAutomatic: state.menu(of: project).draft?.outboundTexts ?? [],
            of: project, call
        ) {
            call.submit(
                .menu(.publish(project, by: call.caller.agent)),
                refused: { $0 == .invalid("draft") ? .menuIncomplete(nil, of: Menu()) : nil },
                done: { _ in respondMenu(of: project, call) })
        }
    }

    /// How many conversations reach and leave each step of the menu, from reports.db.
    private func reportOnMenu(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let span = try call.span(milliseconds: Self.reportMilliseconds, until: logTime)
        try call.hold(quotas.reports)
        call.readReport { [id = project.id] store throws(StorageError) in
            try store.menuCounts(of: id, in: span)
        } completion: { counts, _ in
            call.respond(API.MenuReport(counts, in: span, of: state.menu(of: project.id)))
        }
    }
}
