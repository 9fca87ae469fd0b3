import Raft
import Replica
import Routing
import Wire

/// The generator of random commands, for the simulator and the unit tests. An administrator sets a
/// project up, and then customers, agents and a sender act at once, each at any node. It also
/// records the results that they got.
final class Workload {
    /// A message that a customer sent, acknowledged or not. There are many, so the dictionary that
    /// grows with them has references.
    final class Sent {
        let update: InboundUpdate
        var isAcknowledged = false
        init(_ update: InboundUpdate) { self.update = update }
    }

    /// A request that would be noticed if it were done twice or not at all.
    enum Fate: Hashable {
        /// Asked, and not heard of, or heard that nobody knows.
        case open
        /// Done, with this id.
        case done(Int64)
        /// Told that it is in no log and never will be.
        case refused
        /// Applied and refused by the state.
        case void
    }

    unowned let cluster: any WorkloadHost
    /// Nil in a unit test, which has no reads, request keys or evictions.
    let simulated: SimulatedCluster?
    private(set) var project: ProjectID?
    private(set) var agents: [AgentID] = []
    private(set) var link: LinkID?
    private(set) var sent: [Int64: Sent] = [:]
    private(set) var acknowledged = 0
    private var broken: Violation?
    /// What clients were told and must not have been.
    var violation: Violation? {
        get { broken ?? keyed?.violation }
        set { broken = newValue }
    }
    /// Agents created by login, and answers by their text.
    private(set) var logins: [Text: Fate] = [:]
    private(set) var texts: [Text: Fate] = [:]
    private(set) var nextUpdate: Int64 = 1_000
    /// Telegram's ID of the next message, be it a customer's or the bot's.
    var nextMessageID: Int64 { nextUpdate + cluster.telegram.count }
    private var nextClick: UInt64 = 1
    private var winners: [String: AgentID] = [:]
    /// When a step of the setting up that nobody answered is taken again.
    private var setUpAgain: Int64 = 0
    private var attempts = 0
    private var signedIn = 0
    private var unlimited = 0
    private var hasMembers = false
    /// The agents whose consoles stay closed or hidden.
    var absentAgents: Set<AgentID> = []
    /// The agents who do not touch their consoles.
    var inactiveAgents: Set<AgentID> = []
    var team = UntouchedTeam()
    var twoFactor = TwoFactorRecord()
    var sso = SSORecord()
    /// The outcomes that a caller of the API was told of.
    var acknowledgedOutcomes: Set<OutcomeID> = []
    /// Requests with keys.
    let keyed: KeyedRequests?
    private let agentCount: Int
    private let mode: Mode
    /// The confirmations that the cluster has not heard of.
    private var unreported: [(id: OutboxID, epoch: UInt64, result: DeliveryResult)] = []

    init(_ cluster: any WorkloadHost) {
        self.cluster = cluster
        simulated = cluster as? SimulatedCluster
        keyed = simulated.map(KeyedRequests.init)
        agentCount = Int(cluster.chance.number(1...5))
        mode = cluster.chance.pick([.roundRobin, .roundRobin, .onlineFirst])
    }

    /// One more command of somebody.
    func act() throws {
        guard let project, link != nil else { return try setUp() }
        try cluster.faults.isUntouched ? actUntouched(project) : act(in: project)
    }

