import Routing
import Wire

/// A conversion destination, its customers and its sender. Each step starts from any node's
/// possibly stale view, so results are reported twice and late.
extension Workload {
    /// One step.
    func actForConversions(_ project: ProjectID) throws {
        guard let state = view?.state else { return }
        let triggers: [ConversionRule.Trigger] = [.started, .reachedPerson, .outcome("sale")]
        let destination = state.conversionDestinations(of: project).first
        let prefersMeta = nextMessageID.isMultiple(of: 3)
        var settings = ConversionSettings(
            name: "tracker", kind: destination?.settings.kind ?? (prefersMeta ? .meta : .postback),
            events: triggers.map { ConversionRule($0, name: "lead") })
        if settings.kind == .meta { (settings.pixelID, settings.testEventCode) = ("1", "TEST1") }
        guard let id = destination?.id else {
            let create = ConversionCommand.create(project, by: nil, settings, sealedSecret: [7])
            // A manager tests a new destination at once.
            return try submit(.conversions(create)) { [self] answer in
                guard case .applied(_, .done(let id)) = answer else { return }
                try? submit(.conversions(.test(ConversionDestinationID(id), by: nil)))
            }
        }
        switch cluster.chance.number(0...199) {
        case 110..<120:
            let attempts = state.conversionAttempts(of: id)
            guard let last = attempts.last(where: { $0.result != .delivered }) else { return }
            try submit(.conversions(.resend(id, sequence: last.sequence, by: nil)))
        case 0..<120:
            // With a duration, the platform has refused the event. Without one, it was skipped.
            let duration: UInt32? = nextMessageID % 2 == 0 ? 5 : nil
            let reports = state.conversionLanes.prefix(10).compactMap { id, lane in
                state.nextConversion(for: id, in: lane, after: 0).map { conversion in
                    let attempt = AttemptReport(
                        sequence: conversion.sequence,
                        failures: state.retryState(for: id, in: lane).failures,
                        result: cluster.chance.pick([
                            .delivered, .delivered, .failed(reason: "500"),
                            .gone(reason: "noAmount"),
                        ]), milliseconds: duration)
                    return ConversionReport(id, attempt)
                }
            }
            try submit(.conversions(.finish(reports)))
        case 120..<185:
            guard state.outcomeTypes(of: project).type("sale") != nil else {
                let types = OutcomeTypes([OutcomeType(key: "sale", name: "Sale", kind: .sale)])
                return try submit(.outcomes(.setTypes(project, by: nil, types)))
            }
            let entry = OutcomeEntry("sale")
            let chat = Chat(project: project, user: user)
            try submit(.outcomes(.recordForCustomer(chat, by: agents[0], entry)))
        case 185..<190: try submit(.conversions(.test(id, by: nil)))
        case 190..<199:
            settings.sendsNetAmounts = settings.kind == .postback
            settings.isEnabled = cluster.chance.happens(permille: 900)
            try submit(.conversions(.update(id, by: nil, settings, sealedSecret: [7])))
        default: try submit(.conversions(.remove(id, by: nil)))
        }
    }
}
