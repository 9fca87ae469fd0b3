import Wire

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
        let isOrphan =
            level.has(.orphanedClickRetention) && session == nil && !retention.tombstones.isEmpty
        var bare = click.withoutVisitor
        bare.tracking = click.tracking
        return click == bare && (isTooOld || isOrphan || session.flatMap(isErased) == true)
    }
}
