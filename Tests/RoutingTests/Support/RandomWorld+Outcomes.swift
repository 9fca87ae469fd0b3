import Wire

@testable import Routing
@testable import RoutingModel

extension OutcomeTypes {
    /// One type of each kind, named after it. Telegram's payments and refunds are recorded.
    static var sample: OutcomeTypes {
        var sample = OutcomeTypes(
            OutcomeType.Kind.allCases.map {
                OutcomeType(key: Text($0.word), name: Text($0.word.uppercased()), kind: $0)
            })
        (sample.payment, sample.refund) = ("sale", "refund")
        return sample
    }
}

extension Money {
    static func usd(_ cents: Int64) -> Money { Money(units: cents, Currency("USD")!)! }
}

extension CustomerOutcome {
    static let sample = CustomerOutcome(
        id: OutcomeID(7), at: LogTime(milliseconds: 8), source: .api, type: 2, kind: .sale,
        amount: .usd(1990), transactionID: "t")
}

extension OutcomeEntry {
    static func sale(at time: LogTime, order: Text = "") -> OutcomeEntry {
        var entry = OutcomeEntry("sale", amount: .usd(100), transactionID: order)
        entry.happenedAt = time
        return entry
    }
}

extension OutcomeChange {
    static func time(_ time: LogTime) -> OutcomeChange {
        var change = OutcomeChange()
        change.happenedAt = time
        return change
    }
}

extension RandomWorld {
    /// A project's outcome types change, or an outcome is recorded or corrected.
    mutating func selling() -> Command {
        let project = dice.pick(projects)
        if isNewest, world.index % 64 == 3 { return spending(in: project) }
        if world.state.outcomeTypes(of: project).types.isEmpty || dice.once(in: 12) {
            var types = OutcomeTypes.sample
            if dice.once(in: 3) { types.types.removeFirst() }
            return .outcomes(.setTypes(project, by: nil, types))
        }
        let user = Int64(dice.roll(1...25))
        let key = dice.pick(["lead", "sale", "refund"] as [Text])
        var entry = OutcomeEntry(
            key, amount: .usd(Int64(dice.roll(1...2))),
            transactionID: dice.pick(["", Text("order-\(user)"), "shared"]))
        if world.state.level >= .fifth, key == "refund", world.index % 3 != 0 {
            entry.refundID = Text("refund-\(world.index % 3)")
        }
        if world.state.level >= .sixth, world.index % 2 == 0 {
            let past = world.time.milliseconds - world.index % 7 * 20_000
            entry.happenedAt = LogTime(milliseconds: max(past, 0))
        }
        let chat = Chat(project: project, user: TelegramID(user))
        guard let id = world.state.latestSession(project: project, user: chat.user) else {
            // A what-if assumes that an unknown customer's outcome was accepted, so this one is.
            return .outcomes(.recordForCustomer(chat, by: agents[0], OutcomeEntry("sale")))
        }
        if dice.once(in: 3) { return .outcomes(.recordForCustomer(chat, by: agents[0], entry)) }
        guard let outcome = world.state.session(id)?.outcomes.last, dice.once(in: 2) else {
            return .outcomes(.record(id, by: dice.pick(agents), entry))
        }
        var change = OutcomeChange(type: key, amount: entry.amount, isVoided: dice.once(in: 3))
        change.happenedAt = entry.happenedAt
        return .outcomes(.correct(outcome.id, in: id, by: agents[0], change))
    }

    /// A link's code with a click ID, which level 5 recognises when it comes again.
    func codeStart(of link: LinkID) -> Start {
        var start = CodeStart(link: link, value: "a__b", clickID: "b")
        if world.state.level >= .fifth, world.index % 3 != 0 {
            start.clickHash = UInt64(truncatingIfNeeded: link.rawValue << 32 | world.index % 3)
        }
        return .code(start)
    }

    /// Some messages report a payment or a refund.
    func payment(in content: InboundUpdate.Content) -> TelegramPayment? {
        guard isNewest, world.index % 9 == 0, case .message(let message) = content else {
            return nil
        }
        let id = Text("order-\(message.user)")
        return world.index % 2 == 0 ? .paid(.usd(1), chargeID: id) : .refunded(nil, chargeID: id)
    }
}

extension Samples {
    private static var repeatableStart: Command {
        var start = CodeStart(link: LinkID(3), value: "v", clickID: "c", query: "q", fingerprint: 6)
        start.clickHash = 7
        let message = InboundMessage(
            user: TelegramID(7), name: "", language: "", messageID: 1, kind: "", text: "",
            start: .code(start))
        return .update(
            InboundUpdate(project: ProjectID(8), updateID: 1, content: .message(message)))
    }

    static var datedOutcomes: [Command] {
        let (agent, session, time) = (AgentID(2), SessionID(40), LogTime(milliseconds: 8))
        var entry = OutcomeEntry("s")
        entry.happenedAt = time
        return [
            .outcomes(.record(session, by: agent, entry)),
            .outcomes(.correct(OutcomeID(41), in: session, by: agent, .time(time))),
        ]
    }

    static var outcomes: [Command] {
        let (project, agent, session) = (ProjectID(1), AgentID(2), SessionID(40))
        var types = OutcomeTypes([OutcomeType(key: "s", name: "S", kind: .sale)])
        (types.attributionDays, types.payment) = (7, "s")
        var update = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        update.payment = .refunded(.usd(5), chargeID: "c")
        let entry = OutcomeEntry("s", amount: .usd(5), transactionID: "t")
        let chat = Chat(project: project, user: TelegramID(9))
        let change = OutcomeChange(amount: .some(nil), isVoided: true)
        let refund = OutcomeEntry("s", transactionID: "t", refundID: "r")
        return [
            .outcomes(.setTypes(project, by: nil, types)),
            .outcomes(.record(session, by: agent, entry)),
            .outcomes(.recordForCustomer(chat, by: agent, OutcomeEntry("s"))),
            .outcomes(.record(session, by: agent, refund)),
            .outcomes(.recordForCustomer(chat, by: agent, refund)), repeatableStart,
            .outcomes(.correct(OutcomeID(41), in: session, by: agent, change)),
            .outcomes(.replayHolder(chat, by: agent)), .update(update),
        ]
    }
}
