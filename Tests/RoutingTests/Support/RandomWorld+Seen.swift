import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Sometimes adds the condition that the agent has seen the customer's last message, which
    /// sometimes fails. It rolls no dice, so that a seed's other choices stay the same.
    func perhapsIfSeen(_ command: Command) -> Command {
        guard world.state.level >= .fifth, world.index % 3 == 0, let (id, by) = command.deed,
            let session = world.state.session(id)
        else { return command }
        let seen = world.index % 4 == 0 ? session.writtenIndex - 1 : world.index
        if case .complete(_, _, let version) = command {
            return .ifSeen(.complete(id, by: by, version: version, seen: seen))
        }
        if case .snooze(_, _, let version, let until)? = command.of(SnoozeCommand.self) {
            return .ifSeen(.snooze(id, by: by, version: version, seen: seen, until: until))
        }
        if case .returnToBot(_, _, let version)? = command.of(BotCommand.self) {
            return .ifSeen(.returnToBot(id, by: by, version: version, seen: seen))
        }
        return command
    }
}

extension Samples {
    static var seenConditions: [Command] {
        let (session, ana) = (SessionID(9), AgentID(2))
        let until = LogTime(milliseconds: 5)
        return [
            .ifSeen(.complete(session, by: ana, version: 3, seen: 20)),
            .ifSeen(.returnToBot(session, by: ana, version: 3, seen: 20)),
            .ifSeen(.snooze(session, by: ana, version: 3, seen: 20, until: until)),
        ]
    }
}
