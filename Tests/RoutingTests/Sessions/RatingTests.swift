import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation
@testable import Storage

@Suite struct RatingTests {
    private static let day: Int64 = 86_400_000

    /// A project with ratings, an agent and a manager.
    private struct Team {
        var world: World
        let ana: AgentID
        let boss: AgentID
        let project: ProjectID

        init(in start: World = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
            world = start
            (ana, boss) = (world.agent("ana"), world.agent("boss", isAdmin: true))
            project = world.project([ana]) {
                ($0.ratings.enabled, $0.ratings.delaySeconds) = (true, 0)
                $0.assignOffline = .after(milliseconds: 0)
                change(&$0)
            }
            world.show(ana)
            world.done(.beginEpoch(1))
        }

        mutating func answered(user: Int64 = 7, start: Start? = nil) -> SessionID {
            let id = world.write(project, user: user, start: start)
            world.done(.reply(id, by: ana, text: "solved"))
            return id
        }

        mutating func complete(_ id: SessionID) {
            world.done(.complete(id, by: ana, version: world.version(id)))
        }

        /// An answered and completed session whose messages have been delivered.
        mutating func finished(user: Int64 = 7, start: Start? = nil) -> SessionID {
            let id = answered(user: user, start: start)
            complete(id)
            deliver()
            return id
        }

        /// Delivers the outbox, with outbox IDs as Telegram's IDs. Returns the messages.
        @discardableResult mutating func deliver() -> [OutboxMessage] {
            var sent: [OutboxMessage] = []
            while let id = world.due().first {
                sent.append(world.state.outbox(id)!)
                world.done(.startSending([id], epoch: 1))
                world.done(.finishSending(id, epoch: 1, .sent(messageID: id.rawValue)))
            }
            return sent
        }

        mutating func command(_ content: InboundUpdate.Content) -> Command {
            world.updateID += 1
            var update = InboundUpdate(project: project, updateID: world.updateID, content: content)
            world.state.detachOvertakenPrompt(from: &update)
            guard world.state.hasProgram(project) else { return .update(world.withReading(update)) }
            let copy = ProgramUpdate(
                kind: "message", role: .message, lane: 7, user: TelegramID(7), fields: [1])
            let isMessage = if case .message = content { true } else { false }
            return .program(.update(update, asks: nil, isMessage ? copy : nil))
        }

        @discardableResult mutating func press(
            _ id: SessionID, _ score: Int64, number: Int64 = 1, user: Int64 = 7
        ) -> PressResult? {
            let data = ButtonPress(.rating, [id.rawValue, number, score]).data
            let press = command(.callback(user: TelegramID(user), data: data))
            return PressResult(rawValue: world.done(press))
        }

        func reply(_ text: Text, to message: OutboxMessage, user: Int64 = 7)
            -> InboundUpdate.Content
        {
            var reply = world.message(user, text)
            reply.extras.replyTo = message.id.rawValue
            return .message(reply)
        }

        mutating func write(_ text: Text, to message: OutboxMessage) {
            world.done(command(reply(text, to: message)))
        }

        /// Gives a score, and returns the delivered comment prompt.
        mutating func prompt(_ id: SessionID, score: Int64 = 4) throws -> OutboxMessage {
            press(id, score)
            return try #require(deliver().last { $0.keyboard == .forceReply })
        }

        func ratings(_ id: SessionID) -> [RatingItem] {
            world.history(id).compactMap {
                if case .rating(let item) = $0.what { item } else { nil }
            }
        }

