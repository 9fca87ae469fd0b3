import Wire

// The index of the conversations in menus, and their timeouts.
extension RoutingState {
    /// Changes where a session is in its menu, or (nil) takes it out. A replaced version is deleted
    /// when its last conversation leaves.
    mutating func setMenuPlace(_ place: MenuPlace?, of session: inout Session) {
        let (project, old) = (session.project, session.menuPlace)
        guard place != nil || old != nil else { return }
        if let due = old?.due {
            menus[project]!.dues.remove(QueuePlace(since: due, session: session.id))
        }
        if place == nil, old?.hasContactButton == true, level >= .fifth {
            session.hasStaleContactButton = true
        }
        session.menuProgress = place.map { .at($0) } ?? old?.press.map { .left($0) }
        listInMenu(session)
        guard let version = old?.version else { return }
        scheduleMenu(of: project)
        menus[project]!.conversations[version]! -= 1
        guard menus[project]!.conversations[version] == 0 else { return }
        menus[project]!.conversations[version] = nil
        if version != menus[project]!.version, menus[project]!.versions[version] != nil {
            setMenu(nil, version: version, of: project)
            updateFileUse(in: project)
        }
    }

    /// Adds a session to the index if it is in a menu.
    mutating func listInMenu(_ session: Session) {
        guard let place = session.menuPlace else { return }
        menus[session.project, default: ProjectMenu()].conversations[place.version, default: 0] += 1
        guard let due = place.due else { return }
        menus[session.project]!.dues.insert(QueuePlace(since: due, session: session.id))
        scheduleMenu(of: session.project)
    }

    private mutating func scheduleMenu(of project: ProjectID) {
        expiries.set(.menu(project), menus[project]?.dues.first?.since)
    }

    /// Moves a session's handover forward to a moment, if it has a later one.
    mutating func limitMenuDue(of session: inout Session, to time: LogTime) {
        guard var place = session.menuPlace, let due = place.due, time < due else { return }
        place.due = time
        setMenuPlace(place, of: &session)
    }

    /// Hands over some of the conversations that are due. It runs after the drain, so that they
    /// cannot overtake the queue. The rest is due in the next entry.
    mutating func handOverFromMenus() {
        var budget = Limits.requeuesPerEntry
        for slot in draft.menusDue {
            let project = rooms[slot].project.id
            while budget > 0, let first = menus[project]?.dues.first, first.since <= now.time {
                budget -= decisionCost(in: slot)
                var session = sessions[first.session]!
                if rooms[slot].project.lifecycle == .active {
                    let hasFailed = session.menuPlace?.delivery == .failed
                    handOverFromMenu(&session, hasFailed ? .undelivered : .timeout)
                } else {
                    complete(&session, by: nil, in: slot)
                }
                store(session)
            }
            scheduleMenu(of: project)
            scheduleBot(slot)
        }
        draft.menusDue.removeAll()
    }

    /// Traps if the index disagrees with the sessions, or a version is kept in vain. For tests.
    func checkMenus() {
        var expected: [ProjectID: ProjectMenu] = [:]
        for id in sessions.sortedKeys {
            guard let session = sessions[id], let place = session.menuPlace else { continue }
            precondition(session.state == .bot && Set(place.path).count == place.path.count)
            precondition((place.due != nil) == (place.hasAsked || place.delivery == .failed))
            if let menu = menus[session.project]!.versions[place.version] {
                let kind = menu.steps[Int(place.path.last!)].action.kind
                precondition(kind == .buttons || kind == .question)
            }
            expected[session.project, default: ProjectMenu()]
                .conversations[place.version, default: 0] += 1
            if let due = place.due {
                expected[session.project]!.dues.insert(QueuePlace(since: due, session: id))
            }
        }
        for (project, menu) in menus {
            let index = expected[project] ?? ProjectMenu()
            precondition(level >= .fourth && !(menu.isEnabled && hasProgram(project)))
            precondition(menu.conversations == index.conversations && menu.dues == index.dues)
            precondition(expiries[.menu(project)] == menu.dues.first?.since)
            precondition(menu.versions.count <= Menu.Limits.olderVersions + 1)
            precondition((menu.published != nil) == (menu.version > 0))
            for version in menu.versions.keys {
                precondition(version == menu.version || menu.conversations[version] != nil)
            }
        }
    }
}
