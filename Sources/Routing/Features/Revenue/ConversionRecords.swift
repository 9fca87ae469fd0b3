import Wire

/// A conversion that has left its queue (level 5). With it, the history can name the customer and
/// resend the conversion. Like the conversion, it holds only references.
public struct ConversionRecord: Hashable, Sendable {
    /// The limit of a destination's resendable records that are kept after their attempts have left
    /// the `DeliveryHistory`.
    public static let maxResendable = 100
    /// The reason of a skip for which an amount or an exchange rate was missing.
    public static let noAmount: Text = "noAmount"
    /// The reason of a skip for which a net amount could not be converted.
    public static let noRate: Text = "noRate"

    /// The conversion.
    public let conversion: Conversion
    /// Its last attempt.
    public let attempt: DeliveryHistory.Attempt
    /// Whether a manager has queued it again.
    public internal(set) var isResent = false

    /// Whether it failed, or was skipped for a reason that a manager can remove.
    public var isResendable: Bool {
        guard !isResent, let reason = attempt.result.reason else { return false }
        return !attempt.isSkipped || [Self.noAmount, Self.noRate].contains(reason)
    }
}

extension ConversionRecord {
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.blob(conversion.encoded())
        writer.put(attempt)
        writer.put(isResent)
        return writer.bytes
    }

    init(sequence: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            conversion: try Conversion(sequence: sequence, value: try reader.blob()),
            attempt: try reader.take(), isResent: try reader.take())
        try reader.expectEnd()
    }
}

extension RoutingState {
    /// The record of a conversion that no longer waits.
    public func conversionRecord(_ sequence: Int64, of id: ConversionDestinationID)
        -> ConversionRecord?
    {
        features.revenue.records[id]?[sequence]
    }

    /// What a conversion that waits or has a record is about.
    public func conversionSubject(_ sequence: Int64, of id: ConversionDestinationID)
        -> Conversion.Subject?
    {
        (features.revenue.queues[id]?.all[sequence]
            ?? conversionRecord(sequence, of: id)?.conversion)?.subject
    }

    /// A destination's history and the last attempts of older resendable conversions, oldest first.
    public func conversionAttempts(of id: ConversionDestinationID) -> [DeliveryHistory.Attempt] {
        let recent = history(ofDestination: id).attempts
        let known = Set(recent)
        let older = conversionRecords(of: id).map(\.attempt).filter { !known.contains($0) }
        return (older + recent).sorted { $0.at < $1.at }
    }

    private func conversionRecords(of id: ConversionDestinationID) -> [ConversionRecord] {
        (features.revenue.records[id] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    }

    /// Call after the last attempt of a conversion was added to the history.
    mutating func keepRecord(of conversion: Conversion, for id: ConversionDestinationID) {
        guard level.has(.conversionResending), conversion.subject != nil,
            let attempt = history(ofDestination: id).attempts.last
        else { return }
        write(ConversionRecord(conversion: conversion, attempt: attempt), for: id)
    }

    /// Deletes the records that the history no longer needs, skipped ones before failed ones.
    mutating func trimRecords(of id: ConversionDestinationID) {
        let records = conversionRecords(of: id)
        let resendable = records.filter(\.isResendable).map(\.attempt)
        let spared = (resendable.filter(\.isSkipped) + resendable.filter { !$0.isSkipped })
            .suffix(ConversionRecord.maxResendable)
        let kept = Set((history(ofDestination: id).attempts + spared).map(\.sequence))
        for sequence in records.map(\.conversion.sequence) where !kept.contains(sequence) {
            features.revenue.records[id]![sequence] = nil
            draft.applied.write(.conversionRecord, id.rawValue, sequence, as: nil)
        }
        if features.revenue.records[id]?.isEmpty == true { features.revenue.records[id] = nil }
    }

    /// Applies `ConversionCommand.resend`.
    mutating func resendConversion(
        _ sequence: Int64, to id: ConversionDestinationID, by: AgentID?
    ) -> Outcome {
        guard let destination = conversionDestination(id) else { return .refused(.notFound) }
        guard isManager(by, of: destination.project) else { return .refused(.forbidden) }
        guard conversionSubject(sequence, of: id) != nil else { return .refused(.notFound) }
        guard var record = conversionRecord(sequence, of: id), record.isResendable,
            let subject = record.conversion.subject, let session = sessions[subject.session],
            !isForgotten(session), destination.settings.isEnabled
        else { return .refused(.wrongState) }
        let old = record.conversion
        let queued = queueConversion(subject, for: id) {
            ($0.laneClick, $0.clicksSince, $0.isRepeat) = (old.laneClick, old.clicksSince, true)
            $0.datedAt = old.datedAt ?? (subject.outcome == nil ? old.at : nil)
        }
        guard let queued else { return .refused(ConversionDestination.Limits.queueIsFull) }
        record.isResent = true
        write(record, for: id)
        return .done(id: queued)
    }

    private mutating func write(_ record: ConversionRecord, for id: ConversionDestinationID) {
        let sequence = record.conversion.sequence
        features.revenue.records[id, default: [:]][sequence] = record
        draft.applied.write(.conversionRecord, id.rawValue, sequence, as: record.encoded())
    }
}