        func state(_ id: SessionID) -> Session.State? { world.state.session(id)?.state }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `a score and a comment leave the session completed`() throws {
        var team = Team {
            $0.ratings.question = Localized("Rate", [.init("de", "Note, {customer}?")])
        }
        let id = team.answered()
        team.complete(id)
        let question = try #require(team.deliver().last)
        #expect(question.text == "Note, Customer?" && question.keyboard?.buttons[0].count == 5)
        let prompt = try team.prompt(id)
        team.write("Quick", to: prompt)
        #expect(team.deliver().map(\.text) == ["Thank you for your feedback!"])
        #expect(team.ratings(id).map(\.step) == [.asked, .scored, .commented])
        #expect(team.ratings(id).last?.comment == "Quick" && team.state(id) == .completed)
        try team.check()
        team.write("One more thing", to: question)
        #expect(team.state(id) == .assigned && team.ratings(id).count == 3)
    }

    @Test func `at level 4, only a text within the limit is a comment`() throws {
        var team = Team(in: .level4)
        let id = team.finished()
        let prompt = try team.prompt(id)
        team.write("/help", to: prompt)
        #expect(team.state(id) == .assigned)
        team.complete(id)
        for _ in 0..<RatingLimits.comments { team.write("more", to: prompt) }
        #expect(team.state(id) == .completed && team.deliver().count == 1)
        team.write("more", to: prompt)
        #expect(team.state(id) == .assigned)
    }

    @Test(arguments: ["second", "late", "command"])
    func `only the first text within ten minutes is a comment`(reply: String) throws {
        var team = Team()
        let id = team.finished()
        team.world.pass(milliseconds: RatingLimits.commentMilliseconds)
        let prompt = try team.prompt(id)
        team.world.pass(milliseconds: RatingLimits.commentMilliseconds - (reply == "late" ? 0 : 1))
        if reply == "second" { team.write("Fine", to: prompt) }
        team.write(reply == "command" ? "/help" : "My refund never arrived", to: prompt)
        #expect(team.ratings(id).map(\.comment).last == (reply == "second" ? "Fine" : ""))
        #expect(team.world.state.isWithPerson(Chat(project: team.project, user: TelegramID(7))))
        try team.check()
    }

    @Test(arguments: ["menu", "program", "program unasked", "person", "person who left"])
    func `a forced reply that is still selected goes to whoever asked last`(asker: String) throws {
        var team = Team()
        let id = team.finished()
        let prompt = try team.prompt(id)
        if asker == "menu" {
            var menu = Menu.shop()
            menu.start = "number"
            team.world.done(.menu(.saveDraft(team.project, by: nil, menu)))
            team.world.done(.menu(.publish(team.project, by: nil)))
        }
        if asker.hasPrefix("program") {
            team.world.change(team.project) { $0.botProgram.enabled = true }
        }
        if asker.hasPrefix("person") {
            team.world.done(.reopen(id, by: team.ana, version: team.world.version(id)))
            if asker == "person who left" { team.complete(id) }
        } else if asker == "program unasked" {
            let chat = Chat(project: team.project, user: TelegramID(7))
            team.world.done(.botCall(.record(chat, BotMessage(.sent, messageID: 9))))
        } else {
            let data = asker == "menu" ? ButtonPress(.menu, [1, 1]).data : "orders"
            team.world.done(team.command(.callback(user: TelegramID(7), data: data)))
        }
        team.write("4512", to: prompt)
        #expect(team.ratings(id).map(\.step) == [.asked, .scored])
        let latest = team.world.state.latestSession(project: team.project, user: TelegramID(7))
        let session = try #require(latest.flatMap(team.world.state.session))
        #expect(session.last?.text == "4512" && session.state != .completed)
    }

    @Test func `nobody is asked without an answer, after Undo or while blocked`() throws {
        var team = Team { $0.ratings.delaySeconds = 15 }
        let silent = team.world.write(team.project, user: 1)
        let (undone, barred, gone) = (
            team.answered(user: 2), team.answered(user: 3), team.answered(user: 4)
        )
        for id in [silent, undone, barred, gone] { team.complete(id) }
        try team.check()
        team.world.done(.reopen(undone, by: team.ana, version: team.world.version(undone)))
        team.world.done(.bar(TelegramID(3), of: team.project, by: team.boss, true, version: nil))
        _ = team.world.update(team.project, .blocked(TelegramID(4), true))
        team.world.pass(milliseconds: 15_000)
        #expect([silent, undone, barred, gone].flatMap(team.ratings).isEmpty)
        team.complete(undone)
        team.world.pass(milliseconds: 14_999)
        #expect(team.ratings(undone).isEmpty)
        team.world.pass(milliseconds: 1)
        #expect(team.ratings(undone).count == 1)
    }

