import APIModels
import Crypto
import HTTP
import NodeRuntime
import Routing
import Wire

/// The caller's own devices for push notifications. API tokens have none.
struct PushHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/me/push", scope: .read, show)
        routes.api(.post, "/me/push/devices", scope: .sessions, register)
        routes.api(.delete, "/me/push/devices/*", scope: .sessions, remove)
        routes.api(.post, "/me/push/devices/*/test", scope: .sessions, hasBody: false, test)
    }

    private func show(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        withPushKey(call) { call.respond(API.PushView(of: call.caller.agent, key: $0, in: state)) }
    }

    private func remove(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        call.perform(.push(.remove(try call.id(0, as: PushDeviceID.self), by: call.caller.agent)))
    }

    private func test(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let id = try call.id(0, as: PushDeviceID.self)
        call.submit(.push(.test(id, by: call.caller.agent))) { _ in
            call.send(HTTPResponse(status: 202))
        }
    }

    /// Continues with the cluster's VAPID key. If the caller can use push notifications and there
    /// is no key, or its cluster key was lost, one is created first.
    private func withPushKey(_ call: APICall, _ proceed: @escaping (P256Key?) -> Void) {
        let key = secrets.pushKey(in: state)
        guard key == nil, state.isPushAvailable(to: call.caller.agent) else { return proceed(key) }
        if let refusal = node.refusalOfChanges { return call.respond(refusal) }
        let sealed = secrets.seal(Text(P256Key().der), for: .pushKey)
        // Not `call.submit`: the request's idempotency key belongs to its own command.
        node.submit(.push(.setKey(sealed: sealed, replacing: state.sealedPushKey))) { _ in
            guard !node.isRetired, let key = secrets.pushKey(in: state) else {
                return call.respond(Problem.noQuorum)
            }
            proceed(key)
        }
    }

    private func register(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let body = try call.body(API.PushDeviceBody.self)
        let subscription = try body.subscription()
        try context.checkIsPublic(
            subscription.url, for: "Push notifications cannot go", field: "endpoint")
        let devices = state.pushDevices(of: call.caller.agent)
        func device(at endpoint: String) -> PushDevice? {
            let hash = PushSubscription.hash(of: endpoint)
            return devices.first { $0.registration.endpointHash == hash }
        }
        let (known, replaced) = (device(at: subscription.endpoint), body.replaces.flatMap(device))
        let registration = try body.registration(
            of: subscription, over: (known ?? replaced)?.registration, secrets)
        let command = PushCommand.register(
            call.caller.agent, tokenHash: call.caller.tokenHash, registration,
            replacing: replaced?.id)
        withPushKey(call) { _ in
            call.submit(.push(command), refused: Problem.init(ofPushDevice:)) { id in
                guard let device = state.pushDevice(PushDeviceID(id)) else {
                    return call.respond(Problem.notFound)
                }
                call.respond(
                    API.PushDeviceView(device, in: state),
                    status: device.id == known?.id ? 200 : 201)
            }
        }
    }
}

extension Problem {
    fileprivate init?(ofPushDevice refusal: Refusal) {
        if refusal == .forbidden {
            self = .notSignedIn
        } else if refusal == .wrongState {
            self = .invalid(
                "None of your projects sends push notifications.", .state,
                hint: "Ask a manager to turn on the project setting pushNotifications.")
        } else if refusal == PushDevice.Limits.tooMany {
            self = .invalid(
                "An account can have at most \(PushDevice.Limits.perAgent) devices.", .limit,
                hint: "Remove a device that you no longer use.")
        } else {
            return nil
        }
    }
}
