import APIModels
import Base
import Crypto
import HTTP
import Routing
import Wire

/// Hooks: where a project's events are posted to, for its managers.
struct HookHandlers: Handlers {
    let context: APIContext

    /// What every secret of a hook begins with, so that people and scanners know one.
    private static let hookSecretPrefix = "rhs_"

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/hooks", scope: .read) { call throws(Problem) in
            let hooks = state.hooks(of: try call.managedProject().id)
            try call.respondPage(hooks, id: { $0.id.rawValue }) { hookView($0, call) }
        }
        routes.api(.post, "/projects/*/hooks", scope: .manage, dryRun: true, createHook)
        routes.api(.get, "/hooks/*", scope: .read) { call throws(Problem) in
            respond(try managedHook(call), call)
        }
        routes.api(.put, "/hooks/*", scope: .manage, dryRun: true) { call throws(Problem) in
            let hook = try managedHook(call)
            var settings = hook.settings
            try apply(try call.body(API.HookBody.self), to: &settings)
            update(hook.id, settings, secret: nil, call)
        }
        routes.api(.delete, "/hooks/*", scope: .manage) { call throws(Problem) in
            let id = try managedHook(call).id
            call.perform(.hooks(.removeHook(id, by: call.caller.agent)))
        }
        routes.api(.post, "/hooks/*/secret", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let hook = try managedHook(call)
            update(hook.id, hook.settings, secret: Self.newHookSecret(), call)
        }
        routes.api(.post, "/hooks/*/ping", scope: .manage, hasBody: false, ping)
        routes.api(.get, "/hooks/*/deliveries", scope: .read, listDeliveries)
        routes.api(.get, "/hooks/*/attempts", scope: .read, listAttempts)
        routes.api(.delete, "/hooks/*/deliveries/*", scope: .manage, passOver)
    }

    private func managedHook(_ call: APICall) throws(Problem) -> Hook {
        try call.managed(state.hook(try call.id(0, as: HookID.self)), in: \.project)
    }

    private func hookView(_ hook: Hook, _ call: APICall) -> API.HookView {
        var view = API.HookView(
            hook, waiting: state.waitingCount(for: hook.id),
            etag: state.etag(of: Setting(.hook, of: hook.id)))
        if !call.caller.seesURLSecrets { view.url = view.url.withoutURLSecrets }
        return view
    }

    private func respond(
        _ hook: Hook, showing secret: String? = nil, status: Int = 200, _ call: APICall
    ) {
        var view = hookView(hook, call)
        view.secret = secret
        call.respond(view, setting: Setting(.hook, of: hook.id), status: status)
    }

    private static func newHookSecret() -> String {
        hookSecretPrefix + Base64URL.string(SecureRandom.bytes(32))
    }

    private func createHook(_ call: APICall) throws(Problem) {
        let project = try call.managedProject().id
        let body = try call.body(API.HookBody.self)
        guard body.url != nil else { throw .invalidField("url", .required, "is missing.") }
        guard body.events != nil else { throw .invalidField("events", .required, "is missing.") }
        var settings = HookSettings(url: "", events: [])
        try apply(body, to: &settings)
        let secret = Self.newHookSecret()
        let sealed = secrets.seal(Text(secret), for: .hookSecret)
        let command = Command.hooks(
            .createHook(by: call.caller.agent, project, settings, sealedSecret: sealed))
        call.submit(command) { refusal in
            guard refusal == Hook.Limits.tooMany else { return nil }
            return Problem.invalid(
                "A project can have at most \(Hook.Limits.perProject) outgoing webhooks.", .limit,
                hint: "Remove an unused webhook, or have one receiver forward the events.")
        } done: { id in
            respond(HookID(id), showing: secret, sealed, status: 201, call)
        }
    }

    private func update(_ id: HookID, _ settings: HookSettings, secret: String?, _ call: APICall) {
        let sealed = secret.map { secrets.seal(Text($0), for: .hookSecret) } ?? []
        let command = Command.hooks(
            .updateHook(id, by: call.caller.agent, settings, sealedSecret: sealed))
        call.submit(command) { _ in respond(id, showing: secret, sealed, status: 200, call) }
    }

    private func respond(
        _ id: HookID, showing secret: String?, _ sealed: [UInt8], status: Int, _ call: APICall
    ) {
        guard let hook = state.hook(id) else { return call.respond(Problem.notFound) }
        // A repetition under a key made no second secret, and the first one's text is gone.
        let isNew = hook.sealedSecret == sealed
        respond(hook, showing: isNew ? secret : nil, status: status, call)
    }

    /// Settings as a manager wants them.
    private func apply(_ body: API.HookBody, to settings: inout HookSettings) throws(Problem) {
        if let text = body.url?.unquoted {
            settings.url = try API.checked(text, "url", 1...Hook.Limits.url)
            guard let url = HookURL(text) else { throw .invalidHookURL }
            try context.checkIsPublic(url, for: "Outgoing webhooks cannot post")
        }
        if let words = body.events {
            guard let events = HookEvents(words: words), !events.isEmpty else {
                throw .invalidField(
                    "events", .choice,
                    "must contain one or more of \(HookEvents.all.words.joined(separator: ", ")).")
            }
            settings.events = events
        }
        settings.isEnabled = body.enabled ?? settings.isEnabled
        settings.includesContent = body.includeContent ?? settings.includesContent
    }

    private func ping(_ call: APICall) throws(Problem) {
        let id = try managedHook(call).id
        call.submit(.hooks(.pingHook(id, by: call.caller.agent))) { refusal in
            guard case .wrongState = refusal else { return nil }
            return Problem(
                409, "hook_off", "Outgoing webhook disabled",
                detail: "A disabled webhook receives no events.",
                hint: "Enable the webhook first.")
        } done: { sequence in
            call.respond(API.PingView(delivery: "\(id)-\(sequence)"), status: 202)
        }
    }

    private func listDeliveries(_ call: APICall) throws(Problem) {
        let hook = try managedHook(call)
        let waiting = state.deliveries(to: hook.id, after: 0, limit: Hook.Limits.pending)
        try call.respondPage(waiting, id: \.sequence) {
            HookPost($0, to: hook, in: state, isListing: true)
        }
    }

    private func listAttempts(_ call: APICall) throws(Problem) {
        let id = try managedHook(call).id
        call.respond(items: Array(state.history(ofHook: id).attempts.reversed()), next: nil) {
            API.AttemptView(
                $0, endpoint: id.rawValue, event: HookDelivery.Kind(rawValue: $0.kind)?.word ?? "")
        }
    }

    private func passOver(_ call: APICall) throws(Problem) {
        let id = try managedHook(call).id
        let parts = call.parts[1].string.split(separator: "-").map { Int64($0) }
        guard parts.count == 2, parts[0] == id.rawValue, let sequence = parts[1], sequence > 0
        else { throw .notFound }
        call.perform(.hooks(.passOverDelivery(sequence, of: id, by: call.caller.agent)))
    }
}