    @Test func `a customer is asked once a day, and only the latest question counts`() {
        var team = Team { $0.reopenMilliseconds = 0 }
        let (first, second) = (team.finished(), team.finished())
        #expect(first != second && team.ratings(second).isEmpty)
        team.world.pass(milliseconds: Self.day)
        let third = team.finished()
        #expect(team.press(first, 5) == .outdated && team.press(third, 5) == .accepted)
        team.world.pass(milliseconds: RatingLimits.openMilliseconds)
        #expect(team.press(third, 1) == .outdated)
    }

    @Test func `automatic completions beyond one entry's messages are all asked`() throws {
        var team = Team()
        team.world.limit(team.ana)
        let ids = (1...40).map { team.answered(user: $0) }
        team.deliver()
        team.world.pass(milliseconds: Self.day)
        #expect(ids.allSatisfy { team.ratings($0).count == 1 } && team.deliver().count == 40)
        try team.check()
    }

    @Test func `a double tap acts once, and a foreign or altered button not at all`() {
        var team = Team()
        let id = team.finished()
        _ = team.finished(user: 8)
        #expect(team.press(id, 3, user: 8) == .outdated && team.press(id, 6) == .outdated)
        #expect(team.press(id, 3, number: 2) == .outdated)
        #expect([3, 3, 5].map { team.press(id, $0) } == [.accepted, .repeated, .accepted])
        #expect(team.ratings(id).map(\.score) == [nil, 3, 5] && team.deliver().count == 1)
        let changes = (0..<10).map { team.press(id, 3 + $0 % 2) }
        #expect(changes.count { $0 == .accepted } == Int(RatingLimits.changes) - 2)
    }

    @Test func `a poor score notifies managers and webhooks once`() throws {
        var team = Team()
        let events: HookEvents = [HookEvents(of: .rated), HookEvents(of: .ratedPoor)]
        let settings = HookSettings(url: "https://a.example", events: events, includesContent: true)
        let hook = HookID(
            team.world.done(.hooks(.createHook(by: nil, team.project, settings, sealedSecret: [1])))
        )
        let id = team.finished()
        let prompt = try team.prompt(id, score: 2)
        team.press(id, 1)
        team.write("Slow", to: prompt)
        let other = team.finished(user: 8)
        team.press(other, 4, user: 8)
        let second = try #require(team.deliver().last)
        var flagged = InboundUpdate(
            project: team.project, updateID: 900, content: team.reply("Rude", to: second, user: 8))
        flagged.verdict = Verdict(.confirm, version: 1, rule: "rude")
        team.world.done(.update(flagged))
        let state = team.world.state
        let queued = state.deliveries(to: hook, after: 0, limit: .max)
        #expect(queued.map(\.what.kind) == [.rated, .ratedPoor, .rated, .rated, .rated, .rated])
        #expect(queued.compactMap { state.content(of: $0, to: hook)?.text } == ["Slow"])
        #expect(state.unreadMentions(of: team.boss).map(\.session) == [id])
        #expect(state.unreadMentions(of: team.ana).isEmpty)
        try team.check()
    }

