import Wire

/// Who unsubscribed a customer from broadcasts.
public enum Unsubscriber: Hashable, Sendable {
    /// The customer, with a button or `/stop`. Nobody else can undo that.
    case customer
    /// A member of the team (level 5).
    case staff
    /// An imported file (level 5).
    case `import`

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .customer: "customer"
        case .staff: "staff"
        case .import: "import"
        }
    }

    /// The value in the stored pages. A customer's own choice may have a broadcast's ID instead.
    var stored: Int64 {
        switch self {
        case .customer: 0
        case .staff: -1
        case .import: -2
        }
    }

    func replaces(_ other: Unsubscriber?) -> Bool {
        other != self && (other == nil || other == .staff || self == .customer)
    }

    /// The choice that is harder to undo.
    static func firmer(_ one: Unsubscriber?, _ other: Unsubscriber?) -> Unsubscriber? {
        other?.replaces(one) == true ? other : one
    }

    init(stored: Int64) {
        self = stored >= 0 ? .customer : stored == Self.staff.stored ? .staff : .import
    }
}

/// The unsubscribed customers of a project at one moment. It shares its storage with the state.
public struct UnsubscribedCustomers: Sendable {
    fileprivate let pairs: PackedPairs?
    let erased: ErasedOptOuts?

    /// Nil if the customer is subscribed. It also knows those who unsubscribed and were erased.
    public subscript(user: TelegramID) -> Unsubscriber? {
        let listed = pairs?.values(of: user.rawValue).first.map(Unsubscriber.init(stored:))
        return Unsubscriber.firmer(listed, erased?[user])
    }

    /// Whether it has the customer's Telegram ID, and not only a hash of it.
    public func lists(_ user: TelegramID) -> Bool {
        pairs?.values(of: user.rawValue).isEmpty == false
    }

    /// Whether it has the hash of an erased customer.
    package var hasErased: Bool { erased?.hashes.isEmpty == false }

    /// The number of listed customers.
    public var count: Int { pairs?.count ?? 0 }

    /// The first listed customers after a Telegram ID, in ascending order.
    public func ascending(after user: Int64, limit: Int) -> [TelegramID] {
        (pairs?.ascending(after: user, limit: limit) ?? []).map { TelegramID($0) }
    }

    /// The listed customers whom another set lacks, or has by a choice that is easier to undo.
    package func additions(to other: Self) -> [(user: TelegramID, by: Unsubscriber)] {
        var found: [(user: TelegramID, by: Unsubscriber)] = []
        pairs?.forEach { pair in
            let (user, by) = (TelegramID(pair.0), Unsubscriber(stored: pair.1))
            if by.replaces(other[user]) { found.append((user, by)) }
        }
        return found
    }

    /// The same for the erased customers, of whom only the number is known.
    package func erasedCount(missingIn other: Self) -> Int {
        erased?.additions(to: other.erased).count ?? 0
    }
}

// The customers who get no broadcasts, in pages that are independent of sessions and so of
// retention.
extension RoutingState {
    /// Whether a customer is unsubscribed from a project's broadcasts.
    public func isUnsubscribed(_ user: TelegramID, of project: ProjectID) -> Bool {
        unsubscribedCustomers(of: project)[user] != nil
    }

    /// Who unsubscribed a customer; nil if the customer is subscribed.
    public func unsubscriber(of chat: Chat) -> Unsubscriber? {
        unsubscribedCustomers(of: chat.project)[chat.user]
    }

    /// A copy for reading on another thread.
    public func unsubscribedCustomers(of project: ProjectID) -> UnsubscribedCustomers {
        UnsubscribedCustomers(
            pairs: features.broadcasts.unsubscribed[project],
            erased: features.broadcasts.erased[project])
    }

    /// Whether a customer is subscribed to broadcasts. Only a private chat can be.
    public func isSubscribed(_ chat: Chat) -> Bool {
        !chat.user.isOfConnectedChat && unsubscriber(of: chat) == nil
    }

