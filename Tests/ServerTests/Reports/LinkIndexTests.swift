import Base
import Testing
import Wire

@testable import Reports
@testable import Routing
@testable import RoutingModel
@testable import Storage

/// Link reports from reports.db agree with a full scan, whatever happened to the rows.
@Suite struct LinkIndexTests {
    @Test(.tags(.slow), arguments: [1, 2, 3] as [UInt64])
    func `Reports equal a full scan after random changes, restarts and a lost file`(
        seed: UInt64
    ) throws {
        let world = try LinkWorld(seed: seed)
        for round in 0..<8 {
            try world.change()
            if round == 3 { try world.index.interrupt() }
            if round == 6 { world.index.deleteFile() }
            try world.index.catchUp(rows: 40)
            for property in ClickReport.Property.allCases { try world.compare(by: property) }
        }
        #expect(world.compared.human > world.compared.unique && world.comparedCompleted > 0)
        try world.deleteEverything()
        #expect(try world.index.storedRows() == 0)
    }

    @Test func `A first reply counts however late in the history it is`() throws {
        let world = try LinkWorld(seed: 4)
        try world.addSessionWithLateReply()
        let query = LinkQuery(
            .link(LinkID(5), of: ProjectID(1)), in: .min ..< .max, uniqueHours: 24)
        let report = try ClickReport.read(world.index.store, query, by: nil)
        #expect(
            report.outcomes[LinkID(5)]?.funnel
                == LinkFunnel(starts: 1, assigned: 1, firstReplies: 1))
    }
}

/// Random clicks and sessions, kept both in memory and in the files.
private final class LinkWorld {
    private static let hour: Int64 = 3_600_000
    /// 2026-10-25T00:00Z, an hour before Europe puts its clocks back.
    private static let middle: Int64 = 1_792_886_400_000
    private static let links = [5, 6, 7].map { LinkID($0) }
    private static let projects = [1, 2].map { ProjectID($0) }

    let index: LinkIndex
    private(set) var compared = ClickCount()
    private(set) var comparedCompleted = 0
    private var state: UInt64
    private var rows: [RowChange] = []
    private var clicks: [ClickKey: Click] = [:]
    /// Every click so far, including those that have not arrived or were deleted.
    private var issued: [Click] = []
    private var sessions: [Int64: Session] = [:]
    private var histories: [Int64: [HistoryItem]] = [:]
    private var lastSession: Int64 = 0

    init(seed: UInt64) throws {
        index = try LinkIndex()
        state = seed
        rows = Self.links.map { LinkIndex.row($0, in: Self.project(of: $0)) }
    }

    private static func project(of link: LinkID) -> ProjectID { projects[link == links[2] ? 1 : 0] }