    func act(in project: ProjectID) throws {
        if simulated?.oracle.requests != nil, cluster.chance.happens(permille: 30) {
            return try raceCustomer()
        }
        let chats = cluster.faults.chats
        if chats > 0, project == self.project, cluster.chance.happens(permille: chats) {
            return try actInChats(project)
        }
        let program = cluster.faults.program
        if program > 0, cluster.chance.happens(permille: program) {
            return try actForProgram(project)
        }
        let menus = cluster.faults.menus
        if menus > 0, cluster.chance.happens(permille: menus) { return try actInMenu(project) }
        let broadcasts = cluster.faults.broadcasts
        if broadcasts > 0, cluster.chance.happens(permille: broadcasts) {
            return try actForBroadcasts(project)
        }
        let conversions = cluster.faults.conversions
        if conversions > 0, cluster.chance.happens(permille: conversions) {
            return try actForConversions(project)
        }
        let push = cluster.faults.push
        if push > 0, cluster.chance.happens(permille: push) { return try actForPush(project) }
        let phones = cluster.faults.phones
        if phones > 0, cluster.chance.happens(permille: phones) { return try actOnPhone(project) }
        let leads = cluster.faults.leads
        if leads > 0, cluster.chance.happens(permille: leads) { return try actForLeads(project) }
        let absences = cluster.faults.absences
        if absences > 0, cluster.chance.happens(permille: absences) {
            return try actForAbsences(project)
        }
        let translation = cluster.faults.translation
        if translation > 0, cluster.chance.happens(permille: translation) {
            return try actForTranslation(project)
        }
        let seldom = cluster.faults.seldom
        if seldom > 0, cluster.chance.happens(permille: seldom) { return try self.seldom(project) }
        switch cluster.chance.number(0...99) {
        case 0..<28: try message(project)
        case 28: try actForSpend(project)
        case 29..<31: try actForOutcomes(project)
        case 31..<33: try editProfile(project)
        case 33..<36: try actForRatings(project)
        case 36..<38: try evict(project)
        case 38..<40: try snoozeOrMention()
        case 40..<45: try read()
        case 45..<47: try actAsIntegration(project)
        case 45..<51: try repeatMessage()
        case 51: try configure(project)
        case 52..<64: try renew()
        case 64..<67: try submit(.setAway(somebody, cluster.chance.happens(permille: 300)))
        case 67..<72: try take()
        case 72..<75: try reply()
        case 75:
            let session = owned().flatMap { isKept($0.session) ? $0 : nil }
            try keyed?.ask(in: session)
        case 76: try repeatKeyed()
        case 77..<82: try complete()
        case 82..<85: try transfer()
        case 85: try takeOver()
        case 86..<88: try giveBack()
        case 88..<91: try click()
        case 91..<95: try send()
        case 95: try changeLimits()
        case 96: try changeRoster(project)
        case 97: try hire()
        // What is wrong with a state is told by rows of agents: in such a storm these are written.
        case 98 where cluster.faults.corruptNodes == 0 && cluster.chance.happens(permille: 300):
            try paperwork(project)
        case 98: try forceOffline()
        default:
            try cluster.chance.happens(permille: 500) ? block(project) : setRules(project)
        }
    }

    /// Submits a command at the given node, or at a random one.
    func submit(
        _ command: Command, at node: NodeID? = nil,
        _ completion: @escaping (Answer) -> Void = { _ in }
    ) throws {
        _ = try cluster.submit(
            command, at: node ?? cluster.chance.pick(cluster.ids), patience: 2_000,
            completion: completion)
    }

    /// The size of a majority, and so the number of views among which the leader's is likely.
    var quorum: Int { (cluster.ids.count + 1) / 2 }

    // MARK: Setting up

    func signIn(_ place: Int, idleMilliseconds: Int64 = 1 << 31) -> Command {
        .signIn(
            agents[place], tokenHash: Array(repeating: UInt8(33 + place), count: 32),
            idleMilliseconds: idleMilliseconds, absoluteMilliseconds: 1 << 31,
            details: twoFactor.enrolling.contains(agents[place])
                ? SignInDetails(network: 1, hasSecondFactor: true) : nil)
    }

    /// What is still missing before the desk works, and what to do once it is there.
    private var nextStep: (command: Command, keep: (Int64) -> Void)? {
        if agents.count < agentCount {
            let name = Text("agent\(attempts)")
            let command = Command.createAgent(
                by: nil, login: name, name: name, passwordHash: "x", isAdmin: agents.isEmpty)
            return (command, { [self] in agents.append(AgentID($0)) })
        }
        if signedIn < agentCount {
            return (signIn(signedIn), { [self] _ in signedIn += 1 })
        }
        if unlimited < agentCount, !cluster.faults.isUntouched {
            var change = AgentChange()
            change.openLimit = 0
            change.newPerMinute = 0
            let command = Command.updateAgent(agents[unlimited], by: nil, change)
            return (command, { [self] _ in unlimited += 1 })
        }
        guard let id = project else {
            var settings = ProjectSettings(
                name: "desk", botUsername: Text("desk\(attempts)_bot"))
            settings.mode = mode
            if cluster.faults.isUntouched {
                settings = .standard(name: settings.name, botUsername: settings.botUsername)
            }
            return (
                .createProject(by: agents[0], settings), { [self] in project = ProjectID($0) }
            )
        }
        if !hasMembers {
            let members = agents.map { Member(agent: $0, permissions: .all) }
            return (
                .setMembers(id, by: agents[0], members), { [self] _ in hasMembers = true }
            )
        }
        guard link == nil else { return nil }
        let settings = LinkSettings(
            code: Text("code\(attempts)"), name: "campaign", project: id)
        return (.createLink(by: agents[0], settings), { [self] in link = LinkID($0) })
    }

