import Wire

@testable import Routing
@testable import RoutingModel

/// One of every command, with every optional field once present and once absent.
enum Samples {
    static var settings: ProjectSettings {
        var settings = ProjectSettings(
            name: "Help", botUsername: "help_bot", sealedToken: [1, 2], sealedSecret: [3])
        settings.mode = .onlineFirst
        settings.balance = .random
        settings.assignOffline = .after(milliseconds: 300)
        settings.scope = .specifiedAgents
        settings.seats = 3
        settings.claim = .head
        settings.claimOnly = true
        settings.openLimit = 4
        settings.newPerMinute = 5
        settings.hiddenGraceMilliseconds = nil
        return settings
    }

    static var timed: ProjectSettings {
        var settings = settings
        settings.timers.firstReplyMilliseconds = 60_000
        settings.timers.goneMilliseconds = nil
        return settings
    }

    static let hours = Hours(
        zone: "Asia/Tokyo", week: [.init(day: 1, from: 540, to: 1020)], outside: .hold)

    static var timetabled: ProjectSettings {
        var settings = ProjectSettings(name: "Plain", botUsername: "b")
        settings.hours = hours
        settings.messagesPerMinute = 30
        return settings
    }

    static var departure: AgentChange {
        var change = AgentChange()
        change.isActive = false
        change.handOver = AgentID(3)
        return change
    }

    static var change: AgentChange {
        var change = AgentChange()
        change.name = "Ana"
        change.isActive = false
        change.openLimit = 300
        return change
    }

    static var ownPassword: AgentChange {
        var change = AgentChange()
        change.passwordHash = "s"
        change.staying = [9, 8, 7]
        return change
    }

    static func message(_ start: Start?) -> InboundMessage {
        InboundMessage(
            user: TelegramID(5_000_000_000), name: "Zoë", username: "zoe", language: "pt-BR",
            messageID: 77, kind: "photo", text: "hi", fileID: "F1", start: start)
    }

    static func update(_ content: InboundUpdate.Content) -> Command {
        .update(InboundUpdate(project: ProjectID(8), updateID: 1_000_000, content: content))
    }

    static let time = LogTime(milliseconds: 1_800_000_000_000)
    static let key = ClickKey(epoch: 0xfeed_face_0000_0001, sequence: 300)
    static let link = LinkSettings(
        code: "ad_1", name: "Ad", project: ProjectID(8), isEnabled: false, expires: time,
        opensApp: true)

    static var leading: LinkSettings {
        var settings = link
        settings.pool = PoolID(31)
        settings.language = "pt-br"
        return settings
    }

    static let pool = PoolSettings(
        name: "Billing", only: MemberRule(agents: [AgentID(2)], tags: ["billing", "lang:de"]),
        untilMilliseconds: 60_000)

    static var preferring: LinkSettings {
        var settings = link
        settings.opensApp = false
        settings.prefer = pool.only
        return settings
    }

    static var commands: [Command] {
        connectedChats + office + accounts + configuration + traffic + desk + levels + pools
            + paperwork + links
            + frontDoor + moderation + throughTokens + hooks + conditional + privacy + formatted
            + files + unreachable + whole + seen + [
                createAgentWithKey, signInFromNetwork, .resetTime,
            ] + newer + noteChanges + datedOutcomes + integrations + leads + [botProblems]
            + botTests + personalReplies + [touchedLease] + brokenWebhook
    }

    private static var brokenWebhook: [Command] {
        var point = WebhookPoint(url: "u", node: nil, gone: nil, by: AgentID(2), isConfirmed: true)
        point.ipAddress = "a"
        let fallback = WebhookFallback(
            .polling(until: LogTime(milliseconds: 2)), since: LogTime(milliseconds: 1),
            failures: 3, reason: "r", hasCertificate: true)
        return [
            .pointWebhook(ProjectID(8), point), .reportIntake(ProjectID(8), .fallback(fallback)),
            .reportIntake(ProjectID(8), .fallback(nil)),
        ]
    }

