/// One row of state.db written or deleted. Rows are pure values: Storage stores them as bytes, and
/// `RoutingState` is rebuilt from rows alone.
public struct RowChange: Hashable, Sendable {
    /// Which table; `RowTable` names them.
    public var table: RowTable
    /// First part of the key.
    public var major: Int64
    /// Second part of the key; 0 in tables with one part.
    public var minor: Int64
    /// The row's bytes; nil deletes it.
    public var value: [UInt8]?
    /// A change of these parts.
    @inlinable public init(table: RowTable, major: Int64, minor: Int64 = 0, value: [UInt8]?) {
        self.table = table
        self.major = major
        self.minor = minor
        self.value = value
    }
}

/// The tables of state.db. Numbers are never reused, and cases are listed by ascending number.
/// `definition` describes each table.
public enum RowTable: UInt8, CaseIterable, Sendable {
    /// Settings of the whole cluster and scalar state (feature level, last log time): (key).
    case scalar = 1
    /// Projects: (project).
    case project = 2
    /// Agents: (agent).
    case agent = 3
    /// Signed-in browsers: (agent, sign-in).
    case signIn = 4
    /// Sessions, open and closed: (session).
    case session = 5
    /// What happened in a session, message and decision together: (session, ordinal).
    case history = 6
    /// Links: (link).
    case link = 7
    /// Clicks: (spool epoch, sequence).
    case click = 8
    /// Round-robin cursors: (project, pool and tier; see `TierCursor`).
    case cursor = 9
    /// Intervals of update ids already seen: (project, first id).
    case seenUpdates = 10
    /// Messages not yet known to be delivered: (outbox id).
    case outbox = 11
    /// Console connections and their leases: (node incarnation, connection).
    case presence = 12
    /// Answers kept for exactly-once requests: (client, sequence).
    case request = 13
    /// Customers whom a project has barred: (project, user).
    case customer = 14
    /// What an agent was given lately: (agent).
    case load = 15
    /// Intervals of clicks already seen: (spool epoch, first sequence).
    case seenClicks = 16
    /// Answers kept for requests with a key of their client's: (half of the key, other half).
    case keyedRequest = 17
    /// Named pools: (pool).
    case pool = 18
    /// How long an agent with unanswered sessions was receiving: (agent, project).
    case replyWatch = 19
    /// Agents who went while they had sessions: (project).
    case goneWatch = 20
    /// A project's hours in UTC: (project).
    case openTimes = 21
    /// The clock of a project's reassignment timers: (project).
    case timerClock = 22
    /// Members' presence as those timers see it: (project, agent).
    case attendance = 23
    /// The sessions that timers last took from an agent: (agent).
    case lostSessions = 24
    /// The balances and the backlog of a project in the mode *fair share*: (project).
    case fairShare = 25
    /// Private notes: (author, log index).
    case note = 50
    /// What projects' desks say and file by: (project).
    case deskBook = 51
    /// Tags: (session).
    case tags = 52
    /// How long sessions waited of late: (project).
    case waits = 53
    /// API tokens: (token).
    case apiToken = 60
    /// Spans of time in which agents were online, each once it is over: (agent, first moment).
    case onlineSpan = 85
    /// Changes of the configuration: (log index).
    case audit = 86
    /// What projects do not want said: (project).
    case moderation = 90
    /// Where webhooks were pointed: (project).
    case webhookPoint = 95
    /// Public URLs: (node).
    case nodeURL = 96
    /// Hooks: (hook).
    case hook = 97
    /// Events that wait to be posted: (hook, number).
    case hookDelivery = 98
    /// Erasures of customers: (erasure).
    case erasure = 102
    /// The log index of the entry that finished an erasure last: (1).
    case erasureMark = 103
    /// Up to which log index nodes have nothing of what was erased: (node).
    case erasureTold = 104
    /// What became of messages at Telegram after they were sent: (session, ordinal).
    case revision = 107
    /// When settings were changed last: (project, pool, link or agent; sort).
    case settingVersion = 112
    /// Console preferences: (agent).
    case preferences = 120
    /// The number of history items that a deleted session still has: (session).
    case tombstone = 121
    /// The log index of the last entry that deleted history items: (1).
    case purgeMark = 122
    /// Second factors: (agent).
    case twoFactor = 125
    /// The latest rotation of the cluster key: (0).
    case keyRotation = 128
    /// A stored file's description, by project and file.
    case storedFile = 132
    /// A stored file's content, by file and chunk number.
    case fileChunk = 133
    /// The time in which a project was open: (project).
    case businessClock = 136
    /// Unread mentions: (agent, log index of the team note).
    case mention = 139
    /// Anonymous totals of deleted sessions and clicks: (project, quarter of an hour and part).
    case keptTotals = 142
    /// What retention has kept and lost of a project's reports: (project).
    case retentionLedger = 143
    /// The rows of `session` whose sessions are evicted: (session).
    case evictedSession = 146
    /// The rows of `tags` whose sessions are evicted: (session).
    case evictedTags = 147
    /// Pages of evicted sessions: (project or 0 for all, first session).
    case evictedByProject = 148
    /// Pages of the evicted sessions that agents owned last: (agent, first session).
    case evictedByAgent = 149
    /// Pages of the customers whose latest sessions are evicted: (project, first customer).
    case evictedByCustomer = 150
    /// Pages of the clicks that started evicted sessions: (spool epoch, first sequence).
    case evictedByClick = 151
    /// When a session in memory was restored: (session).
    case restoration = 152
    /// Bot programs: (project).
    case program = 153
    /// Updates that wait for a bot program: (project, update ID).
    case programUpdate = 154
    /// The customer data of the events in `hookDelivery`: (hook, number).
    case hookContent = 159
    /// The fields and tags of customer profiles: (project).
    case customerSchema = 160
    /// Saved filters of customers: (segment).
    case segment = 164
    /// The commands that are registered with Telegram: (project).
    case commandLists = 166
    /// The draft of a menu, and which version is published: (project).
    case menu = 168
    /// The published menus that are in use: (project, version).
    case menuVersion = 169
    /// Outcome types: (project).
    case outcomeTypes = 177
    /// Pages of the sessions with transaction IDs: (project, first hash of an ID).
    case transactionIndex = 178
    /// Ad spend: (project, link and day).
    case adSpend = 180
    /// Conversion destinations: (destination).
    case conversionDestination = 184
    /// Conversions that wait to be sent: (destination, sequence).
    case conversion = 185
    /// The latest attempts to send conversions: (destination).
    case conversionHistory = 186
    /// The conversions that a history names or can resend: (destination, sequence).
    case conversionRecord = 187
    /// Broadcasts: (broadcast).
    case broadcast = 188
    /// The cursor and counters of a broadcast: (broadcast).
    case broadcastProgress = 189
    /// Pages of the customers who unsubscribed from broadcasts: (project, first customer).
    case unsubscribed = 190
    /// Pages of the hashes of unsubscribed customers who were erased: (project, first hash).
    case erasedOptOuts = 191
    /// The keys of those hashes: (project).
    case optOutKeys = 192
    /// A project's translation service, key and budget: (project).
    case translationSettings = 195
    /// The characters that a project has had translated on its latest day: (project).
    case translationUsage = 196
    /// Translations that are being fetched: (project, claim).
    case translationClaim = 197
    /// The cluster's VAPID key for Web Push: (0).
    case pushKey = 199
    /// Push subscriptions: (device).
    case pushDevice = 200
    /// The waiting notifications and the last result of a device: (device). From level 5, also
    /// the notifications that are held for an agent's visible page: (negated agent).
    case pushQueue = 201
    /// Availability on a phone, and the sessions to be opened there: (agent).
    case phone = 204
    /// Pages of the checksums of evicted sessions: (0, first session).
    case evictedChecksums = 210
    /// Updates that wait for a damaged session: (log index).
    case parkedUpdate = 211
    /// Pages of what broadcasts have added to evicted sessions: (list, first session).
    case evictedResults = 212
    /// Actions on the customers of a filter: (action).
    case customerAction = 217
    /// Pages of a broadcast's recipients and their results: (broadcast, first customer).
    case broadcastRecipients = 219
    /// Business accounts and client groups: (chat).
    case connectedChat = 226
    /// Where the customers of those chats are reached: (project, customer number).
    case chatCustomer = 227
    /// An agent's Telegram account and unused link: (agent).
    case accountLink = 234
    /// The colleagues that managers have listed: (project, Telegram ID).
    case colleague = 235
    /// The customer tags of a connected chat: (chat).
    case chatTags = 236
    /// The settings of company sign-in: (0).
    case ssoSettings = 240
    /// An account's link to a person at the sign-in provider: (agent).
    case ssoIdentity = 241
    /// Why the checks of linked accounts fail: (0).
    case ssoCheckFailure = 242
    /// Pages of evicted sessions by the time of their last change: (project, first time).
    case evictedByChange = 243
    /// An `AuditLine` about a sign-in, a sign-out or failed sign-ins: (log index).
    case signInAudit = 244
    /// The links of ad campaigns: (project).
    case campaignLinks = 245
    /// Why a project's bot cannot receive or send: (project).
    case botProblems = 246
    /// The latest connection test: (project).
    case botTest = 247
    /// An account's own canned reply: (agent, reply).
    case personalReply = 248
    /// The business hours that a project has had: (project, log index from which they applied).
    case hours = 249
    /// When an agent last acted, and whether they are idle: (agent).
    case activity = 250
    /// When a member was present in the last week: (project, agent).
    case shift = 251
    /// The dedicated agent who may see a session that a colleague completed: (session).
    case coveredSession = 252
}
