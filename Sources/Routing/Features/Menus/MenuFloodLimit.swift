import Wire

// The flood limit spares a customer who is on their way to a person (level 6). They are handed over
// at once, without the remaining questions, so repeating the request cannot get around the limit.
extension RoutingState {
    /// Whether a message leads to a person. `session` is the customer's latest.
    func leadsToPerson(_ arrival: Arrival, after session: Session) -> Bool {
        if let start = menuRestart(by: arrival, in: session, isNew: false) {
            return activeMenu(of: session.project)?.handover(from: start.step) != nil
        }
        if arrival.choice != nil { return true }
        return hasMenu(session.project) && menuRun(of: session)?.comingHandover != nil
    }
}

extension MenuRun {
    /// The handover to which the current question leads.
    var comingHandover: Menu.Destination? {
        if case .handover(let to)? = menu.handover(from: step.id)?.action { to } else { nil }
    }
}

extension Menu {
    /// The handover that a step is, or to which only questions lead from it.
    func handover(from id: Text) -> Step? {
        var id = id
        for _ in steps {
            guard let step = index(of: id).map({ steps[$0] }) else { return nil }
            guard let question = step.action.question else {
                return step.action.kind == .handover ? step : nil
            }
            id = question.next
        }
        return nil
    }
}
