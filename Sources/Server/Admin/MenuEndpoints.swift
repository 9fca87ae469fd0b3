import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// A project's menu, for its managers.
extension APIServer {
    func addMenuRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/menu", &routes) { server, call throws(Problem) in
            server.respondMenu(of: try server.managedProject(call).id, call)
        }
        api(.put, "/api/v1/projects/*/menu/draft", &routes) { server, call throws(Problem) in
            try server.saveMenuDraft(call)
        }
        api(.post, "/api/v1/projects/*/menu/check", &routes) { server, call throws(Problem) in
            try server.checkMenu(call)
        }
        api(.post, "/api/v1/projects/*/menu/publish", &routes) { server, call throws(Problem) in
            try server.publishMenu(call)
        }
        api(.post, "/api/v1/projects/*/menu/unpublish", &routes) { server, call throws(Problem) in
            let project = try server.managedProject(call).id
            call.submit(.menu(.unpublish(project, by: call.caller.agent))) { _ in
                server.respondMenu(of: project, call)
            }
        }
        api(.get, "/api/v1/projects/*/menu/report", &routes) { server, call throws(Problem) in
            try server.reportOnMenu(call)
        }
    }

    private func respondMenu(of project: ProjectID, _ call: APICall) {
        call.respond(
            large: API.MenuState(of: project, in: state), setting: Setting(.menu, of: project))
    }

    private func saveMenuDraft(_ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        call.decodeOffLoop(API.MenuBody.self) { body throws(Problem) in
            try body.menu()
        } completion: { [self] menu throws(Problem) in
            // The state machine would save the draft without the picture.
            let problems = state.problems(of: menu, in: project)
            if let lost = problems.first(where: { $0.code == .unknownPicture }) {
                throw .unknownPicture(lost)
            }
            call.submit(.menu(.saveDraft(project, by: call.caller.agent, menu))) { [self] _ in
                respondMenu(of: project, call)
            }
        }
    }

    private func checkMenu(_ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        call.decodeOffLoop(API.MenuBody.self) { body throws(Problem) in
            try body.menu()
        } completion: { [self] menu throws(Problem) in
            guard call.dryRun != nil else {
                return call.respond(API.MenuCheck(state.problems(of: menu, in: project)))
            }
            // The fields, tags, pools and links of a dry run may not exist yet.
            if let problem = menu.problems.first(where: \.isBlocking) {
                throw .menuIncomplete(problem)
            }
            call.respondNothing()
        }
    }

    private func publishMenu(_ call: APICall) throws(Problem) {
        let project = try managedProject(call).id
        // The state machine does not check the draft's references to the project.
        if let draft = state.menu(of: project).draft,
            let problem = state.problems(of: draft, in: project).first(where: \.isBlocking)
        {
            throw .menuIncomplete(problem)
        }
        call.submit(
            .menu(.publish(project, by: call.caller.agent)),
            refused: { $0 == .invalid("draft") ? .menuIncomplete(nil) : nil },
            done: { [self] _ in respondMenu(of: project, call) })
    }
}
