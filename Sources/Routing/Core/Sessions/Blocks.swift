import Wire

// Blocks by the team. A person's block covers their private chat, their Business chats and what
// they write in groups. A group's block covers its topics.
extension RoutingState {
    /// The value of a barred customer's row. In an agent's block, that agent's ID follows it.
    private static let barredMark: UInt8 = 1

    /// A manager, or the agent who has the session, bars a customer or lets them in again. What a
    /// barred customer writes is kept in their last session; nothing is opened by it.
    ///
    /// It is about the customer, whatever becomes of a session; who saw one says which version, and
    /// is refused when an open one has another owner since.
    mutating func bar(
        _ user: TelegramID, of project: ProjectID, by agent: AgentID, _ isBarred: Bool,
        _ version: UInt64?
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        let chat = Chat(project: project, user: user)
        let session = latest[chat].flatMap { sessions[$0] }
        guard isManager(agent, of: project) || (session?.owner == agent && !coversTopics(chat))
        else {
            return .refused(.forbidden)
        }
        if let version, let session, session.state != .completed,
            let conflict = conflict(session, version)
        {
            return .refused(conflict)
        }
        let owner = !level.has(.ownBlocks) || isManager(agent, of: project) ? nil : agent
        let blocks = blockHolders(of: chat).filter(rooms[slot].barred.contains)
        if isBarred, owner == nil {
            // A manager who repeats an agent's block takes it over.
            for holder in blocks { setBlock(true, of: holder, in: slot) }
        } else if !isBarred, let owner, !blocks.allSatisfy({ rooms[slot].blockOwners[$0] == owner })
        {
            return .refused(.forbidden)
        }
        guard self.isBarred(user, of: project) != isBarred else { return .done(id: 0) }
        guard !isBarred || !isUnknownCustomerNumber(chat) else { return .refused(.notFound) }
        let told = customersTold(ofBlock: chat)
        let holders = isBarred ? [person(behind: chat)] : blocks
        let covered = Set(holders.flatMap { coveredCustomers(of: $0, in: project) }).sorted()
            .filter { self.isBarred($0, of: project) != isBarred }
        for holder in holders { setBlock(isBarred, of: holder, by: owner, in: slot) }
        for user in covered where self.isBarred(user, of: project) == isBarred {
            let chat = Chat(project: project, user: user)
            didSetBarred(isBarred, chat)
            if !isBarred { releaseCustomer(chat) }
            guard var session = latest[chat].flatMap({ sessions[$0] }),
                session.state != .completed || told.contains(user)
            else { continue }
            if isBarred, session.state != .completed { closeOpen(&session, in: slot) }
            record(.barred(by: agent, isBarred), in: &session)
            store(session)
        }
        return .done(id: session?.id.rawValue ?? 0)
    }

    /// The customers whose latest session records a block even if it is completed, and so must not
    /// be evicted. A forum's other topics are left out, because there can be thousands.
    func customersTold(ofBlock chat: Chat) -> [TelegramID] {
        let person = person(behind: chat)
        return [person] + customers(ofPerson: person, in: chat.project)
    }

    /// Adds or removes one entry of a project's blocks.
    mutating func setBlock(
        _ isBarred: Bool, of user: TelegramID, by owner: AgentID? = nil, in slot: Int
    ) {
        let (wasBarred, owner) = (rooms[slot].barred.contains(user), isBarred ? owner : nil)
        guard wasBarred != isBarred || rooms[slot].blockOwners[user] != owner else { return }
        if !isBarred { rooms[slot].barred.remove(user) }
        if !wasBarred { rooms[slot].barred.insert(user) }
        rooms[slot].blockOwners[user] = owner
        draft.applied.write(
            .customer, rooms[slot].project.id.rawValue, user.rawValue,
            as: isBarred ? [Self.barredMark] + (owner?.encodedAlone() ?? []) : nil)
    }

    /// Takes back a stored customer.
    mutating func loadCustomer(_ slot: Int, _ user: TelegramID, value: [UInt8]) throws(WireError) {
        guard value.first == Self.barredMark else {
            throw WireError(.badValue("customer"), offset: 0)
        }
        if value.count > 1 {
            rooms[slot].blockOwners[user] = try AgentID(alone: Array(value.dropFirst()))
        }
        rooms[slot].barred.insert(user)
    }

    /// Whether a customer of a project is barred: on their own, as a person or with their group.
    public func isBarred(_ user: TelegramID, of project: ProjectID) -> Bool {
        guard let slot = roomSlots[project], !rooms[slot].barred.isEmpty else { return false }
        guard user.isOfConnectedChat else { return rooms[slot].barred.contains(user) }
        return blockHolders(of: Chat(project: project, user: user))
            .contains(where: rooms[slot].barred.contains)
    }

    /// Whether a barred person wrote a message or an edit in a group. It is discarded, because it
    /// would change a session that serves the other members.
    public func isFromBarredAuthor(_ update: InboundUpdate) -> Bool {
        switch update.content {
        case .message(let message), .edit(let message):
            guard let author = message.extras.author else { return false }
            return isBarred(TelegramID(author.id), of: update.project)
        case .callback, .blocked, .unsupported, .staff, .deletion: return false
        }
    }

    /// The numbers whose block covers a customer.
    private func blockHolders(of chat: Chat) -> [TelegramID] {
        guard let address = address(of: chat) else { return [chat.user] }
        let wider = address.person ?? (address.topic == 0 ? nil : customer(at: address.chat))
        return [chat.user] + (wider.map { [$0] } ?? [])
    }

    /// Whether a customer is the General topic of a forum that has other topics. Its block ends
    /// other agents' sessions with other people.
    private func coversTopics(_ chat: Chat) -> Bool {
        guard let address = address(of: chat) else { return false }
        return address.person == nil && address.topic == 0 && customerCount(of: address.chat) > 1
    }

    /// The customers that a block of a number covers.
    private func coveredCustomers(of holder: TelegramID, in project: ProjectID) -> [TelegramID] {
        guard let address = address(of: Chat(project: project, user: holder)) else {
            return [holder] + customers(ofPerson: holder, in: project)
        }
        return address.person == nil && address.topic == 0 ? customers(of: address.chat) : [holder]
    }
}
