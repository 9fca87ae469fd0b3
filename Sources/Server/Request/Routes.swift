import APIModels
import Bots
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// The routes of the public listener, except Telegram updates, clicks and the Bot API, and the
/// checks that precede their handlers. Loop's thread only.
final class Routes {
    typealias Handler = (APICall) throws(Problem) -> Void
    /// Reserves memory for an upload before its body is read, or refuses the upload.
    typealias Admission = (_ byteCount: Int, APICall) throws(Problem) -> UploadShare

    private let context: APIContext
    private(set) var router = Router()
    /// By method and pattern.
    private var dryRuns: [String: Handler] = [:]
    /// By pattern.
    private var uploads: [String: (scope: TokenScopes, admit: Admission)] = [:]

    init(context: APIContext) { self.context = context }

    /// Adds a route below `/api/v1` that needs a sign-in or an API token. A `*` in the path stands
    /// for one segment. Below `/sessions/*`, the session is borrowed before the handler runs.
    ///
    /// - Parameters:
    ///   - method: A `.get` route also serves HEAD.
    ///   - path: The path without `/api/v1`.
    ///   - scope: An API token needs one of these scopes.
    ///   - hasBody: False for an operation without fields, which then refuses any. A DELETE has
    ///     none either.
    ///   - dryRun: Whether `POST /api/v1/dry-run` may call the handler, which must then change
    ///     nothing except through `APICall.submit`.
    ///   - beforeEnrolment: Whether an account that has yet to enrol a required second factor may
    ///     use the route.
    ///   - upload: Set for a POST whose body is a file instead of JSON.
    ///   - handler: Responds to the call, now or later, or throws the response.
    func api(
        _ method: HTTPMethod, _ path: String, scope: TokenScopes, hasBody: Bool = true,
        dryRun: Bool = false, beforeEnrolment: Bool = false, upload: Admission? = nil,
        _ handler: @escaping Handler
    ) {
        let pattern = "/api/v1" + path
        let handler = hasBody && method != .delete ? handler : Self.refusingFields(handler)
        if dryRun { dryRuns["\(method.name) \(pattern)"] = handler }
        if let upload { uploads[pattern] = (scope, upload) }
        let (isUpload, namesSession) = (upload != nil, path.hasPrefix("/sessions/*"))
        let changesCustomer = method != .get && path.hasPrefix("/projects/*/customers/*")
        router.add(method, pattern) { [context] exchange, parts in
            context.whenNewEnough(exchange, about: parts.first) { result in
                do throws(Problem) {
                    let caller = try context.authorizedCaller(
                        exchange, scope: scope, beforeEnrolment: beforeEnrolment,
                        known: result.get())
                    let call = APICall(
                        context: context, exchange: exchange, caller: caller, parts: parts)
                    if method != .get {
                        try context.refuseCrossSite(exchange, isUpload: isUpload, by: caller)
                    }
                    try call.hold(context.quotas.requests)
                    exchange.charge(to: .account(caller.agent))
                    // Unlike other IDs, a Telegram ID does not show that this node is behind.
                    if changesCustomer, call.namesUnknownCustomer {
                        return context.catchUp(exchange) { () throws(Problem) in try handler(call) }
                    }
                    guard namesSession else { return try handler(call) }
                    call.borrow(call.namedSessions) { () throws(Problem) in try handler(call) }
                } catch {
                    context.refuse(exchange, error)
                }
            }
        }
    }

    private static func refusingFields(_ handler: @escaping Handler) -> Handler {
        { call throws(Problem) in
            try call.exchange.requireEmptyBody()
            try handler(call)
        }
    }

    /// Adds a route with a full path. Any authentication is up to the handler.
    func unauthenticated(
        _ method: HTTPMethod, _ path: String,
        _ handler: @escaping (Exchange) throws(Problem) -> Void
    ) {
        router.add(method, path) { [context] exchange, _ in
            do throws(Problem) { try handler(exchange) } catch { context.refuse(exchange, error) }
        }
    }

    /// The handler of an operation that supports dry runs, and the values of its path's `*`.
    func dryRun(of method: String, _ segments: [Text]) -> (handler: Handler, parts: [Text])? {
        let match = router.match(method == "PUT" ? .put : .post, segments)
        guard case .found(_, let name, let parts) = match else { return nil }
        return dryRuns["\(method) \(name)"].map { ($0, parts) }
    }

    /// Refuses a large body before it is read, unless it is an upload that its route admits.
    func consider(_ body: LargeBody) {
        let head = body.head
        guard head.request.method == .post,
            case .found(_, let name, let parts) = router.match(.post, head.request.routeSegments),
            let upload = uploads[name]
        else { return body.refuse(HTTPFront.tooLarge) }
        guard context.node.isServing else { return refuse(body, .joining) }
        context.whenNewEnough(head, about: parts.first) { [self] result in
            do throws(Problem) {
                _ = try result.get()
                let caller = try context.authorizedCaller(head, scope: upload.scope)
                try context.refuseCrossSite(head, isUpload: true, by: caller)
                let call = APICall(context: context, exchange: head, caller: caller, parts: parts)
                body.take(holding: try upload.admit(body.byteCount, call))
            } catch {
                refuse(body, error)
            }
        }
    }

    private func refuse(_ body: LargeBody, _ problem: Problem) {
        var response = problem.response
        context.addAnswerHeaders(&response)
        for (name, value) in context.guestHeaders(body.head.request) {
            response.headers.append(name, value)
        }
        body.refuse(response)
    }
}

extension HTTPRequest {
    /// The segments of the path by which a route is found.
    var routeSegments: [Text] { pathSegments.filter { !$0.isEmpty } }
}

extension HTTPMethod {
    var name: String { String(decoding: bytes, as: UTF8.self) }
}