    @Test func `an evicted earlier session is rated while a newer one is open`() throws {
        var team = Team { $0.reopenMilliseconds = 0 }
        let id = team.finished()
        let newer = team.world.write(team.project, user: 7)
        #expect(team.world.done(.eviction(.evict([id]))) == 1)
        let data = ButtonPress(.rating, [id.rawValue, 1, 5]).data
        let press = team.command(.callback(user: TelegramID(7), data: data))
        #expect(team.world.state.evictedSessions(neededBy: press) == [id])
        team.world.done(.eviction(.restore([team.world.evicted(id)], readAt: team.world.index)))
        team.world.done(press)
        #expect(team.ratings(id).last?.score == 5 && team.ratings(newer).isEmpty)
        #expect(team.deliver().map(\.keyboard) == [nil], "no prompt in an open conversation")
        try team.check()
    }

    @Test func `a session stays in memory while a message can overtake its comment prompt`() {
        var team = Team()
        let id = team.finished()
        team.press(id, 4)
        team.deliver()
        #expect(team.world.evictable.isEmpty)
        team.world.pass(milliseconds: RatingLimits.commentMilliseconds)
        #expect(team.world.evictable == [id])
    }

    @Test func `a reply to an uncertain prompt is a comment`() throws {
        var team = Team()
        let id = team.finished()
        team.press(id, 4)
        let prompt = try #require(team.world.due().first.flatMap(team.world.state.outbox))
        team.world.done(.startSending([prompt.id], epoch: 1))
        team.world.done(.beginEpoch(2))
        team.write("Fine", to: prompt)
        #expect(team.ratings(id).last?.comment == "Fine" && team.state(id) == .completed)
    }

    @Test func `a reply to an agent's message between the question and the score is no comment`()
        throws
    {
        var team = Team()
        let id = team.finished()
        #expect(team.answered() == id)
        team.complete(id)
        let answer = try #require(team.deliver().last)
        team.press(id, 4)
        team.write("My refund never arrived", to: answer)
        #expect(team.state(id) == .assigned && team.ratings(id).last?.step == .scored)
        try team.check()
    }

    @Test func `a bot program gets no comment`() throws {
        var team = Team()
        let id = team.finished()
        team.world.change(team.project) { $0.botProgram.enabled = true }
        team.write("Fine", to: try team.prompt(id))
        #expect(team.ratings(id).last?.comment == "Fine")
        #expect(team.world.state.program(of: team.project).backlog.page().isEmpty)
        #expect(team.world.state.botSessionCount(in: team.project) == 0)
    }

    @Test func `erasure cancels a scheduled question and keeps no comment`() throws {
        var team = Team { $0.ratings.delaySeconds = 5 }
        team.complete(team.answered())
        team.world.done(.erasure(.eraseCustomer(TelegramID(7), of: team.project, by: team.boss)))
        #expect(team.world.state.features.ratings.due.isEmpty)
        let item = RatingItem(step: .commented, agent: team.ana, score: 1, comment: "secret")
        let erased = HistoryItem(index: 1, at: team.world.time, what: .rating(item)).withoutWords
        #expect(erased.what == .rating(RatingItem(step: .commented, agent: team.ana, score: 1)))
    }

    @Test func `a what-if opens no session for a late comment or its repetition`() throws {
        var team = Team()
        let id = team.finished()
        team.world.pass(milliseconds: 3 * Self.day)
        let prompt = try team.prompt(id)
        var tape = try Tape(after: team.world)
        let (comment, start) = (team.command(team.reply("Late", to: prompt)), team.world.time)
        let other = team.command(.message(team.world.message(8)))
        for (place, command) in [comment, comment, other].enumerated() {
            let index = team.world.index + Int64(place) + 1
            tape.entries.append(
                JournalEntry(index: index, time: start, command: command.forJournal))
        }
        let report = tape.report(team.project, from: start, until: start.adding(milliseconds: 1)) {
            $0.settings = { $0.openLimit = 5 }
        }
        #expect(report.asItWas.perAgent.map(\.assigned) == [1] && report.asAsked == report.asItWas)
    }

