import Raft
import Testing
import Wire

@testable import Replica
@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Random changes, and then a restore to the time before them.
@Suite struct RestorePropertyTests {
    /// Each world turns other features on, so the quick tier runs a whole cycle of them.
    private static let worlds = Array(0..<UInt64(10)) + seeds(10..<200)

    @Test(arguments: worlds)
    func `A restore permits and sends nothing that was forbidden at the end`(seed: UInt64) throws {
        let lost = try LostHistory(seed: seed)
        let projects = lost.target.state.projects.map(\.id).filter {
            // Archiving a project is undone.
            lost.end.state.lifecycle(of: .project($0)) == .active
        }
        let permitted = Permits(lost.end.state, projects, at: lost.end.time).all
        for hasGap in [false, true] {
            let restored = try lost.restore(hasGap: hasGap).state
            let excess = Permits(restored, projects, at: lost.end.time).all.subtracting(permitted)
            #expect(excess.sorted() == [], "hasGap: \(hasGap)")
            for project in projects {
                // Lifted blocks are carried over, and changes that delete data are not.
                for user in Permits.users where restored.isBarred(user, of: project) {
                    #expect(lost.end.state.isBarred(user, of: project))
                }
                let periods = [restored, lost.target.state, lost.end.state].map {
                    $0.project(project)?.settings.sessionRetentionMilliseconds ?? .max
                }
                #expect(periods[0] == max(periods[1], periods[2]))
                #expect(
                    restored.hooks(of: project).map(\.id)
                        == lost.target.state.hooks(of: project).map(\.id))
            }
            for message in restored.pendingMessages
            where message.state == .queued && lost.target.state.outbox(message.id) != nil
                && projects.contains(message.project) && !message.isProjectText
            {
                let item = try lost.end.history(of: message.session, at: message.ordinal)
                guard case .outbound(let last) = item?.what,
                    lost.end.state.isErased(message.session) == false
                else { continue }
                #expect(last.state != .withdrawn && last.text == message.text)
            }
        }
    }

    @Test(arguments: seeds(0..<20))
    func `The operator can have the restrictions undone`(seed: UInt64) throws {
        let lost = try LostHistory(seed: seed)
        var choices = LaterHistory.Choices()
        (choices.revokes, choices.unsubscribes, choices.erases) = (false, false, false)
        let history = try lost.restore(hasGap: false, choices)
        #expect(history.restrictions.contains { $0.result == .undone })
        #expect(!history.restrictions.contains { $0.result == .carried })
        for project in lost.target.state.projects {
            #expect(history.state.project(project.id)?.settings == project.settings)
            #expect(
                history.state.hooks(of: project.id).map(\.settings)
                    == lost.target.state.hooks(of: project.id).map(\.settings))
        }
    }
}

/// A random world at a restore's target and at the end of its archive.
private struct LostHistory {
    let target: World
    let end: World
    private let log: [(LogTime, Command)]

    init(seed: UInt64) throws {
        let random = try RandomWorld(seed: 110_000 + seed, hasBots: seed % 5 == 3)
        random.faults.seldom = 150
        if seed % 5 == 4 { try random.serveConnectedChats() }
        func play(steps: Int) throws {
            for _ in 0..<steps {
                try random.step()
                guard random.chance.happens(permille: 400) else { continue }
                try random.workload.changeRestrictions(in: random.chance.pick(random.projects))
            }
        }
        try play(steps: 200)
        target = random.world
        random.archives = seed % 3 == 0
        try play(steps: Int(random.chance.number(50...250)))
        (end, log) = (random.world, random.log)
    }

    /// With `hasGap`, the entries after the target are missing, and a backup of the end follows.
    func restore(hasGap: Bool, _ choices: LaterHistory.Choices = .init()) throws -> Continuation {
        var replay = OfflineReplay(
            ReplicatedState(), at: AppliedMark())
        var later: LaterHistory?
        for (time, command) in log {
            var writer = ByteWriter()
            EntryPayload(time: time).encode(into: &writer)
            command.encode(into: &writer)
            let entry = Entry(
                index: replay.index.next, term: Term(1), kind: .command, payload: writer.bytes)
            let applied = try replay.apply(entry)
            if let applied, !hasGap { later?.note(applied.command, applied.outcome, in: replay) }
            if entry.index.rawValue == target.index {
                later = LaterHistory(after: replay.state, at: target.index)
            }
        }
        try #require(replay.state.routing == end.state)
        if hasGap {
            later?.noteGap()
            later?.noteBackup(replay.state)
        }
        later?.noteEnd(end.state)
        let history = try #require(later).continuation(
            at: NewHistory.lowestIndex, time: target.time, end: end.time, wall: end.time, choices,
            reading: { [target] in [target.evicted($0)] }, resealing: { new, _, _ in new })
        history.state.checkInvariants()
        var stored = target
        for row in history.applied.rows {
            stored.rows[RowKey(table: row.table.rawValue, major: row.major, minor: row.minor)] =
                row.value
        }
        #expect(try stored.rebuilt() == history.state, "a change is not stored")
        return history
    }
}

