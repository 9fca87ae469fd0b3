import Wire

/// The connected chats of all projects and their customers, with indexes that follow from the rows.
struct ConnectedChats: Equatable, Sendable {
    struct Key<Value: Hashable & Sendable>: Hashable, Sendable {
        let project: ProjectID
        let value: Value
    }
    struct List: Hashable, Sendable {
        let project: ProjectID
        let kind: ChatKind
        let status: ConnectedChat.Status
    }
    struct Place: Hashable, Sendable {
        let chat: ConnectedChatID
        let person: TelegramID?
        let topic: Int64
    }

    private(set) var all: [ConnectedChatID: ConnectedChat] = [:]
    private(set) var addresses: [Chat: ChatAddress] = [:]

    // No list or set in these is empty.
    private(set) var lists: [List: OrderedSet<ConnectedChatID>] = [:]
    private(set) var byTelegramID: [Key<Int64>: ConnectedChatID] = [:]
    private(set) var byConnection: [Key<Text>: ConnectedChatID] = [:]
    private(set) var customers: [ConnectedChatID: OrderedSet<TelegramID>] = [:]
    /// Ascending. A place has two customers if a group was served both before and after an upgrade
    /// that became known late.
    private(set) var byPlace: [Place: [TelegramID]] = [:]
    /// Ascending.
    private(set) var byPerson: [Chat: [TelegramID]] = [:]

    /// Adds or replaces a chat, and returns the one that it replaces.
    @discardableResult mutating func put(_ chat: ConnectedChat) -> ConnectedChat? {
        let old = remove(chat.id)
        all[chat.id] = chat
        lists[chat.list, default: OrderedSet()].insert(chat.id)
        for key in chat.telegramKeys { byTelegramID[key] = chat.id }
        for key in chat.connectionKeys { byConnection[key] = chat.id }
        return old
    }

    /// Removes a chat, but not its customers.
    @discardableResult mutating func remove(_ id: ConnectedChatID) -> ConnectedChat? {
        guard let chat = all.removeValue(forKey: id) else { return nil }
        lists[chat.list]!.remove(id)
        if lists[chat.list]!.isEmpty { lists[chat.list] = nil }
        for key in chat.telegramKeys { byTelegramID[key] = nil }
        for key in chat.connectionKeys { byConnection[key] = nil }
        return chat
    }

    mutating func put(_ address: ChatAddress, of customer: Chat) {
        let isIndexed = addresses[customer]?.chat == address.chat
        if !isIndexed { removeAddress(of: customer) }
        addresses[customer] = address
        guard !isIndexed else { return }
        customers[address.chat, default: OrderedSet()].insert(customer.user)
        byPlace.list(customer.user, under: address.place)
        if let person = address.person {
            byPerson.list(customer.user, under: Chat(project: customer.project, user: person))
        }
    }

    @discardableResult mutating func removeAddress(of customer: Chat) -> ChatAddress? {
        guard let address = addresses.removeValue(forKey: customer) else { return nil }
        customers[address.chat]!.remove(customer.user)
        if customers[address.chat]!.isEmpty { customers[address.chat] = nil }
        byPlace.unlist(customer.user, under: address.place)
        if let person = address.person {
            byPerson.unlist(customer.user, under: Chat(project: customer.project, user: person))
        }
        return address
    }
}

extension ConnectedChat {
    fileprivate var list: ConnectedChats.List {
        .init(project: project, kind: kind, status: status)
    }

    fileprivate var telegramKeys: [ConnectedChats.Key<Int64>] {
        [telegramID, formerTelegramID ?? 0].filter { $0 != 0 }.map {
            .init(project: project, value: $0)
        }
    }

    fileprivate var connectionKeys: [ConnectedChats.Key<Text>] {
        [connection?.id ?? "", formerConnectionID].filter { !$0.isEmpty }.map {
            .init(project: project, value: $0)
        }
    }
}

extension ChatAddress {
    fileprivate var place: ConnectedChats.Place { .init(chat: chat, person: person, topic: topic) }
}

extension Dictionary where Value == [TelegramID] {
    fileprivate mutating func list(_ number: TelegramID, under key: Key) {
        self[key] = (self[key, default: []] + [number]).sorted()
    }

    fileprivate mutating func unlist(_ number: TelegramID, under key: Key) {
        let rest = self[key, default: []].filter { $0 != number }
        self[key] = rest.isEmpty ? nil : rest
    }
}

extension RoutingState {
    /// A connected chat.
    public func connectedChat(_ id: ConnectedChatID) -> ConnectedChat? { chats.all[id] }

    /// The account of an owner, or the group with this current or former chat ID.
    public func connectedChat(telegramID: Int64, in project: ProjectID) -> ConnectedChat? {
        chats.byTelegramID[.init(project: project, value: telegramID)].flatMap(connectedChat)
    }

