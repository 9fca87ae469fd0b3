import Wire

/// Something that is to go wrong with the next calls of a bot.
struct Fault {
    /// What happens.
    enum Effect {
        /// The call is not done and this error is answered.
        case fail(code: Int, description: Text, retryAfter: Int?)
        /// The call is not done, and a gateway responds with an HTML page of this status.
        case gateway(status: Int)
        /// The call is not done and the connection is closed without an answer.
        case drop
        /// The call is done and the connection is closed without an answer.
        case dropAfterwards
        /// The call is done, after this many milliseconds.
        case delay(milliseconds: Int)
        /// The call is done now and answered after this many milliseconds.
        case delayAnswer(milliseconds: Int)
        /// The data centre fails, and TDLib repeats the query after 1, 2 and 4 s. It reports the
        /// fourth failure as `429 retry after 8`, although an attempt may have stored the message.
        case slow429(isStored: Bool)
    }

    /// In lower case. "*" is every method, and "messages" each one that sends or edits a message.
    let method: String
    let effect: Effect
    /// How many calls it still meets.
    var remaining: Int

    /// Whether it concerns a call of this method.
    func meets(_ called: String) -> Bool {
        method == "*" || method == called || method == "messages" && BotAPI.writesMessage(called)
    }
}

/// What was asked to go wrong, first come, first served.
struct FaultList {
    private(set) var faults: [Fault] = []

    /// Faults at once; further ones are refused.
    static let limit = 1000

    /// Adds one at the end; false when there are too many.
    mutating func add(_ fault: Fault) -> Bool {
        guard faults.count < Self.limit else { return false }
        faults.append(fault)
        return true
    }

    /// Forgets all of them.
    mutating func clear() { faults = [] }

    /// The fault that a call of this method meets, used up by one.
    mutating func take(for method: String) -> Fault.Effect? {
        guard let index = faults.firstIndex(where: { $0.meets(method) }) else { return nil }
        let effect = faults[index].effect
        faults[index].remaining -= 1
        if faults[index].remaining <= 0 { faults.remove(at: index) }
        return effect
    }
}
