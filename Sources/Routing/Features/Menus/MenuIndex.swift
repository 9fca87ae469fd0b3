import Wire

// The index of the conversations in menus, and their timeouts.
extension RoutingState {
    /// Changes where a session is in its menu, or (nil) takes it out. A replaced version is deleted
    /// when its last conversation leaves.
    mutating func setMenuPlace(_ place: MenuPlace?, of session: inout Session) {
        let (project, old) = (session.project, session.menuPlace)
        guard place != nil || old != nil else { return }
        if let due = old?.due {
            features.menus.all[project]!.dues.remove(QueuePlace(since: due, session: session.id))
        }
        if place == nil, old?.hasContactButton == true, level.has(.contactButtonRemoval) {
            session.hasStaleContactButton = true
        }
        session.menuProgress = place.map { .at($0) } ?? .after(old?.lastAnswer, old?.press)
        listInMenu(session)
        guard let version = old?.version else { return }
        scheduleMenu(of: project)
        features.menus.all[project]!.conversations[version]! -= 1
        guard features.menus.all[project]!.conversations[version] == 0 else { return }
        features.menus.all[project]!.conversations[version] = nil
        if version != features.menus.all[project]!.version,
            features.menus.all[project]!.versions[version] != nil
        {
            setMenu(nil, version: version, of: project)
            updateFileUse(in: project)
        }
    }

    /// Adds a session to the index if it is in a menu.
    mutating func listInMenu(_ session: Session) {
        guard let place = session.menuPlace else { return }
        features.menus.all[session.project, default: ProjectMenu()].conversations[
            place.version, default: 0] += 1
        guard let due = place.due else { return }
        features.menus.all[session.project]!.dues.insert(
            QueuePlace(since: due, session: session.id))
        scheduleMenu(of: session.project)
    }

    private mutating func scheduleMenu(of project: ProjectID) {
        expiries.set(.feature(.menu(project)), features.menus.all[project]?.dues.first?.since)
    }

    /// Moves a session's handover forward to a moment, if it has a later one.
    private mutating func limitMenuDue(of session: inout Session, to time: LogTime) {
        guard var place = session.menuPlace, let due = place.due, time < due else { return }
        place.due = time
        setMenuPlace(place, of: &session)
    }

    /// Hands over some of the conversations that are due. It runs after the drain, so that they
    /// cannot overtake the queue. The rest is due in the next entry.
    mutating func handOverFromMenus() {
        guard !features.menus.due.isEmpty else { return }
        var budget = Limits.requeuesPerEntry
        for slot in features.menus.due {
            let project = rooms[slot].project.id
            while budget > 0, let first = features.menus.all[project]?.dues.first,
                first.since <= now.time
            {
                budget -= decisionCost(in: slot)
                var session = sessions[first.session]!
                if rooms[slot].project.lifecycle == .active {
                    let delivery = session.menuPlace?.delivery
                    let hasFailed =
                        level.has(.uncertainMenuSteps) ? delivery != .normal : delivery == .failed
                    handOverFromMenu(&session, hasFailed ? .undelivered : .timeout)
                } else {
                    complete(&session, by: nil, in: slot)
                }
                store(session)
            }
            scheduleMenu(of: project)
            scheduleBot(slot)
        }
        features.menus.due.removeAll()
    }

    /// A customer who has asked something reaches a person, however late. Returns false if the idle
    /// session owes them nothing.
    mutating func makeDueInMenu(_ session: inout Session, in slot: Int) -> Bool {
        guard session.menuPlace?.due != nil else { return false }
        limitMenuDue(of: &session, to: now.time)
        noteMenuDue(in: slot)
        return true
    }

    /// Has `handOverFromMenus` look at a project in this entry.
    mutating func noteMenuDue(in slot: Int) { features.menus.due.note(slot) }

    /// Restarts the timeout of a session that `resetTime` left in the future.
    mutating func resetMenuTime(of session: inout Session) {
        let menu = session.menuPlace.flatMap {
            features.menus.all[session.project]?.versions[$0.version]
        }
        let timeout = menu?.timeoutSeconds ?? 0
        limitMenuDue(of: &session, to: now.time.adding(milliseconds: Int64(timeout) * 1000))
    }
}
