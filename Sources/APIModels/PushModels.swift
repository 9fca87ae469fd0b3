import Base
import Crypto
import Routing
import Wire

/// What a browser hands out for receiving pushes. Whoever has it can notify that browser's user.
package struct PushSubscription {
    package let endpoint: String
    package let url: HookURL
    /// The browser's P-256 key.
    package let publicKey: [UInt8]
    package let auth: [UInt8]

    /// The bytes that are encrypted and stored.
    package var stored: Text {
        var writer = ByteWriter()
        writer.text(Text(endpoint))
        writer.blob(publicKey)
        writer.blob(auth)
        return Text(writer.bytes)
    }

    /// Identifies an endpoint without revealing it.
    package static func hash(of endpoint: String) -> [UInt8] { SHA256.hash(Array(endpoint.utf8)) }
}

extension PushSubscription {
    /// Reads `stored`; nil for anything else.
    package init?(stored: Text) {
        var reader = ByteReader(stored.utf8)
        guard let endpoint = try? reader.text().string, let url = HookURL(endpoint),
            let publicKey = try? reader.blob(), let auth = try? reader.blob()
        else { return nil }
        self.init(endpoint: endpoint, url: url, publicKey: publicKey, auth: auth)
    }
}

extension PushRegistration.Language {
    /// The API's word.
    var word: String {
        switch self {
        case .en: "en"
        case .zh: "zh"
        }
    }
}

extension API {
    /// A browser's `PushSubscription.toJSON()`, with the agent's choices for the device.
    package struct PushDeviceBody: Decodable {
        struct Keys: Decodable {
            var p256dh: String
            var auth: String
        }
        var endpoint: String
        var keys: Keys
        /// Ignored: a push service reports an expired subscription itself.
        var expirationTime: Double?
        var name: String?
        var showText: Bool?
        var language: String?
        /// The endpoint that the browser had before.
        package var replaces: String?
    }

    /// A device without its endpoint and keys.
    package struct PushDeviceView: Encodable {
        struct LastResult: Encodable {
            var at: String
            var outcome: String
            @Null var status: Int?
            @Null var error: String?
        }
        var id: String
        var name: String
        var showText: Bool
        var language: String
        var createdAt: String
        var expiresAt: String
        @Null var lastResult: LastResult?
        var endpointHash: String

        package init(_ device: PushDevice, in state: RoutingState) {
            let registration = device.registration
            (id, name) = ("\(device.id)", registration.name.string)
            (showText, language) = (registration.showsText, registration.language.word)
            (createdAt, expiresAt) = (device.createdAt.text, device.expiresAt.text)
            endpointHash = Hex.string(registration.endpointHash)
            lastResult = state.pushQueue(of: device.id).lastResult.map {
                LastResult(
                    at: $0.at.text, outcome: $0.failure == nil ? "delivered" : "failed",
                    status: $0.status.map(Int.init), error: $0.failure.map(StoredReason.text))
            }
        }
    }

    /// The response of `GET /api/v1/me/push`.
    package struct PushView: Encodable {
        var available: Bool
        @Null var publicKey: String?
        var devices: [PushDeviceView]

        package init(of agent: AgentID, key: P256Key?, in state: RoutingState) {
            available = state.isPushAvailable(to: agent)
            devices = state.pushDevices(of: agent).map { PushDeviceView($0, in: state) }
            publicKey = key.map { Base64URL.string($0.publicKey) }
        }
    }
}

extension API.PushDeviceBody {
    /// The subscription, if pushes can be encrypted for it. Plain HTTP is accepted only for a
    /// private address, which the caller checks.
    package func subscription() throws(Problem) -> PushSubscription {
        _ = try API.checked(endpoint, "endpoint", 1...PushDevice.Limits.endpointBytes)
        guard let url = HookURL(endpoint), url.service.isSecure || url.isPrivate else {
            throw .invalidField("endpoint", .format, "must be an https URL.")
        }
        func bytes(_ text: String) -> [UInt8]? {
            Base64URL.decode(
                Array(text.utf8.reversed().drop { $0 == UInt8(ascii: "=") }.reversed()))
        }
        guard let key = bytes(keys.p256dh), P256Key().sharedSecret(with: key) != nil else {
            throw .invalidField(
                "keys.p256dh", .format, "must be an uncompressed P-256 public key in base64url.")
        }
        guard let auth = bytes(keys.auth), auth.count == PushEncryption.authBytes else {
            throw .invalidField(
                "keys.auth", .format, "must be \(PushEncryption.authBytes) bytes in base64url.")
        }
        return PushSubscription(endpoint: endpoint, url: url, publicKey: key, auth: auth)
    }

    /// What is stored of the request. Omitted choices are those of `old`.
    package func registration(
        of subscription: PushSubscription, over old: PushRegistration?, _ secrets: Keyring
    ) throws(Problem) -> PushRegistration {
        let origin = PushSubscription.hash(of: subscription.url.service.webOrigin)
        return PushRegistration(
            endpointHash: PushSubscription.hash(of: endpoint),
            service: origin.prefix(4).reduce(0) { $0 << 8 | UInt32($1) },
            sealed: secrets.seal(subscription.stored, for: .pushSubscription),
            name: try API.checked(
                name ?? old?.name.string ?? "", "name", 0...PushDevice.Limits.nameBytes),
            showsText: showText ?? old?.showsText ?? false,
            language: try API.choice(
                language ?? (old?.language ?? .en).word, "language",
                PushRegistration.Language.allCases, \.word))
    }
}

extension Keyring {
    /// The cluster's VAPID key; nil if there is none, or if its cluster key was lost.
    package func pushKey(in state: RoutingState) -> P256Key? {
        open(state.sealedPushKey, for: .pushKey).flatMap { P256Key(der: $0.utf8) }
    }
}
