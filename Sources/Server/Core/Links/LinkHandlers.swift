import APIModels
import Base
import HTTP
import NodeRuntime
import Routing
import Wire

/// Magic links, for managers of their projects.
struct LinkHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/links", scope: .read) { call throws(Problem) in
            let wanted = try call.lifecycles(default: [.active])
            let visible = state.links.filter {
                wanted.contains(state.effectiveLifecycle(of: $0))
                    && call.mayManage($0.settings.project)
            }
            try call.respondPage(visible, id: { $0.id.rawValue }, view: linkView)
        }
        routes.api(.post, "/links", scope: .manage, dryRun: true, createLink)
        routes.api(.get, "/links/*", scope: .read) { call throws(Problem) in
            respondLink(try call.managedLink().id, call)
        }
        routes.api(.put, "/links/*", scope: .manage, dryRun: true, updateLink)
        routes.api(.get, "/links/*/qr.svg", scope: .read, drawLink)
    }

    private func linkView(_ link: Link) -> API.LinkView {
        var view = API.LinkView(
            link, base: configuration.publicListener.baseURL,
            botBase: configuration.telegram.linkURL, in: state)
        view.dependsOnNode = context.unsharedURL == nil ? nil : true
        return view
    }

    private func createLink(_ call: APICall) throws(Problem) {
        let body = try call.body(API.LinkBody.self)
        let project: ProjectID = try API.checkedID(
            body.project ?? "", "project", "must be a project ID.")
        guard call.mayManage(project) else { throw .forbidden }
        var settings = LinkSettings(
            code: try body.code.map(API.checkedCode) ?? unusedCode(in: project),
            name: try API.checked(body.name, "name", 1...100), project: project)
        try body.apply(to: &settings)
        var terms = LinkTerms()
        try body.apply(to: &terms)
        let command: Command =
            terms == LinkTerms()
            ? .createLink(by: call.caller.agent, settings)
            : .makeLink(by: call.caller.agent, settings, terms)
        submit(command, call) { id in
            guard let link = state.link(LinkID(id)) else { return call.respond(Problem.notFound) }
            call.respond(linkView(link), status: 201)
        }
    }

    /// A code that no link has as far as this node knows; the cluster judges when it is applied.
    private func unusedCode(in project: ProjectID) -> Text {
        var new = LinkSettings(code: API.newCode(), name: "", project: project)
        while state.link(code: new.code) != nil || state.hasLookAlike(of: new, besides: nil) {
            new.code = API.newCode()
        }
        return new.code
    }

    private func submit(_ command: Command, _ call: APICall, done: @escaping (Int64) -> Void) {
        call.submit(command, refused: { Self.linkProblem($0, call.caller) }, done: done)
    }

    private static let codeTaken = Problem(
        409, "already_exists", "Already exists",
        detail: "Another link has this code, or one that differs only in case or in a final - or "
            + "_. A deleted link's code stays reserved for its project.",
        hint: "Choose another code.")

    private func updateLink(_ call: APICall) throws(Problem) {
        let link = try call.managedLink()
        let body = try call.body(API.LinkBody.self)
        var settings = link.settings
        if let project = body.project, project != "\(settings.project)" {
            throw .unsettableField("project")
        }
        if let code = body.code, Text(code) != settings.code {
            settings.code = try API.checkedCode(code)
        }
        if body.name != nil { settings.name = try API.checked(body.name, "name", 1...100) }
        try body.apply(to: &settings)
        var terms = link.terms
        try body.apply(to: &terms)
        let command: Command =
            terms == link.terms && body.version == nil
            ? .updateLink(link.id, by: call.caller.agent, settings)
            : .editLink(link.id, by: call.caller.agent, version: body.version, settings, terms)
        submit(command, call) { _ in respondLink(link.id, call) }
    }

    func respondLink(_ id: LinkID, _ call: APICall) {
        guard let link = state.link(id) else { return call.respond(Problem.notFound) }
        call.respond(linkView(link), setting: Setting(.link, of: id))
    }

    /// A refusal that means something else for a link than for a session.
    private static func linkProblem(_ refusal: Refusal, _ caller: Caller) -> Problem? {
        // A rule names a project that does not exist: the same answer as for somebody else's.
        if refusal == .notFound, !caller.isAdmin { return .forbidden }
        if refusal == .alreadyExists { return codeTaken }
        guard case .versionConflict(_, let version) = refusal else { return nil }
        var problem = Problem(
            409, "version_conflict", "Version conflict",
            detail: "This link has changed since you loaded it. Your change was not applied.",
            hint: "Reload the link and try again.")
        problem.version = Int64(clamping: version)
        return problem
    }

    /// A link's address as a QR symbol.
    private func drawLink(_ call: APICall) throws(Problem) {
        let link = try call.managedLink()
        let url = configuration.publicListener.baseURL + "/" + link.settings.code.string
        guard let symbol = QRCode(Array(url.utf8)) else {
            throw .invalid(
                "The link's URL exceeds the QR code limit of \(QRCode.maxBytes) bytes.", .length,
                hint: "Use a shorter link code, or set a shorter public.url on this node.")
        }
        call.respond(bytes: symbol.svg, contentType: "image/svg+xml")
    }
}

extension APICall {
    /// The link in the path, if the caller manages its project.
    func managedLink() throws(Problem) -> Link {
        try managed(state.link(try id(0, as: LinkID.self)), in: \.settings.project)
    }
}

extension QRCode {
    /// The symbol as a picture: one path of dark runs on white, one unit a module.
    var svg: [UInt8] {
        let side = size + 2 * QRCode.quietZone
        var path = ""
        for y in 0..<size {
            var x = 0
            while x < size {
                var end = x
                while isDark(end, y) { end += 1 }
                if end > x {
                    let start = x + QRCode.quietZone
                    path += "M\(start) \(y + QRCode.quietZone)h\(end - x)v1H\(start)z"
                }
                x = max(end, x + 1)
            }
        }
        return Array(
            ("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \(side) \(side)\" "
                + "shape-rendering=\"crispEdges\">"
                + "<path fill=\"#fff\" d=\"M0 0h\(side)v\(side)H0z\"/>"
                + "<path d=\"\(path)\"/></svg>\n").utf8)
    }
}
