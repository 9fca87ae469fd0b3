import APIModels
import Base
import OpenID
import Routing
import Wire

/// A value that a browser carries, encrypted with the cluster key. Any node can read it, and the
/// cluster stores nothing for a visitor who has not signed in.
protocol SSOEnvelope: Coded {
    static var purpose: Secrets.Purpose { get }
}

extension SSOEnvelope {
    static var lifetimeMilliseconds: Int64 { 15 * 60_000 }

    func sealed(with secrets: Keyring, at now: LogTime) -> String {
        let bytes = now.encodedAlone() + encodedAlone()
        return Base64URL.string(secrets.seal(Text(bytes), for: Self.purpose))
    }

    /// Throws if the text is forged or has expired. A retired key may have leaked, so only the
    /// keys in the key file count.
    init(sealed text: String, with secrets: Keyring, at now: LogTime) throws(Problem) {
        let sealed = Base64URL.decode(text) ?? []
        let plain = secrets.listed.compactMap { $0.open(sealed, for: Self.purpose) }.first
        var reader = ByteReader(plain?.utf8 ?? [])
        // A malformed text is as invalid as a forged one, so the reason does not matter.
        guard let issued = try? LogTime(from: &reader), let value = try? Self(from: &reader),
            abs(now.milliseconds - issued.milliseconds) < Self.lifetimeMilliseconds
        else { throw .ssoExpired }
        self = value
    }
}

/// One visit to the provider. It travels in the parameter `state`.
struct SSOAttempt: SSOEnvelope {
    enum Goal {
        case signIn
        /// The token of an invitation.
        case accept(invitation: Text)
        /// The ID of the sign-in whose owner links their account.
        case link(signIn: Int64)
        /// An administrator tries a provider that is not in effect.
        case test(TestedProvider)
    }

    static let purpose = Secrets.Purpose.ssoAttempt

    var goal: Goal
    /// Random. The nonce and the PKCE verifier derive from it.
    var seed: [UInt8]
    /// A MAC of the browser's cookie and the provider, so that the attempt works for no others.
    var binding: [UInt8] = []
    /// The console's origin, to which the provider returns.
    var origin: Text
    /// The console's page to open afterwards.
    var returnTo: Text
    /// The cluster's wall clock at the start.
    var startedAt: LogTime?
    /// Whether a link waits until the person has seen whose it is.
    var needsConfirmation = false

    var codeRequest: CodeRequest {
        CodeRequest(redirectURI: SSOProvider.redirectURI(at: origin.string), seed: seed)
    }

    var number: UInt64 { binding.prefix(8).reduce(0) { $0 << 8 | UInt64($1) } }
}

/// A provider and the administrator who tests it. Sealed, it proves that the test succeeded.
struct TestedProvider: SSOEnvelope {
    static let purpose = Secrets.Purpose.ssoProof

    var provider: SSOProvider
    var administrator: AgentID
}

extension SSOAttempt {
    private enum Kind: UInt8 { case signIn, accept, link, test }

    func encode(into writer: inout ByteWriter) {
        func put<each Field: Coded>(_ kind: Kind, _ field: repeat each Field) {
            writer.put(kind)
            repeat writer.put(each field)
        }
        switch goal {
        case .signIn: put(.signIn)
        case .accept(let token): put(.accept, token)
        case .link(let signIn): put(.link, signIn)
        case .test(let tested): put(.test, tested)
        }
        for text in [Text(seed), Text(binding), origin, returnTo] { writer.put(text) }
        writer.put(startedAt)
        writer.put(needsConfirmation)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.takeCase() as Kind {
        case .signIn: goal = .signIn
        case .accept: goal = .accept(invitation: try reader.take())
        case .link: goal = .link(signIn: try reader.take())
        case .test: goal = .test(try reader.take())
        }
        (seed, binding) = (try reader.blob(), try reader.blob())
        (origin, returnTo) = (try reader.take(), try reader.take())
        (startedAt, needsConfirmation) = (try reader.take(), try reader.take())
    }
}

extension TestedProvider {
    func encode(into writer: inout ByteWriter) {
        writer.put(provider)
        writer.put(administrator)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(provider: try reader.take(), administrator: try reader.take())
    }
}
