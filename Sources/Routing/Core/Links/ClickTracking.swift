extension RoutingState {
    /// Whether clicks that lead to a project keep their click IDs and `Sec-GPC`.
    public func keepsClickIDs(of id: ProjectID) -> Bool {
        reportsClicks(of: id) || project(id)?.settings.clickIDParameter.isEmpty == false
    }

    /// Whether click retention spares the tracking of a click at a moment: the click led to a
    /// session that is not erased, and the attribution window has not ended.
    public func sparesTracking(of key: ClickKey, clickedAt: LogTime, at time: LogTime) -> Bool {
        guard let id = session(startedBy: key), isErased(id) == false,
            let project = sessions[id]?.project ?? sessions.evicted.stub(of: id)?.project
        else { return false }
        let window = attributionMilliseconds(in: project)
        return clickedAt >= time.adding(milliseconds: -window)
    }

    /// What remains of a click after its retention period, if it led to a session.
    public func remainder(of click: Click, at time: LogTime) -> Click {
        var rest = click.withoutVisitor
        if click.tracking != nil, sparesTracking(of: click.key, clickedAt: click.at, at: time) {
            rest.tracking = click.tracking
        }
        return rest
    }
}
