import Wire

/// The fields that a sign-in command has from level 3 on.
public struct SignInDetails: Hashable, Sendable {
    /// A keyed hash of the client's network.
    var network: UInt64
    var client: SignInClient?
    /// Whether the second factor was verified. An account that has one refuses other sign-ins.
    var hasSecondFactor: Bool
    /// Whether a one-time link took the password's place. From level 6 on.
    public var isByLink = false

    var method: SignInMethod { isByLink ? .link : .password }
    var level: FeatureLevel { isByLink ? .sixth : .third }

    /// Details of these parts.
    public init(network: UInt64, client: SignInClient? = nil, hasSecondFactor: Bool = false) {
        self.network = network
        self.client = client
        self.hasSecondFactor = hasSecondFactor
    }

    /// Only the second factor decides whether the sign-in succeeds.
    var forJournal: SignInDetails? {
        hasSecondFactor ? SignInDetails(network: 0, hasSecondFactor: true) : nil
    }
}

extension SignInDetails: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(network)
        writer.put(client)
        writer.u8((hasSecondFactor ? 1 : 0) | (isByLink ? 2 : 0))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        self.init(network: try reader.take(), client: try reader.take())
        let flags = try reader.u8()
        (hasSecondFactor, isByLink) = (flags & 1 != 0, flags & 2 != 0)
        guard flags < 4, client?.isWithinLimits ?? true else {
            throw WireError(.badValue("sign-in client"), offset: start)
        }
    }
}
