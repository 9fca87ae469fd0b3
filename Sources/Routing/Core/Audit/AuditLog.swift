/// The two parts of the audit log. Each has its own limits, and at most one line per log entry.
public enum AuditLog: String, CaseIterable, Sendable {
    /// Changes of the configuration.
    case changes
    /// Sign-ins, sign-outs and bursts of failures, from level 6 on.
    case signIns

    /// The table that holds the lines.
    public var table: RowTable {
        switch self {
        case .changes: .audit
        case .signIns: .signInAudit
        }
    }
}

extension RoutingState {
    subscript(log: AuditLog) -> AuditTrail {
        get { log == .changes ? trail : records.signInTrail }
        _modify {
            if log == .changes { yield &trail } else { yield &records.signInTrail }
        }
    }

    /// Stores the line of this entry, and deletes the lines that it displaces.
    mutating func append(_ line: AuditLine, to log: AuditLog) {
        draft.applied.write(log.table, now.index, as: line.encoded())
        let (mark, level) = (AuditTrail.Mark(line, index: now.index), level)
        for old in self[log].add(mark, at: level) { draft.applied.write(log.table, old, as: nil) }
    }
}