    /// One step after the other; one that nobody answered is taken again.
    private func setUp() throws {
        guard cluster.now >= setUpAgain else { return }
        attempts += 1
        let attempt = attempts
        setUpAgain = cluster.now + 1_500_000
        guard let (command, keep) = nextStep else { return }
        let isTaken = try cluster.submit(
            command, at: cluster.chance.pick(cluster.ids), patience: 1_000
        ) { [self] answer in
            guard attempt == attempts else { return }
            setUpAgain = 0
            guard case .applied(_, let outcome) = answer else { return }
            if case .done(let id) = outcome {
                keep(id)
            } else {
                violation = Violation("setting up, \(command) was answered by \(outcome)")
            }
        }
        if !isTaken { setUpAgain = 0 }
    }

    // MARK: Customers

    static let users: ClosedRange<Int64> = 1...60

    var user: TelegramID { TelegramID(cluster.chance.number(Self.users)) }

    func message(_ project: ProjectID) throws {
        let (id, messageID) = (nextUpdate, nextMessageID)
        nextUpdate += 1
        var message = InboundMessage(
            user: user, name: "customer", language: cluster.chance.pick(["de", "en-GB", ""]),
            messageID: messageID, text: "hello")
        if let link, cluster.chance.happens(permille: 100) {
            message.start = .click(
                link: link,
                key: ClickKey(epoch: 7, sequence: UInt64(cluster.chance.number(1...40))),
                clickedAt: LogTime(milliseconds: 1_800_000_000_000))
        } else if let link, cluster.chance.happens(permille: 30) {
            var start = CodeStart(link: link, value: "ad__7", clickID: "7")
            start.clickHash = UInt64(truncatingIfNeeded: link.rawValue << 8 | id % 4) | 1 << 62
            message.start = .code(start)
        }
        let update = InboundUpdate(project: project, updateID: id, content: .message(message))
        sent[id] = Sent(update)
        try deliver(update)
        if cluster.chance.happens(permille: 50) { try deliver(update) }
    }

    /// A message that no client keeps an eye on.
    func write(_ project: ProjectID, as user: TelegramID) throws {
        let message = InboundMessage(
            user: user, name: "visitor", language: "", messageID: nextMessageID, text: "hello")
        try receive(newUpdate(project, .message(message)))
    }

    /// The text of an edit.
    static let correction: Text = "corrected"

    /// A customer edits a message, which makes an answered session unanswered.
    func edit(in chat: Chat) throws {
        // The clients of accounts and groups edit their own messages.
        guard !chat.user.isOfConnectedChat else { return }
        let message = InboundMessage(user: chat.user, name: "", messageID: 1, text: Self.correction)
        try receive(newUpdate(chat.project, .edit(message)))
    }

    /// Gives an update the next ID.
    func newUpdate(_ project: ProjectID, _ content: InboundUpdate.Content) -> InboundUpdate {
        InboundUpdate(project: project, updateID: newUpdateID(), content: content)
    }

    func newUpdateID() -> Int64 {
        nextUpdate += 1
        return nextUpdate - 1
    }

    private func repeatMessage() throws {
        guard nextUpdate > 1_000 else { return }
        let id = cluster.chance.number(max(1_000, nextUpdate - 50)...nextUpdate - 1)
        if let old = sent[id] { try deliver(old.update) }
    }

    private func deliver(_ update: InboundUpdate) throws {
        try receive(update) { [self] answer in
            switch answer {
            case .applied(_, .done), .applied(_, .duplicate):
                if sent[update.updateID]?.isAcknowledged == false { acknowledged += 1 }
                sent[update.updateID]?.isAcknowledged = true
            case .applied(_, .refused(let refusal)):
                violation = Violation("update \(update.updateID) was refused: \(refusal)")
            case .applied(_, .blocked):
                violation = Violation("update \(update.updateID) has the outcome of a reply")
            case .readable, .refused, .unknown: break
            }
        }
    }

