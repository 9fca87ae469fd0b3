import Foundation
import Testing

/// Whether this is `make test-long`, in which random tests try more cases.
let isLongRun = ProcessInfo.processInfo.environment["ROUNDHOUSE_LONG"] == "1"

#if DEBUG
    private let triesFewSeeds = true
#else
    private let triesFewSeeds = ProcessInfo.processInfo.environment["ROUNDHOUSE_QUICK"] == "1"
#endif

/// The seeds of a random test: only the first and the last in a debug build and in the quick tier,
/// and otherwise all. Many tests turn on further features for their higher seeds.
func seeds(_ all: some Sequence<UInt64>) -> [UInt64] {
    let all = Array(all)
    return triesFewSeeds ? Array(all.prefix(1) + all.dropFirst().suffix(1)) : all
}

extension Tag {
    /// Takes too long without optimisation, so `make test` leaves it to `make test-all`.
    @Tag static var slow: Self
}
