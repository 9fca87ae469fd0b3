import Routing
import Testing

@testable import Bots

@Suite struct ConnectedChatPaceTests {
    private typealias Limits = ConnectedChatPace.Limits
    private let second: Int64 = 1_000_000_000
    private let group = ConnectedChatID(1)
    private let other = ConnectedChatID(2)

    @Test func `no minute has more than 20 messages, and none is a second after another`() {
        var (pace, now, times) = (ConnectedChatPace(), Int64(0), [Int64]())
        for number in Int64(0)..<70 {
            now += pace.pause(of: group, size: 1, now: now) ?? 0
            #expect(pace.pause(of: group, size: 1, now: now) == nil)
            pace.take(OutboxID(number), size: 1, in: group, now: now)
            times.append(now)
        }
        #expect(zip(times, times.dropFirst()).allSatisfy { $1 - $0 >= second })
        #expect(zip(times, times.dropFirst(20)).allSatisfy { $1 - $0 == Limits.span })
        #expect(pace.pause(of: other, size: 1, now: now) == nil)
    }

    @Test func `an album needs a place for each file`() {
        var pace = ConnectedChatPace()
        pace.take(OutboxID(1), size: 10, in: group, now: 0)
        pace.take(OutboxID(2), size: 7, in: group, now: 2 * second)
        #expect(pace.pause(of: group, size: 3, now: 4 * second) == nil)
        #expect(pace.pause(of: group, size: 4, now: 4 * second) == Limits.span - 4 * second)
    }

    @Test func `a call counts from when it is made, and not at all if it is not made`() {
        var pace = ConnectedChatPace()
        pace.take(OutboxID(1), size: 1, in: group, now: 0)
        pace.called(OutboxID(1), in: group, now: 5 * second)
        #expect(pace.pause(of: group, size: 1, now: 5 * second) == Limits.gap)
        pace.take(OutboxID(2), size: 10, in: other, now: 0)
        pace.giveBack(OutboxID(2), in: other)
        #expect(pace.pause(of: other, size: 10, now: 0) == nil)
    }

    @Test func `a pause holds only its chat, and outlasts the removal of idle chats`() {
        var pace = ConnectedChatPace()
        pace.hold(group, until: 900 * second, now: 0)
        pace.hold(group, until: second, now: 0)
        for number in Int64(0)..<3_000 {
            pace.take(
                OutboxID(number), size: 1, in: ConnectedChatID(10 + number),
                now: number * second / 10)
        }
        #expect(pace.pause(of: group, size: 1, now: 300 * second) == 600 * second)
        #expect(pace.pause(of: other, size: 1, now: 300 * second) == nil)
    }
}