    private func number(below limit: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 24) % limit
    }

    private func pick<Value>(_ values: [Value]) -> Value { values[number(below: values.count)] }

    /// Dense near the middle and sparse far from it, and often on the edge of a bucket.
    private func moment() -> Int64 {
        let reach: Int64 = pick([120_000, 3 * Self.hour, 60 * Self.hour, 7000 * Self.hour])
        let offset = Int64(number(below: Int(2 * reach))) - reach
        let grain: Int64 = pick([1, 1, 60_000, Self.hour])
        return Self.middle + offset / grain * grain
    }

    func change() throws {
        for _ in 0..<50 { issueClick() }
        for _ in 0..<4 { put(pick(issued)) }
        for _ in 0..<3 { put(pick(issued).withoutVisitor) }
        for _ in 0..<3 { deleteClick(pick(issued).key) }
        for _ in 0..<12 { openSession() }
        for _ in 0..<30 { changeSession() }
        try commit()
    }

    func deleteEverything() throws {
        for key in clicks.keys.sorted() { deleteClick(key) }
        for id in sessions.keys.sorted() { put(id, nil) }
        try commit()
        try index.catchUp()
    }

    func addSessionWithLateReply() throws {
        issueClick()
        issued[0].link = Self.links[0]
        var session = newSession()
        session.touches = [touch(issued[0], via: .own)]
        session.assignedAt = session.openedAt
        for _ in 0..<600 { write(as: .automatic, in: &session) }
        write(as: AgentID(2), in: &session)
        put(lastSession, session)
        try commit()
        try index.catchUp()
    }

    private func commit() throws {
        try index.write(rows)
        rows = []
    }

    private func issueClick() {
        let key = ClickKey(epoch: pick([1, 2, 9]), sequence: UInt64(issued.count))
        let query = "utm_source=\(pick(["a", "b", "", "(rest)"]))&utm_medium=\(pick(["m", "%FF"]))"
        let click = Click(
            key: key, link: pick(Self.links), at: LogTime(milliseconds: moment()),
            node: pick([1, 2]), flag: pick([.human, .human, .human, .human, .bot]),
            address: pick(["", "192.0.2.7", "192.0.2.8", "2001:db8::1"]),
            userAgent: pick(["", "Android Mobile Chrome/1", "Windows Firefox/2"]),
            referrer: pick(["", "https://A.example/x"]), language: pick(["", "de-AT,de", "en"]),
            query: pick(["utm_campaign=c&utm_term=t+u&utm_content=%00x", Text(query)]),
            fingerprint: pick([0, .max, 1, 2, UInt64(3 + number(below: 40))]))
        issued.append(click)
        if number(below: 10) > 0 { put(click) }
    }

    private func put(_ click: Click) {
        clicks[click.key] = click
        rows.append(LinkIndex.row(click.key, click))
    }

    private func deleteClick(_ key: ClickKey) {
        clicks[key] = nil
        rows.append(LinkIndex.row(key, nil))
    }

    private func put(_ id: Int64, _ session: Session?) {
        sessions[id] = session
        rows.append(RowChange(table: .session, major: id, value: session?.encoded()))
    }

    private func touch(_ click: Click, via: Touch.Via) -> Touch {
        Touch(
            link: click.link, key: click.key, clickedAt: click.at, startedAt: click.at, via: via,
            isPending: false)
    }

    private func randomTouch() -> Touch {
        touch(pick(issued), via: pick([.own, .own, .own, .shared, .foreignToken]))
    }

    private func newSession() -> Session {
        lastSession += 1
        let at = LogTime(milliseconds: Self.middle)
        return Session(
            id: SessionID(lastSession), project: pick(Self.projects),
            user: TelegramID(Int64(1 + number(below: 12))), name: "", username: "", language: "",
            openedAt: at, place: at)
    }

    private func openSession() {
        var session = newSession()
        session.touches = (0..<pick([0, 1, 1, 2, 16])).map { _ in randomTouch() }
        session.earlier = sessions[lastSession - pick([1, 1000])]?.touchesForNext
        put(lastSession, session)
    }

    private func changeSession() {
        let id = lastSession - Int64(number(below: min(20, Int(lastSession))))
        guard var session = sessions[id] else { return }
        switch number(below: 12) {
        case 0: return put(id, nil)
        case 1: session.forget(TelegramID(-session.user.rawValue))
        case 2: session.touches = session.touches.prefix(Touch.limit - 1) + [randomTouch()]
        case 3...5: session.assignedAt = session.openedAt
        case 6...8: write(as: pick([.automatic, AgentID(2), AgentID(2)]), in: &session)
        case 9:
            (session.assignedAt, session.state) = (session.openedAt, .completed)
            write(as: AgentID(2), in: &session)
        default: session.state = pick([.completed, .completed, .unassigned])
        }
        put(id, session)
    }

    private func write(as agent: AgentID, in session: inout Session) {
        let outbound = HistoryItem.Outbound(
            agent: agent, text: "hello", outbox: OutboxID(9), state: .queued, attempts: 0)
        let item = HistoryItem(
            index: 9, at: session.openedAt, what: .outbound(outbound), decision: nil)
        let id = session.id.rawValue
        histories[id, default: []].append(item)
        rows.append(
            RowChange(
                table: .history, major: id, minor: session.historyCount, value: item.encoded())
        )
        session.historyCount += 1
    }

    /// Asks a random question of both the file and the scan.
    func compare(by property: ClickReport.Property) throws {
        let ends = [pick([moment(), moment(), .min]), pick([moment(), moment(), .max])].sorted()
        let span = ends[0]..<ends[1]
        let hours = pick([1, 2, 5, 24, 24, 24, 30, 100, 720, 5000, 8784])
        let zone = try #require(Zone(named: pick(["UTC", "Europe/Vienna", "Asia/Kathmandu"])))
        let link = pick(Self.links)
        let project = Self.project(of: link)
        let isProject = number(below: 2) == 0
        let links = isProject ? Set(Self.links.filter { Self.project(of: $0) == project }) : [link]
        let interval = pick(SeriesInterval.allCases)
        let reach = 40 * interval.milliseconds
        let shown = (Self.middle - reach)..<(Self.middle + reach)
        let query = LinkQuery(
            isProject ? .project(project) : .link(link, of: project), in: span, uniqueHours: hours)
        let report = try ClickReport.read(
            index.store, query, by: property, zone: zone, series: (interval, shown))

        let ordered = clicks.values.sorted { $0.key < $1.key }
        func scan(_ name: String) -> (all: ClickCount, groups: [ClickReport.Group]) {
            let property = ClickScan.Property(rawValue: name)
            var scan = ClickScan(links, in: span, by: property, zone: zone)
            for click in ordered { scan.take(click) }
            let groups = scan.finish(windowMilliseconds: Int64(hours) * Self.hour)
            return (scan.all, groups)
        }
        let question: Comment = "\(query) by \(property)"
        let expected = scan(property.rawValue)
        #expect(report.all == expected.all, question)
        #expect(report.groups.map(\.name) == expected.groups.map(\.name), question)
        #expect(report.groups.map(\.count) == expected.groups.map(\.count), question)
        compared += report.all
        if isProject {
            let byLink = Dictionary(uniqueKeysWithValues: report.byLink.map { ("\($0)", $1) })
            let scanned = Dictionary(uniqueKeysWithValues: scan("link").groups.map { ($0, $1) })
            #expect(byLink == scanned, question)
        }

        // The first and the last period may be clipped, which the scan's groups are not.
        let times = Dictionary(
            uniqueKeysWithValues: scan(interval.rawValue).groups.map { ($0, $1) })
        let inner = report.periods.dropFirst().dropLast()
        let scannedPeriods: [ClickCount] = inner.map { period in
            let time = zone.text(period.span.lowerBound)
            let name =
                switch interval {
                case .hour: "\(time.prefix(16))\(time.dropFirst(23))"
                case .day: String(time.prefix(10))
                case .week: ClickScan.week(of: period.span.lowerBound, in: zone)
                case .month: String(time.prefix(7))
                }
            return times[name] ?? ClickCount()
        }
        #expect(inner.count > 70 && inner.map(\.count) == scannedPeriods, question)

        var outcomes = LinkOutcomes(of: links, in: span)
        for (id, session) in sessions.sorted(by: { $0.key < $1.key }) {
            let tokens = outcomes.take(session)
            outcomes.count(tokens, of: session, histories[id] ?? [])
        }
        for link in links {
            let found = report.outcomes[link] ?? LinkOutcome()
            #expect(found.funnel == outcomes.funnel(of: link), question)
            #expect(found.attribution == outcomes.attribution(of: link), question)
            comparedCompleted += found.funnel.completed
        }
    }
}
