import Routing
import Wire

/// Blocks and erasures that reach Business accounts and groups.
extension Workload {
    /// A manager blocks a person, a group or a topic, or lifts a block.
    func blockInChats(_ project: ProjectID, _ state: RoutingState) throws {
        let all = Self.clients + chatCustomers(of: project, state)
        let blocked = all.first { state.isBarred($0, of: project) }
        let user = blocked ?? cluster.chance.pick(all)
        try submit(.bar(user, of: project, by: agents[0], blocked == nil, version: nil))
    }

    /// One step of the erasure of a person, an account's owner, a group or a topic.
    func eraseInChats(_ project: ProjectID) throws {
        guard let view else { return }
        let (state, disk) = (view.state, cluster.rows(of: view.node))
        if let command = state.nextBusinessChatErasure { return try submit(command) }
        guard let erasure = state.erasureUnderWay else {
            let groups = chatCustomers(of: project, state).filter {
                state.person(behind: Chat(project: project, user: $0)) == $0
            }
            let user = cluster.chance.pick(
                [Self.forgettable, Self.forgettable, ClientChats.forgettableOwner]
                    + groups.suffix(1))
            return try submit(.erasure(.eraseCustomer(user, of: project, by: agents[0])))
        }
        try redactSharedHistories(for: erasure, state, disk)
        let left = state.sessions(of: erasure).filter { state.isErased($0) == false }
        guard !left.isEmpty else { return try submit(.erasure(.finishErasure(erasure.id))) }
        for id in left.prefix(4) {
            let items = try disk.history(of: id).map(\.withoutWords)
            try submit(.erasure(.eraseSession(erasure.id, id, from: 0, items)))
        }
    }

    /// Removes the person's messages and quotes from the latest sessions of groups and accounts.
    private func redactSharedHistories(
        for erasure: Erasure, _ state: RoutingState, _ disk: any StoredRows
    ) throws {
        guard let person = erasure.user, !person.isOfConnectedChat else { return }
        try submit(.erasure(.redactUpdates(erasure.id, names: ["Ada"], usernames: ["ada"])))
        let redaction = HistoryRedaction(of: person, before: erasure.id.rawValue)
        for number in chatCustomers(of: erasure.project, state) {
            guard let id = state.latestSession(project: erasure.project, user: number) else {
                continue
            }
            let items = try disk.history(of: id).enumerated().compactMap { ordinal, item in
                redaction.redacted(item).map { RedactedItem($0, at: Int64(ordinal)) }
            }
            if !items.isEmpty { try submit(.erasure(.redactSession(erasure.id, id, items))) }
        }
    }
}
