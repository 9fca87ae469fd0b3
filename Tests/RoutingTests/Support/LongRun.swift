import Foundation

/// Whether this is `make test-long`, in which random tests try more cases.
let isLongRun = ProcessInfo.processInfo.environment["ROUNDHOUSE_LONG"] == "1"
