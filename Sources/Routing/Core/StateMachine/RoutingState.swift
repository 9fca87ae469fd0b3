import Wire

/// The routing state machine: commands in log order go in, rows and events come out.
///
/// Equal commands at equal indexes and times give equal states, rows and outcomes on every node.
/// What is stored here is either in the rows or follows from them, so that a state rebuilt from
/// rows equals the one that wrote them.
public struct RoutingState: Sendable {
    /// Bounds of the work that one entry may bring, besides its own.
    enum Limits {
        /// Sessions given by the drain; the rest follows in the next entry.
        static let drainPerEntry = 64
        /// Sessions taken from agents who left, and likewise reassignment timers that run out.
        static let requeuesPerEntry = 64
        /// Leases, sign-ins and exclusions that end.
        static let expiriesPerEntry = 256
        /// Changes that are tried for the question why a session waits.
        static let ideasPerQuestion = 64
        /// Of these, moments, and values of each figure of the project's.
        static let ideasOfAKind = 8
    }

    // Projects, agents and links by order of creation; a slot is an index into these.
    var rooms: [ProjectRoom] = []
    var roomSlots: [ProjectID: Int] = [:]
    var desks: [AgentDesk] = []
    var deskSlots: [AgentID: Int] = [:]
    var logins: [Text: AgentID] = [:]
    var poolRooms: [PoolID: Int] = [:]
    var linkList: [Link] = []
    var linkSlots: [LinkID: Int] = [:]
    var codes = LinkCodes()

    var sessions = SessionTable()
    var restorations = Restorations()
    /// By the log index that parked each.
    var parked: [Int64: ParkedUpdate] = [:]
    /// Only for projects that have such sessions.
    var botSessions: [ProjectID: BotSessions] = [:]
    /// The latest session of each customer, unless it is evicted.
    var latest = ShardedDictionary<Chat, SessionID>()
    /// The session in which each click's token came back first, of those in memory.
    var started = ShardedDictionary<ClickKey, SessionID>(shards: 256)
    var seenClicks = SeenClicks()
    var signIns: [Text: SignIn] = [:]
    @Boxed var twoFactors = TwoFactors()
    /// By hash.
    var tokens: [Text: APIToken] = [:]
    var connections: [Connection.Key: Connection] = [:]
    /// Only for agents who are or lately were available on their phones.
    var phones: [AgentID: Phone] = [:]
    /// The number of unopened sessions in `phones`. While it is 0, nothing looks for one.
    var unopenedCount = 0
    var outgoing = Outbox()
    var undelivered = UndeliveredSessions()
    var records = DeskRecords()
    @Boxed var frontDoor = FrontDoor()
    @Boxed var chats = ConnectedChats()
    var trail = AuditTrail()
    var features = Features()
    /// Of settings that were changed since they were made.
    var settingVersions: [Setting: Int64] = [:]
    var erasures = Erasures()
    var retention = Retention()

    /// What changes by itself: leases, sign-ins and exclusions end.
    var expiries = Deadlines<Expiry>()
    /// Moments at which a decision may turn out otherwise; firing one too many does no harm.
    var triggers = Deadlines<Trigger>()
    /// When the next reassignment timer of each agent runs out.
    var timerDeadlines = Deadlines<Membership>()
    /// What everything here is a function of; see `FeatureLevel`.
    public internal(set) var level = FeatureLevel.first
    /// The argument of the last `beginEpoch`.
    public internal(set) var epoch: UInt64 = 0
    /// The latest changes of leader, oldest first.
    public internal(set) var leaderChanges: [LeaderChange] = []
    /// Whether the drain stopped at its bound.
    var isDrainPending = false
    /// Sessions that wait and whose customers are to be told so once nothing is given any more.
    var untold = OrderedSet<SessionID>()
    /// Agents whose sessions in a project go back to the queue, ascending.
    var leaving: [Leaving] = []
    /// Archived and deleted objects whose cleanup continues in the next entry, ascending.
    var cleanups: [Archivable] = []
    /// Projects to be looked at by the drain, ascending, by slot.
    var toDrain: [Int] = []

