import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// A project's conversion destinations, for its managers.
extension APIServer {
    func addConversionRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/conversion-destinations", &routes) {
            server, call throws(Problem) in
            let all = server.state.conversionDestinations(of: try server.managedProject(call).id)
            try call.respondPage(all, id: { $0.id.rawValue }) {
                API.DestinationView($0, in: server.state)
            }
        }
        api(.post, "/api/v1/projects/*/conversion-destinations", &routes) {
            server, call throws(Problem) in
            try server.saveDestination(nil, call)
        }
        api(.get, "/api/v1/projects/*/conversion-destinations/*", &routes) {
            server, call throws(Problem) in
            server.respond(try server.managedDestination(call).id, status: 200, call)
        }
        api(.put, "/api/v1/projects/*/conversion-destinations/*", &routes) {
            server, call throws(Problem) in
            try server.saveDestination(try server.managedDestination(call), call)
        }
        api(.delete, "/api/v1/projects/*/conversion-destinations/*", &routes) {
            server, call throws(Problem) in
            let id = try server.managedDestination(call).id
            call.submit(.conversions(.remove(id, by: call.caller.agent))) { _ in
                call.respondNothing()
            }
        }
        api(.post, "/api/v1/projects/*/conversion-destinations/*/test", &routes) {
            server, call throws(Problem) in
            try server.testDestination(call)
        }
        api(.get, "/api/v1/projects/*/conversion-destinations/*/deliveries", &routes) {
            server, call throws(Problem) in
            try server.listConversionAttempts(call)
        }
        api(.get, "/api/v1/projects/*/conversion-destinations/*/conversions.csv", &routes) {
            server, call throws(Problem) in
            try server.downloadConversions(call)
        }
    }

    /// The destination in the path, if the caller manages its project.
    func managedDestination(_ call: APICall) throws(Problem) -> ConversionDestination {
        let project = try managedProject(call).id
        let id = try call.id(1, as: ConversionDestinationID.self)
        guard let destination = state.conversionDestination(id), destination.project == project
        else { throw .notFound }
        return destination
    }

    private func saveDestination(_ old: ConversionDestination?, _ call: APICall) throws(Problem) {
        let (project, agent) = (try managedProject(call).id, call.caller.agent)
        // In a dry run, an earlier request may have planned the outcome types.
        let outcomes = call.dryRun == nil ? state.outcomeTypes(of: project).types.map(\.key) : nil
        let (settings, secret, template) = try call.body(API.DestinationBody.self)
            .checked(over: old, outcomes: outcomes)
        if let template { try checkIsPublic(template.url, for: "Postbacks cannot go") }
        let sealed = secret.map { secrets.seal($0, for: .conversionSecret) } ?? []
        let command: ConversionCommand =
            old.map { .update($0.id, by: agent, settings, sealedSecret: sealed) }
            ?? .create(project, by: agent, settings, sealedSecret: sealed)
        call.submit(.conversions(command)) { refusal in
            if refusal == .alreadyExists { return .destinationExists }
            return refusal == ConversionDestination.Limits.tooMany ? .tooManyDestinations : nil
        } done: { [self] id in
            respond(ConversionDestinationID(id), status: old == nil ? 201 : 200, call)
        }
    }

    private func respond(_ id: ConversionDestinationID, status: Int, _ call: APICall) {
        guard let destination = state.conversionDestination(id) else {
            return call.respond(Problem.notFound)
        }
        call.respond(
            API.DestinationView(destination, in: state),
            setting: Setting(.conversionDestination, of: id), status: status)
    }

    private func testDestination(_ call: APICall) throws(Problem) {
        let id = try managedDestination(call).id
        call.submit(.conversions(.test(id, by: call.caller.agent))) { refusal in
            guard refusal == .wrongState else { return nil }
            return .invalid(
                "Only a destination with a URL or an access token can be tested.", .state,
                hint: "Set url or accessToken. For Google Ads, download the CSV file instead.")
        } done: { sequence in
            call.respond(API.PingView(delivery: "\(id)-\(sequence)"), status: 202)
        }
    }

    private func listConversionAttempts(_ call: APICall) throws(Problem) {
        let id = try managedDestination(call).id
        call.respond(items: Array(state.history(ofDestination: id).attempts.reversed()), next: nil)
        {
            attempt in
            var view = API.AttemptView(
                attempt, endpoint: id.rawValue,
                event: Conversion.Kind(rawValue: attempt.kind)?.word ?? "")
            if attempt.isSkipped {
                (view.outcome, view.reason) = ("skipped", view.error)
                view.error = ConversionSkip.allCases.first { $0.word == view.reason }?.explanation
            }
            return view
        }
    }
}

extension Problem {
    fileprivate static let destinationExists = Problem(
        409, "already_exists", "Already exists",
        detail: "The project already has a conversion destination with this name.",
        hint: "Choose another name.", rule: .unique, field: "name")

    fileprivate static let tooManyDestinations = Problem.invalid(
        "A project can have at most \(ConversionDestination.Limits.perProject) conversion "
            + "destinations.", .limit, hint: "Remove an unused destination.")
}
