import Foundation
import Raft
import Routing
import Wire

/// Plays the demo's past through the state machine: agents work their shifts, visitors click links
/// and write, the router assigns their sessions, and some of them buy. The history covers the last
/// seven days and the seven before, with which reports compare them. Every session is completed at
/// its end.
final class DemoHistory {
    private static let days: Int64 = 14
    private static let hour: Int64 = 3_600_000
    private static let day = 24 * hour
    /// Shorter than a console's lease.
    private static let renewal: Int64 = 33_000
    /// While nobody is online, no lease needs renewing, and shifts begin at this interval.
    private static let idleStep = hour / 12
    /// The process ends if a step makes no progress for this long. The whole history has no limit,
    /// because an unoptimised build needs a minute of processor time on a slow machine.
    private static let stallSeconds: UInt32 = 60
    /// A visitor writes only if an agent is on shift this much later.
    private static let margin = hour / 3

    private struct Visit {
        let session: SessionID
        let customer: Int64
        var exchanges: ArraySlice<DemoCast.Exchange>
        var next = Step.ask
        var due: Int64
        var saleProbability = 0.3
    }
    private enum Step { case ask, read, reply, complete }

    struct NotEmpty: Error, CustomStringConvertible {
        var description: String { "the demo needs a directory without projects" }
    }

    private let node: FilledNode
    private let project: ProjectID
    private let agents: [AgentID]
    private let links: [LinkID]
    private let sales: DemoSales
    private let start: Int64
    private let end: Int64
    private let zoneOffset = Int64(TimeZone.current.secondsFromGMT()) * 1000
    private let incarnation = UInt64.random(in: 1 ... .max)
    private var random = Generator(seed: 1)
    /// The sign-ins of the agents who are online, by index in the team.
    private var signIns: [Int: [UInt8]] = [:]
    private var visits: [Visit] = []
    private var formerCustomers: [Int64] = []
    /// The customers who will answer the broadcast; nil until it is sent.
    private var interested: [Int64]?
    private var nextCustomer = DemoCast.firstCustomer
    private var updates: Int64 = 0
    /// Starts high, because the fake Bot API numbers later messages of the same chats from 1.
    private var messages: Int64 = 1_000_000
    private var clicks: UInt64 = 0
    /// Log time at the start of the current step.
    private var now: Int64 = 0

    /// Sets log time back, and creates the project without credentials.
    init(at node: FilledNode) throws {
        guard node.routing.projects.isEmpty else { throw NotEmpty() }
        self.node = node
        node.waitsForDisk = false
        let end = node.time.milliseconds
        let start = end - (end + zoneOffset) % Self.day - (Self.days - 1) * Self.day
        (self.start, self.end) = (start, end)
        // Reports do not compare a period that begins before the project or link was created.
        node.goBack(milliseconds: end - start + Self.hour)
        let admin = node.routing.agents.first?.id
        // One session per agent makes queues at busy times. `play` lifts the limit at its end.
        var settings = DemoCast.project
        settings.openLimit = 1
        let project = ProjectID(node.run([.createProject(by: admin, settings)])[0])
        self.project = project
        agents = node.run(
            DemoCast.team.map {
                .createAgent(
                    by: admin, login: $0.login, name: $0.name, passwordHash: "", isAdmin: false)
            }
        ).map { AgentID($0) }
        links = node.run(
            DemoCast.campaigns.map {
                .createLink(by: admin, LinkSettings(code: $0.code, name: $0.name, project: project))
            }
        ).map { LinkID($0) }
        let members = zip(agents, DemoCast.team).map {
            Member(agent: $0, permissions: $1.permissions)
        }
        _ = node.run([.setMembers(project, by: admin, members)])
        sales = DemoSales(at: node, project: project, manager: agents[0])
        node.pass(milliseconds: max(0, start - node.time.milliseconds))
        now = node.time.milliseconds
    }

    func play() {
        var arrivals = arrivalTimes()[...]
        var renewalDue = now
        while now < end {
            if renewalDue <= now {
                alarm(Self.stallSeconds)
                setOnline(agents.indices.filter { isOnShift($0, at: now) || isBusy($0) })
                renewalDue = now + (signIns.isEmpty ? Self.idleStep : Self.renewal)
                // Sending takes some seconds, which the leases that were just renewed outlast.
                if interested == nil, now >= end - 3 * Self.day, local(now).hour >= 10 {
                    interested = sales.sendOffer().map(\.rawValue).filter { _ in chance(0.2) }
                }
            }
            while let arrival = arrivals.first, arrival <= now {
                arrivals.removeFirst()
                arrive()
            }
            visits = visits.compactMap { $0.due <= now ? advance($0) : $0 }
            let next = (visits.map(\.due) + [renewalDue, arrivals.first ?? end, end]).min()!
            node.skip(milliseconds: max(0, next - now))
            now = node.time.milliseconds
        }
        run(.updateProject(project, by: agents[0], DemoCast.project))
        for visit in visits { complete(visit.session) }
        setOnline([])
    }