    /// The entry being applied.
    var now = Moment()
    /// The index of the last entry that reached `apply`. A repeated request does not.
    package var lastAppliedIndex: Int64 { now.index }
    /// What the entry has changed so far; empty between entries.
    var draft = Draft()
    /// While loading: rows whose owners may not have been loaded yet.
    var unplaced: [(row: LoadedRow, load: TableDefinition.Load)] = []
    /// While loading: sessions in the order of their rows.
    var unplacedSessions: [UnplacedSession] = []

    /// Nothing applied yet.
    public init() {}

    /// Applies one committed command: fires what is due, drains, does the command, drains again.
    ///
    /// Indexes ascend, and log time goes back only with `resetTime`.
    public mutating func apply(
        _ command: Command, at index: Int64, time: LogTime, into applied: inout Applied
    ) -> Outcome {
        now = Moment(index: index, time: time)
        swap(&draft.applied, &applied)
        // A new leader expires nothing before one full lease in office.
        if case .beginEpoch(let epoch) = command, epoch > self.epoch { extendLeases() }
        var (budget, timerBudget) = (Limits.drainPerEntry, Limits.requeuesPerEntry)
        if case .resetTime = command, level.has(.timeResetBeforeTimers) {
            // Nothing may run before the state's times are reset. A node that has just loaded its
            // rows has additional triggers, which are harmless only while time moves forward.
        } else {
            fireDue()
            settle(&budget)
            if !draft.overdue.isEmpty { moveOverdue() }
            if !draft.woken.isEmpty { rerouteWoken() }
            if !draft.unopened.isEmpty {
                rerouteUnopened()
                settle(&budget)
            }
            if hasTimerWork { runTimers(&timerBudget, drainBudget: &budget) }
        }
        willPerformCommand()
        if !draft.withoutBot.isEmpty { handOverFromDisabledBots() }
        let isReady = sessions.evicted.isEmpty || evictedSessions(neededBy: command).isEmpty
        let opened = unopenedCount == 0 ? nil : unopenedSession(of: command)
        let outcome = isReady ? performAudited(command) : .refused(.evicted)
        if let opened, outcome.isDone { noteOpened(opened.session, by: opened.by) }
        if outcome.isDone, level.has(.idleAgents), let agent = command.workingAgent {
            noteActivity(of: agent)
        }
        if !cleanups.isEmpty { cleanUp() }
        if !draft.replyChanges.isEmpty { followReplies() }
        if !draft.replayedAnswers.isEmpty { replayAnswers() }
        didPerformCommand()
        settle(&budget)
        if hasTimerWork { runTimers(&timerBudget, drainBudget: &budget) }
        if !cleanups.isEmpty { forgetFinishedCleanups() }
        // Messages are numbered within their entry, by its command; `advance` has none of its own.
        if case .advance = command, isTellingDue { tellUntold() }
        queueDueMessages(after: command)
        for slot in draft.candidates { runGone(slot) }
        willWriteRows()
        writeRows()
        swap(&draft.applied, &applied)
        return outcome
    }

    /// When `advance` should be proposed next; nil: nothing is due ever.
    public var nextDeadline: LogTime? {
        if isDrainPending || !leaving.isEmpty || isTellingDue { return now.time }
        if !cleanups.isEmpty { return now.time }
        func earlier(_ a: LogTime?, _ b: LogTime?) -> LogTime? { a.map { min($0, b ?? $0) } ?? b }
        let next = earlier(earlier(expiries.first, triggers.first), timerDeadlines.first)
        return earlier(next, nextFeatureDeadline)
    }

    private var hasTimerWork: Bool {
        !draft.staffing.isEmpty || timerDeadlines.first.map { $0 <= now.time } ?? false
    }

    /// Whether customers wait who came behind others, and nothing is left to be given. They are
    /// told so by an `advance`, and by no other command.
    public var isTellingDue: Bool { !untold.isEmpty && !isBacklogged }

    /// Whether sessions that could be given wait for the next entry: whoever comes now must queue
    /// behind them.
    @inline(__always) var isBacklogged: Bool {
        if isDrainPending || !leaving.isEmpty { return true }
        guard let expiry = expiries.first else { return false }
        return expiry <= now.time
    }