    /// Whether unsubscribing would change anything. An import replaces an unsubscribe by staff, so
    /// that undoing those in bulk does not subscribe a customer whom a list has opted out.
    public func canUnsubscribe(_ chat: Chat, onBehalf by: Unsubscriber) -> Bool {
        isSubscribed(chat) || (by == .import && unsubscriber(of: chat) == .staff)
    }

    /// Unsubscribes a customer. Returns whether that changed anything.
    @discardableResult mutating func unsubscribe(_ chat: Chat, onBehalf by: Unsubscriber) -> Bool {
        guard canUnsubscribe(chat, onBehalf: by) else { return false }
        setUnsubscribed(chat, to: by.stored)
        didSetSubscribed(false, chat, by: by)
        withdrawBroadcasts(to: chat)
        return true
    }

    /// Repeats an unsubscribe of a lost history, which has already announced it.
    package mutating func unsubscribeAgain(_ chat: Chat, by: Unsubscriber) {
        guard by.replaces(unsubscriber(of: chat)) else { return }
        setUnsubscribed(chat, to: by.stored)
        withdrawBroadcasts(to: chat)
    }

    /// Subscribes a customer again if one of `kinds` unsubscribed them. Returns whether it did.
    @discardableResult mutating func undoUnsubscribe(_ chat: Chat, of kinds: [Unsubscriber]) -> Bool
    {
        guard let by = unsubscriber(of: chat), kinds.contains(by) else { return false }
        setUnsubscribed(chat, to: nil)
        didSetSubscribed(true, chat, by: .staff)
        return true
    }

    /// Takes a customer out of the set without changing any report. Returns the broadcast from
    /// which the customer had unsubscribed.
    mutating func forgetUnsubscribed(_ chat: Chat) -> BroadcastID? {
        let sources = features.broadcasts.unsubscribed[chat.project]?.values(of: chat.user.rawValue)
        let source = sources?.first ?? 0
        setUnsubscribed(chat, to: nil)
        return source > 0 ? BroadcastID(source) : nil
    }

    /// Deletes the set of a deleted project.
    mutating func removeUnsubscribed(of project: ProjectID) {
        let keys = features.broadcasts.unsubscribed.removeValue(forKey: project)?.pageKeys ?? []
        for key in keys {
            features.broadcasts.changedPages[project, default: [:]][key] = .some(nil)
        }
        removeErasedOptOuts(of: project)
        if !level.has(.unsubscribing) { writeUnsubscribedRows() }
    }

    /// Stores a broadcast's ID or an `Unsubscriber.stored` for a customer; nil subscribes them.
    mutating func setUnsubscribed(_ chat: Chat, to value: Int64?) {
        forgetErasedOptOut(of: chat)
        let (project, user) = (chat.project, chat.user.rawValue)
        var pairs = features.broadcasts.unsubscribed.removeValue(forKey: project) ?? PackedPairs()
        var changed = features.broadcasts.changedPages.removeValue(forKey: project) ?? [:]
        for old in pairs.values(of: user) { pairs.remove((user, old)) { changed[$0] = .some($1) } }
        if let value { pairs.insert((user, value)) { changed[$0] = .some($1) } }
        if !pairs.isEmpty { features.broadcasts.unsubscribed[project] = pairs }
        features.broadcasts.changedPages[project] = changed
        if !level.has(.unsubscribing) { writeUnsubscribedRows() }
    }

    /// Writes each changed page once. From level 5 an entry can change many customers of a page, so
    /// this happens at its end.
    mutating func writeUnsubscribedRows() {
        if !features.broadcasts.changedPages.isEmpty {
            writePages(features.broadcasts.changedPages, to: .unsubscribed)
            features.broadcasts.changedPages = [:]
        }
        if !features.broadcasts.changedErasedPages.isEmpty {
            writePages(features.broadcasts.changedErasedPages, to: .erasedOptOuts)
            features.broadcasts.changedErasedPages = [:]
        }
    }

    private mutating func writePages(_ changed: BroadcastFeature.ChangedPages, to table: RowTable) {
        for (project, pages) in changed.sorted(by: { $0.key < $1.key }) {
            for key in pages.keys.sorted() {
                draft.applied.write(table, project.rawValue, key, as: pages[key]!)
            }
        }
    }
}
