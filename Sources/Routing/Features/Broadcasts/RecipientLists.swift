import Wire

/// A part of a broadcast's recipients, which its report counts.
public struct RecipientList: Hashable, Sendable {
    /// The API's name. The lists of all buttons have the same one.
    public let word: String
    /// Its bit in a recipient's value in `BroadcastFeature.recipients`.
    fileprivate let bit: Int64

    static let sent = Self(word: "sent", bit: 1 << 0)
    static let uncertain = Self(word: "uncertain", bit: 1 << 1)
    static let failed = Self(word: "failed", bit: 1 << 2)
    static let blocked = Self(word: "blocked", bit: 1 << 3)
    static let skipped = Self(word: "skipped", bit: 1 << 4)
    static let answered = Self(word: "answered", bit: 1 << 5)
    /// Has no bit, because the set of unsubscribed customers names the broadcast.
    static let unsubscribed = Self(word: "unsubscribed", bit: 0)

    /// Every list but those of buttons.
    public static let named = [sent, uncertain, failed, blocked, skipped, answered, unsubscribed]

    /// The customers who pressed the button at a position below `Broadcast.Limits.buttons`.
    public static func pressed(_ button: Int) -> Self {
        Self(word: "pressed", bit: 1 << (firstButtonBit + button))
    }

    private static let firstButtonBit = 6

    /// Its count in the report, which erasure and retention do not lower.
    public func count(in progress: BroadcastProgress) -> Int64 {
        let report = progress.report
        switch self {
        case .sent: return report.sent
        case .uncertain: return report.uncertain
        case .failed: return report.failed
        case .blocked: return report.blocked
        case .skipped: return report.skipped
        case .answered: return report.answered
        case .unsubscribed: return report.unsubscribed
        default:
            let button = bit.trailingZeroBitCount - Self.firstButtonBit
            return button < progress.presses.count ? progress.presses[button] : 0
        }
    }
}

/// The members of one list at one moment. It is cheap to make, and is read off the loop.
public struct ListedRecipients: Sendable {
    fileprivate let pairs: PackedPairs
    fileprivate let isMember: @Sendable (_ value: Int64) -> Bool

    /// At most `limit` members after a Telegram ID, ascending, and the number of all members.
    public func page(after: Int64, limit: Int) -> (users: [TelegramID], total: Int64) {
        var (users, total) = ([TelegramID](), Int64(0))
        pairs.forEach { pair in
            guard isMember(pair.value) else { return }
            total += 1
            if pair.key > after, users.count < limit { users.append(TelegramID(pair.key)) }
        }
        return (users, total)
    }
}

// From level 5, a broadcast records what happened to each recipient in about four bytes. The record
// is independent of sessions, so eviction and later broadcasts do not affect it. It is removed when
// the customer is erased or loses their last session.
extension RoutingState {
    /// The members of a list; nil if the broadcast did not record them, or no longer has them.
    public func recipients(in list: RecipientList, of broadcast: Broadcast) -> ListedRecipients? {
        let id = broadcast.id
        if list == .unsubscribed {
            let pairs = features.broadcasts.unsubscribed[broadcast.project] ?? PackedPairs()
            return ListedRecipients(pairs: pairs) { $0 == id.rawValue }
        }
        guard broadcast.progress.hasLists else { return nil }
        let pairs = features.broadcasts.recipients[id] ?? PackedPairs()
        return ListedRecipients(pairs: pairs) { $0 & list.bit != 0 }
    }

    /// The broadcasts that list a customer, oldest first, with the positions of pressed buttons.
    public func listings(of chat: Chat) -> [(Broadcast, lists: [RecipientList], pressed: [Int])] {
        let source = features.broadcasts.unsubscribed[chat.project]?
            .values(of: chat.user.rawValue).first
        return broadcasts(of: chat.project).compactMap { broadcast in
            let bits = listBits(of: chat.user, in: broadcast.id)
            var lists = RecipientList.named.filter { $0.bit & bits != 0 }
            if source == broadcast.id.rawValue { lists.append(.unsubscribed) }
            guard bits != 0 || !lists.isEmpty else { return nil }
            return (
                broadcast, lists,
                broadcast.content.buttons.indices.filter {
                    RecipientList.pressed($0).bit & bits != 0
                }
            )
        }
    }