    private func block(_ project: ProjectID) throws {
        let isBlocked = cluster.chance.happens(permille: 300)
        try receive(newUpdate(project, .blocked(user, isBlocked)))
    }

    private func click() throws {
        guard let link else { return }
        var clicks: [Click] = []
        for _ in 0..<cluster.chance.number(1...3) {
            clicks.append(
                Click(
                    key: ClickKey(epoch: 7, sequence: nextClick), link: link,
                    at: LogTime(milliseconds: 1_800_000_000_000), node: 1, flag: .human,
                    fingerprint: nextClick.isMultiple(of: 4) ? nextClick : 0))
            if nextClick.isMultiple(of: 3) {
                clicks[clicks.count - 1].tracking = ClickTracking(hasOptedOut: true)
            }
            nextClick += cluster.chance.happens(permille: 200) ? 0 : 1
        }
        try submit(.clicks(clicks))
        if cluster.chance.happens(permille: 100) { try editLink(link) }
    }

    /// Somebody edits the link from what a console shows.
    private func editLink(_ id: LinkID) throws {
        guard let link = view?.state.link(id) else { return }
        var terms = LinkTerms(addresses: cluster.chance.pick(LinkTerms.Addresses.allCases))
        if terms.addresses == .dropped {
            terms.rules = [
                .init(
                    name: "lang", value: "zh", project: link.settings.project, matchesLanguage: true
                )
            ]
        }
        try submit(
            .editLink(id, by: agents[0], version: link.version, link.settings, terms))
    }

    // MARK: Agents

    var somebody: AgentID { cluster.chance.pick(agents) }

    /// Any running node's state: what a console there would show.
    var view: NodeView? { cluster.randomView() }

    private func renew() throws {
        let reportsTouches = view?.state.level.has(.idleAgents) == true
        let leases = agentsAtConsoles.map { agent in
            var lease = Lease(
                connection: UInt64(agent.rawValue), agent: agent,
                isVisible: !cluster.chance.happens(permille: 100))
            if reportsTouches, !inactiveAgents.contains(agent),
                cluster.chance.happens(permille: 500)
            {
                lease.touchedMillisecondsAgo = cluster.chance.pick([0, 20])
            }
            // Some pages come back after their grace period.
            if !lease.isVisible, cluster.chance.happens(permille: 300) {
                lease.hiddenMilliseconds = 90_000
            }
            return lease
        }
        try submit(.renewLeases(node: 1, incarnation: 5, leases))
        if cluster.chance.happens(permille: 50) {
            try submit(
                .closeConnections(node: 1, incarnation: 5, [UInt64(somebody.rawValue)]))
        }
    }

    /// Two agents claim one waiting session with one version: at most one may have it. Or one agent
    /// does from two pages, of which the first shows an older version and must be refused.
    private func take() throws {
        guard let view, let project,
            let id = view.state.waiting(in: project, limit: 5).last,
            let version = view.state.session(id)?.version
        else { return }
        let (first, second) = (somebody, somebody)
        let shown = first == second ? version - 1 : version
        for (agent, seen) in [(first, shown), (second, version)] {
            try submit(.claim(id, by: agent, version: seen)) { [self] answer in
                guard case .applied(_, .done) = answer else { return }
                if seen < version {
                    violation = Violation("\(agent) won \(id) by version \(seen) of \(version)")
                }
                won("\(id)/\(version)", agent)
            }
        }
    }

    private func won(_ key: String, _ agent: AgentID) {
        if let other = winners[key], other != agent {
            violation = Violation("\(other) and \(agent) both won session and version \(key)")
        }
        winners[key] = agent
    }

    /// A session of somebody, its owner, and the version that a console shows.
    func owned() -> (session: Session, owner: AgentID)? {
        guard let view else { return nil }
        let owner = somebody
        let open = view.state.openSessions(of: owner)
        guard !open.isEmpty, let session = view.state.session(cluster.chance.pick(open)) else {
            return nil
        }
        return (session, owner)
    }

