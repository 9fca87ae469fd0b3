@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// The leader reports a bot's problems, or a rate limit for one of its messages.
    mutating func reportingProblems(_ project: ProjectID) -> Command {
        let until = world.time.adding(milliseconds: 3_000)
        if dice.once(in: 2), let id = world.state.outgoing.pendingIDs(of: project).first {
            return .sending(.postpone([id], until: until))
        }
        var problems: [BotProblem] = []
        for cause in BotProblem.Cause.allCases where dice.once(in: 4) {
            problems.append(
                BotProblem(cause, since: world.time, until: cause == .rateLimit ? until : nil))
        }
        return .sending(.reportProblems(project, problems))
    }

    /// A report of the sender about a customer in a connected chat.
    mutating func reportingOnSending() -> Command {
        let chat = dice.pick(
            world.state.connectedChats(in: projects[0]).map(\.id) + [ConnectedChatID(1)])
        guard !dice.once(in: 8) else { return .sending(.removed(from: chat)) }
        let ids = world.state.customers(of: chat).flatMap {
            world.state.outbox(of: Chat(project: projects[0], user: $0)).map(\.id)
        }
        if world.state.level >= .sixth, let id = ids.last,
            world.state.outbox(id)?.isProjectText == true
        {
            return .sending(.dropFormatting(id))
        }
        return .sending(.postpone(ids, until: world.time.adding(milliseconds: 3_000)))
    }
}
