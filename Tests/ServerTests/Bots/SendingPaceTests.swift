import Routing
import Testing

@testable import Bots

/// Telegram's rates, on a clock of milliseconds.
@Suite struct SendingPaceTests {
    private static let millisecond: Int64 = 1_000_000
    private typealias Limits = SendingPace.Limits

    private static func chat(_ user: Int64, of project: Int64 = 1) -> Chat {
        Chat(project: ProjectID(project), user: TelegramID(user))
    }

    /// Chats that all have much to say, a commit that takes its time, and when calls were made.
    private struct Run {
        var pace = SendingPace()
        var now: Int64 = 0
        var calls: [(chat: Chat, at: Int64)] = []
        private var committing: [(chat: Chat, at: Int64)] = []
        private var busy: Set<Chat> = []

        /// Lets time pass, a millisecond a step; what is chosen is called for `commit` later.
        mutating func run(_ chats: [Chat], milliseconds: Int, commit: (Int) -> Int64) {
            for step in 0..<milliseconds {
                while let first = committing.first, first.at <= now {
                    committing.removeFirst()
                    busy.remove(first.chat)
                    pace.called(first.chat, now: now)
                    calls.append((first.chat, now))
                }
                let end = now + commit(step) * millisecond
                for chat in chats where !busy.contains(chat) {
                    guard pace.choose(chat, now: now) == .go else { continue }
                    busy.insert(chat)
                    // Entries are committed in order.
                    committing.append((chat, max(end, committing.last?.at ?? end)))
                }
                now += millisecond
            }
        }

        /// The most calls that arrived within a second, if each took so many milliseconds.
        func mostInASecond(delay: (Int) -> Int64) -> Int {
            let times = calls.indices.map { calls[$0].at + delay($0) * millisecond }.sorted()
            return times.indices.map { first in
                times[first...].prefix { $0 < times[first] + 1000 * millisecond }.count
            }.max() ?? 0
        }
    }

    @Test(.tags(.slow), arguments: [0, 3, 150, 900, 2500] as [Int64])
    func `A bot never calls more than 30 times in a second, however long a commit takes`(
        commit: Int64
    ) {
        var run = Run()
        let chats = (1...200).map { Self.chat($0) }
        run.run(chats, milliseconds: 6000) { _ in commit }
        // A commit that hangs, and what gathers behind it.
        run.run(chats, milliseconds: 6000) { $0 % 2000 < 1000 ? 2000 - Int64($0 % 2000) : commit }
        #expect(run.calls.count > 10)
        #expect(run.mostInASecond { _ in 0 } <= 30)
        // Also when the way to Telegram delays one call 0.2 s longer than the next.
        #expect(run.mostInASecond { $0 % 7 == 0 ? 200 : 0 } <= 30)
        #expect(run.mostInASecond { $0 / 5 % 2 == 0 ? 200 : 0 } <= 30)
    }

    @Test(arguments: [0, 2, 20, 45] as [Int64])
    func `Without responses a busy bot sends 24 a second, and holds up no other`(commit: Int64) {
        var run = Run()
        let chats = (1...40).map { Self.chat($0) } + (1...40).map { Self.chat($0, of: 2) }
        run.run(chats, milliseconds: 10_000) { _ in commit }
        for project in [ProjectID(1), ProjectID(2)] {
            let count = run.calls.count { $0.chat.project == project }
            #expect((240...255).contains(count))
        }
    }

    @Test func `A flood of messages that yield keeps its rate and delays no reply`() {
        var pace = SendingPace()
        var (chats, replies): (Int64, Int) = (0, 0)
        func send(at now: Int64) -> Bool {
            guard pace.choose(Self.chat(chats), now: now) == .go else { return false }
            pace.called(Self.chat(chats), now: now)
            chats += 1
            return true
        }
        for step in 0..<Int64(10_000) {
            let now = step * Self.millisecond
            if step % 170 == 0, send(at: now) { replies += 1 }
            while pace.admits(ProjectID(1), yields: true, now: now) == .go, send(at: now) {}
        }
        #expect(replies == 59)
        #expect(chats >= 240)
    }

    /// Floods a bot for 20 s over a network that takes `outward` milliseconds to deliver the nth
    /// call and 75 to return its response. Returns the arrival times in milliseconds.
    private func flood(outward: (Int64) -> Int64) -> [Int64] {
        var pace = SendingPace()
        var arrivals: [Int64] = []
        var responses: [Int64: [Chat]] = [:]
        for step in 0..<Int64(20_000) {
            let now = step * Self.millisecond
            for chat in responses.removeValue(forKey: step) ?? [] { pace.returned(chat, now: now) }
            while pace.admits(ProjectID(1), yields: true, now: now) == .go {
                let chat = Self.chat(Int64(arrivals.count))
                #expect(pace.choose(chat, now: now) == .go)
                pace.called(chat, now: now)
                arrivals.append(step + outward(chat.user.rawValue))
                responses[arrivals.last! + 75, default: []].append(chat)
            }
        }
        return arrivals.sorted()
    }

