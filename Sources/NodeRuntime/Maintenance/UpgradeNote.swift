import Raft
import Routing
import Wire

/// The moment from which a node counts the time until the feature level rises.
struct UpgradeNote {
    /// Clocks that differ by less than this agree.
    private static let toleranceMilliseconds: Int64 = 60_000

    /// The cluster's best estimate of the true time.
    let time: LogTime
    let logTime: LogTime
    /// In ascending order.
    let members: [NodeID]

    /// Whether the count goes on. It starts again if a wrong clock has dated it in the future, or
    /// if the members have changed: one that was removed may have held the level back.
    func holds(at present: UpgradeNote) -> Bool {
        members == present.members
            && time <= present.time.adding(milliseconds: Self.toleranceMilliseconds)
    }

    /// Whether the clock has run ahead of log time since then. On a single node, no other clock
    /// could show that such a step is wrong.
    func hasClockJumped(by present: UpgradeNote) -> Bool {
        present.lead > max(0, lead) + Self.toleranceMilliseconds
    }

    private var lead: Int64 { time.milliseconds - logTime.milliseconds }
}

extension UpgradeNote {
    var text: String {
        "This node has supported the feature level \(FeatureLevel.newest) since "
            + "\(time.milliseconds), at log time \(logTime.milliseconds), with the members "
            + members.map { "\($0.rawValue)" }.joined(separator: " ")
    }

    /// Nil unless the text is a note about this release's newest level.
    init?(_ text: String) {
        let numbers = text.split { !$0.isNumber }.compactMap { Int64($0) }
        guard numbers.count > 3, numbers[0] == FeatureLevel.newest.rawValue else { return nil }
        (time, logTime) = (LogTime(milliseconds: numbers[1]), LogTime(milliseconds: numbers[2]))
        members = numbers.dropFirst(3).map { NodeID(UInt64($0)) }
    }
}