extension API {
    /// A hook as managers see it.
    struct HookView: Encodable {
        var id: String
        var project: String
        var url: String
        var events: [String]
        var enabled: Bool
        var includeContent: Bool
        var createdAt: String
        /// Deliveries that wait.
        var waiting: Int
        var delivered: Int64
        var givenUp: Int64
        var dropped: Int64
        /// Tries that failed one after the other, up to now.
        var failures: Int
        /// When the delivery that failed last is retried; null: at once.
        @Null var nextTry: String?
        @Null var lastDelivered: String?
        @Null var lastFailed: String?
        @Null var lastError: String?
        /// What `If-Match` takes.
        var etag: String?
        /// Signs what is posted: in the answer that made it and never again.
        var secret: String?

        init(_ hook: Hook, waiting: Int, etag: String?) {
            self.etag = etag
            id = "\(hook.id)"
            project = "\(hook.project)"
            url = hook.settings.url.string
            events = hook.settings.events.words
            enabled = hook.settings.isEnabled
            includeContent = hook.settings.includesContent
            createdAt = hook.createdAt.text
            self.waiting = waiting
            delivered = Int64(clamping: hook.delivered)
            givenUp = Int64(clamping: hook.givenUp)
            dropped = Int64(clamping: hook.dropped)
            failures = Int(hook.failures)
            nextTry = hook.notBefore?.text
            lastDelivered = hook.lastDelivered?.text
            lastFailed = hook.lastFailed?.text
            lastError = hook.lastError.isEmpty ? nil : StoredReason.text(hook.lastError)
        }
    }

    /// A new hook, or what changes of one.
    struct HookBody: Decodable, HasReadOnlyFields {
        static let readOnlyFields: Set<String> = [
            "id", "etag", "project", "createdAt", "waiting", "delivered", "givenUp", "dropped",
            "failures", "nextTry", "lastDelivered", "lastFailed", "lastError", "secret",
        ]

        var url: String?
        var events: [String]?
        var enabled: Bool?
        var includeContent: Bool?
    }

    /// What a hook is tried with.
    struct PingView: Encodable {
        var delivery: String
    }
}
