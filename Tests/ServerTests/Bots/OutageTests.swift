import Testing

@testable import Bots

/// When a bot probes, and when it sends again, after a call that Telegram did not answer.
@Suite struct OutageTests {
    private let second: Int64 = 1_000_000_000

    /// Returns when a message may go. A probe hangs if `isUp` returns nil.
    private func run(_ outage: inout Outage, from start: Int64, isUp: (Int64) -> Bool?) -> Int64 {
        var (now, hanging) = (start, [Int64]())
        while now < start + 1000 * second {
            while let began = hanging.first, now - began >= 30 * second {
                outage.probed(isUp: false, began: hanging.removeFirst())
            }
            switch outage.next(now: now) {
            case .send: return now
            case .wait(let pause): now += pause
            case .probe:
                if let result = isUp(now) {
                    outage.probed(isUp: result, began: now)
                } else {
                    hanging.append(now)
                }
            }
        }
        return .max
    }

    @Test(arguments: [1, 34, 35, 600] as [Int64], [false, nil])
    func `Sending resumes soon after an outage, and not before`(length: Int64, failure: Bool?) {
        var outage = Outage(now: 0)
        let end = length * second
        let resumed = run(&outage, from: 0) { $0 < end ? failure : true }
        #expect((end...end + 3 * second).contains(resumed))
    }

    @Test func `The pause grows while probes succeed and messages do not`() {
        var (outage, now) = (Outage(now: 0), Int64(0))
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] as [Int64] {
            #expect(run(&outage, from: now) { _ in true } == now + seconds * second)
            now += seconds * second
            outage.beganTrial(isUpload: false, now: now)
            outage.failedTrial(mayHaveArrived: true, now: now)
        }
        // Once probes fail too, their success ends the pause.
        #expect(run(&outage, from: now) { $0 >= now + 5 * second } == now + 5 * second)
    }

    @Test func `One message goes alone, and an upload holds the others only briefly`() {
        var outage = Outage(now: 0)
        let now = run(&outage, from: 0) { _ in true }
        outage.beganTrial(isUpload: false, now: now)
        #expect(outage.next(now: now) == .wait(Outage.Limits.trial))
        outage.endedTrial()
        #expect(outage.next(now: now) == .send)
        outage.beganTrial(isUpload: true, now: now)
        #expect(outage.next(now: now + 3 * second) == .send)
    }

    @Test func `A probe that began before a failure proves nothing`() {
        var outage = Outage(now: 5 * second)
        outage.probed(isUp: true, began: 4 * second)
        #expect(outage.next(now: 10 * second) == .probe)
    }
}
