import Replica
import Routing
import Wire

/// What the clients know of second factors.
struct TwoFactorRecord {
    /// The agents who may have one, and so sign in with it.
    var enrolling: Set<AgentID> = []
    /// Numbers the time steps and the recovery codes.
    var counter: Int64 = 0
    var accepted: Set<SecurityCommand> = []
}

extension Workload {
    /// One change to a second factor, or to an agent's own sign-ins.
    func secure() throws {
        let agent = somebody
        guard let state = view?.state,
            let cookie = state.signIns(of: agent).first.map({ Text($0.tokenHash) })
        else { return }
        twoFactor.counter += 1
        var hash = Text("\(twoFactor.counter)")
        hash.utf8 += Array(repeating: 0, count: 32 - hash.utf8.count)
        guard let factor = state.twoFactor(of: agent) else {
            twoFactor.enrolling.insert(agent)
            let new = TwoFactor(sealedSecret: [1], recoveryHashes: [hash], step: 0)
            return try submit(
                .security(.enableTwoFactor(agent, new, tokenHash: cookie, replaces: false)))
        }
        switch cluster.chance.number(0...9) {
        case 0...2: try race(.tryCode(agent, step: twoFactor.counter), of: agent)
        case 3, 4: try race(.useRecoveryCode(agent, factor.recoveryHashes.first ?? hash), of: agent)
        case 5: try submit(.security(.tryCode(agent, step: nil)))
        case 6: try submit(.security(.replaceRecoveryCodes(agent, [hash])))
        case 7:
            try submit(.security(.requireTwoFactor(!state.isTwoFactorRequired, by: agents[0])))
        case 8 where agent != agents[0]:
            try submit(.security(.removeTwoFactor(agent, by: agent)))
        default: try submit(.security(.endOtherSignIns(agent, tokenHash: cookie)))
        }
    }

    /// Presents one code at two nodes. The first agent never enrols twice, so none of that agent's
    /// codes may be accepted twice.
    private func race(_ code: SecurityCommand, of agent: AgentID) throws {
        for _ in 0..<2 {
            try submit(.security(code)) { [self] answer in
                guard agent == agents[0], case .applied(_, .done) = answer else { return }
                if !twoFactor.accepted.insert(code).inserted {
                    violation = Violation("\(code) was accepted twice")
                }
            }
        }
    }
}
