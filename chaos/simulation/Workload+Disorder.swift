import Routing
import Wire

/// Arbitrary settings, and commands that the state often has to refuse. Only unit tests use them,
/// because the simulator's checkers need a team that can serve its one project.
extension Workload {
    private static let tags: [Text] = ["lang:de", "lang:de-at", "lang:en", "billing"]
    private static let hours = Hours(
        zone: "Asia/Tokyo", week: [.init(day: 1, from: 540, to: 1020)], outside: .hold)

    private func once(in count: Int) -> Bool { cluster.chance.happens(permille: 1000 / count) }
    private func pick<Value>(_ values: [Value]) -> Value { cluster.chance.pick(values) }

    /// Gives a project random settings and members, pools, and links that use them.
    func arrange(_ project: ProjectID) throws {
        try changeSettings(of: project)
        try changeMembers(of: project)
        for _ in 0..<2 { try changePool(in: project) }
        for _ in 0..<2 { try submit(.createLink(by: nil, randomLink(in: project))) }
    }

    /// One step. With `archives`, projects, links and agents are also archived and deleted.
    func actDisorderly(in project: ProjectID, archives: Bool) throws {
        guard let view, let link = view.state.links.shuffled(using: &cluster.chance).first
        else { return }
        switch cluster.chance.number(0...39) {
        case 0..<15: try receiveAnything(in: project, from: link.id, at: view.time)
        case 15 where once(in: 3): try changeMembers(of: project)
        case 16 where once(in: 3): try changeSettings(of: project)
        case 17: try changeAgent()
        case 18: try changeAccount()
        case 19..<23: try changePages(shown: UInt64(view.index / 200 * 200))
        case 23: try once(in: 2) ? changePool(in: project) : changeLink(link, project)
        case 24: try once(in: 2) ? resolveHours(of: project, view.time) : click(link.id, view.time)
        case 25, 26: try finishSending(in: project, view)
        case 27 where archives:
            let target = pick([Archivable.project(project), .link(link.id), .agent(somebody)])
            let lifecycle = pick([Lifecycle.active, .active, .archived, .archived, .deleted])
            try submit(.lifecycle(.setLifecycle(target, by: pick([nil, agents[0]]), lifecycle)))
        default: try workOnAnySession(in: project, view.state)
        }
    }

    // MARK: Managers

    private func changeSettings(of project: ProjectID) throws {
        guard var settings = view?.state.project(project)?.settings else { return }
        settings.mode = pick([.roundRobin, .onlineFirst])
        settings.balance = pick(Balance.allCases)
        settings.scope = once(in: 3) ? .specifiedAgents : .allAgents
        settings.claim = pick(ClaimRule.allCases)
        settings.claimOnly = once(in: 12)
        settings.assignOffline = pick([
            nil, .never, .after(milliseconds: 0), .after(milliseconds: 30_000),
        ])
        settings.seats = once(in: 3) ? pick([1, 2, 3, 4, 5]) : nil
        settings.openLimit = once(in: 4) ? pick([1, 2, 3]) : 0
        settings.newPerMinute = once(in: 4) ? pick([1, 2, 3]) : 0
        settings.hiddenGraceMilliseconds = pick([nil, 0, 20_000, 60_000])
        settings.timers.firstReplyMilliseconds = pick([nil, nil, 5000, 40_000])
        settings.timers.firstReplyMoves = pick([0, 1, 2])
        settings.timers.goneMilliseconds = pick([nil, 20_000, 90_000])
        settings.timers.completeMilliseconds = pick([nil, 60_000, 86_400_000])
        settings.replyTargetMilliseconds = pick([nil, 8000, 50_000])
        (settings.reassignWhenAway, settings.reassignOverdue) = (!once(in: 3), once(in: 2))
        settings.hours = once(in: 4) ? Self.hours : nil
        if once(in: 3) { settings.messagesPerMinute = pick([1, 2, 3]) }
        settings.preferPreviousAgent = once(in: 3)
        settings.reopenMilliseconds = pick([0, 100_000, 86_400_000])
        try submit(.updateProject(project, by: nil, settings))
    }

