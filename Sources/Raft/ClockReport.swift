/// The state of the cluster's clocks as one node sees it, for operators.
public struct ClockReport: Hashable, Sendable {
    /// Clocks that differ by no more than this count as equal.
    public static let toleranceMilliseconds: Int64 = 5_000

    /// One node's wall clock.
    public struct Clock: Hashable, Sendable {
        /// The node.
        public var node: NodeID
        /// How far the clock is ahead of the cluster's time (negative: behind).
        public var skewMilliseconds: Int64

        package init(node: NodeID, skewMilliseconds: Int64) {
            (self.node, self.skewMilliseconds) = (node, skewMilliseconds)
        }
    }
    /// This node and the peers that answer its probes, by ascending number.
    public var clocks: [Clock]
    /// How far log time is ahead of the majority's clocks (negative: behind); nil if unknown.
    public var logSkewMilliseconds: Int64?
    /// Whether the cluster has one voter, and so no second clock to compare with.
    public var isSingleClock: Bool

    package init(clocks: [Clock], logSkewMilliseconds: Int64?, isSingleClock: Bool) {
        (self.clocks, self.logSkewMilliseconds) = (clocks, logSkewMilliseconds)
        self.isSingleClock = isSingleClock
    }
}