    /// Whether what is said in a session stays.
    private func isKept(_ session: Session) -> Bool {
        session.user != Self.forgettable && session.chatKind == .bot
    }

    private func reply() throws {
        guard let (session, owner) = owned(), isKept(session) else { return }
        let text = Text("answer \(texts.count)")
        texts[text] = .open
        let message = OutgoingMessage(session.id, by: owner, text: text)
        try submit(.send(message)) { [self] answer in
            texts[text] = fate(answer)
            if case .applied(_, .duplicate) = answer {
                violation = Violation("\(text), a new one, was answered as a duplicate")
            }
        }
    }

    private func repeatKeyed() throws {
        if cluster.chance.happens(permille: 100) {
            try keyed?.misuse()
        } else {
            try keyed?.askAgain()
        }
    }

    /// A new agent whose login nobody else has.
    private func hire() throws {
        let login = Text("newcomer\(logins.count)")
        logins[login] = .open
        try submit(
            .createAgent(by: nil, login: login, name: login, passwordHash: "x", isAdmin: false)
        ) { [self] answer in
            logins[login] = fate(answer)
            switch answer {
            case .applied(_, .done), .readable, .refused, .unknown: break
            case .applied(_, let outcome):
                violation = Violation("\(login), a new one, was answered by \(outcome)")
            }
        }
    }

    private func fate(_ answer: Answer) -> Fate {
        switch answer {
        case .applied(_, .done(let id)): .done(id)
        case .applied(_, .duplicate), .applied(_, .refused), .applied(_, .blocked): .void
        case .refused: .refused
        case .readable, .unknown: .open
        }
    }

    /// A read is never older than what somebody was told before.
    private func read() throws {
        guard let cluster = simulated else { return }
        let known = cluster.oracle.answered
        let node = cluster.chance.pick(cluster.ids)
        _ = try cluster.read(at: node) { [self] answer in
            switch answer {
            case .readable(let index) where index < known:
                violation = Violation("a read at \(index) after an answer at \(known)")
            case .applied, .unknown: violation = Violation("a read was answered by \(answer)")
            case .readable, .refused: break
            }
        }
    }
    private func complete() throws {
        guard let (session, owner) = owned() else { return }
        if cluster.chance.happens(permille: 500) {
            return try finishIfSeen(session, by: owner)
        }
        try submit(.complete(session.id, by: owner, version: session.version))
    }
    private func giveBack() throws {
        guard let (session, owner) = owned() else { return }
        try submit(.giveBack(session.id, by: owner, version: session.version))
    }
    private func transfer() throws {
        guard let (session, owner) = owned() else { return }
        let target = cluster.chance.happens(permille: 500) ? somebody : nil
        try submit(
            .transfer(
                session.id, by: owner, to: target, version: session.version, remark: "please",
                confirmed: true))
    }

    // MARK: The sender and the administrator

    /// Up to four due messages of each lane, in the order in which a node picks them.
    private func nextMessages(in state: RoutingState, at time: LogTime) -> [OutboxMessage] {
        var picked: [OutboxMessage] = []
        for project in state.outboxProjects {
            for lane in OutboxLane.allCases {
                for _ in 0..<4 {
                    let next = state.outboxFirst(of: project, in: lane, at: time) { message in
                        !picked.contains { $0.id == message.id }
                    }
                    guard let next else { break }
                    picked.append(next)
                }
            }
        }
        return picked
    }

    func send() throws {
        guard let view, view.isSender else { return }
        let epoch = view.state.epoch
        try confirmLate(in: view.state)
        let ready = nextMessages(in: view.state, at: view.time)
        guard !ready.isEmpty else { return }
        try submit(.startSending(ready.map(\.id), epoch: epoch), at: view.node) { [self] answer in
            guard case .applied = answer else { return }
            for message in ready { try? call(with: message, epoch: epoch) }
        }
    }

    /// A former leader reports every other confirmation that it could not commit in time.
    private func confirmLate(in state: RoutingState) throws {
        let late = unreported.filter { state.outbox($0.id)?.interruptedAt != nil }
        unreported.removeAll { $0.epoch < state.epoch }
        for (number, call) in late.enumerated() where number.isMultiple(of: 2) {
            try submit(.finishSending(call.id, epoch: call.epoch, call.result))
        }
    }