    private func changeMembers(of project: ProjectID) throws {
        let count = once(in: 5) ? Int(cluster.chance.number(0...Int64(agents.count))) : agents.count
        let members = agents.shuffled(using: &cluster.chance).prefix(count).map { agent in
            Member(
                agent: agent,
                permissions: once(in: 6)
                    ? Permissions(rawValue: UInt8(cluster.chance.number(0...15)))
                    : [.reply, .transfer],
                isInScope: !once(in: 5),
                tags: once(in: 2) ? [] : Self.tags.filter { _ in once(in: 3) })
        }
        try submit(.setMembers(project, by: nil, members, handOver: once(in: 3) ? somebody : nil))
    }

    private var randomRule: MemberRule {
        once(in: 2) ? MemberRule(agents: [somebody]) : MemberRule(tags: [pick(Self.tags)])
    }

    private func changePool(in project: ProjectID) throws {
        let settings = PoolSettings(
            name: Text("pool\(cluster.chance.number(1...4))"), only: randomRule,
            untilMilliseconds: pick([nil, 0, 20_000]))
        guard let known = view?.state.pools(of: project), !known.isEmpty, !once(in: 4) else {
            return try submit(.createPool(by: nil, project, settings))
        }
        let id = pick(known).id
        try submit(once(in: 4) ? .removePool(id, by: nil) : .updatePool(id, by: nil, settings))
    }

    private func randomLink(in project: ProjectID) -> LinkSettings {
        var settings = LinkSettings(code: Text("ad\(newUpdateID())"), name: "ad", project: project)
        if let pools = view?.state.pools(of: project), !pools.isEmpty, !once(in: 3) {
            settings.pool = pick(pools).id
        }
        if settings.pool == nil, once(in: 2) { settings.prefer = randomRule }
        if once(in: 4) { settings.language = "en" }
        return settings
    }

    private func changeLink(_ link: Link, _ project: ProjectID) throws {
        var (settings, terms) = (randomLink(in: project), LinkTerms())
        settings.code = link.settings.code
        terms.rules = once(in: 2) ? [LinkTerms.Rule(name: "p", value: "1", project: project)] : []
        let version = pick([nil, link.version, link.version - 1])
        try submit(.editLink(link.id, by: nil, version: version, settings, terms))
    }

    private func resolveHours(of project: ProjectID, _ time: LogTime) throws {
        let start = time.adding(milliseconds: cluster.chance.number(-20_000...20_000))
        let end = start.adding(milliseconds: cluster.chance.number(1...60_000))
        let times = OpenTimes(
            spans: [.init(from: start, to: end)],
            end: end.adding(milliseconds: cluster.chance.number(0...60_000)))
        try submit(.resolveHours(project, Self.hours, times))
    }

    private func changeAgent() throws {
        var change = AgentChange()
        switch cluster.chance.number(0...3) {
        case 0: change.openLimit = pick([0, 1, 2, 3, 4])
        case 1: change.newPerMinute = pick([0, 1, 2, 3, 4])
        default: change.isActive = !once(in: 6)
        }
        if change.isActive == false, once(in: 2) { change.handOver = somebody }
        try submit(.updateAgent(somebody, by: nil, change))
    }

    // MARK: Agents

    private func changeAccount() throws {
        let place = Int(cluster.chance.number(0...Int64(agents.count - 1)))
        let theme = AccountPreference(name: "theme", value: pick(["dark", ""]))
        try submit(
            once(in: 4)
                ? .preferences(.setPreferences(agents[place], [theme]))
                : signIn(place, idleMilliseconds: pick([200_000, 1 << 31])))
    }

    /// Most pages renew their leases together, as those of one node do. Some agents have two.
    private func changePages(shown: UInt64) throws {
        let leases = agentsAtConsoles.filter { _ in !once(in: 4) }.map { agent in
            var lease = Lease(
                connection: UInt64(agent.rawValue) + (once(in: 8) ? 1 << 32 : 0), agent: agent,
                isVisible: !once(in: 8), shownIndex: shown)
            if !lease.isVisible { lease.hiddenMilliseconds = pick([0, 20_000, 80_000]) }
            return lease
        }
        try submit(.renewLeases(node: 1, incarnation: 5, leases))
    }

