import APIModels
import Routing

extension API.Numbers {
    /// Reply and resolution times that count only business hours.
    struct BusinessHours: Encodable {
        /// The three counts add up to that of the same figure in clock time.
        struct Times: Encodable {
            var count: Int
            @Null var median: Double?
            @Null var p90: Double?
            /// Waits that lay wholly outside the hours.
            var outside: Int
            /// Waits for whose start or end no hours are recorded.
            var unrecorded: Int

            init(_ business: Routing.Numbers.BusinessTimes, of all: Routing.Numbers.Times) {
                let lengths = Lengths(business.times)
                (count, outside) = (lengths.count, business.outside)
                unrecorded = all.count - lengths.count - business.outside
                median = lengths.median
                p90 = lengths.p90
            }

            var cells: [String] {
                [median, p90].map { $0.map { "\($0)" } ?? "" } + ["\(outside)", "\(unrecorded)"]
            }
        }

        var firstReply: Times
        var resolution: Times

        init(_ figures: Routing.Numbers.Figures) {
            firstReply = Times(figures.businessFirstReply, of: figures.firstReply)
            resolution = Times(figures.businessResolution, of: figures.resolution)
        }

        var columns: [String] {
            ["businessFirstReply", "businessResolution"].flatMap { name in
                ["Median", "P90", "Outside", "Unrecorded"].map { name + $0 }
            }
        }

        var cells: [String] { firstReply.cells + resolution.cells }
    }
}
