/// The client networks from which an account signed in most recently, as keyed hashes. Failed
/// sign-ins elsewhere do not lock the account out of these networks.
public struct KnownNetworks: Hashable, Sendable {
    /// Networks remembered per account.
    package static let limit = 8

    /// Oldest first.
    package var hashes: [UInt64] = []

    /// No networks.
    public init() {}

    /// Whether the network with this hash is one of them.
    public func contains(_ hash: UInt64) -> Bool { hashes.contains(hash) }

    /// Records a successful sign-in.
    public mutating func add(_ hash: UInt64) {
        hashes = hashes.filter { $0 != hash }.suffix(Self.limit - 1) + [hash]
    }
}