    /// Does a command; `performAudited` calls it and nobody else.
    mutating func perform(_ command: Command) -> Outcome {
        guard command.isTaken(at: level) else { return .refused(.needsLevel(command.level)) }
        return switch command {
        case .family(let command): command.base.apply(to: &self)
        case .advance: .done(id: 0)
        case .bootstrap(let login, let name, let hash): bootstrap(login, name, hash)
        case .createAgent(let by, let login, let name, let hash, let isAdmin, let key):
            createAgent(by: by, login, name, hash, isAdmin: isAdmin, loginKey: key)
        case .updateAgent(let id, let by, let change): updateAgent(id, by: by, change)
        case .signIn(let id, let hash, let idle, let absolute, let details):
            signIn(id, Text(hash), idle: idle, absolute: absolute, details: details)
        case .signOut(let id, let hash): signOut(id, Text(hash), by: id)
        case .moveSignIn(let old, let new): moveSignIn(from: Text(old), to: Text(new))
        case .createProject(let by, let settings): createProject(by: by, settings)
        case .updateProject(let id, let by, let new): updateProject(id, by: by, new)
        case .setMembers(let id, let by, let members, let successor):
            setMembers(id, by: by, members, handOver: successor)
        case .createPool(let by, let id, let settings): createPool(by: by, id, settings)
        case .updatePool(let id, let by, let settings): updatePool(id, by: by, settings)
        case .removePool(let id, let by): removePool(id, by: by)
        case .createLink(let by, let settings): createLink(by: by, settings)
        case .updateLink(let id, let by, let settings): updateLink(id, by: by, settings)
        case .update(let update): refusal(ofPlain: update).map(Outcome.refused) ?? receive(update)
        case .clicks(let clicks): receive(clicks)
        case .renewLeases(let node, let incarnation, let leases):
            renew(leases, node: node, incarnation: incarnation)
        case .closeConnections(_, let incarnation, let numbers):
            close(numbers, incarnation: incarnation)
        case .setAway(let id, let isAway): setAway(id, isAway)
        case .send(let message): send(message)
        case .reply(let id, let by, let text): send(OutgoingMessage(id, by: by, text: text))
        case .claim(let id, let by, let version): claim(id, by: by, version)
        case .transfer(let id, let by, let to, let version, let remark, let confirmed):
            transfer(
                id, by: by, to: to, version, remark: remark, isConfirmed: confirmed)
        case .giveBack(let id, let by, let version): giveBack(id, by: by, version)
        case .complete(let id, let by, let version): complete(id, by: by, version)
        case .reopen(let id, let by, let version): reopen(id, by: by, version)
        case .takeOver(let id, let by, let version): takeOver(id, by: by, version)
        case .bar(let user, let id, let by, let isBarred, let version):
            bar(user, of: id, by: by, isBarred, version)
        case .resolveHours(let id, let hours, let times): resolveHours(id, hours, times)
        case .beginEpoch(let epoch): beginEpoch(epoch)
        case .startSending(let ids, let epoch): startSending(ids, epoch: epoch)
        case .finishSending(let id, let epoch, let result):
            finishSending(id, epoch: epoch, result)
        case .resend(let id, let by): resend(id, by: by)
        case .raiseLevel(let target): raise(to: target)
        case .resetTime: resetTime()
        case .forceOffline(let id, let by): forceOffline(id, by: by)
        case .createToken(let by, let name, let agent, let hash, let scopes, let ends):
            createToken(by: by, name, for: agent, Text(hash), scopes, ends: ends)
        case .revokeToken(let id, let by): revokeToken(id, by: by)
        case .addNote(let id, let by, let text): addNote(id, by: by, text)
        case .addRemark(let id, let by, let text): addRemark(id, by: by, text)
        case .setTags(let id, let by, let add, let remove):
            setTags(id, by: by, add: add, remove: remove)
        case .setDeskBook(let id, let by, let book): setDeskBook(id, by: by, book)
        case .revise(let id, let by, let target, let revision, let verdict):
            revise(id, by: by, target, revision, verdict)
        case .reviseQueued(let id, let by, let revision, let verdict):
            reviseQueued(id, by: by, revision, verdict)
        case .forgetFiles(let holder, let incarnation):
            forgetFiles(of: holder, but: incarnation)
        case .makeLink(let by, let settings, let terms): createLink(by: by, settings, terms)
        case .editLink(let id, let by, let version, let settings, let terms):
            updateLink(id, by: by, version: version, settings, terms)
        case .tellURL(let node, let url): tellURL(node, url)
        case .reportIntake(let id, let report): reportIntake(id, report)
        case .pointWebhook(let id, let point): pointWebhook(id, point)
        case .through(_, let command): perform(throughToken: command)
        case .ifUnchanged(let since, let command): perform(command, ifUnchangedSince: since)
        }
    }
}

