import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// An agent snoozes or wakes a session, mentions a colleague in it, or reads a mention.
    mutating func snoozeOrMention(in session: SessionID, by agent: AgentID) -> Command {
        let version = world.version(session)
        switch dice.roll(1...8) {
        case 1 where world.state.level >= .sixth: return integrating(in: session, by: agent)
        case 1, 2:
            return .mentions(
                .mention(session, by: agent, text: "look", colleagues: [dice.pick(agents)]))
        case 3:
            if let change = changeOfNote(in: session) { return change }
            let index = world.state.unreadMentions(of: agent).first?.index ?? 1
            return .mentions(.markRead(agent, index: index))
        case 4, 5:
            guard world.state.session(session)!.isSnoozed else { fallthrough }
            return .snoozing(.wake(session, by: agent, version: version))
        default:
            let until = world.time.adding(milliseconds: dice.pick([0, 500, 5_000, 60_000]))
            return .snoozing(.snooze(session, by: agent, version: version, until: until))
        }
    }
}

extension Samples {
    static var snoozesAndMentions: [Command] {
        let (session, ana) = (SessionID(40), AgentID(2))
        return [
            .snoozing(.snooze(session, by: ana, version: 3, until: LogTime(milliseconds: 5))),
            .snoozing(.wake(session, by: ana, version: 3)),
            .mentions(.mention(session, by: ana, text: "hi", colleagues: [AgentID(3)])),
            .mentions(.markRead(ana, index: 7)),
        ]
    }
}
