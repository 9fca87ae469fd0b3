import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Wire

/// The caller's own devices for push notifications. API tokens have none.
extension APIServer {
    func addPushRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/me/push", &routes) { server, call throws(Problem) in
            guard call.caller.scopes == nil else { throw .needsScope }
            server.withPushKey(call) { key in
                call.respond(API.PushView(of: call.caller.agent, key: key, in: server.state))
            }
        }
        api(.post, "/api/v1/me/push/devices", &routes) { server, call throws(Problem) in
            try server.registerPushDevice(call)
        }
        api(.delete, "/api/v1/me/push/devices/*", &routes) { server, call throws(Problem) in
            call.submit(.push(.remove(try call.pushDeviceID, by: call.caller.agent))) { _ in
                call.respondNothing()
            }
        }
        api(.post, "/api/v1/me/push/devices/*/test", &routes) { server, call throws(Problem) in
            call.submit(.push(.test(try call.pushDeviceID, by: call.caller.agent))) { _ in
                call.send(HTTPResponse(status: 202))
            }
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
        node.submit(.push(.setKey(sealed: sealed, replacing: state.sealedPushKey)), key: nil) {
            [self] _ in
            guard !node.isRetired, let key = secrets.pushKey(in: state) else {
                return call.respond(Problem.noQuorum)
            }
            proceed(key)
        }
    }

    private func registerPushDevice(_ call: APICall) throws(Problem) {
        guard call.caller.scopes == nil else { throw .needsScope }
        guard node.level >= .fourth else { throw .needsLevel }
        let body = try call.body(API.PushDeviceBody.self)
        let subscription = try body.subscription()
        try checkIsPublic(subscription.url, for: "Push notifications cannot go", field: "endpoint")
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
        withPushKey(call) { [self] _ in
            call.submit(.push(command), refused: Problem.init(ofPushDevice:)) { [self] id in
                guard let device = state.pushDevice(PushDeviceID(id)) else {
                    return call.respond(Problem.notFound)
                }
                call.respond(
                    API.PushDeviceView(device, in: state),
                    status: device.id == known?.id ? 200 : 201
                )
            }
        }
    }
}

extension APICall {
    fileprivate var pushDeviceID: PushDeviceID {
        get throws(Problem) {
            guard caller.scopes == nil else { throw .needsScope }
            return try id(0, as: PushDeviceID.self)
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
