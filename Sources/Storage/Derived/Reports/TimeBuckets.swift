/// The time buckets of reports.db. Each level has buckets of one width, aligned in UTC. A range of
/// any length is covered by a few buckets of each level and less than a minute at either end.
/// Moments are milliseconds since 1970.
enum TimeBuckets {
    /// A part of a range.
    struct Piece: Hashable, Sendable {
        /// The level whose buckets start in `span`; nil where single events must be read.
        var level: Int?
        var span: Range<Int64>
    }

    /// One minute, 15 minutes, 2 hours, 1 day, 8 days and 64 days. Every current time zone is
    /// offset by a multiple of 15 minutes, so local hours and days consist of whole buckets.
    static let widths: [Int64] = [1, 15, 120, 1_440, 11_520, 92_160].map { $0 * 60_000 }
    /// Contains every moment, and leaves room for arithmetic.
    static let allTime: Range<Int64> = -(1 << 60)..<(1 << 60)

    /// The start of the bucket that contains a moment.
    static func start(of moment: Int64, level: Int) -> Int64 {
        let rest = moment % widths[level]
        return moment - (rest < 0 ? rest + widths[level] : rest)
    }

    /// Splits a range exactly into the widest buckets that fit.
    static func cover(_ span: Range<Int64>) -> [Piece] {
        var rest = span.clamped(to: allTime)
        var pieces: [Piece] = []
        var finer: Int?
        for level in widths.indices {
            let first = start(of: rest.lowerBound + widths[level] - 1, level: level)
            let end = start(of: rest.upperBound, level: level)
            guard first < end else { break }
            pieces.append(Piece(level: finer, span: rest.lowerBound..<first))
            pieces.append(Piece(level: finer, span: end..<rest.upperBound))
            (rest, finer) = (first..<end, level)
        }
        pieces.append(Piece(level: finer, span: rest))
        return pieces.filter { !$0.span.isEmpty }
    }
}
