import APIModels
import Base
import Crypto
import HTTP
import Routing
import Wire

/// A one-time link with which a person chooses an account's password.
///
/// The cluster stores nothing about a link. Its token is a MAC that covers the account's password
/// hash, so every node can verify it, and any change of the password ends it.
package struct PasswordLink {
    /// Why the link was issued. The name is the page of the console that opens it.
    package enum Kind: UInt8 {
        /// Printed by a node while no administrator has chosen a password.
        case welcome = 1
        /// Issued by an administrator, as an invitation or a password reset.
        case invite = 2

        /// How long a link is valid.
        var milliseconds: Int64 {
            switch self {
            case .welcome: 24 * 3_600_000
            case .invite: 7 * 24 * 3_600_000
            }
        }
    }

    /// The login of a first administrator whom no configuration names.
    package static let defaultLogin: Text = "admin"
    private static let macBytes = 16
    private static let maxPastedBytes = 2048
    /// The characters that hold a token's kind, account and expiry. Every token is longer.
    private static let headerCharacters = 28

    private let kind: Kind
    /// Nil if the cluster has no account yet and the link creates the first.
    package let account: Agent?
    /// When the link expires.
    package let ends: LogTime

    /// A link that is issued now.
    package init(_ kind: Kind, for account: Agent?, now: LogTime) {
        (self.kind, self.account) = (kind, account)
        ends = now.adding(milliseconds: kind.milliseconds)
    }

    /// The link of a token; nil if the token is forged, expired, used or replaced. The token
    /// must be complete, but may be percent-encoded, wrapped or followed by punctuation.
    package init?(token: String, in state: RoutingState, key: [UInt8], now: LogTime) {
        guard token.utf8.count <= Self.maxPastedBytes else { return nil }
        let decoded = Text(URLEncoding.decode(URLEncoding.decode(token.utf8))).string
        let pasted = decoded.bare.unicodeScalars.map { scalar -> UInt8 in
            if scalar.properties.isDash { return UInt8(ascii: "-") }
            if scalar.properties.isWhitespace { return UInt8(ascii: " ") }
            return UInt8(clamping: scalar.value)
        }
        let places = pasted.indices.filter { pasted[$0] > 0x20 }
        let characters = places.map { pasted[$0] }
        guard let header = Base64URL.decode(Array(characters.prefix(Self.headerCharacters))) else {
            return nil
        }
        var reader = ByteReader(header)
        // A malformed token is as invalid as a forged one, so the reason does not matter.
        guard let tag = try? reader.u8(), let kind = Kind(rawValue: tag),
            let id = try? reader.zigzag(), let milliseconds = try? reader.zigzag()
        else { return nil }
        self.kind = kind
        account = state.agent(AgentID(id))
        ends = LogTime(milliseconds: milliseconds)
        let expected = Array(self.token(key: key).utf8)
        guard constantTimeEqual(expected, Array(characters.prefix(expected.count))) else {
            return nil
        }
        let next = pasted[places[expected.count - 1]...].dropFirst().first ?? 0
        guard !(0x30...0x39).contains(next), !(0x61...0x7a).contains(next | 0x20) else {
            return nil
        }
        // The upper bound ends links from before log time was set back.
        guard ends > now, ends < now.adding(milliseconds: 2 * kind.milliseconds) else { return nil }
        if let account, !account.isActive || account.hasChosenPassword { return nil }
        if kind == .welcome, !state.needsWelcome || state.firstAdministrator?.id != account?.id {
            return nil
        }
    }

    /// The secret part of the link.
    package func token(key: [UInt8]) -> String {
        var writer = ByteWriter()
        writer.u8(kind.rawValue)
        writer.zigzag(account?.id.rawValue ?? 0)
        writer.zigzag(ends.milliseconds)
        let mac = HMACKey(key).mac(writer.bytes + (account?.passwordHash.utf8 ?? []))
        return Base64URL.string(writer.bytes + mac.prefix(Self.macBytes))
    }

    /// The token is in the fragment, which browsers send neither to a server nor as a referrer.
    package func url(at base: String, key: [UInt8]) -> String {
        "\(base)/#/\(kind)/\(token(key: key))"
    }
}

extension RoutingState {
    /// The oldest active administrator.
    var firstAdministrator: Agent? { agents.first { $0.isAdmin && $0.isActive } }

    /// Whether no active administrator has chosen a password or linked a company account.
    var needsWelcome: Bool {
        !agents.contains {
            $0.isAdmin && $0.isActive && ($0.hasChosenPassword || ssoIdentity(of: $0.id) != nil)
        }
    }
}
