import Wire

// The parts of a person's erasure that concern connected chats (level 5). Each of their Business
// chats gets an erasure and a pseudonym of its own, because a pseudonym stands for one chain of
// sessions. In the histories that they share with others, the leader redacts single items.
extension RoutingState {
    /// Whether a connected chat, its customers or the list of colleagues name a person. For a
    /// customer number, whether it is registered.
    public func hasChatData(of chat: Chat) -> Bool {
        guard level.has(.connectedChatErasure) else { return false }
        return address(of: chat) != nil || colleague(chat.user, of: chat.project) != nil
            || !customers(ofPerson: chat.user, in: chat.project).isEmpty
            || !connectedChats(naming: chat).isEmpty
    }

    /// The Business account that a person owns, and the requests of groups to which they added
    /// the bot.
    public func connectedChats(naming person: Chat) -> [ConnectedChat] {
        let added = connectedChatIDs(.group, .requested, in: person.project)
            .compactMap(connectedChat).filter { $0.addedBy?.id == person.user }
        let owned = connectedChat(telegramID: person.user.rawValue, in: person.project)
        return (owned.map { [$0] } ?? []) + added
    }

    /// Whether a person can appear in other customers' histories. Only reading those can tell.
    public func hasSharedHistories(naming person: Chat) -> Bool {
        !person.user.isOfConnectedChat && connectedChatCount(in: person.project) > 0
    }

    /// The person behind the number of a Business customer; any other number stands for itself.
    public func person(behind chat: Chat) -> TelegramID { address(of: chat)?.person ?? chat.user }

    /// The command that starts on the next Business chat of a person who is being erased.
    public var nextBusinessChatErasure: Command? {
        for erasure in erasures.list {
            guard let number = businessChats(leftBy: erasure).first else { continue }
            return .erasure(.eraseChat(number, of: erasure.project, within: erasure.id))
        }
        return nil
    }

    /// The sessions that an erasure has reached, including those of the person's Business chats.
    public func erasedSessionCount(of erasure: Erasure) -> Int {
        erasures.list.reduce(Int(erasure.sessions)) {
            $0 + ($1.parent == erasure.id ? Int($1.sessions) : 0)
        }
    }

    /// A chat that began after the request is a new customer's.
    func businessChats(leftBy erasure: Erasure) -> [TelegramID] {
        guard let person = erasure.user else { return [] }
        let end = TelegramID(customerAt: erasure.id.rawValue)
        return customers(ofPerson: person, in: erasure.project).filter { $0 < end }
    }

    /// Whether a Business chat's person is being erased, and the leader has yet to start on the
    /// chat. A message that it stored now would be erased unread.
    func awaitsErasure(_ customer: Chat) -> Bool {
        guard let person = address(of: customer)?.person else { return false }
        return erasures.list.contains {
            $0.user == person && $0.project == customer.project
                && businessChats(leftBy: $0).contains(customer.user)
        }
    }

    /// Applies `ErasureCommand.eraseChat`. The outcome has the new erasure's ID, or 0 if the chat
    /// has been dealt with.
    mutating func eraseChat(_ chat: Chat, within id: ErasureID) -> Outcome {
        guard let parent = erasure(id), parent.project == chat.project,
            let slot = roomSlots[chat.project]
        else { return .refused(.notFound) }
        guard businessChats(leftBy: parent).contains(chat.user) else { return .done(id: 0) }
        var erasure = Erasure(
            id: ErasureID(now.index), project: chat.project, by: parent.by, askedAt: now.time,
            user: chat.user)
        erasure.parent = id
        begin(erasure, of: chat, in: slot)
        return .done(id: now.index)
    }

    /// Adds a name that is about to be erased to those that the leader looks for in shared
    /// histories. The name in a Business chat goes to the person's own erasure.
    mutating func keepName(_ name: Text, username: Text, for erasure: Erasure) {
        guard level.has(.erasureByKnownNames),
            let place = erasures.place(of: erasure.parent ?? erasure.id),
            let person = erasures.list[place].user,
            hasSharedHistories(naming: Chat(project: erasure.project, user: person))
        else { return }
        var known = UpdateRedaction(of: person, nil)
        known.learn(names: erasures.list[place].names, usernames: erasures.list[place].usernames)
        known.learn(name: name, username: username)
        erasures.list[place].names = known.fullNames
        erasures.list[place].usernames = known.usernames.map { Text($0) }
        writeErasure(place)
    }

    /// Gives an erasure that a restore repeats the names that only the lost history knew.
    package mutating func keepNames(of found: HistoryRedaction, for id: ErasureID) {
        guard let erasure = erasure(id) else { return }
        for name in found.names.fullNames { keepName(name, username: "", for: erasure) }
        for username in found.names.usernames {
            keepName("", username: Text(username), for: erasure)
        }
    }

    /// Removes what `hasChatData` finds, apart from the Business customers, and lifts a block.
    mutating func eraseChatData(of chat: Chat, in slot: Int, for erasure: Erasure) {
        setBlock(false, of: chat.user, in: slot)
        removeCustomer(chat)
        if let account = colleague(chat.user, of: chat.project)?.account {
            keepName(account.name, username: account.username, for: erasure)
            setColleague(nil, as: chat)
        }
        for var connected in connectedChats(naming: chat) {
            if connected.kind == .business {
                keepName(connected.title, username: connected.username, for: erasure)
            } else if let person = connected.addedBy {
                keepName(person.name, username: person.username, for: erasure)
            }
            if connected.kind == .group {
                connected.addedBy = nil
                store(connected)
            } else if customerCount(of: connected.id) == 0 {
                remove(connectedChat: connected.id)
            } else {
                // The account's customers keep their sessions, which need the row.
                (connected.telegramID, connected.title, connected.username) = (0, "", "")
                (connected.connection, connected.formerConnectionID) = (nil, "")
                connected.status = .declined
                store(connected)
            }
        }
    }

    /// Applies `ErasureCommand.redactSession`. The session keeps its state and its agent.
    mutating func redactSession(_ id: ErasureID, _ target: SessionID, _ items: [RedactedItem])
        -> Outcome
    {
        guard let place = erasures.place(of: id), let person = erasures.list[place].user,
            var session = sessions[target], session.project == erasures.list[place].project,
            session.chatKind != .bot
        else { return .refused(.notFound) }
        // Its own erasure removes more, and these items could bring words back.
        guard !isForgotten(session) else { return .done(id: 0) }
        let redaction = HistoryRedaction(of: person, before: id.rawValue)
        guard
            items.allSatisfy({
                (0..<session.historyCount).contains($0.ordinal)
                    && (1...now.index).contains($0.item.index) && redaction.redacted($0.item) == nil
            })
        else { return .refused(.invalid("items")) }
        for redacted in items {
            let item = redacted.item
            write(item, target, ordinal: redacted.ordinal)
            erasures.list[place].noteRedaction(at: item.index)
            if session.moving?.ordinal == redacted.ordinal { session.moving = nil }
            // The preview shows the newest message, or a later edit of it.
            if item.extras != nil, let last = session.last,
                item.at >= last.at || last.authorID == person.rawValue
            {
                session.last?.forgetAuthor()
            }
        }
        // It may repeat what the person wrote.
        session.suggestion = nil
        didRedact(Set(items.map(\.ordinal)), in: &session)
        writeErasure(place)
        store(session)
        return .done(id: target.rawValue)
    }
}

extension Erasure {
    fileprivate mutating func noteRedaction(at index: Int64) {
        firstRedacted = firstRedacted == 0 ? index : min(firstRedacted, index)
        lastRedacted = max(lastRedacted, index)
    }
}