    private static var touchedLease: Command {
        var lease = Lease(connection: 7, agent: AgentID(2), isVisible: true)
        lease.touchedMillisecondsAgo = 5
        return .renewLeases(node: 1, incarnation: 11, [lease])
    }

    private static var personalReplies: [Command] {
        let (ana, id) = (AgentID(2), PersonalReplyID(9))
        return [
            .preferences(.saveReply(ana, replacing: id, CannedReply(name: "n", text: "t"))),
            .preferences(.deleteReply(ana, id)),
        ]
    }

    private static var botProblems: Command {
        let problem = BotProblem(
            .rateLimit, since: LogTime(milliseconds: 1), until: LogTime(milliseconds: 2))
        return .sending(.reportProblems(ProjectID(8), [problem]))
    }

    private static var personErasure: [Command] {
        let item = HistoryItem(
            index: 41, at: LogTime(milliseconds: 1_800_000_000_000),
            what: .remarked(by: AgentID(2), text: ""))
        return [
            .erasure(.eraseChat(TelegramID(5), of: ProjectID(8), within: ErasureID(90))),
            .erasure(.redactSession(ErasureID(90), SessionID(40), [RedactedItem(item, at: 2)])),
            .erasure(.redactUpdates(ErasureID(90), names: ["n"], usernames: ["u"])),
        ]
    }

    private static var eviction: [Command] {
        let rows = [EvictedSession(SessionID(9), row: [1, 2], tags: [3])]
        let chat = Chat(project: ProjectID(8), user: TelegramID(7))
        return [
            .eviction(.evict([SessionID(9)])), .eviction(.restore(rows, readAt: 20)),
            .eviction(.replayRestore(rows)), .eviction(.rebuild(rows[0])),
            .parking(.park(ParkedUpdate(chat, updateID: 3, body: [1, 2]))), .parking(.remove(20)),
        ]
    }

    private static var newer: [Command] {
        let parts: [[Command]] = [
            albumsAndStoredFiles, eviction,
            [rotation, .requests(.cancel(by: AgentID(2)))], intake, [preferences, lifecycle],
            retention, security, botCalls, handovers, menus, profiles, outcomes, programUpdates,
            phones, snoozesAndMentions,
            segments, conversions, broadcasts, push, translation,
            [.moderation(.set(ProjectID(8), by: nil, [], .init(action: .block, approved: ["a"])))],
            clickIDs,
            sends,
            zonesAndBots,
            [.undelivered(.dismiss(OutboxID(160), by: AgentID(2)))],
            seenConditions, adSpend,
            [.profile(.purge([SessionID(40)])), menuAnswer, versionedReading, menuWithChoices],
            customerImport, customerActions, staffAccounts,
            formattedTexts, authoredUpdates,
            companySignIn,
            [.conversions(.resend(ConversionDestinationID(9), sequence: 3, by: AgentID(2)))],
            [
                .sending(.postpone([OutboxID(160)], until: LogTime(milliseconds: 4))),
                .sending(.removed(from: ConnectedChatID(9))),
                .sending(.dropFormatting(OutboxID(160))),
                .chat(.noteDeletion(ConnectedChatID(9), messageIDs: [3, 4])),
            ],
            personErasure,
        ]
        return parts.flatMap { $0 }
    }

    private static var botTests: [Command] {
        let project = ProjectID(8)
        let failed = BotTest.StepResult(milliseconds: 3, failure: .init(.refused, "n"))
        return [
            .botTest(.begin(project, by: AgentID(2), linkHash: "l", .init(milliseconds: 3))),
            .botTest(.open(project, linkHash: "l", buttonHash: "b", updateID: 1)),
            .botTest(.report(project, test: 9, .picture, failed)),
            .botTest(.press(project, buttonHash: "b", updateID: 2)),
        ]
    }

