import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Business accounts and client groups: requests, decisions, customers and upgrades.
@Suite struct ConnectedChatTests {
    private static let basicGroup: Int64 = -5
    private static let supergroup: Int64 = -1_000_000_000_006

    private struct Team {
        var world = World.newest
        let boss: AgentID
        let ana: AgentID
        let project: ProjectID
        var state: RoutingState { world.state }

        init() {
            (boss, ana) = (world.agent("boss", isAdmin: true), world.agent("ana"))
            project = world.project([ana]) {
                $0.chats = ChatSettings(business: true, groups: true)
                ($0.sealedToken, $0.botID) = ([1], 1)
                $0.sessionRetentionMilliseconds = 1_000
            }
        }

        /// Checks on the way that `isNews` foresees whether a row changes.
        mutating func observe(_ sighting: ChatSighting) -> ConnectedChatID {
            let isNews = state.isNews(sighting, in: project)
            let id = world.done(.chat(.observe(project, sighting)))
            #expect(isNews == world.applied.rows.contains { $0.table == .connectedChat })
            #expect(!state.isNews(sighting, in: project))
            return ConnectedChatID(id)
        }

        @discardableResult mutating func group(
            _ id: Int64 = basicGroup, _ membership: GroupMembership? = nil, title: Text = "Acme",
            update: Int64 = 1
        ) -> ConnectedChatID {
            var sighting = ChatSighting(
                .group, telegramID: id, title: title, username: "", updateID: update)
            sighting.membership = membership
            return observe(sighting)
        }

        @discardableResult mutating func account(
            _ connection: Text = "a", owner: Int64 = 900, isEnabled: Bool = true,
            rights: BusinessRights = [.reply, .read, .deleteAll], date: Int64 = 1, update: Int64 = 1
        ) -> ConnectedChatID {
            var sighting = ChatSighting(
                .business, telegramID: owner, title: "Maria", username: "", updateID: update)
            sighting.connection = BusinessConnection(
                id: connection, isEnabled: isEnabled, rights: rights, date: date)
            return observe(sighting)
        }

        @discardableResult mutating func decide(_ id: ConnectedChatID, _ decision: ChatDecision)
            -> Outcome
        {
            world.apply(.chat(.decide(id, by: boss, decision)))
        }

        /// Approves a chat, and registers its customer.
        mutating func serve(_ id: ConnectedChatID) -> Chat {
            decide(id, .approve(ChatOptions()))
            let person = chat(id).kind == .business ? TelegramID(7) : nil
            let number = world.done(.chat(.register(id, person: person, topic: 0, topicName: "")))
            return Chat(project: project, user: TelegramID(number))
        }

        func message(from customer: Chat) -> InboundUpdate.Content {
            let kind = state.connectedChat(of: customer)?.kind ?? .group
            return .message(InboundMessage(in: kind, from: customer.user, by: nil, number: 1, "hi"))
        }

        @discardableResult mutating func write(_ customer: Chat) -> SessionID {
            #expect(world.update(project, message(from: customer)).isDone)
            return state.latestSession(project: project, user: customer.user)!
        }

        mutating func expire(_ session: SessionID) {
            world.pass(milliseconds: 2_000)
            #expect(world.done(.retention(.expireSessions([session], at: world.time))) == 1)
        }

        func chat(_ id: ConnectedChatID) -> ConnectedChat { state.connectedChat(id)! }
        var listed: [ConnectedChatID] { state.connectedChatIDs(in: project) }

        func findings(privacyMode: Bool = false, isAllowed: Bool = true) -> [Checkup.ChatFinding]? {
            var evidence = CheckupEvidence(bot: .noToken, webhook: .noToken, addresses: [])
            evidence.switches = .init(
                connectsToAccounts: isAllowed, joinsGroups: isAllowed, hasPrivacyMode: privacyMode)
            return state.checkup(of: project, evidence, at: world.time)!.chats?.findings.compactMap
            {
                if case .chat(let finding) = $0 { finding } else { nil }
            }
        }
    }

    // MARK: Requests and decisions

    @Test func `Only a connected chat of a kind that is turned on makes a request`() throws {
        var team = Team()
        team.world.change(team.project) { $0.chats.groups = false }
        team.group()
        team.account(isEnabled: false)
        #expect(team.listed.isEmpty)
        let id = team.account(update: 2)
        #expect(team.chat(id).status == .requested)
        #expect(team.world.applied.events.contains(.projectChanged(team.project)))
        let register = ChatCommand.register(id, person: TelegramID(7), topic: 0, topicName: "")
        #expect(team.world.apply(.chat(register)) == .refused(.wrongState))
        try team.world.checkRestart()
        team.account(isEnabled: false, update: 3)
        #expect(team.listed.isEmpty)
    }