    @discardableResult private func run(_ command: Command) -> Int64 { node.run([command])[0] }

    // MARK: Shifts

    /// The weekday counts from Monday; 1 January 1970 was a Thursday.
    private func local(_ time: Int64) -> (weekday: Int, hour: Double) {
        let (days, rest) = (time + zoneOffset).quotientAndRemainder(dividingBy: Self.day)
        return (Int((days + 3) % 7), Double(rest) / Double(Self.hour))
    }

    private func isOnShift(_ index: Int, at time: Int64) -> Bool {
        let (weekday, hour) = local(time)
        // Each agent is up to a quarter of an hour early or late, differently every day.
        var habit = Generator(seed: UInt64((time + zoneOffset) / Self.day * 16) + UInt64(index))
        let late = Double.random(in: -0.25...0.25, using: &habit)
        let colleague = DemoCast.team[index]
        let shifts = weekday < 5 ? colleague.weekdays : colleague.weekend
        return shifts.contains { $0.contains(hour - late) }
    }

    private func isBusy(_ index: Int) -> Bool {
        signIns[index] != nil && node.routing.openCount(of: agents[index], in: project) > 0
    }

    private func setOnline(_ online: [Int]) {
        var commands: [Command] = []
        for (index, agent) in agents.enumerated() {
            if !online.contains(index), let hash = signIns.removeValue(forKey: index) {
                commands.append(
                    .closeConnections(node: 1, incarnation: incarnation, [UInt64(index + 1)]))
                commands.append(.signOut(agent, tokenHash: hash))
            } else if online.contains(index), signIns[index] == nil {
                let hash = (0..<32).map { _ in UInt8.random(in: .min ... .max) }
                signIns[index] = hash
                commands.append(
                    .signIn(
                        agent, tokenHash: hash, idleMilliseconds: Self.day,
                        absoluteMilliseconds: Self.day))
            }
        }
        let leases = online.map {
            Lease(connection: UInt64($0 + 1), agent: agents[$0], isVisible: true)
        }
        if !leases.isEmpty {
            commands.append(.renewLeases(node: 1, incarnation: incarnation, leases))
        }
        if !commands.isEmpty { _ = node.run(commands) }
    }

    // MARK: Visitors

    /// Traffic follows the hour and the weekday, and grows by a third over the whole history.
    private func arrivalTimes() -> [Int64] {
        stride(from: start, to: end, by: 60_000).compactMap { time in
            let (weekday, hour) = local(time)
            let growth = 0.9 + 0.3 * Double(time - start) / Double(end - start)
            let rate = DemoCast.visitorsPerHour[Int(hour)] * DemoCast.weekdayFactors[weekday]
            return chance(rate * growth / 60) ? time + Int64(random.below(60_000)) : nil
        }
    }

    private func arrive() {
        var origin = Start.plain
        if chance(0.85) {
            let index = pick(DemoCast.popularity)
            let click = click(on: index)
            run(.clicks([click]))
            guard click.flag == .human, chance(DemoCast.campaigns[index].conversion) else { return }
            origin = .click(link: click.link, key: click.key, clickedAt: click.at, project: project)
        }
        // Waits overnight would dwarf all other times in the charts.
        let soon = now + Self.margin
        guard soon < end, agents.indices.contains(where: { isOnShift($0, at: soon) }) else {
            return
        }
        if case .plain = origin, answerOffer() { return }
        var customer = nextCustomer
        if formerCustomers.count > 50, chance(0.15) {
            customer = formerCustomers.remove(at: Int(random.below(50)))
        } else {
            nextCustomer += 1
        }
        let session = SessionID(write("/start", as: customer, start: origin))
        visits.append(
            Visit(
                session: session, customer: customer,
                exchanges: pick(DemoCast.conversations)[...], due: after(seconds: 12)))
    }

    /// Lets the next interested customer answer the broadcast, unless they are in a conversation.
    private func answerOffer() -> Bool {
        guard let customer = interested?.popLast(),
            let index = formerCustomers.firstIndex(of: customer)
        else { return false }
        formerCustomers.remove(at: index)
        if customer % 3 != 0 { sales.askForMore(as: TelegramID(customer)) }
        let exchanges = DemoCast.offerConversation
        visits.append(
            Visit(
                session: SessionID(write(exchanges[0].customer, as: customer)), customer: customer,
                exchanges: exchanges[...], next: .read, due: now, saleProbability: 0.7))
        return true
    }