    @Test func `Steady responses raise the rate to 27 a second`() {
        #expect((540...560).contains(flood { 75 + $0 % 10 }.count))
    }

    @Test(arguments: [1, 3, 10, 29, 45, 200] as [Int64])
    func `Calls that are delayed in runs never arrive more than 30 in a second`(run: Int64) {
        let arrivals = flood { $0 / run % 2 == 1 ? 275 : 75 }
        #expect(arrivals.count >= 480)
        #expect(zip(arrivals, arrivals.dropFirst(30)).allSatisfy { $1 - $0 >= 1000 })
    }

    @Test(arguments: [5, 20] as [Int64])
    func `Slow first calls keep their places once a faster response arrives`(slow: Int64) {
        let arrivals = flood { $0 < slow ? 275 : 75 }
        #expect(zip(arrivals, arrivals.dropFirst(30)).allSatisfy { $1 - $0 >= 1000 })
    }

    @Test func `A chat's second counts from its last call, not from when it was chosen`() {
        var pace = SendingPace()
        let chat = Self.chat(7)
        #expect(pace.choose(chat, now: 0) == .go)
        let late = 700 * Self.millisecond
        pace.called(chat, now: late)
        #expect(
            pace.choose(chat, now: late + 999 * Self.millisecond) == .wait(Self.millisecond))
        #expect(pace.choose(Self.chat(8), now: late + Self.millisecond) == .go)
        #expect(pace.choose(chat, now: late + Limits.chatPause) == .go)
    }

    @Test func `What was chosen has its place until it is called for or given up`() {
        var pace = SendingPace()
        for user in 1...Int64(Limits.chosen) {
            #expect(pace.choose(Self.chat(user), now: user * Limits.span / 30) == .go)
        }
        let later = 10 * Limits.span
        #expect(pace.choose(Self.chat(99), now: later) == .waitForOthers)
        pace.gaveUp(Self.chat(1))
        #expect(pace.choose(Self.chat(99), now: later) == .go)
        #expect(pace.choose(Self.chat(98), now: later) == .waitForOthers)
        pace.called(Self.chat(2), now: later)
        #expect(pace.choose(Self.chat(1), now: later) == .go, "it was not called")
    }

    @Test func `An upload holds a place for as long as it runs`() {
        var run = Run()
        for user in 101...104 as ClosedRange<Int64> { run.pace.beganUpload(Self.chat(user)) }
        run.run((1...40).map { Self.chat($0) }, milliseconds: 4000) { _ in 2 }
        #expect(run.mostInASecond { $0 / 5 % 2 == 0 ? 200 : 0 } <= Limits.calls - 4)
        #expect(run.calls.count > 80)
    }

    @Test func `A new office waits a second: it does not know the last one's calls`() {
        var pace = SendingPace()
        pace.beganOffice(now: 5000)
        #expect(pace.choose(Self.chat(1), now: 5000) == .wait(Limits.officePause))
        #expect(pace.choose(Self.chat(1, of: 2), now: 5000 + Limits.officePause) == .go)
    }

    @Test func `A 429 of one chat holds no other`() {
        var pace = SendingPace()
        let pause = 60_000 * Self.millisecond
        pace.refused(Self.chat(1), pause: pause, now: 0)
        pace.refused(Self.chat(1), pause: pause, now: Self.millisecond)
        #expect(pace.choose(Self.chat(2), now: 2 * Self.millisecond) == .go)
    }

    private static let second: Int64 = 1_000_000_000
    private static let hour = 3_600 * second

    /// Two chats are refused for an hour.
    private static func suspected() -> SendingPace {
        var pace = SendingPace()
        pace.refused(chat(1), pause: hour, now: 0)
        pace.refused(chat(2), pause: hour, now: 0)
        return pace
    }

    @Test func `After two limited chats a third goes alone, and its success frees the bot`() {
        var pace = Self.suspected()
        #expect(pace.choose(Self.chat(3), now: 0) == .go)
        #expect(pace.choose(Self.chat(4), now: 0) == .wait(FloodWait.Limits.gap))
        #expect(pace.choose(Self.chat(4, of: 2), now: 0) == .go)
        pace.accepted(by: Self.chat(3).project)
        #expect(pace.choose(Self.chat(4), now: 0) == .go)
        #expect(pace.choose(Self.chat(5), now: 0) == .go)
        #expect(pace.choose(Self.chat(1), now: 0) == .wait(Self.hour))
        #expect(pace.limitEnd(of: Self.chat(1).project, now: 0) == nil)
    }

    /// Tries a further chat as soon as that is allowed, and has it refused until `hour`.
    private static func refuseTrial(_ user: Int64, _ pace: inout SendingPace, _ now: inout Int64) {
        if case .wait(let pause) = pace.admits(chat(user).project, now: now) { now += pause }
        #expect(pace.choose(chat(user), now: now) == .go)
        pace.called(chat(user), now: now)
        pace.refused(chat(user), pause: hour - now, now: now)
    }

    @Test func `Thirty further chats are tried within four seconds, and later ones slowly`() {
        var (pace, now) = (Self.suspected(), Int64(0))
        for user in Int64(3)...32 { Self.refuseTrial(user, &pace, &now) }
        #expect(now < 4 * Self.second)
        #expect(pace.limitEnd(of: Self.chat(1).project, now: now) == Self.hour)
        for user in Int64(33)...35 { Self.refuseTrial(user, &pace, &now) }
        for user in Int64(36)...100 {
            let before = now
            Self.refuseTrial(user, &pace, &now)
            #expect(now - before == 2 * Self.second)
        }
        #expect(pace.limitEnd(of: Self.chat(1).project, now: Self.hour) == nil)
        #expect(pace.choose(Self.chat(1), now: Self.hour) == .go)
        #expect(pace.choose(Self.chat(2), now: Self.hour) == .go)
    }

    @Test func `Retries go slowly, and leave the quick trials to other chats`() {
        var (pace, now) = (Self.suspected(), Int64(0))
        for user in Int64(3)...100 {
            #expect(pace.choose(Self.chat(user), isRetry: true, now: now) == .go)
            pace.called(Self.chat(user), now: now)
            pace.refused(Self.chat(user), pause: Self.hour - now, now: now)
            #expect(pace.choose(Self.chat(0), isRetry: true, now: now) == .wait(3 * Self.second))
            now += 3 * Self.second
        }
        let start = now
        for user in Int64(101)...130 { Self.refuseTrial(user, &pace, &now) }
        #expect(now - start < 4 * Self.second)
    }

    @Test func `Trials take turns between the newest and the oldest message`() {
        var (pace, now) = (Self.suspected(), Int64(0))
        let turns = (Int64(3)...6).map { user in
            Self.refuseTrial(user, &pace, &now)
            return pace.floodWait(of: Self.chat(1).project).triesNewest
        }
        #expect(turns == [false, true, false, true])
    }

    @Test func `A quiet time restores the quick trials`() {
        var (pace, now) = (Self.suspected(), Int64(0))
        for user in Int64(3)...40 { Self.refuseTrial(user, &pace, &now) }
        now += 100 * Self.second
        let start = now
        for user in Int64(41)...70 { Self.refuseTrial(user, &pace, &now) }
        #expect(now - start < 4 * Self.second)
    }

    @Test func `A bot is held no longer than the latest refusal`() {
        var (pace, now) = (Self.suspected(), Int64(0))
        for user in Int64(3)...40 { Self.refuseTrial(user, &pace, &now) }
        pace.refused(Self.chat(40), pause: Self.second, now: now)
        #expect(pace.choose(Self.chat(41), now: now) == .wait(Self.second))
        #expect(pace.choose(Self.chat(41), now: now + Self.second) == .go)
        #expect(pace.choose(Self.chat(42), now: now + Self.second) == .go)
    }

    @Test func `Calls that were refused together are no trial`() {
        var pace = Self.suspected()
        pace.refused(Self.chat(3), pause: Self.hour, now: 0)
        #expect(pace.limitEnd(of: Self.chat(1).project, now: 0) == nil)
        #expect(pace.choose(Self.chat(4), now: 0) == .go)
    }

    @Test func `A call of another node holds its chat from its end on`() {
        var pace = SendingPace()
        let chat = Self.chat(1)
        #expect(pace.choose(chat, isUpload: true, now: 0) == .go)
        pace.ended(chat, now: 5 * Limits.chatPause)
        let soon = 5 * Limits.chatPause + Self.millisecond
        #expect(pace.choose(chat, now: soon) == .wait(Limits.chatPause - Self.millisecond))
        #expect(pace.choose(Self.chat(2), now: soon) == .go)
        #expect(pace.choose(chat, now: 6 * Limits.chatPause) == .go)
    }

    @Test func `Five calls in doubt end a change, and one a message`() {
        let sent = SentMessage(ordinal: 1, messageID: 2, at: LogTime(milliseconds: 0))
        for act in [OutboxMessage.Act.edit(sent), .delete(sent)] {
            let again = (1...6).map { Delivery.isTriedAgain(act, attempts: $0) }
            #expect(again == [true, true, true, true, false, false])
        }
        #expect(!Delivery.isTriedAgain(.send, attempts: 1))
        let file = FileOffer(
            kind: .photo, name: "a", mimeType: "a/b", size: 1, holder: 1, incarnation: 1, key: 1)
        #expect(!Delivery.isTriedAgain(.sendFile(file), attempts: 1))
        #expect(Delivery.isTriedAgain(.editCaption(sent), attempts: 1))
    }
}

/// `Run` counts in these.
private let millisecond: Int64 = 1_000_000