    /// Starts the lists of a broadcast that has just begun. The oldest ended broadcasts lose theirs
    /// if the project would exceed `limit`.
    mutating func beginLists(of id: BroadcastID, limit: Int = Broadcast.Limits.listedRecipients) {
        guard level.has(.recipientLists), let broadcast = broadcast(id) else { return }
        let listed = listedBroadcasts(of: broadcast.project)
        var excess = listed.reduce(Int(clamping: broadcast.recipients ?? 0) - limit) {
            $0 &+ features.broadcasts.recipients[$1]!.count
        }
        for old in listed where excess > 0 && self.broadcast(old)!.state.hasEnded {
            excess -= features.broadcasts.recipients[old]!.count
            removeLists(of: old)
            changeProgress(of: old) { $0.hasLists = false }
        }
        changeProgress(of: id) {
            ($0.hasLists, $0.presses) = (true, broadcast.content.buttons.map { _ in 0 })
        }
    }

    /// Adds a customer to the list of a result, unless they have been erased or deleted.
    mutating func list(_ user: TelegramID, as result: RecipientList, in id: BroadcastID) {
        guard features.broadcasts.all[id]?.progress.hasLists == true, user.isOfTelegram,
            latestSession(project: features.broadcasts.all[id]!.project, user: user) != nil
        else { return }
        setListBits(listBits(of: user, in: id) | result.bit, of: user, in: id)
    }

    /// Moves a customer from the list `uncertain` to `sent`.
    mutating func listAsConfirmed(_ user: TelegramID, in id: BroadcastID) {
        let (bits, uncertain) = (listBits(of: user, in: id), RecipientList.uncertain.bit)
        guard bits & uncertain != 0 else { return }
        setListBits(bits & ~uncertain | RecipientList.sent.bit, of: user, in: id)
    }

    /// Counts a recipient's first press of a button. A trial does not make anybody a recipient.
    mutating func countPress(of button: Int, by chat: Chat, in id: BroadcastID) {
        guard features.broadcasts.all[id]?.progress.hasLists == true else { return }
        let (bits, pressed) = (listBits(of: chat.user, in: id), RecipientList.pressed(button))
        // A press can arrive before the result of the call.
        let isRecipient =
            bits & (RecipientList.sent.bit | RecipientList.uncertain.bit) != 0
            || outgoing.messages(of: chat).contains { $0.broadcast == id && $0.state != .queued }
        guard isRecipient, bits & pressed.bit == 0 else { return }
        list(chat.user, as: pressed, in: id)
        changeProgress(of: id) { $0.presses[button] += 1 }
    }

    /// Takes a customer out of all lists without changing any report.
    mutating func unlistRecipient(_ chat: Chat) {
        for id in listedBroadcasts(of: chat.project) { setListBits(nil, of: chat.user, in: id) }
    }

    mutating func removeLists(of id: BroadcastID) {
        for key in features.broadcasts.recipients.removeValue(forKey: id)?.pageKeys ?? [] {
            draft.applied.write(.broadcastRecipients, id.rawValue, key, as: nil)
        }
    }

    /// A project's broadcasts that list somebody, oldest first.
    func listedBroadcasts(of project: ProjectID) -> [BroadcastID] {
        features.broadcasts.recipients.keys
            .filter { features.broadcasts.all[$0]?.project == project }.sorted()
    }

    /// Traps if a list has a stranger, or more members than its count. For tests.
    func checkRecipientLists() {
        for (id, pairs) in features.broadcasts.recipients {
            let broadcast = broadcast(id)!
            precondition(
                level.has(.recipientLists) && broadcast.progress.hasLists && !pairs.isEmpty)
            pairs.forEach {
                precondition(latestSession(project: broadcast.project, user: .init($0.key)) != nil)
            }
            let buttons = broadcast.content.buttons.indices.map(RecipientList.pressed)
            for list in RecipientList.named + buttons {
                let total = recipients(in: list, of: broadcast)!.page(after: 0, limit: 0).total
                precondition(total <= list.count(in: broadcast.progress))
            }
        }
    }

    private func listBits(of user: TelegramID, in id: BroadcastID) -> Int64 {
        features.broadcasts.recipients[id]?.values(of: user.rawValue).first ?? 0
    }

    private mutating func setListBits(_ bits: Int64?, of user: TelegramID, in id: BroadcastID) {
        features.broadcasts.recipients[id, default: PackedPairs()].set(
            user.rawValue, to: bits, rows: (.broadcastRecipients, id.rawValue), in: &draft.applied)
        if features.broadcasts.recipients[id]!.isEmpty { features.broadcasts.recipients[id] = nil }
    }
}
