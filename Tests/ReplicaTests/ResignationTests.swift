import Raft
import Testing

@testable import Replica

/// A planned change of leader waits for the leader's calls to Telegram.
@Suite struct ResignationTests {
    private func cluster() -> (desk: Desk, leader: UInt64) {
        var limits = Replica.Limits()
        limits.waitsForCalls = true
        var desk = Desk(limits: limits)
        let leader = desk.elect()
        desk.run(.milliseconds(200))
        return (desk, leader)
    }

    @Test(arguments: ["transfer", "removal", "low disk"])
    func `The leader stays until its calls have ended`(reason: String) {
        var (desk, old) = cluster()
        switch reason {
        case "transfer": desk.transfer(to: nil, 1, at: desk.follower)
        case "removal": desk.change(.remove(NodeID(old)), 1, at: desk.follower)
        default: desk[old].roomChanged(to: .low)
        }
        desk.run(.milliseconds(1500))
        #expect(desk.leader == old && desk[old].resignation != nil)
        desk[old].callsFinished()
        desk.run(.milliseconds(200))
        #expect(desk.leader != nil && desk.leader != old && desk[old].resignation == nil)
        #expect(reason == "low disk" || desk.done(1) != nil)
    }

    @Test func `A transfer that is refused or changes nothing pauses nothing`() {
        var (desk, leader) = cluster()
        desk.transfer(to: 9, 1, at: leader)
        desk.transfer(to: leader, 2, at: leader)
        desk.settle()
        #expect(desk.answer(1) == .refused(.notVoter) && desk[leader].resignation == nil)
    }

    @Test func `Sending resumes if the target dies during the wait`() {
        var (desk, leader) = cluster()
        let target = desk.follower
        desk.transfer(to: target, 1, at: leader)
        desk.transfer(to: 6 - leader - target, 2, at: leader)
        desk.settle()
        #expect(desk.answer(2) == .refused(.changeInProgress))
        desk.kill(target)
        desk[leader].callsFinished()
        desk.run(.seconds(1))
        #expect(desk.leader == leader && desk[leader].resignation == nil)
    }
}
