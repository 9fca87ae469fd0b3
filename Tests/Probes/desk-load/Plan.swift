/// One phase of the benchmark. Times are seconds from the start of the load.
struct Plan: Decodable {
    /// A project. `node` is the position in `nodes` of the node that receives its webhooks.
    struct Bot: Decodable {
        var project: String
        var token: String
        var link: String
        var node: Int
    }

    /// One browser tab of an agent or a manager.
    struct Console: Decodable {
        var agent: String
        var cookie: String
        var node: Int
        var isManager: Bool
    }

    /// Conversations that begin at a fixed rate.
    struct Stream: Decodable {
        var start: Double
        var rate: Double
        var count: Int
        /// Customer messages after `/start`; each gets a reply. With none, the session stays open.
        var rounds: Int
        /// The conversations are spread over this many bots.
        var bots: Int
    }

    /// A period for which results are reported.
    struct Window: Decodable {
        var start: Double
        var end: Double
    }

    /// The addresses of the public listeners.
    var nodes: [String]
    var caFile: String
    var certificateFile: String
    var keyFile: String
    var botAPIPort: UInt16
    var botAPIDelay: Double
    var webhookSecret: String
    var bots: [Bot]
    var consoles: [Console]
    var streams: [Stream]
    /// The time between two messages of one customer.
    var spacing: Double
    var windows: [Window]
    var end: Double
    /// Added to user IDs, update IDs and idempotency keys, for a cluster with earlier updates.
    var idOffset: Int?
}

/// Converts a time in a plan to the unit of the event loop's clock.
func nanoseconds(_ seconds: Double) -> Int64 { Int64(seconds * 1e9) }

/// A reason why the load cannot run.
struct LoadError: Error, CustomStringConvertible {
    var description: String
}
