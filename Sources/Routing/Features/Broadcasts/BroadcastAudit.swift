import Wire

extension Broadcast {
    /// The values that the audit log compares.
    var auditFacts: [AuditFact] {
        let buttons = content.buttons.map { "\($0.label.auditText) \($0.url)\($0.step)" }
        let facts: [(Text, Text)] = [
            ("name", content.name), ("status", Text(state.word)),
            ("segmentId", Text("\(content.segment)")), ("text", content.text.auditText),
            ("fileId", content.file.map { Text("\($0)") } ?? ""),
            ("fileAs", content.file == nil ? "" : content.isDocument ? "document" : "picture"),
            ("buttons", Text(buttons.joined(separator: ", "))),
            ("unsubscribeLabel", content.unsubscribeLabel.auditText),
            ("startAt", content.startAt.map { Text("\($0.milliseconds)") } ?? ""),
        ]
        return facts.filter { !$1.isEmpty }.map { AuditFact(field: $0, value: $1) }
    }
}