    @Test(arguments: [true, false])
    func `a what-if opens a session for a reply to an answered or failed prompt`(isAnswered: Bool)
        throws
    {
        var team = Team()
        let id = team.finished()
        team.world.pass(milliseconds: 3 * Self.day)
        var tape = try Tape(after: team.world)
        let first = team.world.index
        let data = ButtonPress(.rating, [id.rawValue, 1, 4]).data
        let press = team.command(.callback(user: TelegramID(7), data: data))
        team.world.done(press)
        let queued = team.world.due()
        let prompt = try #require(team.world.state.outbox(queued[0]))
        let result: DeliveryResult =
            isAnswered
            ? .sent(messageID: prompt.id.rawValue) : .failed(reason: "", unreachable: nil)
        var commands: [Command] = [
            press, .startSending([prompt.id], epoch: 1),
            .finishSending(prompt.id, epoch: 1, result),
        ]
        if isAnswered { commands.append(team.command(team.reply("Fine", to: prompt))) }
        commands.append(team.command(team.reply("One more thing", to: prompt)))
        let start = team.world.time
        for (place, command) in commands.enumerated() {
            let index = first + Int64(place) + 1
            tape.entries.append(
                JournalEntry(index: index, time: start, command: command.forJournal))
        }
        let report = tape.report(team.project, from: start, until: start.adding(milliseconds: 1)) {
            $0.settings = { $0.openLimit = 5 }
        }
        #expect(report.asItWas.perAgent.map(\.assigned) == [1] && report.asAsked == report.asItWas)
    }

    @Test func `reports count last scores by agent and link, also after retention`() throws {
        var team = Team()
        let link = team.world.link(team.project, "ad")
        let id = team.finished(start: team.world.click(link))
        _ = team.finished(user: 8)
        team.write("Slow", to: try team.prompt(id, score: 4))
        team.press(id, 2)
        team.deliver()
        let files = try IndexedWorld(changeLimit: 1000)
        let span = 0..<team.world.time.milliseconds + Self.day
        func comments(maxScore: Int) throws -> Int {
            try RatingCommentQuery(
                of: team.project, agent: team.ana, maxScore: maxScore, in: span, cursor: nil
            ).comments(in: files.store, limit: 9).count
        }
        for isDeleted in [false, true] {
            if isDeleted {
                team.world.change(team.project) { $0.sessionRetentionMilliseconds = 1 }
                team.world.pass(milliseconds: 10)
                #expect(team.world.done(team.world.foldCommand(in: team.project)) == 2)
                #expect(team.press(id, 5) == .outdated)
            }
            try files.write(team.world)
            try files.catchUp()
            let totals = try RatingTotals(of: team.project, in: [span], files.store)
            #expect(totals.all.asked == 2 && totals.all.scores == [0, 1, 0, 0, 0])
            #expect(totals.agents == [team.ana: totals.all])
            #expect(
                totals.links[link]?.scores == totals.all.scores && totals.links[nil]?.asked == 1)
            #expect(try comments(maxScore: 2) == (isDeleted ? 0 : 1) && comments(maxScore: 1) == 0)
        }
    }

    @Test(.tags(.slow))
    func `random worlds reach comments, which their journals replay`() throws {
        var comments = 0
        for seed in stride(from: UInt64(4), to: 120, by: 6) {
            let random = try RandomWorld(seed: seed, hasBots: seed > 90)
            var tape = try Tape(after: random.world)
            let first = random.world.index
            for _ in 0..<200 {
                try random.step()
                try random.workload.actForRatings(random.projects[0])
            }
            tape.take(random.log, after: first)
            var (replay, applied) = (tape.base, Applied())
            for entry in tape.entries {
                _ = replay.apply(entry.command, at: entry.index, time: entry.time, into: &applied)
            }
            for id in random.world.state.sessions.sortedKeys {
                let rating = random.world.state.sessions[id]!.rating
                #expect(replay.sessions[id]?.rating.request?.comments == rating.request?.comments)
                comments += Int(rating.request?.comments ?? 0)
            }
        }
        #expect(comments > 20)
    }
}
