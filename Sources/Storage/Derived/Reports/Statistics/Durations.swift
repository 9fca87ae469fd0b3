import Routing

/// Durations in milliseconds, either all exact or all in bins.
///
/// A bin keeps seven significant bits, so its middle is within 1/128 of each of its values. Unlike
/// in most quantile sketches, a value can be removed again.
struct Durations {
    /// Every bin is below this.
    static let binLimit = 4_096

    private var exact: [Int64] = []
    private var bins: [Int] = []
    private var binned = 0

    /// The bin of a duration that is not negative.
    static func bin(of milliseconds: Int64) -> Int {
        let shift = max(0, Int64.bitWidth - milliseconds.leadingZeroBitCount - 7)
        return shift * 64 + Int(milliseconds >> shift)
    }

    /// The duration that stands for a bin.
    static func middle(of bin: Int) -> Int64 {
        let shift = max(0, bin / 64 - 1)
        return Int64(bin - shift * 64) << shift + Int64(1) << shift / 2
    }

    mutating func add(_ count: Int, exact milliseconds: Int64) {
        exact += repeatElement(milliseconds, count: count)
    }

    @inline(__always)
    mutating func add(_ count: Int, toBin bin: Int) {
        if bin >= bins.count { bins += repeatElement(0, count: bin + 64 - bins.count) }
        bins[bin] += count
        binned += count
    }

    /// The count and the nearest-rank percentiles.
    var summary: Numbers.Times {
        let count = exact.count + binned
        guard count > 0 else { return Numbers.Times() }
        let sorted = exact.sorted()
        func percentile(_ percent: Int) -> Int64? {
            var rank = (count * percent + 99) / 100
            guard binned > 0 else { return sorted[rank - 1] }
            return bins.firstIndex { inBin in
                rank -= inBin
                return rank <= 0
            }.map(Self.middle)
        }
        return Numbers.Times(count: count, median: percentile(50), p90: percentile(90))
    }
}