    private static var staffAccounts: [Command] {
        let (ana, project) = (AgentID(2), ProjectID(8))
        let account = TelegramAccount(TelegramID(7), name: "n", username: "u")
        return [
            .staff(.issueLink(ana, secretHash: "s")),
            .staff(.redeemLink(ana, secretHash: "s", account, in: project, updateID: 1)),
            .staff(.unlink(ana, by: AgentID(3))),
            .staff(.listColleague(account, as: ana, in: project, by: AgentID(3))),
            .staff(.removeColleague(account.user, of: project, by: ana)),
            .profile(.tagChat(ConnectedChatID(5), by: ana, [1])),
        ]
    }

    private static var formattedTexts: [Command] {
        let text = Localized("t").with(entities: [[TextEntity(.bold, 0, 1)]])
        var book = DeskBook()
        book[.welcome] = text
        let content = BroadcastContent(name: "a", segment: SegmentID(3), text: text)
        return [
            .setDeskBook(ProjectID(8), by: nil, book),
            .broadcast(.save(nil, in: ProjectID(8), by: nil, content)),
        ]
    }

    private static var clickIDs: [Command] {
        var click = Click(
            key: ClickKey(epoch: 1, sequence: 2), link: LinkID(3), at: LogTime(milliseconds: 4),
            node: 5, flag: .bot)
        click.tracking = ClickTracking()
        click.tracking?[.gclid] = "g"
        let start = CodeStart(link: LinkID(3), value: "v", clickID: "c", query: "q", fingerprint: 6)
        let message = InboundMessage(
            user: TelegramID(7), name: "", language: "", messageID: 1, kind: "", text: "",
            start: .code(start))
        return [
            .conversions(
                .recordExport(ConversionDestinationID(9), by: AgentID(2), from: "a", to: "b")),
            .clicks([click]), .erasure(.forgetClicks([click])),
            .update(InboundUpdate(project: ProjectID(8), updateID: 1, content: .message(message))),
        ]
    }

    private static var segments: [Command] {
        var filter = CustomerFilter()
        (filter.tags, filter.fields) = ([.init("t")], [.init("k", .atLeast, "5")])
        (filter.language, filter.link, filter.activeWithinDays) = ("de", LinkID(3), 7)
        filter.outcomes = ["o"]
        let (id, project) = (SegmentID(9), ProjectID(8))
        return [
            .segments(.save(id, in: project, by: AgentID(2), name: "a", filter)),
            .segments(.remove(id, of: project, by: nil)),
            .segments(.recordExport(of: project, by: AgentID(2), customers: 3, segment: "a")),
        ]
    }

    private static var broadcasts: [Command] {
        var content = BroadcastContent(name: "a", segment: SegmentID(3), text: "t")
        (content.isDocument, content.buttons) = (true, [.init("b")])
        var filtered = BroadcastContent(name: "a", segment: BroadcastContent.noSegment, text: "t")
        filtered.filter = CustomerFilter()
        filtered.filter?.language = "de"
        let (id, user) = (BroadcastID(9), TelegramID(7))
        let commands: [BroadcastCommand] = [
            .save(nil, in: ProjectID(8), by: nil, content), .remove(id, by: nil),
            .start(id, by: nil), .pause(id, by: nil), .resume(id, by: nil), .cancel(id, by: nil),
            .trial(id, by: nil, to: user), .begin(id, recipients: 3),
            .queue(id, from: TelegramID(1), [user]), .finish(id), .halt(id, .projectArchived),
            .queueWithExcerpts(
                id, from: TelegramID(1), [user],
                [EvictedSession(SessionID(5), row: [1, 2], tags: nil)], readAt: 20),
            .save(nil, in: ProjectID(8), by: nil, filtered), .giveUp(id, [OutboxID(160)]),
        ]
        return commands.map(Command.broadcast)
    }

