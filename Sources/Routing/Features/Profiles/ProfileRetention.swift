// A profile expires with its customer's latest session, unless it has changed since that was
// completed. A change soon afterwards, such as an agent's, postpones both. After a later one, the
// profile moves to a holder session, so that a CRM's updates cannot keep a conversation forever.
extension RoutingState {
    /// The longest that a changed profile postpones the deletion of a conversation.
    package static let maxPostponementMilliseconds: Int64 = 86_400_000

    /// Those of `expiryCandidates` that have expired, except for a profile that must be detached.
    /// The evicted ones must be borrowed.
    public func sessionsToDetach(in project: ProjectID, at time: LogTime, after: SessionID? = nil)
        -> [SessionID]
    {
        guard let settings = self.project(project)?.settings,
            features.profiles.schemas[project] != nil || settings.dedicatedAgents,
            let since = settings.sessionsKeptSince(at: time)
        else { return [] }
        let grace = min(Self.maxPostponementMilliseconds, time.milliseconds - since.milliseconds)
        return expiryCandidates(in: project, after: after).filter { id in
            guard let session = sessions[id], canDetach(session), session.completedAt! < since,
                let changedAt = session.profile.changedAt
            else { return false }
            return changedAt >= since
                && changedAt > session.completedAt!.adding(milliseconds: grace)
        }
    }

    private func canDetach(_ session: Session) -> Bool {
        session.state == .completed && session.hasProfile && !session.isEmptyHolder
            && latestSession(project: session.project, user: session.user) == session.id
    }

    /// Applies `ProfileCommand.detach`. The outcome is the holder, or 0 if nothing was moved.
    mutating func detachProfile(from id: SessionID) -> Outcome {
        guard let session = sessions[id], canDetach(session) else { return .done(id: 0) }
        var holder = newHolder(session.chat, after: session, in: roomSlots[session.project]!)
        holder.unreachable = session.unreachable
        store(holder)
        return .done(id: holder.id.rawValue)
    }
}
