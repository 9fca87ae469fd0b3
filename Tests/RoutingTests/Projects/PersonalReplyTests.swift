import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The canned replies that an account keeps for itself.
@Suite struct PersonalReplyTests {
    private func save(_ name: Text, of agent: AgentID, replacing old: Int64? = nil) -> Command {
        let reply = CannedReply(name: name, text: "Hello")
        return .preferences(.saveReply(agent, replacing: old.map { PersonalReplyID($0) }, reply))
    }

    @Test func `Only the owner edits or deletes a reply, and its name is unique`() throws {
        var world = World.newest
        let (ana, wei) = (world.agent("ana"), world.agent("wei"))
        let first = world.done(save("a", of: ana))
        let second = world.done(save("b", of: ana))
        world.done(save("a", of: wei))
        #expect(world.apply(save("c", of: wei, replacing: first)) == .refused(.notFound))
        #expect(
            world.apply(save("b", of: ana, replacing: first))
                == .refused(.invalid("the name of a personal reply")))
        #expect(world.done(save("c", of: ana, replacing: first)) == first)
        world.done(.preferences(.deleteReply(wei, PersonalReplyID(second))))
        #expect(world.state.personalReplies(of: ana).map(\.content.name) == ["c", "b"])
        #expect(try world.rebuilt() == world.state)
        world.done(.preferences(.deleteReply(ana, PersonalReplyID(second))))
        #expect(world.state.personalReplies(of: ana).map(\.content.name) == ["c"])
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `A full list can still be edited, and is deleted with its account`() throws {
        var world = World.newest
        let ana = world.agent("ana")
        let ids = (0..<PersonalReply.maxCount).map { world.done(save(Text("\($0)"), of: ana)) }
        #expect(world.apply(save("more", of: ana)) == .refused(.invalid("the personal replies")))
        world.done(save("other", of: ana, replacing: ids[0]))
        world.done(.lifecycle(.setLifecycle(.agent(ana), by: nil, .archived)))
        world.done(.lifecycle(.setLifecycle(.agent(ana), by: nil, .deleted)))
        #expect(world.state.personalReplies(of: ana).isEmpty)
        #expect(world.apply(save("late", of: ana)) == .refused(.invalid("deleted")))
        #expect(try world.rebuilt() == world.state)
    }
}