/// All that a state lets people do and services receive, in an operator's words. It asks the state
/// as the node does, and knows nothing of how a restore works.
private struct Permits {
    static let users = (1...61).map { TelegramID($0) }
    private(set) var all: Set<String> = []

    init(_ state: RoutingState, _ projects: [ProjectID], at time: LogTime) {
        for agent in state.agents where agent.isActive {
            let name = "agent \(agent.id)"
            add("\(name) administers", if: agent.isAdmin)
            add("\(name) uses password \(agent.passwordHash)", if: state.mayUsePassword(agent.id))
            add("\(name) needs no code", if: state.twoFactor(of: agent.id) == nil)
            for each in state.signIns(of: agent.id) { add("\(name) has cookie \(each.tokenHash)") }
            for project in projects {
                for word in state.permissions(of: agent.id, in: project).auditWords {
                    add("\(name) may \(word) in \(project)")
                }
            }
        }
        add("a second factor is optional", if: !state.isTwoFactorRequired)
        add("company sign-in works", if: state.ssoSettings.provider != nil)
        for token in state.apiTokens { add("token \(token.id) works") }
        for device in state.pushDevices { add("device \(device.id) is notified") }
        for project in projects {
            addReceivers(of: project, state)
            addCustomers(of: project, state)
            addTexts(of: project, state)
        }
        for link in state.links
        where link.lifecycle == .active && link.settings.isEnabled
            && link.settings.expires.map({ $0 > time }) != false
        {
            for kept in LinkTerms.Addresses.allCases
            where kept.rawValue >= link.terms.addresses.rawValue {
                add("link \(link.id) works, with addresses \(kept)")
            }
        }
    }

    private mutating func add(_ permit: String, if isPermitted: Bool = true) {
        if isPermitted { all.insert(permit) }
    }

    private mutating func addReceivers(of project: ProjectID, _ state: RoutingState) {
        for hook in state.hooks(of: project) {
            for kind in HookDelivery.Kind.allCases where hook.settings.subscribes(to: kind) {
                let event = "\(hook.settings.url) gets \(kind) of \(hook.id), \(hook.sealedSecret)"
                add(event)
                add("\(event), with content", if: hook.settings.includesContent)
            }
        }
        for each in state.conversionDestinations(of: project) where each.settings.isEnabled {
            for rule in each.settings.events {
                let event = "\(each.sealedSecret) \(each.settings.pixelID) gets \(rule.trigger)"
                add("\(event) of \(each.id)")
                add("\(event) of \(each.id), with details", if: each.settings.sendsContactDetails)
            }
        }
        let translation = state.translation(of: project)
        add(
            "\(translation.settings.url) \(translation.sealedKey) translates \(project)",
            if: state.translates(project))
        add("a program serves \(project)", if: state.hasProgram(project))
        if let webhook = state.program(of: project).webhook {
            add("\(webhook.sealed) gets the updates of \(project)")
        }
        add(
            "dedicated agents read in \(project)",
            if: state.project(project)?.settings.dedicatedAgents == true)
        add("\(project) pushes", if: state.project(project)?.settings.pushNotifications == true)
    }

    private mutating func addCustomers(of project: ProjectID, _ state: RoutingState) {
        for user in Self.users {
            add("\(user) writes to \(project)", if: !state.isBarred(user, of: project))
            add("\(user) gets news of \(project)", if: !state.isUnsubscribed(user, of: project))
        }
        for each in state.colleagues(of: project) { add("\(each.account.user) is of \(project)") }
        for chat in state.connectedChatIDs(in: project).compactMap({ state.connectedChat($0) })
        where chat.status == .approved && state.allows(chat.kind, in: project) {
            add("chat \(chat.id) is served")
            add("chat \(chat.id) gets automatic messages", if: chat.options.automaticMessages)
            add("the program writes in chat \(chat.id)", if: chat.options.answeredBy == .both)
        }
        let limit = state.project(project)?.settings.messagesPerMinute ?? 0
        for rate: UInt32 in [2, 3, 4, 21, 41] {
            add("\(rate) messages a minute reach \(project)", if: limit == 0 || rate <= limit)
        }
    }

    private mutating func addTexts(of project: ProjectID, _ state: RoutingState) {
        let moderation = state.moderation(of: project)
        for action in ModerationRule.Action.allCases {
            for word: Text in ["spam", "scam"] {
                for way in [ModerationRule.Way.inbound, .outbound] {
                    let isCaught = moderation.rules.contains {
                        $0.text == word && [way, .both].contains($0.way)
                            && $0.action.rawValue >= action.rawValue
                    }
                    add("\(word) goes \(way) in \(project) without \(action)", if: !isCaught)
                }
            }
            for address: Text in ["T1", "T2", "T3"] {
                let isCaught =
                    moderation.wallets.action.map { $0.rawValue >= action.rawValue } == true
                    && !moderation.wallets.approved.contains(address)
                add("wallet \(address) is sent in \(project) without \(action)", if: !isCaught)
            }
        }
    }
}
