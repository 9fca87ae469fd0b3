import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Agents link their Telegram accounts, and managers list colleagues.
@Suite struct StaffAccountTests {
    private struct Team {
        var world = World.newest
        let ana: AgentID
        let ben: AgentID
        let boss: AgentID
        let project: ProjectID

        init() {
            (ana, ben) = (world.agent("ana"), world.agent("ben"))
            boss = world.agent("boss", isAdmin: true)
            project = world.project([ana, ben])
        }

        mutating func issue(_ agent: AgentID, _ secret: Text = "s") {
            world.done(.staff(.issueLink(agent, secretHash: secret)))
        }

        func redemption(_ agent: AgentID, _ secret: Text, user: Int64) -> Command {
            .staff(
                .redeemLink(
                    agent, secretHash: secret, account(user), in: project, updateID: world.updateID)
            )
        }

        mutating func redeem(_ agent: AgentID, _ secret: Text = "s", user: Int64 = 7)
            -> AccountLinkResult?
        {
            world.updateID += 1
            return AccountLinkResult(rawValue: world.done(redemption(agent, secret, user: user)))
        }

        mutating func list(_ user: Int64, as agent: AgentID? = nil, by: AgentID? = nil) -> Outcome {
            world.apply(
                .staff(.listColleague(account(user), as: agent, in: project, by: by ?? boss)))
        }

        func account(_ user: Int64) -> TelegramAccount {
            TelegramAccount(TelegramID(user), name: "Name", username: "")
        }

        func member(_ user: Int64) -> StaffMember? {
            world.state.staffMember(TelegramID(user), in: project)
        }

        var auditLine: AuditLine? {
            let row = world.applied.rows.first { $0.table == .audit }
            return row?.value.flatMap { try? AuditLine(value: $0) }
        }
    }

    @Test func `A link works once, and counts in the agent's projects`() throws {
        var team = Team()
        let (other, foreign) = (team.world.project([team.ana]), team.world.project([team.ben]))
        team.issue(team.ana)
        #expect(team.redeem(team.ana, "wrong") == .invalid && team.auditLine == nil)
        #expect(team.redeem(team.ben) == .invalid)
        #expect(team.redeem(team.ana) == .linked)
        #expect(team.auditLine?.act == .changedTelegramAccount && team.auditLine?.actor == team.ana)
        #expect(team.world.apply(team.redemption(team.ana, "s", user: 7)) == .duplicate)
        #expect(team.redeem(team.ana, user: 8) == .invalid && team.member(8) == nil)
        #expect(team.world.state.staffMember(TelegramID(7), in: other)?.agent == team.ana)
        #expect(team.world.state.staffMember(TelegramID(7), in: foreign) == nil)
        try team.world.checkRestart()
    }

    @Test func `A link ends with time, a newer link and unlinking`() {
        var team = Team()
        team.issue(team.ana)
        team.world.pass(milliseconds: StaffLimits.linkMilliseconds)
        #expect(team.redeem(team.ana) == .invalid)
        team.issue(team.ana)
        team.issue(team.ana, "newer")
        #expect(team.redeem(team.ana) == .invalid)
        team.world.done(.staff(.unlink(team.ana, by: team.ana)))
        #expect(team.redeem(team.ana, "newer") == .invalid)
    }

    @Test func `An account has one agent, and an agent one account`() {
        var team = Team()
        team.issue(team.ana)
        team.issue(team.ben)
        #expect(team.redeem(team.ana) == .linked)
        #expect(team.redeem(team.ben) == .taken)
        #expect(team.world.apply(.staff(.unlink(team.ana, by: team.ben))) == .refused(.forbidden))
        team.world.done(.staff(.unlink(team.ana, by: team.boss)))
        #expect(team.redeem(team.ben) == .linked)
        team.issue(team.ben)
        #expect(team.redeem(team.ben, user: 8) == .linked)
        #expect(team.member(7) == nil && team.member(8)?.agent == team.ben)
    }

    @Test func `An agent who leaves is a client, and deleting them deletes their accounts`() throws
    {
        var team = Team()
        team.issue(team.ana)
        #expect(team.redeem(team.ana) == .linked)
        #expect(team.list(8, as: team.ana).isDone)
        #expect(team.list(9).isDone)
        #expect(team.member(8)?.agent == team.ana && team.member(9) == StaffMember(agent: nil))
        team.issue(team.ana)
        team.world.done(.lifecycle(.setLifecycle(.agent(team.ana), by: nil, .archived)))
        #expect(team.member(7) == nil && team.member(8) == nil)
        #expect(team.redeem(team.ana, user: 10) == .invalid)
        team.world.done(.lifecycle(.setLifecycle(.agent(team.ana), by: nil, .deleted)))
        #expect(team.world.state.telegramAccount(of: team.ana) == nil)
        #expect(team.world.state.colleagues(of: team.project).map(\.account.user.rawValue) == [9])
        try team.world.checkRestart()
    }

    @Test(.tags(.slow))
    func `Managers list a limited number of people, whom the audit log does not name`() {
        var team = Team()
        #expect(team.list(7, by: team.ana) == .refused(.forbidden))
        #expect(team.list(-7) == .refused(.invalid("telegramId")))
        let outsider = team.world.agent("outsider")
        #expect(team.list(7, as: outsider) == .refused(.invalid("agent")))
        for user in 1...Int64(StaffLimits.colleagues) { #expect(team.list(user).isDone) }
        #expect(team.auditLine?.changes.map(\.field) == ["colleagues"])
        #expect(team.list(9000) == .refused(StaffLimits.tooManyColleagues))
        #expect(team.list(7, as: team.ben).isDone)
        team.world.done(.staff(.removeColleague(TelegramID(7), of: team.project, by: team.boss)))
        #expect(team.member(7) == nil && team.auditLine?.act == .changedColleagues)
    }
}