    private static var botCalls: [Command] {
        var message = BotMessage(.sent, messageID: 5, kind: "text", text: "hi")
        message.buttons = [[BotMessage.Button(text: "A", data: "a")]]
        let usage = BotUsage(project: ProjectID(8), node: 2, calls: 30, isWaiting: true)
        return [
            .botCall(.record(Chat(project: ProjectID(8), user: TelegramID(7)), message)),
            .botCall(.report(usage)),
            .commandLists(.record(ProjectID(8), CommandLists(languages: ["", "zh"], digest: "d"))),
        ]
    }

    private static var zonesAndBots: [Command] {
        var settings = ProjectSettings(name: "p", botUsername: "b")
        settings.botID = 7
        let times = OpenTimes(
            spans: [], end: LogTime(milliseconds: 1),
            edition: ZoneEdition(release: "a", modified: 2))
        return [
            .resolveHours(ProjectID(8), Hours(zone: "Z", week: []), times),
            .createProject(by: nil, settings),
        ]
    }

    private static var retention: [Command] {
        var totals = KeptTotals(quarter: 0)
        totals.add(
            [
                Fact(.resolution, at: LogTime(milliseconds: 2), agent: AgentID(3), milliseconds: 4)
            ], of: .bot)
        totals.add(.humanClicks, on: LinkID(5), clickedAt: LogTime(milliseconds: 1))
        let items = [HistoryItem.What.noted(by: AgentID(2))].map {
            HistoryItem(index: 41, at: time, what: $0, decision: nil)
        }
        return [
            .retention(
                .expireSessions([SessionID(40), SessionID(41)], at: LogTime(milliseconds: 5))),
            .retention(.purgeHistories([HistoryPurge(SessionID(40), from: 3, items: items)])),
            .totals(
                .foldSessions(
                    SessionExpiry(
                        sessions: [SessionID(40)], time: LogTime(milliseconds: 5), items: 3),
                    TotalsUpdate(ProjectID(8), revision: 7, rows: [.init(0, totals)]))),
            .totals(
                .foldClicks([], TotalsUpdate(ProjectID(8), revision: 0, rows: [.init(1, nil)]))),
            .totals(.dropTotals(ProjectID(8), [1], isLast: true)),
        ]
    }

    private static let createAgentWithKey = Command.createAgent(
        by: nil, login: "k", name: "", passwordHash: "", isAdmin: false, loginKey: 5)

    private static let preferences = Command.preferences(
        .setPreferences(
            AgentID(2), [AccountPreference(name: "a", value: "b")]))

    private static let rotation = Command.keys(
        .rotateKey(
            KeyRotation(
                number: 1, fingerprint: [7],
                retired: [.init(fingerprint: [6], sealed: [5], at: LogTime(milliseconds: 2))]),
            [Resealing(.hook, id: 3, old: [1], new: [2])]))

    private static let lifecycle = Command.lifecycle(
        .setLifecycle(.project(ProjectID(8)), by: nil, .archived))

    private static let intake: [Command] = [
        .reportIntake(ProjectID(8), .outOfSync), .reportIntake(ProjectID(8), .synced(9)),
        .reportIntake(ProjectID(8), .syncFailed(9, IntakeFailure(.rejected, "no"))),
        .reportIntake(ProjectID(8), .polled(nil)),
    ]

    private static let signInFromNetwork = Command.signIn(
        AgentID(2), tokenHash: [9, 8, 7], idleMilliseconds: 1000, absoluteMilliseconds: 2000,
        details: SignInDetails(
            network: 5, client: SignInClient(userAgent: "a", address: "b"), hasSecondFactor: true))

