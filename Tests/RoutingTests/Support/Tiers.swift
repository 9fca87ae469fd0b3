import Foundation
import Testing

/// Whether this is `make test-long`, in which random tests try more cases.
let isLongRun = ProcessInfo.processInfo.environment["ROUNDHOUSE_LONG"] == "1"

/// The seeds of a random test: all of them in an optimised build, and otherwise only the first and
/// the last. Many tests turn on further features for their higher seeds.
func seeds(_ all: some Sequence<UInt64>) -> [UInt64] {
    let all = Array(all)
    #if DEBUG
        return Array(all.prefix(1) + all.dropFirst().suffix(1))
    #else
        return all
    #endif
}

extension Tag {
    /// Takes too long without optimisation, so `make test` leaves it to `make test-all`.
    @Tag static var slow: Self
}
