import Wire

/// The cluster's registration at an OpenID Connect provider.
public struct SSOProvider: Hashable, Sendable {
    /// The issuer, exactly as the provider writes it.
    public var issuer: Text
    /// The client ID.
    public var clientID: Text
    /// The client secret, encrypted with the cluster key.
    public var sealedSecret: [UInt8]
    /// The scopes to request, separated by spaces.
    public var scopes: Text
    /// Further parameters of the authorization request, as a query string.
    public var parameters: Text

    /// A provider of these parts.
    public init(
        issuer: Text, clientID: Text, sealedSecret: [UInt8], scopes: Text, parameters: Text = ""
    ) {
        (self.issuer, self.clientID, self.sealedSecret) = (issuer, clientID, sealedSecret)
        (self.scopes, self.parameters) = (scopes, parameters)
    }
}

/// Permissions in one project.
public struct SSOGrant: Hashable, Sendable {
    /// The project.
    public var project: ProjectID
    /// The permissions.
    public var permissions: Permissions

    /// A grant of these parts.
    public init(_ permissions: Permissions, in project: ProjectID) {
        (self.project, self.permissions) = (project, permissions)
    }
}

/// Gives an account and permissions to everybody whose claim has a value.
public struct SSORule: Hashable, Sendable {
    /// The value of `SSOSettings.claim`.
    public var value: Text
    /// What those people get.
    public var grant: SSOGrant

    /// A rule of these parts.
    public init(value: Text, grant: SSOGrant) { (self.value, self.grant) = (value, grant) }
}

/// What administrators configure of company sign-in.
public struct SSOSettings: Hashable, Sendable {
    /// The limits of the settings and of a sign-in.
    public enum Limits {
        /// Bytes of the name on the button.
        public static let name = 64
        /// Bytes of any other text.
        public static let text = 256
        /// Rules.
        public static let rules = 200
        /// Emergency administrators.
        public static let emergencyAdmins = 10
    }

    /// Nil while company sign-in is off.
    public var provider: SSOProvider?
    /// The name on the sign-in button.
    public var name: Text = ""
    /// If false, only `emergencyAdmins` can sign in with a password.
    public var allowsPasswords = true
    /// Active administrators who keep their passwords and are never suspended.
    public var emergencyAdmins: [AgentID] = []
    /// The claim that `rules` compare.
    public var claim: Text = ""
    /// The rules.
    public var rules: [SSORule] = []

    /// Company sign-in is off.
    public init() {}

    /// The grants of the rules that match a claim's values; nil if they depend on an unknown claim.
    public func grants(for values: [Text]?) -> [SSOGrant]? {
        guard let present = values.map({ Set($0) }) else { return rules.isEmpty ? [] : nil }
        return rules.filter { present.contains($0.value) }.map(\.grant)
    }

    var isWithinLimits: Bool {
        let ofProvider = provider.map { [$0.issuer, $0.clientID, $0.scopes, $0.parameters] } ?? []
        return name.utf8.count <= Limits.name && rules.count <= Limits.rules
            && emergencyAdmins.count <= Limits.emergencyAdmins
            && provider?.sealedSecret.count ?? 0 <= FieldLimits.secret
            && (ofProvider + [claim] + rules.map(\.value)).allSatisfy {
                $0.utf8.count <= Limits.text
            }
    }

    /// The parts that decide which sign-ins exist.
    var forJournal: SSOSettings {
        var kept = self
        kept.provider = provider.map {
            SSOProvider(
                issuer: $0.issuer.masked, clientID: $0.clientID.masked, sealedSecret: [], scopes: ""
            )
        }
        (kept.name, kept.claim) = ("", "")
        kept.rules = rules.map { SSORule(value: "", grant: $0.grant) }
        return kept
    }
}

extension SSOProvider: Coded {
    package func encode(into writer: inout ByteWriter) {
        for text in [issuer, clientID, Text(sealedSecret), scopes, parameters] { writer.put(text) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            issuer: try reader.take(), clientID: try reader.take(), sealedSecret: try reader.blob(),
            scopes: try reader.take(), parameters: try reader.take())
    }
}

extension SSOGrant: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u8(permissions.rawValue)
        writer.put(project)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let (start, permissions) = (reader.offset, Permissions(rawValue: try reader.u8()))
        guard permissions.isSubset(of: [.all, .broadcast]) else {
            throw WireError(.badValue("permissions"), offset: start)
        }
        self.init(permissions, in: try reader.take())
    }
}

extension SSORule: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(value)
        writer.put(grant)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(value: try reader.take(), grant: try reader.take())
    }
}

extension SSOSettings: Coded {
    private static let fields = ExtraFields<SSOSettings>([
        .init(1, \.provider), .init(2, \.name, default: ""),
        .init(3, \.allowsPasswords, default: true), .init(4, \.emergencyAdmins, default: []),
        .init(5, \.claim, default: ""), .init(6, \.rules, default: []),
    ])

    package func encode(into writer: inout ByteWriter) { Self.fields.encode(self, into: &writer) }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        try Self.fields.decode(into: &self, from: &reader)
    }
}