    private static let companySignIn: [Command] = {
        let (ana, grant) = (AgentID(2), SSOGrant(.reply, in: ProjectID(8)))
        var settings = SSOSettings()
        (settings.provider, settings.name, settings.allowsPasswords) = (.sample, "n", false)
        (settings.emergencyAdmins, settings.claim) = ([ana], "g")
        settings.rules = [SSORule(value: "v", grant: grant)]
        let accounts: [SSOSignIn.Account] = [
            .linked(ana), .own(ana, tokenHash: "h"), .invited(ana, version: 3, passwordHash: "p"),
            .new(login: "l", name: "n", passwordHash: "p", loginKey: 5),
        ]
        var requests = accounts.map {
            SSOSignIn(
                SSOPerson(issuer: "i", subject: "s"), clientID: "c", to: $0, attempt: 6,
                tokenHash: "t", idleMilliseconds: 1, absoluteMilliseconds: 2)
        }
        (requests[0].label, requests[0].sealedToken, requests[0].grants) = ("l", [7], [grant])
        requests[0].client = SignInClient(userAgent: "u", address: "a")
        let commands: [SSOCommand] = [
            .configure(settings, by: ana), .unlink(ana, by: ana),
            .renew(ana, generation: 3, sealedToken: [7]), .suspend(ana, generation: 3),
            .reportChecks(failure: "f"), .applyRules(ana, generation: 3, [grant]),
        ]
        return (commands + requests.map(SSOCommand.signIn)).map { .sso($0) }
    }()

    private static let security: [Command] = {
        let ana = AgentID(2)
        let factor = TwoFactor(sealedSecret: [9], recoveryHashes: ["a"], step: 3)
        let commands: [SecurityCommand] = [
            .enableTwoFactor(ana, factor, tokenHash: "b", replaces: true),
            .removeTwoFactor(ana, by: nil), .replaceRecoveryCodes(ana, ["a"]),
            .tryCode(ana, step: 3), .useRecoveryCode(ana, "a"), .requireTwoFactor(true, by: ana),
            .endSignIn(ana, tokenHash: "b"), .endOtherSignIns(ana, tokenHash: "b"),
            .revokeSignIn(ana, tokenHash: "b", by: AgentID(1)),
            .recordFailures(node: 1, count: 5, logins: "l", addresses: "a"),
            .recordMember(4, index: 9, before: "learner", after: "voter"),
            .useSignIns(tokenHashes: ["b"]),
        ]
        return commands.map { .security($0) }
    }()

    private static var unreachable: [Command] {
        [.chatNotFound, .notAllowed].map { why in
            .finishSending(OutboxID(160), epoch: 9, .failed(reason: "400", unreachable: why))
        }
    }

    private static var seen: [Command] {
        var hidden = Lease(connection: 5, agent: AgentID(3), isVisible: false, shownIndex: 500)
        hidden.hiddenMilliseconds = 300
        return [
            .bar(TelegramID(5), of: ProjectID(8), by: AgentID(2), true, version: 3),
            .renewLeases(
                node: 2, incarnation: 3,
                [
                    Lease(
                        connection: 4, agent: AgentID(2), isVisible: true, mayNotify: true,
                        shownIndex: 500), hidden,
                ]),
        ]
    }

    private static var office: [Command] {
        [
            .advance, .beginEpoch(9), .startSending([OutboxID(160), OutboxID(161)], epoch: 9),
            .finishSending(OutboxID(160), epoch: 9, .sent(messageID: 12)),
            .finishSending(
                OutboxID(160), epoch: 9, .failed(reason: "403", unreachable: .blockedBot)),
            .finishSending(OutboxID(160), epoch: 9, .retry(notBefore: time, reason: "429")),
            .finishSending(OutboxID(160), epoch: 9, .uncertain(reason: "lost")),
            .resend(OutboxID(160), by: AgentID(2)),
        ]
    }

    private static var accounts: [Command] {
        [
            .bootstrap(login: "admin", name: "Admin", passwordHash: "scrypt$1"),
            .createAgent(
                by: AgentID(1), login: "ana", name: "Ana", passwordHash: "s", isAdmin: false),
            .createAgent(by: nil, login: "wei", name: "", passwordHash: "", isAdmin: true),
            .updateAgent(AgentID(2), by: nil, change),
            .signIn(
                AgentID(2), tokenHash: [9, 8, 7], idleMilliseconds: 1000,
                absoluteMilliseconds: 2000),
            .signOut(AgentID(2), tokenHash: [9, 8, 7]),
            .updateAgent(AgentID(2), by: AgentID(2), ownPassword),
        ]
    }

