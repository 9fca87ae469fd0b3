import Wire

/// A sign-in whose ID token a node has verified.
public struct SSOSignIn: Hashable, Sendable {
    /// The account to sign in to, and the person's right to it.
    public enum Account: Hashable, Sendable {
        /// The account is already linked to the person.
        case linked(AgentID)
        /// The owner links the account from a sign-in, which must still exist.
        case own(AgentID, tokenHash: Text)
        /// An invitation was valid at this version of the account. The new hash ends it.
        case invited(AgentID, version: UInt64, passwordHash: Text)
        /// A rule creates the account.
        case new(login: Text, name: Text, passwordHash: Text, loginKey: UInt64?)

        var id: AgentID? {
            switch self {
            case .linked(let id), .own(let id, _), .invited(let id, _, _): id
            case .new: nil
            }
        }
    }

    var person: SSOPerson
    var clientID: Text
    var account: Account
    /// Identifies the attempt, so that it succeeds once even if the provider accepts a code twice.
    var attempt: UInt64
    /// The SHA-256 of the new cookie.
    var tokenHash: Text
    var idleMilliseconds: Int64
    var absoluteMilliseconds: Int64
    /// See `SSOIdentity.label`.
    public var label: Text = ""
    /// The encrypted refresh token; if it is empty, the stored one stays.
    public var sealedToken: [UInt8] = []
    /// The grants of the rules that match; nil leaves the permissions as they are.
    public var grants: [SSOGrant]?
    /// The browser.
    public var client: SignInClient?

    /// A sign-in of these parts.
    public init(
        _ person: SSOPerson, clientID: Text, to account: Account, attempt: UInt64, tokenHash: Text,
        idleMilliseconds: Int64, absoluteMilliseconds: Int64
    ) {
        (self.person, self.clientID, self.account) = (person, clientID, account)
        (self.attempt, self.tokenHash) = (attempt, tokenHash)
        self.idleMilliseconds = idleMilliseconds
        self.absoluteMilliseconds = absoluteMilliseconds
    }

    var isWithinLimits: Bool {
        let spans = 1...ProjectSettings.longestSpan
        return (1...SSOSettings.Limits.text).contains(person.subject.utf8.count)
            && label.utf8.count <= SSOSettings.Limits.text && tokenHash.utf8.count == 32
            && sealedToken.count <= FieldLimits.secret && client?.isWithinLimits ?? true
            && grants?.count ?? 0 <= SSOSettings.Limits.rules
            && spans.contains(idleMilliseconds) && spans.contains(absoluteMilliseconds)
    }

    var forJournal: SSOSignIn {
        var kept = self
        (kept.person, kept.clientID, kept.label) = (person.forJournal, clientID.masked, "")
        (kept.tokenHash, kept.client) = (Text(tokenHash.utf8.maskedHash), nil)
        kept.sealedToken = sealedToken.isEmpty ? [] : [0]
        kept.account =
            switch account {
            case .linked: account
            case .own(let id, let hash): .own(id, tokenHash: Text(hash.utf8.maskedHash))
            case .invited(let id, let version, _): .invited(id, version: version, passwordHash: "")
            case .new(let login, _, _, _):
                .new(login: login.masked, name: "", passwordHash: "", loginKey: nil)
            }
        return kept
    }
}

extension SSOSignIn.Account: Coded {
    private enum Kind: UInt8 { case linked, own, invited, new }

    package func encode(into writer: inout ByteWriter) {
        func put<each Field: Coded>(_ kind: Kind, _ field: repeat each Field) {
            writer.put(kind)
            repeat writer.put(each field)
        }
        switch self {
        case .linked(let id): put(.linked, id)
        case .own(let id, let hash): put(.own, id, hash)
        case .invited(let id, let version, let hash): put(.invited, id, version, hash)
        case .new(let login, let name, let hash, let key): put(.new, login, name, hash, key)
        }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        switch try r.takeCase() as Kind {
        case .linked: self = .linked(try r.take())
        case .own: self = .own(try r.take(), tokenHash: try r.take())
        case .invited:
            self = .invited(try r.take(), version: try r.take(), passwordHash: try r.take())
        case .new:
            self = .new(
                login: try r.take(), name: try r.take(), passwordHash: try r.take(),
                loginKey: try r.take())
        }
    }
}

extension SSOSignIn: Coded {
    private static let fields = ExtraFields<SSOSignIn>([
        .init(1, \.label, default: ""), .init(2, \.sealedToken, default: []), .init(3, \.grants),
        .init(4, \.client),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(person)
        writer.put(clientID)
        writer.put(account)
        writer.put(attempt)
        writer.put(tokenHash)
        writer.put(idleMilliseconds)
        writer.put(absoluteMilliseconds)
        Self.fields.encode(self, into: &writer)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            try r.take(), clientID: try r.take(), to: try r.take(), attempt: try r.take(),
            tokenHash: try r.take(), idleMilliseconds: try r.take(),
            absoluteMilliseconds: try r.take())
        try Self.fields.decode(into: &self, from: &r)
    }
}
