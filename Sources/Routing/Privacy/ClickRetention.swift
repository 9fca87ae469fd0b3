import Wire

// Clicks are kept as long as their project says, and what visitors brought along goes with a
// customer who is erased. The link's numbers count on; what led to a session keeps its source.
extension ProjectSettings {
    /// The longest that clicks are kept, in days, where they are not kept for ever.
    public static let longestClickRetentionDays: UInt32 = 3660

    /// From when on clicks are kept at a moment; nil: all are.
    public func clicksKeptSince(at time: LogTime) -> LogTime? {
        guard clickRetentionDays > 0 else { return nil }
        return time.adding(milliseconds: -Int64(clickRetentionDays) * 86_400_000)
    }
}

extension RoutingState {
    /// From when on the clicks on a link are kept, at a moment; nil: all are.
    public func clicksKeptSince(on link: LinkID, at time: LogTime) -> LogTime? {
        guard let link = self.link(link), let project = project(link.settings.project) else {
            return nil
        }
        return project.settings.clicksKeptSince(at: time)
    }

    /// The session that a click's token opened first.
    public func session(startedBy click: ClickKey) -> SessionID? {
        sessions.evicted.isEmpty ? started[click] : sessions(startedBy: click).first
    }

    /// Clicks that a node found to be too old, or an erased customer's, without their visitors.
    /// Whether they are so is decided here: by log time, and by whose session they led to.
    mutating func forget(_ clicks: [Click]) -> Outcome {
        var count: Int64 = 0
        for click in clicks where mayForget(click) {
            let session = session(startedBy: click.key)
            if session == nil, let link = link(click.link) {
                noteLoss(\.clicksLostBefore, in: link.settings.project, at: click.at)
            }
            count += 1
            draft.applied.write(
                .click, Int64(bitPattern: click.key.epoch), Int64(bitPattern: click.key.sequence),
                as: session == nil ? nil : remainder(of: click, at: now.time).encodedAsRow())
        }
        return .done(id: count)
    }

    /// Whether a click has expired, lost its session or is an erased customer's, and comes without
    /// its visitor. It may come with its tracking, which `forget` keeps only while it is spared.
    func mayForget(_ click: Click) -> Bool {
        let session = session(startedBy: click.key)
        let since = clicksKeptSince(on: click.link, at: now.time)
        let isTooOld = since.map { click.at < $0 } ?? false
        // Retention finds the clicks that a deleted session did not list in its history.
        let isOrphan = level >= .fourth && session == nil && !retention.tombstones.isEmpty
        var bare = click.withoutVisitor
        bare.tracking = click.tracking
        return click == bare && (isTooOld || isOrphan || session.flatMap(isErased) == true)
    }
}

/// An item of a history within a command: its row's value.
extension HistoryItem: Coded {
    func encode(into writer: inout ByteWriter) { writer.blob(encoded()) }
    init(from reader: inout ByteReader) throws(WireError) {
        try self.init(value: reader.blob())
    }
}