    private static var configuration: [Command] {
        [
            .createProject(by: AgentID(1), settings),
            .updateProject(
                ProjectID(8), by: nil, ProjectSettings(name: "Plain", botUsername: "b")),
            .setMembers(
                ProjectID(8), by: AgentID(1),
                [Member(agent: AgentID(2), permissions: .all, isInScope: false)]),
            .createLink(by: AgentID(1), link), .updateLink(LinkID(30), by: nil, link),
        ]
    }

    private static var pools: [Command] {
        [
            .setMembers(
                ProjectID(8), by: nil,
                [
                    Member(agent: AgentID(2), permissions: .reply, tags: ["lang:de", "vip"]),
                    Member(agent: AgentID(3), permissions: .all),
                ]),
            .createProject(by: nil, timed),
            .updateProject(ProjectID(8), by: nil, timetabled),
            .setMembers(
                ProjectID(8), by: nil, [Member(agent: AgentID(3), permissions: .all)],
                handOver: AgentID(3)),
            .updateAgent(AgentID(2), by: nil, departure),
            .takeOver(SessionID(40), by: AgentID(2), version: 3),
            .bar(TelegramID(5), of: ProjectID(8), by: AgentID(2), true),
            .resolveHours(
                ProjectID(8), hours,
                OpenTimes(
                    spans: [.init(from: time, to: time.adding(milliseconds: 60_000))], end: time)),
            .createPool(by: AgentID(1), ProjectID(8), pool),
            .updatePool(PoolID(31), by: nil, pool), .removePool(PoolID(31), by: AgentID(1)),
            .createLink(by: nil, leading), .updateLink(LinkID(30), by: nil, preferring),
            update(
                .message(
                    message(
                        .click(
                            link: LinkID(30), key: key, clickedAt: time, language: "pt-br")))),
        ]
    }

    private static var traffic: [Command] {
        [
            update(.message(message(nil))), update(.message(message(.plain))),
            update(.message(message(.click(link: LinkID(30), key: key, clickedAt: time)))),
            update(.message(message(.text("ref")))), update(.edit(message(nil))),
            update(.blocked(TelegramID(5), true)),
            update(.callback(user: TelegramID(5), data: "yes")),
            update(.unsupported(kind: "poll")),
            .clicks([
                Click(
                    key: key, link: LinkID(30), at: time, node: 2, flag: .bot, address: "::1",
                    userAgent: "curl", referrer: "r", language: "en", query: "a=b")
            ]),
            .renewLeases(
                node: 2, incarnation: 3,
                [
                    Lease(
                        connection: 4, agent: AgentID(2), isVisible: true, mayNotify: true,
                        shownIndex: 500)
                ]),
            .closeConnections(node: 2, incarnation: 3, [4, 5]), .setAway(AgentID(2), true),
        ]
    }

    private static var levels: [Command] {
        [
            .raiseLevel(to: .second), .forceOffline(AgentID(2), by: AgentID(1)),
            .forceOffline(AgentID(2), by: nil),
            .createToken(
                by: AgentID(1), name: "CRM", for: AgentID(2), tokenHash: [9, 8, 7],
                scopes: [.read, .manage]),
            .revokeToken(APITokenID(70), by: nil),
        ]
    }

    static var book: DeskBook {
        var book = DeskBook()
        book.tags = ["vip", "refund"]
        book.canned = [CannedReply(name: "hi", text: "Hi {customer}")]
        book.welcome = "Hello"
        book.nobodyAvailable = "Wait"
        return book
    }

    static var closingBook: DeskBook {
        var book = DeskBook()
        book.outOfHours = "Closed"
        return book
    }

    static let verdict = Verdict(.confirm, version: 70, rule: "price")

