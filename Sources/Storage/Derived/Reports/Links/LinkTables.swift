import Routing

/// The link reports in reports.db: keeps the counters equal to the clicks and sessions of state.db.
struct LinkTables: ReportAggregate {
    static let version = 2
    static let schema =
        LinkCounters.schema + ClickRows.schema + OutcomeClaims.schema + KeptLinks.schema

    let sql: StatementCache
    let claims: OutcomeClaims
    let kept: KeptLinks
    private(set) var counters: LinkCounters
    private var clicks: ClickRows
    private var parser = ClickParser()
    private var projects = LinkProjects()

    init(_ database: Database) throws(StorageError) {
        sql = StatementCache(database)
        claims = OutcomeClaims(sql)
        kept = KeptLinks(sql)
        counters = LinkCounters(sql)
        clicks = try ClickRows(sql)
    }

    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        switch change {
        case .click(let key, let click, let reader):
            try replace(key, click, isNew: source.isNew, reader)
        case .session(let change):
            try claims.replace(change, isNew: source.isNew, &counters)
        case .keptTotals(let project, let minor, let totals, _, let reader):
            let homes = try projects.projects(ofLinksIn: totals, reader)
            try kept.replace(project, minor, totals, homes: homes, &counters)
        case .onlineSpan, .audit: break
        }
    }

    var buffered: Int { counters.buffered + clicks.buffered }

    mutating func flush() throws(StorageError) {
        try clicks.flush(into: &counters)
        try counters.flush()
    }

    private mutating func replace(
        _ name: ClickKey, _ click: Click?, isNew: Bool, _ reader: StateReader
    ) throws(StorageError) {
        let key = [Int64(bitPattern: name.epoch), Int64(bitPattern: name.sequence)]
        if !isNew { try clicks.remove(key) }
        guard let click, let project = try projects.project(of: click.link, reader) else { return }
        let isHuman = click.flag == .human
        let facts = ClickRows.Facts(
            link: click.link.rawValue, at: click.at.milliseconds, isHuman: isHuman,
            fingerprint: isHuman ? Int64(bitPattern: click.fingerprint) : 0,
            values: parser.values(of: click))
        try clicks.insert(key, facts, project: project.rawValue)
    }
}
