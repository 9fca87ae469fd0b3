import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Mentions in team notes, and each agent's list of unread ones.
@Suite struct MentionTests {
    /// A session of Ana's, which the administrator can see and Wei cannot.
    private struct Team {
        var world = World.newest
        let ana, wei, chief: AgentID
        let project: ProjectID
        let session: SessionID

        init() {
            (ana, wei) = (world.agent("ana"), world.agent("wei"))
            chief = world.agent("chief", isAdmin: true)
            project = world.project([ana, wei]) { $0.sessionRetentionMilliseconds = 1000 }
            world.show(ana)
            session = world.write(project, user: 1)
        }

        @discardableResult
        mutating func mention(_ colleagues: AgentID..., by author: AgentID? = nil) -> Outcome {
            world.apply(
                .mentions(
                    .mention(session, by: author ?? ana, text: "look", colleagues: colleagues)))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `A mention stays unread until it is marked, and leads to its note`() throws {
        var team = Team()
        #expect(team.world.state.viewers(of: team.session) == [team.ana, team.chief])
        #expect(team.mention(team.chief, team.wei) == .refused(.invalid("mentions")))
        team.mention(team.chief, team.ana)
        #expect(team.world.state.unreadMentions(of: team.ana).isEmpty)
        let unread = team.world.state.unreadMentions(of: team.chief)
        try #require(unread.count == 1)
        #expect(
            team.world.history(team.session)[Int(unread[0].ordinal)].what
                == .remarked(by: team.ana, text: "look", mentions: [team.chief, team.ana]))
        try team.check()
        team.world.done(.mentions(.markRead(team.chief, index: unread[0].index)))
        #expect(team.world.state.records.mentions == UnreadMentions())
        try team.check()
    }

    @Test func `Only the newest mentions are kept`() throws {
        var team = Team()
        for _ in 0...Mention.maxUnread { team.mention(team.chief) }
        let unread = team.world.state.unreadMentions(of: team.chief)
        #expect(unread.count == Mention.maxUnread && unread[0].index == team.world.index)
        try team.check()
    }

    @Test func `A mention is hidden from an agent who lost access`() {
        var team = Team()
        team.mention(team.ana, by: team.chief)
        #expect(team.world.state.unreadMentions(of: team.ana).count == 1)
        team.world.done(
            .transfer(
                team.session, by: team.ana, to: team.wei,
                version: team.world.version(team.session), remark: "", confirmed: true))
        #expect(team.world.state.unreadMentions(of: team.ana).isEmpty)
    }

    @Test(arguments: [false, true])
    func `Erasure and retention remove mentions`(isErasure: Bool) throws {
        var team = Team()
        team.mention(team.chief)
        team.world.done(
            .complete(team.session, by: team.ana, version: team.world.version(team.session)))
        team.world.pass(milliseconds: 2000)
        team.world.done(
            isErasure
                ? .erasure(.eraseCustomer(TelegramID(1), of: team.project, by: team.chief))
                : .retention(.expireSessions([team.session], at: team.world.time)))
        #expect(!team.world.rows.keys.contains { $0.table == RowTable.mention.rawValue })
        try team.check()
    }
}
