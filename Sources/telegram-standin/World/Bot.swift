import Wire

/// A bot: its conversations, its files and the updates that wait for it.
final class Bot {
    let id: Int64
    var token: Text
    let username: Text
    var name: Text
    unowned let world: World
    /// By chat ID.
    private(set) var conversations: [Int64: Conversation] = [:]
    /// The Business accounts that are or were connected, by owner.
    private(set) var accounts: [Int64: BusinessAccount] = [:]
    /// The people whom the bot has seen in a group or a Business chat.
    var knownUsers: Set<Int64> = []
    /// BotFather's switches.
    var isPrivacyModeOn = true
    var joinsGroups = true
    var connectsToBusiness = false
    /// The latest calls with all their arguments; nil unless they are being recorded.
    var requests: [JSONValue]?
    /// Set while `recordingUpdates` runs.
    private var recording: (updates: [JSONValue], intercepts: Bool)?
    /// Files by id.
    let files = FileShelf()
    /// What was asked to go wrong.
    var faults = FaultList()
    var dataCentre = DataCentre()
    var floodWaits = FloodWaits()
    /// Until when every call is refused after `logOut`, in Telegram's seconds.
    var loggedOutUntil = -Double.infinity
    /// The webhook addresses, as `host:port`, to which no connection succeeds, with the error.
    var unreachableWebhooks: [String: Text] = [:]
    /// Where updates go; nil leaves them to `getUpdates`.
    var webhook: WebhookDelivery?
    /// The kinds of updates wanted; nil is the default set.
    var allowedUpdates: [Text]?
    /// The number of the next update; they go up by one each.
    private(set) var nextUpdateID: Int64
    /// The updates that nobody took yet, by number.
    private(set) var pending: [Int64: PendingUpdate] = [:]
    /// No pending update has a lower number.
    private var lowestUpdateID: Int64
    private var lastUpdateAt = 0.0
    /// The request that waits in `getUpdates`.
    var longPoll: LongPoll?
    /// The offset of the last `getUpdates`, and when it came in Telegram's seconds.
    var lastPoll: (offset: Int64, at: Double)?
    /// Calls that name a chat, oldest first: when they came, whatever became of them. The oldest
    /// are dropped past a bound.
    private(set) var calls: [ChatCall] = []
    /// What became of deliveries.
    var deliveries = DeliveryLog()
    /// When `setWebhook` may be called again, in Telegram's seconds.
    var nextSetWebhook = 0.0
    /// Whether the host of the next webhook fails to resolve.
    var refusesNextWebhook = false
    /// Numbers messages over all private chats of the bot, as Telegram does.
    private var nextMessageID: Int64 = 1
    private var sendRate: RateBucket
    /// Buttons pressed and not answered yet: id and when it is too late.
    var openCallbacks: [Text: Double] = [:]
    /// How many of them were answered in time, and how many answers came too late or twice.
    var callbacksAnswered = 0
    var callbacksRefused = 0
    /// Inline queries and checkouts that await the bot's answer, and its latest answers.
    var queries = OpenQueries()
    /// The lists from `setMyCommands`, by scope and language.
    var commands: [String: JSONValue] = [:]
    /// The network's round trip to this bot. Requests and responses are each delayed by half of it.
    var roundTrip = Duration.zero
    /// Whether `--chat-rate`, `--bot-rate` and the limit of groups apply.
    var isRateLimited = true
    /// How many updates there were.
    private(set) var createdUpdates = 0

    /// An update that waits.
    struct PendingUpdate {
        let id: Int64
        let kind: Text
        /// `"kind":{...}`.
        let fields: [UInt8]
        /// Updates of one queue are delivered one after the other.
        let queue: Int64
        /// In Telegram's seconds; then it is dropped.
        let expiresAt: Double
    }

    /// A call that names a chat.
    struct ChatCall {
        /// In lower case.
        let method: String
        let chat: Int64
        /// The machine's clock since the start.
        let milliseconds: Int64
        /// Empty for a call that the bot makes in its own name.
        let businessConnection: Text
        let topic: Int64?
    }

    /// The most calls kept.
    static let maxCalls = 10_000