    /// The account with this current or former connection.
    public func connectedChat(connectionID: Text, in project: ProjectID) -> ConnectedChat? {
        chats.byConnection[.init(project: project, value: connectionID)].flatMap(connectedChat)
    }

    /// The chat in which a customer writes; nil for a private chat.
    public func connectedChat(of customer: Chat) -> ConnectedChat? {
        address(of: customer).flatMap { chats.all[$0.chat] }
    }

    /// A project's chats, oldest first.
    public func connectedChats(in project: ProjectID) -> [ConnectedChat] {
        connectedChatIDs(in: project).map { chats.all[$0]! }
    }

    /// The IDs of a project's chats with a kind and a status, or with any. Ascending.
    public func connectedChatIDs(
        _ kind: ChatKind? = nil, _ status: ConnectedChat.Status? = nil, in project: ProjectID
    ) -> [ConnectedChatID] {
        chatLists(kind, status, in: project).flatMap { $0.ascending() }.sorted()
    }

    /// The number of a project's chats with a kind and a status, or with any.
    public func connectedChatCount(
        _ kind: ChatKind? = nil, _ status: ConnectedChat.Status? = nil, in project: ProjectID
    ) -> Int {
        chatLists(kind, status, in: project).reduce(0) { $0 + $1.count }
    }

    private func chatLists(
        _ kind: ChatKind?, _ status: ConnectedChat.Status?, in project: ProjectID
    ) -> [OrderedSet<ConnectedChatID>] {
        guard !chats.lists.isEmpty else { return [] }
        return (kind.map { [$0] } ?? [.business, .group]).flatMap { kind in
            (status.map { [$0] } ?? ConnectedChat.Status.allCases).compactMap {
                chats.lists[.init(project: project, kind: kind, status: $0)]
            }
        }
    }

    /// The number of a project's approved and declined chats.
    public func decidedChatCount(in project: ProjectID) -> Int {
        connectedChatCount(in: project) - connectedChatCount(nil, .requested, in: project)
    }

    /// The number of requests of the kinds that a project has turned on.
    public func chatRequestCount(in project: Project) -> Int {
        ChatKind.allCases.filter(project.settings.chats.allows).reduce(0) {
            $0 + connectedChatCount($1, .requested, in: project.id)
        }
    }

    /// Whether a project has turned on a kind of chat, or has a chat from earlier.
    public func usesConnectedChats(_ project: Project) -> Bool {
        project.settings.chats.isOn || connectedChatCount(in: project.id) > 0
    }

    /// How old the last applied entry may be for a node to trust that a project uses no chats.
    private static let trustedLagMilliseconds: Int64 = 1_000

    /// Whether a project uses connected chats, or this state is too old to rule that out.
    public func mayUseConnectedChats(_ id: ProjectID, at time: LogTime) -> Bool {
        abs(time.milliseconds - now.time.milliseconds) > Self.trustedLagMilliseconds
            || project(id).map(usesConnectedChats) ?? true
    }

    /// Whether a chat is approved, and its kind is turned on.
    public func isServed(_ chat: ConnectedChat) -> Bool {
        chat.status == .approved && allows(chat.kind, in: chat.project)
    }

    func allows(_ kind: ChatKind, in project: ProjectID) -> Bool {
        roomSlots[project].map { rooms[$0].project.settings.chats.allows(kind) } ?? false
    }

    /// Where a customer of a connected chat is reached; nil for anybody else.
    public func address(of customer: Chat) -> ChatAddress? {
        customer.user.isOfConnectedChat ? chats.addresses[customer] : nil
    }

    /// The number of the customer at a place in a chat.
    public func customer(at chat: ConnectedChatID, person: TelegramID? = nil, topic: Int64 = 0)
        -> TelegramID?
    {
        chats.byPlace[.init(chat: chat, person: person, topic: topic)]?.last
    }

    /// The numbers of a chat's customers, ascending.
    public func customers(of chat: ConnectedChatID) -> [TelegramID] {
        chats.customers[chat]?.ascending() ?? []
    }

    /// How many customers a chat has.
    public func customerCount(of chat: ConnectedChatID) -> Int { chats.customers[chat]?.count ?? 0 }

    /// The numbers that a person has as a customer of Business accounts, ascending.
    public func customers(ofPerson person: TelegramID, in project: ProjectID) -> [TelegramID] {
        chats.byPerson[Chat(project: project, user: person)] ?? []
    }

    /// Traps if the chats, their customers and the indexes disagree. For tests.
    func checkConnectedChats() {
        precondition(level.has(.connectedChats) || chats == ConnectedChats())
        var rebuilt = ConnectedChats()
        for chat in chats.all.values {
            rebuilt.put(chat)
            precondition(chat.status != .requested || customerCount(of: chat.id) == 0)
        }
        for (customer, address) in chats.addresses {
            rebuilt.put(address, of: customer)
            precondition(chats.all[address.chat]?.project == customer.project)
        }
        precondition(rebuilt == chats)
    }
}
