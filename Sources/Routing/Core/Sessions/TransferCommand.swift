import Wire

/// The transfers of level 7. `Command.transfer` has the others.
public struct TransferCommand: Hashable, Sendable {
    /// Where the session goes.
    public enum Target: Hashable, Sendable {
        /// To whoever is next in a pool.
        case pool(PoolID)
        /// To a named agent, who becomes the customer's dedicated agent.
        case dedicatedAgent(AgentID, isConfirmed: Bool)
    }

    /// The session.
    public var session: SessionID
    /// Where it goes.
    public var target: Target
    var agent: AgentID
    var version: UInt64
    var remark: Text
}

extension Command {
    /// Transfers a session to a pool, or to a colleague together with its customer.
    public static func transfer(
        _ session: SessionID, by agent: AgentID, to target: TransferCommand.Target, version: UInt64,
        remark: Text
    ) -> Command {
        Command(
            TransferCommand(
                session: session, target: target, agent: agent, version: version, remark: remark))
    }
}

extension TransferCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.seventh, by: agent, on: .session(session)) }

    /// A remark that is too long was refused.
    var forJournal: Command {
        guard remark.utf8.count <= FieldLimits.remark else { return .advance }
        return .transfer(session, by: agent, to: target, version: version, remark: "")
    }

    var customerTraces: [CustomerTrace] { [.session(session)] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch target {
        case .pool(let pool):
            state.transfer(session, by: agent, toPool: pool, version, remark: remark)
        case .dedicatedAgent(let recipient, let isConfirmed):
            state.transfer(
                session, by: agent, to: recipient, version, remark: remark,
                isConfirmed: isConfirmed, passesCustomer: true)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case toPool = 46
        case toDedicatedAgent = 48
    }

    func encode(into writer: inout ByteWriter) {
        switch target {
        case .pool(let pool): put(.toPool, pool, session, agent, version, remark, into: &writer)
        case .dedicatedAgent(let recipient, let isConfirmed):
            put(
                .toDedicatedAgent, recipient, isConfirmed, session, agent, version, remark,
                into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        let target: Target =
            switch tag {
            case .toPool: .pool(try r.take())
            case .toDedicatedAgent: .dedicatedAgent(try r.take(), isConfirmed: try r.take())
            }
        self.init(
            session: try r.take(), target: target, agent: try r.take(), version: try r.take(),
            remark: try r.take())
    }
}
