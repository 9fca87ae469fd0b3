import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A session is kept as its row alone: what the row leaves out is lost at once.
@Suite struct SessionRowTests {
    private static func time(_ milliseconds: Int64) -> LogTime {
        LogTime(milliseconds: milliseconds)
    }

    private let bare = Session(
        id: SessionID(1), project: ProjectID(2), user: TelegramID(3), name: "", username: "",
        language: "", openedAt: time(4), place: time(4))

    /// Differs from `bare` in every field.
    private let full: Session = {
        var session = Session(
            id: SessionID(900), project: ProjectID(800), user: TelegramID(7_000_000_000),
            name: "Marta", username: "marta", language: "pl", openedAt: time(1_000),
            place: time(2_000))
        let touch = Touch(
            link: LinkID(5), key: ClickKey(epoch: 6, sequence: 7), clickedAt: time(800),
            startedAt: time(900), via: .foreignToken, isPending: true)
        (session.state, session.owner, session.lastOwner) = (.assigned, AgentID(300), AgentID(300))
        (session.version, session.unread, session.historyCount) = (200, 201, 202)
        (session.assignedAt, session.completedAt) = (time(3_000), time(4_000))
        (session.queuedAt, session.restsFrom) = (time(5_000), time(6_000))
        (session.decisionOrdinal, session.replyDue, session.moves) = (8, 9, 10)
        (session.timer.start, session.timer.openStart, session.timer.warnedAt) = (31, 32, 33)
        session.timer.pausedStart = time(8_500)
        (session.timer.missedBy, session.timer.expired) = ([AgentID(34)], .overdue)
        (session.timer.awaitsFirstReply, session.timer.isOnHold) = (true, true)
        (session.timer.isOutOfMoves, session.timer.needsPresentAgent) = (true, true)
        (session.pool, session.previous, session.lastUpdate) = (PoolID(11), SessionID(12), 13)
        (session.isAnswered, session.isUntold, session.isAlerted) = (true, true, true)
        (session.isReturning, session.isReplyPaused, session.isByHand) = (true, true, true)
        (session.flood.isRecorded, session.asides.isRecorded) = (true, true)
        (session.unreachable, session.fixedLanguage) = (.blockedBot, "de")
        (session.touches, session.earlier) = ([touch], EarlierTouches(first: touch, last: touch))
        session.last = Session.Preview(
            of: "Hello", kind: "text", at: time(7_000), from: .agent, level: .second)
        session.exclusions = [Session.Exclusion(agent: AgentID(14), until: time(8_000))]
        session.last?.isForwarded = true
        session.chatKind = .group
        session.last?.name(Author(id: 41, name: "Ada"))
        session.last?.messageID = 42
        session.topic = 17
        session.earlier?.fallbacks = [touch]
        session.reportedClickAt = time(16_000)
        (session.lastKey, session.toldClosedAt, session.targetTimer) = (
            18, 19, .paused(elapsed: 20)
        )
        (session.laterWaitStart, session.editedAt) = (time(9_000), time(10_000))
        session.answer = StandingAnswer(at: time(11_000), messages: 21, unread: 22)
        session.snooze = Snooze(since: time(12_000), until: time(13_000))
        session.wokeAt = time(14_000)
        (session.earlierOwner, session.withheldThrough, session.isBotOnly) = (AgentID(23), 24, true)
        (session.profile.tags, session.routingTag, session.previousAgent) = ([25], 25, AgentID(26))
        session.menuProgress = .at(MenuPlace(version: 27, path: [0, 3], prompt: 28))
        session.rating = SessionRating(repliedBy: AgentID(29), dueAt: time(15_000), questions: 2)
        session.outcomes = [.sample]
        session.translatedThrough = 7
        session.replyLanguage = ReplyLanguage()
        session.replyLanguage?.chosen = "es"
        (session.chosenLanguage, session.isImported) = ("fr", true)
        (session.writtenIndex, session.noteChangedIndex) = (32, 43)
        session.deletedMessages.noteMessage(38)
        _ = session.deletedMessages.insert(37)
        (session.refusedCalls, session.hasStaleContactButton) = ([33], true)
        session.undelivered = UndeliveredReplies(
            messages: [OutboxID(34)], index: 35, author: AgentID(36))
        let receipt = BroadcastReceipt(
            broadcast: BroadcastID(30), at: time(17_000), session: SessionID(31), isAnswered: true)
        session.broadcastMark = BroadcastMark(receipt: receipt, press: "a", pressedAt: time(18_000))
        let sent = BotMessage(.sent, messageID: 39)
        session.recentBotMessages.note(sent, replacing: nil, historyCount: 40, at: time(19_000))
        (session.isSilentSinceHandover, session.hasMessageUnseenByProgram) = (true, true)
        session.prefer = MemberRule(tags: ["billing"])
        session.moving = MovingPlace(messageID: 15, ordinal: 16)
        (session.changedAt, session.awaitsColleague, session.wasAnswered) = (
            time(20_000), true, true
        )
        session.agentTrail.endPeriod(of: AgentID(46), at: time(21_000))
        session.importedActiveAt = time(22_000)
        session.unsharedMessages.remove(47)
        session.suggestion = Suggestion(index: 44, agent: AgentID(45), text: "Hello", seen: 41)
        (session.lead.headStartSeconds, session.lead.tagHeadStartSeconds) = (60, 120)
        (session.lead.transferPool, session.lead.transferredAt) = (PoolID(48), time(23_000))
        (session.lead.dedicatedAgent, session.lead.formerAgent) = (AgentID(49), AgentID(50))
        (session.lead.backlog, session.lead.isSteppedIn) = (51, true)
        session.lead.firstAnswer = Lead.FirstAnswer(by: AgentID(53))
        session.lead.firstAnswer?.replies = [54]
        session.lead.count(for: AgentID(52))
        return session
    }()

    @Test func `The example leaves no field of a session as it was`() {
        for (one, other) in zip(
            Mirror(reflecting: full).children, Mirror(reflecting: bare).children)
        {
            #expect("\(one.value)" != "\(other.value)", "\(one.label ?? "")")
        }
    }

    @Test func `A session comes out of the table as it went in`() {
        var table = SessionTable()
        var givenBack = full
        (givenBack.state, givenBack.owner) = (.unassigned, nil)
        for session in [bare, full, givenBack] {
            table.put(session)
            #expect(table[session.id] == session)
            #expect(table.standing(of: session.id)?.state == session.state)
            #expect(table.standing(of: session.id)?.agent == session.lastOwner)
        }
        #expect(table.count == 2)
    }
}
