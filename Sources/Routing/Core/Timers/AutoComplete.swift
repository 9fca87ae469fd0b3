import Wire

// Auto-complete: a session is over some time after our last answer, if the customer said nothing
// more. One that is unanswered never is, nor one whose answer did not arrive.
extension RoutingState {
    /// A session rests: after our answer, with a new owner, or in the queue again.
    mutating func rest(_ session: Session, in slot: Int) {
        guard let place = session.restingPlace else { return }
        rooms[slot].resting.insert(place)
        scheduleRest(slot)
    }

    /// It rests no more, or not since then.
    mutating func wake(_ session: Session, in slot: Int) {
        guard let place = session.restingPlace else { return }
        rooms[slot].resting.remove(place)
        scheduleRest(slot)
    }

    /// When the first session will have rested long enough.
    mutating func scheduleRest(_ slot: Int) {
        guard level.has(.autoComplete) else { return }
        var next: LogTime?
        if let span = rooms[slot].project.settings.timers.completeMilliseconds {
            next = rooms[slot].resting.first?.since.adding(milliseconds: span)
        }
        expiries.set(.rest(rooms[slot].project.id), next)
    }

    /// The first session has rested long enough. One whose last answer may be missing rests as long
    /// again: its end would take from people what they could repeat.
    mutating func endRest(_ project: ProjectID) {
        let slot = roomSlots[project]!
        guard let place = rooms[slot].resting.first else { return }
        var session = sessions[place.session]!
        if !session.isOutOfReach, isAnswerMissing(in: session) {
            return postponeAutoComplete(of: session, from: now.time)
        }
        if session.state == .assigned { release(&session) } else { dequeue(&session, in: slot) }
        close(&session, in: slot)
        record(.autoCompleted, in: &session)
        didFinish(&session, in: slot)
        store(session)
    }

    /// Restarts a session's auto-complete timer.
    mutating func postponeAutoComplete(of session: Session, from time: LogTime) {
        var session = session
        let slot = roomSlots[session.project]!
        wake(session, in: slot)
        session.restsFrom = time
        rest(session, in: slot)
        store(session)
    }

    /// Whether a session's last answer failed or may not have arrived. What failed before it was
    /// made good by it, and a change that failed leaves the answer as it was.
    private func isAnswerMissing(in session: Session) -> Bool {
        let chat = Chat(project: session.project, user: session.user)
        return outgoing.messages(of: chat).contains { message in
            message.session == session.id && message.state.isStuck && message.act.target == nil
                && message.agent != .automatic
                // A message is dated in the future only after `resetTime`.
                && (message.at == session.last?.at || message.at > now.time)
        }
    }
}

extension Session {
    /// Since when an answered session rests, with its id; nil: it does not.
    var restingPlace: QueuePlace? {
        guard state != .completed, state != .bot, isAnswered, !isSnoozed, !awaitsPerson, let last
        else { return nil }
        let since = max(last.at, assignedAt ?? last.at, restsFrom ?? last.at)
        return QueuePlace(since: since, session: id)
    }
}