    /// Notes a call that came.
    func note(call method: String, _ arguments: Arguments) {
        requests?.append(arguments.description(method: method))
        if let count = requests?.count, count > Self.maxCalls {
            requests?.removeFirst(Self.maxCalls / 10)
        }
        guard let chat = arguments.int("chat_id") else { return }
        calls.append(
            ChatCall(
                method: method, chat: chat, milliseconds: Int64(world.clock.machineSeconds * 1000),
                businessConnection: arguments["business_connection_id"],
                topic: arguments.int("message_thread_id")))
        if calls.count > Self.maxCalls { calls.removeFirst(Self.maxCalls / 10) }
    }

    /// The most updates that wait; then the oldest is dropped.
    static let maxPendingUpdates = 1_000_000

    init(id: Int64, token: Text, username: Text, name: Text, world: World) {
        self.id = id
        self.token = token
        self.username = username
        self.name = name
        self.world = world
        nextUpdateID = Int64.random(in: 100_000_000..<1_000_000_000, using: &world.random)
        lowestUpdateID = nextUpdateID
        sendRate = RateBucket(world.options.botRate, now: world.clock.machineSeconds)
    }

    /// The bot as the sender of a message.
    var userJSON: JSONValue {
        [
            "id": .int(id), "is_bot": true, "first_name": .text(name),
            "username": .text(username),
        ]
    }

    /// The conversation with a customer, begun if need be.
    func conversation(with customer: Customer) -> Conversation {
        if let conversation = conversations[customer.id] { return conversation }
        let conversation = Conversation(customer: customer, bot: self)
        conversations[customer.id] = conversation
        return conversation
    }

    /// The Business account of a person, which need not be connected.
    func account(of owner: Customer) -> BusinessAccount {
        let account = accounts[owner.id] ?? BusinessAccount(owner: owner, bot: self)
        accounts[owner.id] = account
        return account
    }

    /// Creates a group that the bot is not in yet.
    func addGroup(id: Int64, title: Text, isSupergroup: Bool, creator: Customer) -> Group {
        let group = Group(
            id: id, title: title, isSupergroup: isSupergroup, creator: creator, bot: self)
        conversations[id] = group.chat
        return group
    }

    /// A group in which `member` acts next. A new one has the bot as an administrator.
    func group(_ id: Int64, member: Customer) -> Conversation {
        if let chat = conversations[id] {
            chat.customer = member
            chat.group?.admit(member)
            return chat
        }
        let group = addGroup(id: id, title: "Customers", isSupergroup: true, creator: member)
        _ = recordingUpdates(intercepts: true) {
            group.setBotMembership(.administrator, by: member)
        }
        return group.chat
    }

    /// Runs an action after the time that a packet takes between Telegram and this bot.
    func afterTransit(_ action: @escaping () -> Void) {
        guard roundTrip > .zero else { return action() }
        _ = world.loop.schedule(after: roundTrip / 2, action)
    }

    /// The number of the next message.
    func takeMessageID() -> Int64 {
        defer { nextMessageID += 1 }
        return nextMessageID
    }

    /// Counts one call that sends `count` messages; the seconds to wait when there were too many.
    func admitMessages(_ count: Int, to conversation: Conversation) -> Int? {
        guard isRateLimited else { return nil }
        let options = world.options
        let now = world.clock.machineSeconds
        let wait = max(
            sendRate.wait(options.botRate, now: now),
            conversation.rate.wait(options.chatRate, now: now),
            conversation.group?.sendLimit.wait(for: count, now: now) ?? 0)
        if wait > 0 { return max(1, Int(wait.rounded(.up))) }
        if options.botRate.perSecond > 0 { sendRate.take() }
        if options.chatRate.perSecond > 0 { conversation.rate.take() }
        conversation.group?.sendLimit.take(count, now: now)
        return nil
    }

    /// Ends the loss of the data centre. The held messages all arrive, because TDLib waits out the
    /// short flood waits that such a burst causes.
    func restoreDataCentre() {
        let wasRateLimited = isRateLimited
        isRateLimited = false
        for action in dataCentre.restore() { action() }
        isRateLimited = wasRateLimited
    }

    // MARK: Updates