    private static func moderated(_ content: InboundUpdate.Content) -> Command {
        var update = InboundUpdate(project: ProjectID(8), updateID: 1_000_000, content: content)
        update.verdict = verdict
        return .update(update)
    }

    private static var moderation: [Command] {
        [
            .moderation(
                .set(
                    ProjectID(8), by: AgentID(1),
                    [
                        ModerationRule("casino", .word, .both, .flag),
                        ModerationRule("t.me/*", .pattern, .inbound, .block),
                    ])),
            moderated(.message(message(nil))), moderated(.edit(message(nil))),
            .replyWithVerdict(SessionID(40), by: AgentID(2), text: "The price", verdict),
            .moderation(.refuseReply(SessionID(40), by: AgentID(2), verdict)),
        ]
    }

    private static var formatted: [Command] {
        var message = message(nil)
        message.extras = MessageExtras(
            entities: [TextEntity(.bold, 0, 2)], of: "hi",
            attachment: Attachment(thumbnailID: "T1", name: "a.jpg", size: 300))
        let sent = SentMessage(ordinal: 3, messageID: 12, at: time)
        let (session, ana) = (SessionID(40), AgentID(2))
        let bold = Revision.text("new", [TextEntity(.bold, 0, 3)])
        return [
            update(.message(message)), moderated(.edit(message)),
            .formattedReply(
                session, by: ana, text: "The price", [TextEntity(.bold, 4, 5)], verdict),
            .formattedReply(
                session, by: ana, text: "hi", [TextEntity(.pre, 0, 2, value: "c")], nil),
            .revise(session, by: ana, sent, .text("new", []), nil),
            .revise(session, by: ana, sent, .deletion, nil),
            .reviseQueued(OutboxID(160), by: ana, bold, verdict),
            .reviseQueued(OutboxID(160), by: ana, .deletion, nil),
        ]
    }

    private static var whole: [Command] {
        var (place, person) = (message(nil), message(nil))
        place.extras = MessageExtras(
            album: "A1", replyTo: 70,
            enclosure: .location(
                Location(
                    latitude: 525_200_080, longitude: -1_234_567, isLive: true, title: "Café",
                    address: "Str. 1")))
        person.extras = MessageExtras(
            enclosure: .contact(ContactCard(phoneNumber: "+49 30 1", firstName: "Zoë")))
        let sent = SentMessage(ordinal: 3, messageID: 12, at: time)
        var context = MessageContext()
        (context.writtenAt, context.topic, context.quote) = (time, 7, "q")
        context.forwardedFrom = Origin(
            type: "user", name: "A", username: "", signature: "", sentAt: nil)
        var late = place
        late.extras = MessageExtras()
        late.extras.context = context
        return [
            update(.message(place)), moderated(.edit(person)),
            .answer(
                SessionID(40), by: AgentID(2), to: sent, text: "hi", [TextEntity(.bold, 0, 2)],
                verdict),
            .answer(SessionID(40), by: AgentID(2), to: sent, text: "hi", [], nil),
            .answer(SessionID(40), by: AgentID(2), to: sent, text: "hi", [], nil, topic: 7),
            update(.message(late)),
        ]
    }

    private static var paperwork: [Command] {
        [
            .addNote(SessionID(40), by: AgentID(2), text: "mine"),
            .addRemark(SessionID(40), by: AgentID(2), text: "ours"),
            .setTags(SessionID(40), by: AgentID(2), add: ["vip"], remove: []),
            .setDeskBook(ProjectID(8), by: nil, book),
            .setDeskBook(ProjectID(8), by: nil, closingBook),
        ]
    }

    static let terms = LinkTerms(
        utm: ["mail", "", "may", "", ""],
        rules: [LinkTerms.Rule(name: "lang", value: "zh", project: ProjectID(9))],
        addresses: .truncated)
    static let click = Click(key: key, link: LinkID(30), at: time, node: 2, flag: .human)

