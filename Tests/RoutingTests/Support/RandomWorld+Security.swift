import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// A change to a second factor, or to an account's own sign-ins.
    mutating func security() -> Command {
        let agent = dice.pick(agents)
        let cookie = Text(world.cookie(agent))
        let hash = Text([UInt8](repeating: UInt8(dice.roll(1...2)), count: 32))
        let command: SecurityCommand
        switch dice.roll(1...10) {
        case 1, 2:
            let factor = TwoFactor(sealedSecret: [1, 2], recoveryHashes: [hash], step: 1)
            command = .enableTwoFactor(agent, factor, tokenHash: cookie, replaces: dice.once(in: 2))
        case 3: command = .removeTwoFactor(agent, by: dice.once(in: 2) ? nil : dice.pick(agents))
        case 4: command = .replaceRecoveryCodes(agent, [hash])
        case 5, 6: command = .tryCode(agent, step: dice.once(in: 2) ? nil : Int64(dice.roll(1...9)))
        case 7: command = .useRecoveryCode(agent, hash)
        case 8: command = .requireTwoFactor(dice.once(in: 2), by: agent)
        case 9 where world.state.level >= .sixth && dice.once(in: 2):
            command = dice.pick([
                .revokeSignIn(agent, tokenHash: cookie, by: agents[0]),
                .recordFailures(node: 1, count: 5, logins: "", addresses: "a"),
                .recordMember(4, index: 1, before: "", after: "learner"),
                .useSignIns(tokenHashes: [cookie, hash]),
            ])
        case 9: command = .endSignIn(agent, tokenHash: cookie)
        default: command = .endOtherSignIns(agent, tokenHash: cookie)
        }
        return .security(command)
    }
}