    /// Anybody acts on any session, sometimes with an outdated version.
    private func workOnAnySession(in project: ProjectID, _ state: RoutingState) throws {
        let ids = state.sessions(in: project, limit: 12) + state.completed(in: project, limit: 2)
        guard !ids.isEmpty, let session = state.session(pick(ids)) else { return }
        let (id, version) = (session.id, session.version - (once(in: 10) ? 1 : 0))
        let by = once(in: 3) ? somebody : session.owner ?? somebody
        let reply = Command.send(OutgoingMessage(id, by: by, text: "answer"))
        try submit(
            pick([
                .claim(id, by: by, version: version), .giveBack(id, by: by, version: version),
                .complete(id, by: by, version: version), .reopen(id, by: by, version: version),
                .transfer(
                    id, by: by, to: pick([nil, somebody]), version: version, remark: "r",
                    confirmed: once(in: 2)),
                reply, .ifUnchanged(since: version, reply),
            ]))
    }

    // MARK: Customers and Telegram

    /// An update of any kind, whose ID may have been used.
    private func receiveAnything(in project: ProjectID, from link: LinkID, at time: LogTime) throws
    {
        var message = InboundMessage(
            user: TelegramID(cluster.chance.number(1...25)), name: "Customer", username: "customer",
            language: pick(["de", "de-AT", "en-GB", "fr", ""]), messageID: nextMessageID,
            text: "hello")
        let key = ClickKey(epoch: 9, sequence: UInt64(cluster.chance.number(1...30)))
        let click = Start.click(
            link: link, key: key, clickedAt: time, language: once(in: 5) ? "de-at" : "")
        if once(in: 2) { message.start = pick([.plain, .text("ref"), click, click]) }
        if once(in: 3) {
            message.extras = MessageExtras(album: pick(["album", ""]), replyTo: 4)
        } else if once(in: 5) {
            var context = MessageContext()
            context.topic = cluster.chance.number(0...3)
            context.writtenAt = time.adding(milliseconds: cluster.chance.number(-5...1) * 30_000)
            message.extras.context = context
        }
        var content = InboundUpdate.Content.message(message)
        switch cluster.chance.number(0...13) {
        case 0: content = .blocked(message.user, !once(in: 4))
        case 1: content = .callback(user: message.user, data: "yes")
        case 2:
            message.start = nil
            if once(in: 2) {
                message.kind = "location"
                message.extras = MessageExtras(
                    enclosure: .location(Location(latitude: 1, longitude: -1)))
            }
            content = .edit(message)
        default: break
        }
        let id = newUpdateID() - (once(in: 20) ? 1 : 0)
        try receive(InboundUpdate(project: project, updateID: id, content: content))
    }

    private func click(_ link: LinkID, _ time: LogTime) throws {
        let clicks = (0..<cluster.chance.number(1...4)).map { _ in
            let key = ClickKey(
                epoch: pick([8, 9]), sequence: UInt64(cluster.chance.number(1...30)))
            return Click(key: key, link: link, at: time, node: 1, flag: pick(Click.Flag.allCases))
        }
        try submit(.clicks(clicks))
    }

    /// A message is sent, and fails in some way.
    private func finishSending(in project: ProjectID, _ view: NodeView) throws {
        let (lane, epoch) = (pick(OutboxLane.allCases), view.state.epoch)
        guard
            let next = view.state.outboxFirst(
                of: project, in: lane, at: view.time, where: { _ in true })
        else { return }
        let result = pick([
            DeliveryResult.failed(reason: "no", unreachable: nil),
            .failed(reason: "no", unreachable: pick(Unreachable.allCases)),
            .uncertain(reason: "lost"),
            .retry(notBefore: view.time.adding(milliseconds: 5000), reason: "slow"),
        ])
        try submit(.startSending([next.id], epoch: epoch))
        try submit(.finishSending(next.id, epoch: epoch, result))
    }
}
