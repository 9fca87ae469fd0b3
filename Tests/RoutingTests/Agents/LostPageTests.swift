import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Ana has a device and is available on her phone. Her colleague, a manager, has neither.
private struct Shift {
    var world = World()
    let ana, chief: AgentID
    let project: ProjectID

    init(level: FeatureLevel = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
        world.done(.raiseLevel(to: level))
        ana = world.agent("ana")
        chief = world.agent("chief", isAdmin: true)
        world.limit(ana)
        project = world.project([ana]) {
            ($0.pushNotifications, $0.phoneAvailabilityMilliseconds) = (true, 3_600_000)
            change(&$0)
        }
        world.takePhone(ana)
    }

    var device: PushDeviceID { world.state.pushDevices(of: ana)[0].id }
    var queue: PushQueue { world.state.pushQueue(of: device) }

    /// The notifications that the leader would send now.
    var due: [Notice] {
        queue.notices.filter { world.state.isDue($0, for: ana, at: world.time) }.map(\.kind)
    }

    /// Ana's page is visible and has shown everything so far. Returns the index that it reports.
    @discardableResult
    mutating func look() -> UInt64 {
        let shown = UInt64(world.index)
        world.page(ana, isVisible: true, shown: shown)
        return shown
    }

    mutating func loseConnection() {
        world.done(.phone(.connectionLost(incarnation: 11, number: UInt64(ana.rawValue))))
    }

    /// A session that Ana has seen at her console.
    mutating func seenSession() -> SessionID {
        look()
        let session = world.write(project, user: 1)
        look()
        return session
    }

    mutating func edit() {
        world.done(
            .update(
                InboundUpdate(
                    project: project, updateID: 9_000 + world.index,
                    content: .edit(world.message(1, "changed")))))
    }

    func isAwaited(_ id: SessionID) -> Bool {
        world.state.opening(of: world.state.session(id)!).isAwaited
    }

    func check() throws {
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }
}

@Suite struct LostPageTests {
    enum Loss: CaseIterable { case expired, lost, closed, hidden, stale }

    @Test(arguments: Loss.allCases)
    func `A session that no page showed is pushed and moves on`(loss: Loss) throws {
        var shift = Shift()
        let shown = shift.look()
        shift.world.pass(milliseconds: 3_000)
        let session = shift.world.write(shift.project, user: 1)
        #expect(shift.queue.notices.isEmpty && !shift.isAwaited(session))
        try shift.check()
        switch loss {
        case .expired: shift.world.pass(milliseconds: 32_000)
        case .lost: shift.loseConnection()
        case .closed: shift.world.hide(shift.ana)
        case .hidden: shift.world.page(shift.ana, isVisible: false, shown: shown)
        case .stale:
            for _ in 0...6 {
                #expect(shift.due.isEmpty)
                shift.world.pass(milliseconds: 10_000)
                shift.world.page(shift.ana, isVisible: true, shown: shown)
            }
        }
        #expect(shift.due == [.assigned] && shift.isAwaited(session))
        try shift.check()
        shift.world.pass(milliseconds: 119_999)
        #expect(shift.world.owner(session) == shift.ana)
        shift.world.pass(milliseconds: 1)
        #expect(shift.world.owner(session) == nil)
    }

    @Test func `Only what the page did not show is pushed`() throws {
        var shift = Shift()
        let seen = shift.seenSession()
        let unseen = shift.world.write(shift.project, user: 2)
        shift.loseConnection()
        #expect(shift.queue.notices.map(\.session) == [unseen])
        #expect(!shift.isAwaited(seen) && shift.isAwaited(unseen))
        try shift.check()
    }

    @Test func `Every unseen session gets a deadline, unless the agent acted in it`() throws {
        var shift = Shift()
        shift.look()
        let sessions = (1...5).map { shift.world.write(shift.project, user: $0) }
        shift.world.done(.reply(sessions[0], by: shift.ana, text: "Hello"))
        shift.loseConnection()
        try shift.check()
        shift.world.pass(milliseconds: 120_000)
        #expect(shift.world.state.openSessions(of: shift.ana) == [sessions[0]])
        #expect(shift.due.last == .phoneMissed)
        try shift.check()
    }

    @Test(arguments: [true, false])
    func `Another page confirms only if it is visible`(isVisible: Bool) {
        var shift = Shift()
        shift.look()
        let session = shift.world.write(shift.project, user: 1)
        let other = Lease(
            connection: 1, agent: shift.ana, isVisible: isVisible,
            shownIndex: UInt64(shift.world.index))
        shift.world.done(.renewLeases(node: 2, incarnation: 12, [other]))
        shift.world.pass(milliseconds: 35_000)
        #expect(shift.due == (isVisible ? [] : [.assigned]))
        #expect(shift.isAwaited(session) != isVisible)
    }

    @Test(arguments: [true, false])
    func `A page without an index has shown all but its last silence`(isLost: Bool) {
        var shift = Shift()
        var sessions: [SessionID] = []
        for user: Int64 in 1...2 {
            shift.world.page(shift.ana, isVisible: true)
            sessions.append(shift.world.write(shift.project, user: user))
            shift.world.pass(milliseconds: 20_000)
        }
        shift.world.page(shift.ana, isVisible: true)
        if isLost { shift.loseConnection() } else { shift.world.hide(shift.ana) }
        #expect(shift.queue.notices.map(\.session) == (isLost ? [sessions[1]] : []))
        #expect(sessions.map(shift.isAwaited) == [false, isLost])
    }

