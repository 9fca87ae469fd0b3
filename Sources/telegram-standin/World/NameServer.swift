/// Host names that a test has defined, as Telegram sees them: it takes one address of a name, and
/// keeps that answer whatever the TTL. Other names are left to the system's resolver.
struct NameServer {
    /// How long an answer is kept, in Telegram's seconds. Setting a webhook again does not end it.
    static let cacheSeconds = 29.0 * 60
    /// A webhook looks its name up again after this long, whatever errors it has had.
    static let refreshSeconds = 30.0 * 60

    private var records: [String: [String]] = [:]
    private var cache: [String: (address: String, until: Double)] = [:]

    /// Replaces a name's A records. The first one is the one that Telegram gets.
    mutating func define(_ name: String, addresses: [String]) { records[name] = addresses }

    /// Nil for a name without records.
    mutating func address(of name: String, at now: Double) -> String? {
        if let kept = cache[name], now < kept.until { return kept.address }
        guard let address = records[name]?.first else { return nil }
        cache[name] = (address, now + Self.cacheSeconds)
        return address
    }
}
