import APIModels
import Base
import HTTP
import NodeRuntime
import Routing

/// A project's conversion destinations, for its managers.
struct ConversionHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/conversion-destinations"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            let all = state.conversionDestinations(of: try call.managedProject().id)
            try call.respondPage(all, id: { $0.id.rawValue }) { API.DestinationView($0, in: state) }
        }
        routes.api(.post, path, scope: .manage, dryRun: true) { call throws(Problem) in
            try saveDestination(nil, call)
        }
        routes.api(.get, path + "/*", scope: .read) { call throws(Problem) in
            respond(try managedDestination(call).id, status: 200, call)
        }
        routes.api(.put, path + "/*", scope: .manage, dryRun: true) { call throws(Problem) in
            try saveDestination(try managedDestination(call), call)
        }
        routes.api(.delete, path + "/*", scope: .manage) { call throws(Problem) in
            let id = try managedDestination(call).id
            call.perform(.conversions(.remove(id, by: call.caller.agent)))
        }
        routes.api(.post, path + "/*/test", scope: .manage, hasBody: false, testDestination)
        routes.api(.get, path + "/*/deliveries", scope: .read, listConversionAttempts)
        routes.api(
            .post, path + "/*/deliveries/*/resend", scope: .manage, hasBody: false, resendConversion
        )
        routes.api(.get, path + "/*/conversions.csv", scope: .read, downloadConversions)
    }

    /// The destination in the path, if the caller manages its project.
    func managedDestination(_ call: APICall) throws(Problem) -> ConversionDestination {
        let project = try call.managedProject().id
        let id = try call.id(1, as: ConversionDestinationID.self)
        guard let destination = state.conversionDestination(id), destination.project == project
        else { throw .notFound }
        return destination
    }

    private func saveDestination(_ old: ConversionDestination?, _ call: APICall) throws(Problem) {
        let (project, agent) = (try call.managedProject().id, call.caller.agent)
        // In a dry run, an earlier request may have planned the outcome types.
        let outcomes = call.dryRun == nil ? state.outcomeTypes(of: project).types.map(\.key) : nil
        let (settings, secret, template) = try call.body(API.DestinationBody.self)
            .checked(over: old, outcomes: outcomes)
        if let template { try context.checkIsPublic(template.url, for: "Postbacks cannot go") }
        let sealed = secret.map { secrets.seal($0, for: .conversionSecret) } ?? []
        let command: ConversionCommand =
            old.map { .update($0.id, by: agent, settings, sealedSecret: sealed) }
            ?? .create(project, by: agent, settings, sealedSecret: sealed)
        call.submit(.conversions(command)) { refusal in
            if refusal == .alreadyExists { return .destinationExists }
            return refusal == ConversionDestination.Limits.tooMany ? .tooManyDestinations : nil
        } done: { id in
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
