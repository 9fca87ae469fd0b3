import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// A manager configures a conversion destination, or the leader reports attempts.
    mutating func converting() -> Command {
        let project = dice.pick(projects)
        let triggers: [ConversionRule.Trigger] = [.started, .reachedPerson, .outcome("sale")]
        var settings = ConversionSettings(
            name: Text("tracker \(dice.roll(1...2))"), kind: .postback,
            events: triggers.map { ConversionRule($0, name: "lead") })
        settings.isEnabled = !dice.once(in: 5)
        settings.sendsNetAmounts = world.state.level >= .fifth && settings.name == "tracker 2"
        guard let id = world.state.conversionDestinations(of: project).first?.id else {
            return .conversions(.create(project, by: nil, settings, sealedSecret: [7]))
        }
        switch dice.roll(1...8) {
        case 1: return .conversions(.remove(id, by: dice.pick(agents)))
        case 2: return .conversions(.update(id, by: nil, settings, sealedSecret: []))
        case 4 where world.state.features.revenue.records[id] != nil:
            let sequence = dice.pick(world.state.conversionAttempts(of: id)).sequence
            return .conversions(.resend(id, sequence: sequence, by: nil))
        case 3, 4: return .conversions(.test(id, by: nil))
        default: break
        }
        let reports = (world.state.features.revenue.queues[id]?.all.keys.sorted() ?? []).map {
            sequence in
            let result: AttemptResult = dice.pick([
                .delivered, .failed(reason: "500"), .gone(reason: "noAmount"),
            ])
            return ConversionReport(
                id,
                AttemptReport(
                    sequence: sequence, failures: UInt32(dice.roll(0...1)), result: result))
        }
        return .conversions(.finish(reports))
    }
}

extension Samples {
    static var conversions: [Command] {
        var settings = ConversionSettings(
            name: "a", kind: .meta,
            events: [.init(.started, name: "b"), .init(.outcome("c"), name: "d")])
        settings.pixelID = "1"
        let id = ConversionDestinationID(9)
        let attempt = AttemptReport(sequence: 3, failures: 1, result: .gone(reason: "e"))
        return [
            .conversions(.create(ProjectID(8), by: nil, settings, sealedSecret: [7])),
            .conversions(.update(id, by: AgentID(2), settings, sealedSecret: [])),
            .conversions(.remove(id, by: nil)), .conversions(.test(id, by: nil)),
            .conversions(.finish([ConversionReport(id, attempt)])),
        ]
    }
}