    @Test func `A flood of requests replaces only the oldest requests`() throws {
        var team = Team()
        let (approved, declined, oldest) = (team.group(-1), team.group(-2), team.account())
        team.decide(approved, .approve(ChatOptions()))
        team.decide(declined, .decline)
        let flood = (1...ConnectedChat.Limits.requests).map { team.group(Int64(-10 - $0)) }
        #expect(team.state.connectedChat(oldest) == nil)
        #expect(team.listed == [approved, declined] + flood)
        #expect(team.group(-2) == declined && team.chat(declined).status == .declined)
        try team.world.checkRestart()
    }

    @Test func `A project has a limit of decided chats`() {
        var team = Team()
        for number in 1..<Int64(ConnectedChat.Limits.decided) {
            var chat = ConnectedChat(
                id: ConnectedChatID(1_000 + number), project: team.project, kind: .group,
                telegramID: -1_000 - number, requestedAt: team.world.time)
            chat.status = .declined
            team.world.state.chats.put(chat)
        }
        let (last, further) = (team.group(-1), team.group(-2))
        #expect(team.decide(last, .decline).isDone)
        #expect(team.decide(further, .decline) == .refused(.invalid(ChatCommand.tooMany)))
        #expect(team.decide(last, .approve(ChatOptions())).isDone)
    }

