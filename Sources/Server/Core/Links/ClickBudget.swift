import HTTPService
import Routing
import Wire

/// Limits the bytes of click detail (address, headers and query) stored for each client network.
///
/// The table has a fixed size, so no number of addresses can grow it or reset it. Networks that
/// hash to the same slot share a budget; the hash is seeded per process.
struct ClickBudget {
    /// The UTM parameters of an over-budget click are kept if they are no longer than this.
    static let utmBytes = 160
    /// An IPv6 /48 has the budget of this many networks.
    static let networksPerSite: Int64 = 16
    private static let slots = 1 << 16
    private static let day: Int64 = 86_400_000_000_000

    private let nanosecondsPerByte: Int64
    private var table = [Allowance](repeating: Allowance(), count: slots)

    init(bytesPerDay: Int) { nanosecondsPerByte = Self.day / Int64(bytesPerDay) }

    /// Charges a click's detail to a network; false if the budget does not cover it.
    mutating func covers(_ click: Click, from network: ClientNetwork, now: Int64) -> Bool {
        let bytes =
            click.address.utf8.count + click.userAgent.utf8.count + click.referrer.utf8.count
            + click.language.utf8.count + click.query.utf8.count + (click.tracking?.bytes ?? 0)
        let cost = Int64(bytes) * nanosecondsPerByte
        guard spend(cost, of: network, now: now) else { return false }
        guard let site = network.site else { return true }
        return spend(cost / Self.networksPerSite, of: site, now: now)
    }

    private mutating func spend(_ cost: Int64, of network: ClientNetwork, now: Int64) -> Bool {
        table[network.hashValue & (Self.slots - 1)].spend(cost, window: Self.day, now: now)
    }

    /// What is stored of an over-budget click: enough to count it, in total, as a unique visitor
    /// and by campaign, and to attribute a session to it.
    static func withoutDetail(_ click: Click) -> Click {
        var bare = click.withoutVisitor
        bare.fingerprint = click.fingerprint
        if bare.query.utf8.count > utmBytes { bare.query = "" }
        return bare
    }
}
