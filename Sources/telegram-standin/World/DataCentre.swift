/// The connection between the Bot API server and a bot's data centre. While it is lost, the server
/// keeps the bot's calls, and the data centre keeps its updates.
struct DataCentre {
    private(set) var isLost = false
    private(set) var heldCalls: [() -> Void] = []
    private var heldUpdates: [() -> Void] = []

    /// The real server refuses further calls while about this many are unanswered.
    private static let maxHeldCalls = 1000

    mutating func lose() { isLost = true }

    /// Keeps a call until the loss ends; false if there are too many.
    mutating func hold(call: @escaping () -> Void) -> Bool {
        guard heldCalls.count < Self.maxHeldCalls else { return false }
        heldCalls.append(call)
        return true
    }

    /// Keeps an update until the loss ends, or drops it if there are too many.
    mutating func hold(update: @escaping () -> Void) {
        if heldUpdates.count < Bot.maxPendingUpdates { heldUpdates.append(update) }
    }

    /// Ends the loss, and returns what was held in the order in which to run it.
    mutating func restore() -> [() -> Void] {
        defer { self = DataCentre() }
        return heldUpdates + heldCalls
    }
}
