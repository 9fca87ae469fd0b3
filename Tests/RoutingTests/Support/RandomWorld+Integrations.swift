import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// A program sends a notice or suggests a reply.
    func integrating(in session: SessionID, by agent: AgentID) -> Command {
        world.index.isMultiple(of: 2)
            ? .notice("shipped", to: world.state.session(session)!.chat, by: agent)
            : .suggest("try this", in: session, by: agent, seen: nil)
    }
}

extension Samples {
    static var integrations: [Command] {
        [
            .suggest("hi", in: SessionID(40), by: AgentID(2), seen: 42),
            .notice("hi", to: Chat(project: ProjectID(8), user: TelegramID(5)), by: AgentID(2)),
        ]
    }
}
