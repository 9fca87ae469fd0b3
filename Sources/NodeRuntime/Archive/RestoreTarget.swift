import Base
import Raft
import Routing

/// The point to which `restore` goes back.
package enum RestoreTarget: Equatable, Sendable {
    /// The last entry in the archive.
    case latest
    /// The last entry of this log time or an earlier one.
    case time(LogTime)
    /// One entry, for a time that is ambiguous because log time was reset.
    case entry(LogIndex)
    /// The state in the one backup that is named, without `--until`.
    case backup

    /// Reads the value of `--until`. Nil for anything else, including a time without a zone.
    package init?(_ text: String) {
        // RFC 3339 requires the seconds.
        let withSeconds = "\(text.prefix(16)):00\(text.dropFirst(16))"
        if text == "latest" {
            self = .latest
        } else if text.hasPrefix("entry:"), let index = UInt64(text.dropFirst(6)) {
            self = .entry(LogIndex(index))
        } else if let time = RFC3339.milliseconds(text) ?? RFC3339.milliseconds(withSeconds) {
            self = .time(LogTime(milliseconds: time))
        } else {
            return nil
        }
    }

    /// Whether an entry or a backup of this history is not after the target.
    func includes(_ index: LogIndex, at time: LogTime?, history: UInt64) -> Bool {
        switch self {
        case .latest, .backup: true
        case .time(let limit): history <= limit.milliseconds && time.map { $0 <= limit } == true
        case .entry(let limit): index <= limit
        }
    }
}