    @Test func `Managers decide, and the audit log names no person`() throws {
        var team = Team()
        var sighting = ChatSighting(.group, telegramID: -5, title: "A", username: "", updateID: 1)
        sighting.addedBy = ChatInviter(id: TelegramID(7), name: "Ada", username: "")
        let id = team.observe(sighting)
        #expect(team.chat(id).addedBy?.name == "Ada")
        #expect(
            team.world.apply(.chat(.decide(id, by: team.ana, .decline))) == .refused(.forbidden))
        var options = ChatOptions()
        options.signsReplies = true
        func expectAudit(_ decision: ChatDecision, _ act: AuditLine.Act, _ field: Text) throws {
            team.decide(id, decision)
            let row = try #require(team.world.applied.rows.first { $0.table == .audit }?.value)
            let line = try AuditLine(value: row)
            #expect(line.act == act && line.subject == id.rawValue && line.project == team.project)
            #expect(line.changes.first?.field == field)
            #expect(!line.changes.contains { $0.before == "Ada" || $0.after == "Ada" })
        }
        try expectAudit(.approve(ChatOptions()), .approvedChat, "chatStatus")
        #expect(team.chat(id).addedBy == nil)
        #expect(team.decide(id, .forget) == .refused(.wrongState))
        try expectAudit(.configure(options), .changedChat, "signsReplies")
        try expectAudit(.decline, .declinedChat, "chatStatus")
        try expectAudit(.forget, .removedChat, "chatStatus")
        #expect(team.listed.isEmpty)
    }

    @Test(arguments: [false, true])
    func `A chat that is no longer served keeps its sessions and takes no message`(
        bySetting: Bool
    ) throws {
        var team = Team()
        let id = team.group()
        let customer = team.serve(id)
        let session = team.write(customer)
        if bySetting {
            team.world.change(team.project) { $0.chats.groups = false }
        } else {
            team.decide(id, .decline)
        }
        #expect(team.world.applied.events.contains(.sessionChanged(session)))
        #expect(team.state.session(session)?.state == .unassigned)
        #expect(team.decide(id, .forget) == .refused(.wrongState))
        let update = InboundUpdate(
            project: team.project, updateID: 50, content: team.message(from: customer))
        #expect(team.world.apply(.update(update)) == .refused(.wrongState))
        try team.world.checkRestart()

        team.world.change(team.project) { $0.chats.groups = true }
        #expect(team.serve(id) == customer)
        #expect(team.world.apply(.update(update)) == .done(id: session.rawValue))
    }

    // MARK: What Telegram reports

    @Test func `A late update overwrites nothing that a newer one has reported`() {
        var team = Team()
        let id = team.group(Self.basicGroup, .member, update: 10)
        team.decide(id, .approve(ChatOptions()))
        team.group(title: "New", update: 20)
        team.group(Self.basicGroup, .administrator, title: "Old", update: 15)
        #expect(team.chat(id).title == "New" && team.chat(id).membership == .administrator)
        team.group(Self.basicGroup, .administrator, title: "New", update: 31)
        team.group(Self.basicGroup, .removed, title: "New", update: 30)
        #expect(team.chat(id).isConnected)
        // Telegram's numbers restart at random after a quiet week.
        team.group(title: "High", update: 900_000_000)
        team.group(title: "Restarted", update: 40)
        #expect(team.chat(id).title == "Restarted")
    }

    @Test func `A reconnection continues the conversations, whatever the old one reports`() throws {
        var team = Team()
        let id = team.account("old")
        let customer = team.serve(id)
        let session = team.write(customer)
        #expect(team.account("new", date: 2, update: 5) == id)
        team.account("old", isEnabled: false, update: 6)
        team.account("old", update: 7)
        #expect(team.chat(id).connection?.id == "new" && team.chat(id).isConnected)
        #expect(team.state.connectedChat(connectionID: "old", in: team.project)?.id == id)
        #expect(team.state.customer(at: id, person: TelegramID(7)) == customer.user)
        #expect(team.write(customer) == session)
        try team.world.checkRestart()
    }

    @Test func `Removal marks a group's customers unreachable until the bot is back`() throws {
        var team = Team()
        let id = team.group()
        let customer = team.serve(id)
        let session = team.write(customer)
        team.group(Self.basicGroup, .removed, update: 5)
        team.group(update: 4)
        #expect(team.state.session(session)?.unreachable == .notAllowed)
        #expect(team.state.session(session)?.state == .unassigned)
        try team.world.checkRestart()
        team.group(update: 6)
        #expect(team.chat(id).status == .approved && team.chat(id).membership == .member)
        #expect(team.state.session(session)?.unreachable == nil)
    }

    @Test(arguments: [false, true])
    func `An upgrade keeps the approval and the customer`(isSeenFirst: Bool) throws {
        var team = Team()
        let id = team.group()
        let customer = team.serve(id)
        if isSeenFirst { team.group(Self.supergroup, .administrator, update: 2) }
        let upgrade = Command.chat(
            .migrate(team.project, from: Self.basicGroup, to: Self.supergroup))
        #expect(team.world.done(upgrade) == id.rawValue)
        #expect(team.world.done(upgrade) == id.rawValue && team.world.applied.rows.isEmpty)
        #expect(team.group(Self.basicGroup, .removed, update: 9) == id)
        #expect(team.listed == [id] && team.chat(id).status == .approved)
        #expect(team.chat(id).membership == (isSeenFirst ? .administrator : .member))
        #expect(team.state.connectedChat(of: customer)?.telegramID == Self.supergroup)
        try team.world.checkRestart()
    }

    @Test func `An upgrade that is known late keeps the customers of both chats`() throws {
        var team = Team()
        let (id, twin) = (team.group(), team.group(Self.supergroup))
        let (earlier, later) = (team.serve(id), team.serve(twin))
        team.decide(id, .decline)
        team.world.done(.chat(.migrate(team.project, from: Self.basicGroup, to: Self.supergroup)))
        #expect(team.listed == [id] && team.chat(id).status == .approved)
        #expect(team.state.customers(of: id) == [earlier.user, later.user])
        #expect(team.state.customer(at: id) == later.user)
        try team.world.checkRestart()
    }

    // MARK: Customers

    @Test func `A customer's message opens the window and ends a pause`() {
        var team = Team()
        let id = team.account()
        let customer = team.serve(id)
        #expect(customer.user.isOfConnectedChat)
        #expect(team.state.customers(ofPerson: TelegramID(7), in: team.project) == [customer.user])
        team.world.done(.chat(.note(customer, .paused(true), updateID: 0)))
        #expect(team.state.address(of: customer)?.isPaused == true)
        team.write(customer)
        let address = team.state.address(of: customer)
        #expect(address?.isPaused == false && address?.lastIncomingAt == team.world.time)
    }

    @Test func `A topic follows its newest update, which disproves a deletion`() {
        var team = Team()
        let id = team.group()
        let customer = team.serve(id)
        let steps: [(ChatAddress.TopicState, update: Int64, expected: ChatAddress.TopicState)] = [
            (.closed, 5, .closed), (.open, 4, .closed), (.open, 6, .open), (.deleted, 0, .deleted),
            (.closed, 0, .deleted), (.open, 5, .deleted), (.open, 7, .open),
        ]
        for (state, update, expected) in steps {
            team.world.done(.chat(.note(customer, .topic(state), updateID: update)))
            #expect(team.state.address(of: customer)?.topicState == expected)
        }
    }

    @Test func `A newer message shows that a closed topic is open again`() {
        var team = Team()
        let id = team.group()
        let customer = team.serve(id)
        team.world.done(.chat(.note(customer, .topic(.closed), updateID: 500)))
        for (update, expected) in [(499, ChatAddress.TopicState.closed), (501, .open)] {
            let message = InboundUpdate(
                project: team.project, updateID: Int64(update),
                content: team.message(from: customer))
            team.world.done(.update(message))
            #expect(team.state.address(of: customer)?.topicState == expected)
        }
    }

    @Test func `Only a recent state rules out that a project uses chats`() {
        var team = Team()
        func mayUse(after lag: Int64) -> Bool {
            let time = team.state.now.time.adding(milliseconds: lag)
            return team.state.mayUseConnectedChats(team.project, at: time)
        }
        #expect(mayUse(after: 0))
        team.world.change(team.project) { $0.chats = ChatSettings() }
        #expect(!mayUse(after: 1_000))
        #expect(mayUse(after: 1_001))
        team.world.change(team.project) { $0.chats.groups = true }
        team.group()
        team.world.change(team.project) { $0.chats = ChatSettings() }
        #expect(mayUse(after: 0))
    }

    @Test func `A customer goes with their last session, or after an hour without one`() throws {
        var team = Team()
        let (group, account) = (team.group(), team.account())
        let (writer, silent) = (team.serve(group), team.serve(account))
        let session = team.write(writer)
        try team.world.checkRestart()
        team.world.pass(milliseconds: 3_600_000)
        #expect(team.state.address(of: silent) == nil && team.state.address(of: writer) != nil)
        #expect(
            team.world.update(team.project, team.message(from: silent)) == .refused(.wrongState))
        team.world.done(.complete(session, by: team.boss, version: team.world.version(session)))
        team.expire(session)
        #expect(!team.world.rows.keys.contains { $0.table == RowTable.chatCustomer.rawValue })
        try team.world.checkRestart()
    }

    // MARK: The project

    @Test func `A deleted project keeps a chat only as long as its sessions`() throws {
        var team = Team()
        let (id, request) = (team.group(), team.account())
        let customer = team.serve(id)
        let session = team.write(customer)
        team.world.done(.lifecycle(.setLifecycle(.project(team.project), by: nil, .archived)))
        #expect(!team.world.apply(.chat(.observe(team.project, .served(.group)))).isDone)
        #expect(team.listed == [id, request])
        team.world.done(.lifecycle(.setLifecycle(.project(team.project), by: nil, .deleted)))
        #expect(team.listed == [id])
        team.expire(session)
        #expect(team.listed.isEmpty)
        try team.world.checkRestart()
    }

    @Test func `Another bot is connected to none of the chats`() {
        var team = Team()
        let ids = [team.group(), team.account()]
        for id in ids { team.decide(id, .approve(ChatOptions())) }
        team.group(-9)
        team.world.change(team.project) { $0.botID = 2 }
        #expect(team.listed == ids && !ids.contains { team.chat($0).isConnected })
    }

    @Test func `The checkup reports what keeps messages from arriving or being answered`() {
        var team = Team()
        #expect(
            team.findings(privacyMode: true, isAllowed: false) == [
                .businessModeOff, .groupsNotAllowed, .privacyModeOn, .served(0),
            ])
        let (group, account) = (team.group(), team.account())
        #expect(team.findings() == [.requests(2), .served(0)])
        var options = ChatOptions()
        options.answeredBy = .both
        for id in [group, account] { team.decide(id, .approve(options)) }
        #expect(team.findings() == [.served(2)])
        #expect(team.findings(privacyMode: true) == [.privacyMode(group), .served(2)])
        team.group(Self.basicGroup, .administrator, update: 2)
        team.account(rights: [.reply, .read], update: 3)
        #expect(
            team.findings(privacyMode: true) == [.missingRights(account, .deleteSent), .served(2)])
        team.group(Self.basicGroup, .restricted, update: 4)
        team.account(rights: [], update: 5)
        #expect(team.findings() == [.restricted(group), .cannotReply(account), .served(2)])
        team.group(Self.basicGroup, .removed, update: 6)
        team.account(isEnabled: false, update: 7)
        team.world.change(team.project) { $0.botProgram.enabled = true }
        #expect(
            team.findings() == [
                .answeredByBoth(2), .removed(group), .disconnected(account), .served(0),
            ])
        team.world.change(team.project) { $0.chats = ChatSettings() }
        #expect(team.findings() == nil)
    }

    @Test(arguments: seeds(1...8))
    func `Random changes of chats keep the invariants and survive a restart`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 52_000 + 2 * seed)
        try random.serveConnectedChats()
        random.archives = seed > 6
        for step in 0..<200 {
            try random.workload.actInChats(random.projects[0])
            try random.step()
            if step.isMultiple(of: 20) { try random.world.checkRestart() }
        }
    }
}