extension RoutingState: Equatable {
    /// Equal in everything that decides what the next command does. Triggers, the projects still
    /// to be looked at and the entry at hand may differ between a state and its rebuilt twin.
    public static func == (a: RoutingState, b: RoutingState) -> Bool {
        a.rooms == b.rooms && a.desks == b.desks && a.linkList == b.linkList
            && a.poolRooms == b.poolRooms && a.roomSlots == b.roomSlots
            && a.deskSlots == b.deskSlots
            && a.linkSlots == b.linkSlots && a.logins == b.logins && a.codes == b.codes
            && a.cleanups == b.cleanups && a.restorations == b.restorations
            && a.parked == b.parked && a.chats == b.chats
            && a.sessions == b.sessions && a.latest == b.latest && a.started == b.started
            && a.seenClicks == b.seenClicks && a.signIns == b.signIns
            && a.tokens == b.tokens && a.twoFactors == b.twoFactors
            && a.connections == b.connections && a.outgoing == b.outgoing
            && a.records == b.records && a.frontDoor == b.frontDoor && a.trail == b.trail
            && a.features == b.features && a.settingVersions == b.settingVersions
            && a.erasures == b.erasures && a.retention == b.retention
            && a.expiries == b.expiries && a.botSessions == b.botSessions
            && a.timerDeadlines == b.timerDeadlines
            && a.phones == b.phones && a.undelivered == b.undelivered
            && a.epoch == b.epoch && a.leaderChanges == b.leaderChanges && a.level == b.level
            && a.isDrainPending == b.isDrainPending && a.leaving == b.leaving
    }
}

/// An agent who left, with sessions in a project still to be put back.
struct Leaving: Hashable, Comparable, Sendable {
    /// How they left.
    enum Way: UInt8, Sendable {
        /// They may not answer any more: all their sessions go.
        case left = 0
        /// They are gone: what is unanswered goes.
        case gone = 1
    }
    var agent: AgentID
    var project: ProjectID
    var way = Way.left
    /// Who gets the sessions, where they can; nil: the queue.
    var to: AgentID?
    /// Of who is gone: the last session that was looked at.
    var after = SessionID(.min)
    static func < (a: Leaving, b: Leaving) -> Bool {
        a.agent != b.agent ? a.agent < b.agent : a.project < b.project
    }
}

/// Something stored that ends by itself.
enum Expiry: Hashable, Comparable, Sendable {
    case connection(Connection.Key)
    case signIn(AgentID, Int64)
    case exclusion(SessionID)
    case restriction(PoolID)
    case storedFile(ProjectID, StoredFileID)
    case firstReply(ReplyWatch.Key)
    case gone(ProjectID)
    case rest(ProjectID)
    case replyTarget(ProjectID)
    case snooze(SessionID)
    case phone(AgentID)
    case bot(ProjectID)
    case feature(FeatureTimer)
    case provisionalCustomer(Chat)
    case chatRequest(ProjectID)
    case backlog(ProjectID)
    case aging(ProjectID)
}

/// A moment at which a decision may turn out otherwise although nothing stored changes.
enum Trigger: Hashable, Comparable, Sendable {
    /// A hidden page's grace ends.
    case grace(AgentID)
    /// The sliding window has room again.
    case window(AgentID)
    /// The head of a queue has waited long enough to go to somebody who is offline.
    case patience(ProjectID)
    /// A project opens or closes.
    case opening(ProjectID)
}
