import Assignment
import Wire

extension RowTable {
    /// The table's key, how it is loaded, its journal policy and whether it holds customer data.
    var definition: TableDefinition {
        switch self {
        case .scalar:
            .loaded(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                try state.loadScalar(row.major, row.value)
            }
        case .project:
            .loaded(.major, journal: .redact(JournalBase.project), customerData: false) {
                state, row throws(WireError) in
                let project = try Project(id: ProjectID(row.major), value: row.value)
                state.roomSlots[project.id] = state.rooms.count
                state.rooms.append(ProjectRoom(project: project))
            }
        case .agent:
            .loaded(.major, journal: .redact(JournalBase.agent), customerData: false) {
                state, row throws(WireError) in
                let account = try Agent(id: AgentID(row.major), value: row.value)
                state.deskSlots[account.id] = state.desks.count
                state.desks.append(AgentDesk(account: account))
            }
        case .signIn:
            .loaded(.majorAndMinor, journal: .redact(JournalBase.signIn), customerData: false) {
                state, row throws(WireError) in
                let signIn = try SignIn(agent: AgentID(row.major), id: row.minor, value: row.value)
                state.signIns[Text(signIn.tokenHash)] = signIn
            }
        case .session:
            .loaded(.major, journal: .redact(JournalBase.session), customerData: true) {
                state, row throws(WireError) in
                state.noteLoaded(try state.sessions.load(SessionID(row.major), row: row.value))
            }
        case .history: .onDisk(.majorAndMinor, customerData: true)
        case .link:
            .loaded(.major, journal: .redact(JournalBase.link), customerData: false) {
                state, row throws(WireError) in
                let link = try Link(id: LinkID(row.major), value: row.value)
                state.linkSlots[link.id] = state.linkList.count
                let holder = state.link(code: link.settings.code)
                if link.lifecycle != .deleted || (holder?.lifecycle ?? .deleted) == .deleted {
                    state.codes[link.settings.code] = link.id
                }
                state.linkList.append(link)
            }
        case .click: .onDisk(.majorAndMinor, customerData: true)
        case .cursor:
            .owned(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                try state.rooms[slot].rotation.loadCursor(at: row.minor, value: row.value)
            }
        case .seenUpdates:
            .owned(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].seen.load(try .init(first: row.minor, value: row.value))
            }
        case .outbox:
            .loaded(.major, journal: .redact(JournalBase.outbox), customerData: true) {
                state, row throws(WireError) in
                state.outgoing.put(try OutboxMessage(id: OutboxID(row.major), value: row.value))
            }
        case .presence:
            .loaded(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let key = Connection.Key(
                    incarnation: UInt64(bitPattern: row.major),
                    number: UInt64(bitPattern: row.minor))
                state.connections[key] = try Connection(key: key, value: row.value)
            }
        case .request, .keyedRequest:
            .init(key: .majorAndMinor, loading: .byReplica, journal: .copy, hasCustomerData: false)
        case .customer:
            .owned(.majorAndMinor, journal: .copy, customerData: true) {
                state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                try state.loadCustomer(slot, TelegramID(row.minor), value: row.value)
            }
        case .load:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let desk = try state.slot(ofOwner: AgentID(row.major))
                state.desks[desk].load = try RecentAssignments(value: row.value)
            }
        case .seenClicks:
            .loaded(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let interval = try SeenIntervals.Interval(first: row.minor, value: row.value)
                state.seenClicks.load(UInt64(bitPattern: row.major), interval)
            }
        case .pool:
            .owned(.major, journal: .redact(JournalBase.pool), customerData: false) {
                state, row throws(WireError) in
                let pool = try Pool(id: PoolID(row.major), value: row.value)
                let slot = try state.slot(ofOwner: pool.project)
                state.poolRooms[pool.id] = slot
                state.rooms[slot].team.pools.append(pool)
            }
        case .replyWatch:
            .owned(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let desk = try state.slot(ofOwner: AgentID(row.major))
                _ = try state.slot(ofOwner: ProjectID(row.minor))
                state.desks[desk].watches.append(
                    ReplyWatch(project: ProjectID(row.minor), clock: try .init(alone: row.value)))
            }
        case .phone:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                try state.loadPhone(row)
            }
        case .goneWatch:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].gone = try GoneWatch(alone: row.value)
            }
        case .timerClock:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].timers.clock = try TimerClock(alone: row.value)
            }
        case .attendance:
            .owned(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].timers.attendances[AgentID(row.minor)] = try Attendance(
                    alone: row.value)
            }
        case .fairShare:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].fairShare = try FairShare(
                    value: row.value, members: state.rooms[slot].project.members.map(\.agent))
            }
        case .activity:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let desk = try state.slot(ofOwner: AgentID(row.major))
                state.desks[desk].activity = try Activity(alone: row.value)
            }
        case .shift:
            .owned(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].shifts[AgentID(row.minor)] = try Shift(alone: row.value)
            }
        case .coveredSession:
            .loaded(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                state.records.covered[SessionID(row.major)] = try Membership(alone: row.value)
            }
        case .lostSessions:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.records.lostSessions[AgentID(row.major)] = try [LostSession](alone: row.value)
            }
        case .openTimes:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                var reader = ByteReader(row.value)
                var times = try OpenTimes(from: &reader)
                if !reader.isAtEnd { times.edition = try ZoneEdition(from: &reader) }
                try reader.expectEnd()
                state.rooms[slot].openTimes = times
            }
        case .businessClock:
            .owned(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                let slot = try state.slot(ofOwner: ProjectID(row.major))
                state.rooms[slot].clock = try BusinessClock(alone: row.value)
            }
        case .note: .onDisk(.majorAndMinor, customerData: true)
        case .deskBook:
            .loaded(.major, journal: .redact(JournalBase.deskBook), customerData: false) {
                state, row throws(WireError) in
                state.records.books[ProjectID(row.major)] = try DeskBook(row: row.value)
            }
        case .tags:
            .loaded(.major, journal: .omit, customerData: true) { state, row throws(WireError) in
                state.records.tags[SessionID(row.major)] = try [Text](alone: row.value)
            }
        case .waits:
            .loaded(.major, journal: .copy, customerData: false) { state, row throws(WireError) in
                state.records.waits[ProjectID(row.major)] = try RecentWaits(alone: row.value)
            }
        case .apiToken:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                let token = try APIToken(id: APITokenID(row.major), value: row.value)
                state.tokens[Text(token.tokenHash)] = token
            }
        case .onlineSpan, .hours: .onDisk(.majorAndMinor, customerData: false)
        case .audit:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                try state.trail.load(row.major, row.value)
            }
        case .signInAudit:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                try state.records.signInTrail.load(row.major, row.value)
            }
        case .commandLists:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                let lists = try CommandLists(alone: row.value)
                state.records.commandLists[ProjectID(row.major)] = lists
            }
        case .webhookPoint:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.frontDoor.points[ProjectID(row.major)] = try WebhookPoint(alone: row.value)
            }
        case .botProblems:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.frontDoor.problems[ProjectID(row.major)] = try [BotProblem](alone: row.value)
            }
        case .nodeURL:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.frontDoor.urls[UInt64(bitPattern: row.major)] = try Text(alone: row.value)
            }
        // A row has the user ID and names only until its own erasure has finished.
        case .erasure:
            .loaded(.major, journal: .redact(JournalBase.erasure), customerData: false) {
                state, row throws(WireError) in
                state.erasures.list.append(try Erasure(id: ErasureID(row.major), value: row.value))
            }
        case .erasureMark:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.erasures.finished = try Int64(alone: row.value)
            }
        case .erasureTold:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.erasures.told[UInt64(bitPattern: row.major)] = try Int64(alone: row.value)
            }
        case .revision: .onDisk(.majorAndMinor, customerData: false)
        case .settingVersion:
            .loaded(.majorAndMinor, journal: .copy, customerData: false) {
                state, row throws(WireError) in
                let setting = try Setting(major: row.major, minor: row.minor)
                state.settingVersions[setting] = try Int64(alone: row.value)
            }
        case .preferences:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.records.preferences[AgentID(row.major)] =
                    try [AccountPreference](alone: row.value)
            }
        case .personalReply:
            .loaded(.majorAndMinor, journal: .omit, customerData: false) {
                state, row throws(WireError) in
                let reply = PersonalReply(
                    id: PersonalReplyID(row.minor), content: try CannedReply(alone: row.value))
                state.records.personalReplies[AgentID(row.major), default: []].append(reply)
            }
        case .tombstone:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.retention.tombstones[SessionID(row.major)] = try Int64(alone: row.value)
            }
        case .mention:
            .loaded(.majorAndMinor, journal: .omit, customerData: false) {
                state, row throws(WireError) in
                let mention = try Mention(index: row.minor, value: row.value)
                state.records.mentions.append(mention, for: AgentID(row.major))
            }
        case .storedFile:
            .loaded(.majorAndMinor, journal: .omit, customerData: false) {
                state, row throws(WireError) in
                let (project, id) = (ProjectID(row.major), StoredFileID(row.minor))
                state.load(try StoredFile(id: id, project: project, value: row.value))
            }
        case .fileChunk: .onDisk(.majorAndMinor, customerData: false)
        case .keptTotals: .onDisk(.majorAndMinor, customerData: false)
        case .retentionLedger:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.retention.ledgers[ProjectID(row.major)] =
                    try RetentionLedger(alone: row.value)
            }
        case .evictedSession, .evictedTags: .onDisk(.major, customerData: true)
        case .evictedByProject:
            .evictionPages(customerData: false) {
                if $0.major < 0 { return .bot(ProjectID(0 &- $0.major)) }
                return $0.major == 0 ? .all : .project(ProjectID($0.major))
            }
        case .evictedByAgent:
            .evictionPages(customerData: false) { row throws(WireError) in
                .agent(AgentID(row.major), ProjectID(try PackedPairs.firstValue(in: row.value)))
            }
        case .evictedByCustomer: .evictionPages(customerData: true) { .latest(ProjectID($0.major)) }
        case .evictedByClick:
            .evictionPages(customerData: false) { .starts(epoch: UInt64(bitPattern: $0.major)) }
        case .evictedChecksums: .evictionPages(customerData: false) { _ in .checksums }
        case .evictedByChange: .evictionPages(customerData: false) { .changes(ProjectID($0.major)) }
        case .parkedUpdate:
            .loaded(.major, journal: .omit, customerData: true) { state, row throws(WireError) in
                state.parked[row.major] = try ParkedUpdate(alone: row.value)
            }
        case .restoration:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.restorations.ofSession[SessionID(row.major)] =
                    try Restoration(alone: row.value)
            }
        case .purgeMark: .onDisk(.major, customerData: false)
        case .twoFactor:
            .loaded(.major, journal: .redact(JournalBase.twoFactor), customerData: false) {
                state, row throws(WireError) in
                state.twoFactors.ofAccount[AgentID(row.major)] = try TwoFactor(alone: row.value)
            }
        case .accountLink:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.records.staff.set(try AccountLink(alone: row.value), of: AgentID(row.major))
            }
        case .colleague:
            .loaded(.majorAndMinor, journal: .omit, customerData: true) {
                state, row throws(WireError) in
                let chat = Chat(project: ProjectID(row.major), user: TelegramID(row.minor))
                state.records.staff.set(try StaffAccount(alone: row.value), as: chat)
            }
        case .keyRotation:
            .loaded(.major, journal: .omit, customerData: false) { state, row throws(WireError) in
                state.records.keyRotation = try KeyRotation(alone: row.value)
            }
        case .connectedChat:
            .loaded(.major, journal: .redact(JournalBase.connectedChat), customerData: true) {
                state, row throws(WireError) in
                state.chats.put(try ConnectedChat(id: ConnectedChatID(row.major), value: row.value))
            }
        case .chatCustomer:
            .loaded(.majorAndMinor, journal: .redact(JournalBase.chatCustomer), customerData: true)
            {
                state, row throws(WireError) in
                let customer = Chat(project: ProjectID(row.major), user: TelegramID(row.minor))
                state.load(try ChatAddress(alone: row.value), of: customer)
            }
        default: Features.definition(of: self)  // Traps unless exactly one feature has the table.
        }
    }
}
