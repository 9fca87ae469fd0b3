import Wire

// Meta cannot take an event back, and recognises a repetition for only 48 hours. From level 5, an
// outcome therefore remembers which events Meta has accepted for it. From level 6, it does
// the same for postbacks without net amounts.
extension CustomerOutcome {
    /// The limit of an outcome's marks. The oldest is dropped.
    fileprivate static let maxReportMarks = 16

    /// Whether a destination has accepted an event of this name for the outcome.
    public func isReported(as name: Text, to destination: ConversionDestinationID) -> Bool {
        reportMarks.contains(Self.reportMark(name, destination))
    }

    fileprivate static func reportMark(_ name: Text, _ id: ConversionDestinationID) -> UInt64 {
        var digest = Digest64()
        digest.absorb(Text("\(id) \(name)").utf8)
        return digest.value
    }
}

extension RoutingState {
    /// Call when a destination has accepted a conversion, whose session is still in memory.
    mutating func markReported(_ conversion: Conversion, to id: ConversionDestinationID) {
        guard level.has(.correctedConversions), let settings = conversionDestination(id)?.settings,
            settings.kind == .meta || (level.has(.postbackMarks) && !settings.sendsNetAmounts),
            let subject = conversion.subject,
            let name = settings.name(of: subject.trigger),
            var session = sessions[subject.session], !session.isErased,
            var outcome = subject.outcome.flatMap(session.outcome),
            !outcome.isReported(as: name, to: id)
        else { return }
        outcome.reportMarks =
            outcome.reportMarks.suffix(CustomerOutcome.maxReportMarks - 1)
            + [CustomerOutcome.reportMark(name, id)]
        session.outcomes = session.outcomes.map { $0.id == outcome.id ? outcome : $0 }
        store(session)
    }
}