    private func click(on index: Int) -> Click {
        clicks += 1
        let origin = pick(DemoCast.campaigns[index].origins)
        // A fifth of the clicks repeat a recent visitor's.
        let visitor = clicks + 10 - (chance(0.2) ? 1 + random.below(9) : 0)
        var traits = Generator(seed: visitor)
        let isBot = chance(0.07)
        let network = ["192.0.2", "198.51.100", "203.0.113"].randomElement(using: &traits)!
        return Click(
            key: ClickKey(epoch: incarnation, sequence: clicks), link: links[index],
            at: node.time.adding(milliseconds: -4000), node: 1, flag: isBot ? .bot : .human,
            address: Text("\(network).\(1 + traits.below(250))"),
            userAgent: isBot
                ? DemoCast.previewBot : DemoCast.browsers.randomElement(using: &traits)!,
            referrer: origin.referrer, language: DemoCast.languages.randomElement(using: &traits)!,
            query: origin.query, fingerprint: visitor)
    }

    @discardableResult
    private func write(_ text: Text, as customer: Int64, start: Start? = nil) -> Int64 {
        updates += 1
        messages += 1
        var traits = Generator(seed: UInt64(customer))
        let first = DemoCast.firstNames.randomElement(using: &traits)!
        let last = DemoCast.lastNames.randomElement(using: &traits)!
        let message = InboundMessage(
            user: TelegramID(customer), name: Text("\(first) \(last)"),
            username: customer % 3 == 0 ? "" : Text("\(first)_\(last)".lowercased()),
            language: DemoCast.languages.randomElement(using: &traits)!, messageID: messages,
            text: text, start: start)
        return run(
            .update(InboundUpdate(project: project, updateID: updates, content: .message(message))))
    }

    // MARK: Conversations

    /// Takes a visit's next step. Returns nil when its session is completed.
    private func advance(_ before: Visit) -> Visit? {
        var visit = before
        let session = node.routing.session(visit.session)!
        switch (visit.next, session.owner) {
        case (.ask, _):
            write(visit.exchanges.first!.customer, as: visit.customer)
            visit.next = .read
        case (_, nil):
            visit.due = now + Self.renewal
        case (.read, let owner?):
            let seconds = DemoCast.team[agents.firstIndex(of: owner)!].replySeconds
            visit.due = after(seconds: seconds)
            visit.next = .reply
        case (.reply, let owner?):
            if chance(0.05), passOn(session, from: owner) {
                visit.next = .read
                break
            }
            reply(visit.exchanges.removeFirst().agent, in: session.id, by: owner)
            visit.next = visit.exchanges.isEmpty ? .complete : .ask
            visit.due = after(seconds: 45)
        case (.complete, _):
            sales.conclude(session, saleProbability: visit.saleProbability)
            complete(session.id)
            formerCustomers.append(visit.customer)
            return nil
        }
        return visit
    }

    private func reply(_ text: Text, in session: SessionID, by agent: AgentID) {
        messages += 1
        let message = OutboxID(run(.reply(session, by: agent, text: text)))
        let epoch = node.routing.epoch
        _ = node.run([
            .startSending([message], epoch: epoch),
            .finishSending(message, epoch: epoch, .sent(messageID: messages)),
        ])
    }

    /// Transfers or unassigns a session, if a colleague is online.
    private func passOn(_ session: Session, from owner: AgentID) -> Bool {
        let others = signIns.keys.sorted().map { agents[$0] }.filter { $0 != owner }
        guard !others.isEmpty else { return false }
        run(
            chance(0.25)
                ? .giveBack(session.id, by: owner, version: session.version)
                : .transfer(
                    session.id, by: owner, to: pick(others), version: session.version,
                    remark: pick(DemoCast.transferNotes), confirmed: true))
        return true
    }

    private func complete(_ id: SessionID) {
        let session = node.routing.session(id)!
        if session.owner != nil { run(.completeAsRead(session)) }
    }

    // MARK: Randomness

    private func chance(_ probability: Double) -> Bool {
        Double.random(in: 0..<1, using: &random) < probability
    }

    private func pick<Element>(_ choices: [Element]) -> Element {
        choices.randomElement(using: &random)!
    }

    /// A moment after a delay with this median and a long tail.
    private func after(seconds: Double) -> Int64 {
        let spread = (0..<3).reduce(0) { sum, _ in
            sum + Double.random(in: -0.8...0.8, using: &random)
        }
        return now + Int64(seconds * 1000 * exp(spread))
    }
}
