import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The heap of deadlines.
@Suite struct DeadlinesTests {
    @Test func `Deadlines keep their order when the heap is rebuilt`() {
        var deadlines = Deadlines<Int>()
        deadlines.set(0, LogTime(milliseconds: 1))
        for step in 0..<5_000 {
            deadlines.set(1 + step % 4, LogTime(milliseconds: 100_000 - Int64(step)))
            deadlines.set(5, LogTime(milliseconds: 200_000 + Int64(step)))
        }
        var keys: [Int] = []
        while let key = deadlines.popDue(at: LogTime(milliseconds: .max)) { keys.append(key) }
        #expect(keys == [0, 4, 3, 2, 1, 5])
    }
}
