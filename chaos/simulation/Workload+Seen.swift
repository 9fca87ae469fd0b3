import Routing
import Wire

/// Actions that depend on what an agent has seen.
extension Workload {
    /// An agent completes or snoozes a session, or returns it to the bot, as one node shows it.
    /// A message that the node has not applied yet makes the cluster refuse the action.
    func finishIfSeen(_ session: Session, by owner: AgentID) throws {
        let (id, version) = (session.id, session.version)
        let seen =
            cluster.chance.happens(permille: 200) ? SeenCommand.nothing : session.writtenIndex
        var command = SeenCommand.complete(id, by: owner, version: version, seen: seen)
        if let time = view?.time, cluster.chance.happens(permille: 100) {
            let until = time.adding(milliseconds: 2_000)
            command = .snooze(id, by: owner, version: version, seen: seen, until: until)
        } else if cluster.chance.happens(permille: 100) {
            command = .returnToBot(id, by: owner, version: version, seen: seen)
        }
        try submit(.ifSeen(command))
    }
}
