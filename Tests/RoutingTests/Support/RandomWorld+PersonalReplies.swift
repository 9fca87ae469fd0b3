import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Adds, edits or deletes a canned reply of an account.
    mutating func personalReply() -> Command {
        let agent = dice.pick(agents)
        let old = dice.once(in: 2) ? world.state.personalReplies(of: agent).first?.id : nil
        if let old, dice.once(in: 2) { return .preferences(.deleteReply(agent, old)) }
        let name: Text = dice.pick(["a", "b", "c", " "])
        return .preferences(.saveReply(agent, replacing: old, CannedReply(name: name, text: "t")))
    }
}
