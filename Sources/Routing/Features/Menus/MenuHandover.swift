import Wire

// Where a conversation goes when it leaves a menu for a person.
extension RoutingState {
    /// Hands over a session of the bot that has not reached a handover step. From level 5, it goes
    /// where the customer asked to go, or else to the only pool to which their way could lead.
    mutating func handOverFromMenu(_ session: inout Session, _ cause: HandoverCause) {
        var destination: Menu.Destination?
        if level.has(.menuHandoverDestination) {
            let run = menuRun(of: session)
            destination = run?.requested ?? session.menuPlace?.requested
            if destination == nil { destination = Menu.Destination(pool: run?.onlyPool) }
        }
        route(&session, to: destination ?? Menu.Destination(), cause: cause)
    }

    /// Routes a session of the bot, without a pool or tags that have been deleted.
    mutating func route(_ session: inout Session, to: Menu.Destination, cause: HandoverCause) {
        let slot = roomSlots[session.project]!
        let request = HandoverRequest(
            cause, pool: to.pool.flatMap { poolRooms[$0] == slot ? $0 : nil },
            tags: to.tags.filter { deskBook(of: session.project).tags.contains($0) },
            language: to.language, headStartSeconds: min(to.headStartSeconds, HeadStart.maxSeconds))
        route(&session, as: request, in: slot)
    }
}

extension MenuRun {
    /// The handover that the customer reached outside business hours. A conversation that began
    /// before level 5 has it only in its path.
    var requested: Menu.Destination? {
        if let requested = place.requested { return requested }
        for position in place.path.reversed() {
            if case .handover(let to) = menu.steps[Int(position)].action { return to }
        }
        return nil
    }

    /// The pool that all handovers after the current step name; nil if there is no such pool.
    fileprivate var onlyPool: PoolID? {
        var unvisited = Dictionary(menu.steps.map { ($0.id, $0.action) }) { first, _ in first }
        var (pending, pools) = ([step.id], Set<PoolID?>())
        while let id = pending.popLast() {
            switch unvisited.removeValue(forKey: id) {
            case .buttons(let buttons): pending += buttons.filter(\.url.isEmpty).map(\.step)
            case .question(let question): pending.append(question.next)
            // What follows `whenClosed` belongs to this handover.
            case .handover(let to): pools.insert(to.pool)
            case .end, nil: break
            }
        }
        return pools.count == 1 ? pools.first! : nil
    }
}