    @Test(
        arguments: [Notice.message, .mention, .edited, .woke], [true, false])
    func `A lost console is notified like a closed one`(kind: Notice, isLost: Bool) throws {
        var shift = Shift()
        let (session, ana) = (shift.seenSession(), shift.ana)
        shift.world.done(.reply(session, by: ana, text: "Hello"))
        let until = shift.world.time.adding(milliseconds: 1_000)
        shift.world.done(
            .snoozing(
                .snooze(session, by: ana, version: shift.world.version(session), until: until)))
        if !isLost { shift.world.hide(ana) }
        if kind == .message { shift.world.write(shift.project, user: 1) }
        if kind == .edited { shift.edit() }
        if kind == .woke { shift.world.pass(milliseconds: 1_000) }
        if kind == .mention {
            shift.world.done(
                .mentions(.mention(session, by: shift.chief, text: "Look", colleagues: [ana])))
        }
        if isLost { shift.loseConnection() }
        #expect(shift.due == [kind] && !shift.isAwaited(session))
        try shift.check()
    }

    @Test func `A request for a person in an answered session is pushed`() throws {
        var shift = Shift()
        let session = shift.seenSession()
        shift.world.done(.reply(session, by: shift.ana, text: "Hello"))
        shift.world.change(shift.project) { $0.botProgram.enabled = true }
        shift.world.hide(shift.ana)
        let chat = Chat(project: shift.project, user: TelegramID(1))
        shift.world.done(.bot(.handOver(chat, HandoverRequest(.program))))
        #expect(shift.due == [.message])
        try shift.check()
    }

    @Test func `An edit after Complete notifies the agent of the reopened session`() {
        var shift = Shift()
        let session = shift.world.write(shift.project, user: 1)
        shift.edit()
        #expect(shift.due == [.assigned])
        shift.world.done(.complete(session, by: shift.ana, version: shift.world.version(session)))
        shift.world.pass(milliseconds: 1)
        shift.edit()
        #expect(shift.due == [.assigned] && shift.world.owner(session) == shift.ana)
    }

    @Test func `Nothing is pushed about a customer who was erased meanwhile`() throws {
        var shift = Shift()
        shift.look()
        shift.world.write(shift.project, user: 1)
        shift.world.done(
            .erasure(.eraseCustomer(TelegramID(1), of: shift.project, by: shift.chief)))
        shift.loseConnection()
        #expect(shift.queue.notices.isEmpty)
        try shift.check()
    }

    @Test func `Held notifications are limited, and end with the last device`() throws {
        var shift = Shift()
        shift.look()
        for user: Int64 in 1...120 { shift.world.write(shift.project, user: user) }
        #expect(shift.world.state.features.push.held[shift.ana]?.count == HeldNotice.limit)
        try shift.check()
        shift.world.done(.push(.remove(shift.device, by: shift.ana)))
        #expect(shift.world.state.features.push == PushFeature())
        try shift.check()
    }

    enum Ending: CaseIterable { case time, stop, away, setting, membership }

    @Test(arguments: Ending.allCases)
    func `The end of the availability is pushed with its reason`(ending: Ending) throws {
        var shift = Shift()
        let expected: Notice
        switch ending {
        case .time:
            shift.world.pass(milliseconds: 3_600_000)
            expected = .phoneExpired
        case .stop:
            shift.world.done(.phone(.setAvailable(shift.ana, seconds: 0)))
            expected = .phoneStopped
        case .away:
            shift.world.done(.setAway(shift.ana, true))
            expected = .phoneStopped
        case .setting:
            shift.world.change(shift.project) { $0.pushNotifications = false }
            expected = .phoneDisallowed
        case .membership:
            shift.world.done(.setMembers(shift.project, by: nil, []))
            expected = .phoneDisallowed
        }
        shift.world.done(.push(.test(shift.device, by: shift.ana)))
        #expect(shift.due == [expected, .test])
        try shift.check()
    }

    @Test func `The end is not pushed once a new period has begun`() {
        var shift = Shift()
        shift.world.done(.phone(.setAvailable(shift.ana, seconds: 0)))
        shift.world.done(.phone(.setAvailable(shift.ana, seconds: 60)))
        #expect(shift.due.isEmpty)
    }

    @Test(arguments: [FeatureLevel.fourth, .fifth])
    func `From level 5, a 406 is retried after its Retry-After`(level: FeatureLevel) {
        var shift = Shift(level: level)
        shift.world.write(shift.project, user: 1)
        let attempt = AttemptReport(
            sequence: 1, failures: 0, result: .failed(reason: "406"), status: 406, milliseconds: 5)
        shift.world.done(
            .push(.finish([PushReport(shift.device, attempt, retryAfterSeconds: 900)])))
        shift.world.done(.push(.test(shift.device, by: shift.ana)))
        let isHonoured = level == .fifth
        #expect(shift.due == (isHonoured ? [.assigned, .test] : [.test]))
        #expect(
            shift.queue.retry.notBefore
                == (isHonoured ? shift.world.time.adding(milliseconds: 900_000) : nil))
    }

    @Test func `Level 4 holds nothing and has no new kind`() throws {
        var shift = Shift(level: .fourth)
        shift.look()
        let session = shift.world.write(shift.project, user: 1)
        shift.world.pass(milliseconds: 35_000)
        shift.edit()
        shift.world.done(.phone(.setAvailable(shift.ana, seconds: 0)))
        #expect(shift.queue.notices.isEmpty && !shift.isAwaited(session))
        try shift.check()
    }
}