    /// The kinds that are sent without being asked for.
    static let defaultUpdates: [Text] = [
        "message", "edited_message", "channel_post", "edited_channel_post", "inline_query",
        "chosen_inline_result", "callback_query", "shipping_query", "pre_checkout_query", "poll",
        "poll_answer", "my_chat_member", "chat_join_request", "business_connection",
        "business_message", "edited_business_message", "deleted_business_messages",
        "purchased_paid_media", "chat_boost", "removed_chat_boost", "subscription",
        "stopped_message_generation", "widget_query", "shared_widget_query",
    ]
    /// The kinds that are sent only when asked for.
    static let optionalUpdates: [Text] = [
        "chat_member", "message_reaction", "message_reaction_count",
    ]

    /// Whether updates of this kind are wanted.
    func wants(_ kind: Text) -> Bool {
        // A kind that Telegram adds later is part of the default set.
        guard let allowedUpdates else { return !Self.optionalUpdates.contains(kind) }
        return allowedUpdates.contains(kind)
    }

    /// Runs an action and returns the updates that it causes. Intercepted updates are not queued
    /// and have no ID, because the caller delivers them.
    func recordingUpdates<Failure>(
        intercepts: Bool, _ action: () throws(Failure) -> Void
    ) throws(Failure) -> [JSONValue] {
        recording = ([], intercepts)
        defer { recording = nil }
        try action()
        return recording?.updates ?? []
    }

    /// Queues an update and gives its number; nil if it is unwanted, intercepted or held.
    @discardableResult
    func push(_ kind: Text, _ value: JSONValue, queue: Int64, lifetime: Double) -> Int64? {
        guard wants(kind) else { return nil }
        if recording?.intercepts == true {
            recording?.updates.append(.object([.init(kind, value)]))
            return nil
        }
        if dataCentre.isLost {
            dataCentre.hold(update: { self.push(kind, value, queue: queue, lifetime: lifetime) })
            return nil
        }
        let now = world.clock.seconds
        if pending.isEmpty, lastUpdateAt > 0, now - lastUpdateAt > 7 * 86_400 {
            // After a week's quiet Telegram starts again from a random number.
            renumber(from: Int64.random(in: 100_000_000..<1_000_000_000, using: &world.random))
        }
        lastUpdateAt = now
        var json = JSONWriter()
        json.text(kind)
        let update = PendingUpdate(
            id: nextUpdateID, kind: kind,
            fields: json.bytes + [UInt8(ascii: ":")] + value.serialized(), queue: queue,
            expiresAt: now + lifetime)
        recording?.updates.append(
            .object([.init("update_id", .int(update.id)), .init(kind, value)]))
        nextUpdateID += 1
        createdUpdates += 1
        pending[update.id] = update
        if pending.count > Self.maxPendingUpdates { forget(through: lowestPending) }
        if let webhook {
            webhook.updatesArrived()
        } else {
            longPoll?.updatesArrived()
        }
        return update.id
    }

    /// Restarts the update IDs. No update may be pending.
    func renumber(from id: Int64) { (nextUpdateID, lowestUpdateID) = (id, id) }

    /// The body of an update, as it is delivered: the number, a line end, the rest.
    static func body(of update: PendingUpdate) -> [UInt8] {
        var body = Array("{\"update_id\":\(update.id),\n".utf8)
        body.append(contentsOf: update.fields)
        body.append(UInt8(ascii: "}"))
        return body
    }

    /// The lowest number that waits.
    var lowestPending: Int64 {
        while lowestUpdateID < nextUpdateID, pending[lowestUpdateID] == nil { lowestUpdateID += 1 }
        return lowestUpdateID
    }

    /// Drops one update.
    func forget(_ id: Int64) { pending[id] = nil }

    /// Drops updates up to this number.
    func forget(through id: Int64) {
        var lowest = lowestPending
        while lowest <= id, lowest < nextUpdateID {
            pending[lowest] = nil
            lowest += 1
        }
    }

    /// Drops all updates.
    func forgetAll() {
        pending = [:]
        lowestUpdateID = nextUpdateID
    }

    /// Drops the updates whose time is over.
    func forgetExpired() {
        let now = world.clock.seconds
        pending = pending.filter { $0.value.expiresAt > now }
    }
}