    private static var links: [Command] {
        var seen = click
        seen.fingerprint = 0xfeed
        return [
            .makeLink(by: AgentID(1), link, terms), .makeLink(by: nil, link, LinkTerms()),
            .editLink(LinkID(30), by: nil, version: 4, link, terms),
            .editLink(LinkID(30), by: AgentID(1), version: nil, link, terms),
            .clicks([seen, click]),
        ]
    }

    private static var frontDoor: [Command] {
        let confirmed = WebhookPoint(
            url: "https://a.example/telegram/8", node: nil, gone: nil, by: AgentID(2),
            isConfirmed: true)
        return [
            .tellURL(node: 2, "https://b.example"), .tellURL(node: 300, ""),
            .pointWebhook(
                ProjectID(8),
                WebhookPoint(
                    url: "https://b.example/telegram/8", node: 2, gone: 1, by: nil,
                    isConfirmed: false)),
            .pointWebhook(ProjectID(8), confirmed),
        ]
    }

    private static var throughTokens: [Command] {
        [
            .through(APITokenID(70), .revokeToken(APITokenID(70), by: AgentID(1))),
            .through(APITokenID(70), .setDeskBook(ProjectID(8), by: AgentID(1), DeskBook())),
        ]
    }

    private static var conditional: [Command] {
        [
            .createToken(
                by: nil, name: "M", for: AgentID(2), tokenHash: [9], scopes: [.read, .manage],
                ends: time),
            .moveSignIn(from: [9, 8, 7], to: [6, 5]),
            .ifUnchanged(since: 300, .removePool(PoolID(31), by: AgentID(1))),
            .through(
                APITokenID(70),
                .ifUnchanged(
                    since: 9, .setDeskBook(ProjectID(8), by: AgentID(1), DeskBook()))),
        ]
    }

    static var retaining: ProjectSettings {
        var settings = ProjectSettings(name: "Plain", botUsername: "b")
        settings.clickRetentionDays = 30
        return settings
    }

    static let leadingTerms = LinkTerms(
        rules: [
            LinkTerms.Rule(name: "lang", value: "zh", project: ProjectID(8), pool: PoolID(31)),
            LinkTerms.Rule(name: "l", value: "d", project: ProjectID(9), language: "de"),
        ])

    private static var privacy: [Command] {
        let item = HistoryItem(
            index: 41, at: time, what: .remarked(by: AgentID(2), text: ""), decision: nil)
        return [
            .erasure(.eraseCustomer(TelegramID(5), of: ProjectID(8), by: AgentID(1))),
            .erasure(.eraseSession(ErasureID(90), SessionID(40), from: 2, [item])),
            .erasure(.finishErasure(ErasureID(90))), .erasure(.forgetClicks([click])),
            .erasure(.tellErased(node: 2, 90)),
            .updateProject(ProjectID(8), by: nil, retaining),
            .makeLink(by: nil, link, leadingTerms),
            update(
                .message(
                    message(
                        .click(
                            link: LinkID(30), key: key, clickedAt: time, language: "de",
                            pool: PoolID(31))))),
            update(
                .message(
                    message(
                        .click(
                            link: LinkID(30), key: key, clickedAt: time, language: "de",
                            pool: PoolID(31), project: ProjectID(8))))),
        ]
    }

    private static var desk: [Command] {
        [
            .reply(SessionID(40), by: AgentID(2), text: "hello"),
            .claim(SessionID(40), by: AgentID(2), version: 3),
            .transfer(
                SessionID(40), by: AgentID(2), to: AgentID(3), version: 3, remark: "r",
                confirmed: true),
            .transfer(
                SessionID(40), by: AgentID(2), to: nil, version: 3, remark: "", confirmed: false),
            .giveBack(SessionID(40), by: AgentID(2), version: 3),
            .complete(SessionID(40), by: AgentID(2), version: 3),
            .reopen(SessionID(40), by: AgentID(2), version: 3),
        ]
    }
}