    /// Telegram gets a message, and the cluster usually hears the result.
    private func call(with message: OutboxMessage, epoch: UInt64) throws {
        // One lost result stalls a broadcast or a menu's chat until the next election.
        let isSteady = message.broadcast != nil || cluster.faults.menus > 0
        let isReported = cluster.chance.happens(permille: isSteady ? 970 : 800)
        let mishap = isReported ? mishap(ofBroadcast: message) ?? mishap(of: message) : nil
        let result = try mishap ?? self.mishap(inChat: message) ?? result(of: message)
        let asks = message.keyboard != nil || Self.questions[message.text] != nil
        let reacts = cluster.faults.menus > 0 && cluster.chance.happens(permille: asks ? 850 : 150)
        // A customer's answer can overtake Telegram's response.
        let reactsFirst = reacts && cluster.chance.happens(permille: 300)
        let chat = Chat(project: message.project, user: message.chat)
        if reactsFirst { try react(in: chat) }
        if case .retry = result, message.isProjectText, !message.entities.isEmpty {
            try submit(.sending(.dropFormatting(message.id)))
        }
        if case .retry(let until, _) = result {
            try reportLimit(of: message, until: until)
        }
        if isReported { try submit(.finishSending(message.id, epoch: epoch, result)) }
        if !isReported, result.isSent { unreported.append((message.id, epoch, result)) }
        if reacts, !reactsFirst { try react(in: chat) }
    }

    private func changeLimits() throws {
        var change = AgentChange()
        change.openLimit = cluster.chance.pick([0, 0, 3, 10])
        try submit(.updateAgent(somebody, by: agents[0], change))
    }

    /// An administrator takes an agent offline, who signs in again.
    private func forceOffline() throws {
        let place = Int(cluster.chance.number(0...Int64(agentCount - 1)))
        try submit(.forceOffline(agents[place], by: agents[0]))
        try submit(signIn(place))
    }

    /// Somebody writes about a session, or the desk's texts change.
    func paperwork(_ project: ProjectID) throws {
        if let view, cluster.chance.happens(permille: 300) {
            if cluster.chance.happens(permille: 250) {
                return try submit(segmenting(in: project, view.state))
            }
            return try submit(storing(in: project, view.state))
        }
        guard let (session, owner) = owned() else {
            if cluster.chance.happens(permille: 300) { return try point(project) }
            var book = DeskBook()
            book.tags = ["vip"]
            book.welcome = "Welcome, {customer}"
            book.nobodyAvailable = "About {minutes} minutes"
            book[.welcome] = Localized("Welcome, {customer|friend}")
                .with(entities: [[TextEntity(.bold, 9, 17)]])
            return try submit(.setDeskBook(project, by: agents[0], book))
        }
        let command = cluster.chance.pick([
            Command.addNote(session.id, by: owner, text: "note"),
            .addRemark(session.id, by: owner, text: "remark"),
            .setTags(session.id, by: owner, add: ["vip"], remove: []),
            file(in: session.id, by: owner),
        ])
        try submit(command) { [self] _ in try? changeNote(in: session.id) }
    }

    /// A node tells its public URL, or a webhook is pointed at one.
    private func point(_ project: ProjectID) throws {
        if cluster.chance.happens(permille: 400) { return try hook(project) }
        let node = UInt64(cluster.chance.number(1...3))
        let url = Text("https://node\(node).example")
        if cluster.chance.happens(permille: 500) { return try submit(.tellURL(node: node, url)) }
        var point = WebhookPoint(
            url: url, node: node, gone: nil, by: agents[0],
            isConfirmed: cluster.chance.happens(permille: 500))
        if node == 2, view?.state.level.has(.webhookAddress) == true {
            point.ipAddress = "192.0.2.2"
        }
        guard node == 3, view?.state.level.has(.webhookFallback) == true else {
            return try submit(.pointWebhook(project, point))
        }
        // The leader falls back from the webhook, or tries it again.
        let fallback = WebhookFallback(
            point.isConfirmed ? .polling(until: LogTime(milliseconds: 2)) : .registering,
            since: LogTime(milliseconds: 1), failures: 1, reason: "Connection refused",
            hasCertificate: false)
        try submit(.reportIntake(project, .fallback(fallback)))
    }
}
