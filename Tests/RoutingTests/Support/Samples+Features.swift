import Wire

@testable import Routing
@testable import RoutingModel

/// Sample commands of the features.
extension Samples {
    static var handovers: [Command] {
        let chat = Chat(project: ProjectID(1), user: TelegramID(9))
        let press = InboundUpdate(
            project: chat.project, updateID: 7, content: .callback(user: chat.user, data: ""))
        let request = HandoverRequest(
            .program, pool: PoolID(3), tags: ["a"], language: "de", note: "n")
        return [
            .bot(.receive(press, asks: .button)), .bot(.handOver(chat, request)),
            .bot(.returnToBot(SessionID(40), by: AgentID(2), version: 3)),
        ]
    }

    static var conversions: [Command] {
        var settings = ConversionSettings(
            name: "a", kind: .meta,
            events: [.init(.started, name: "b"), .init(.outcome("c"), name: "d")])
        settings.pixelID = "1"
        let id = ConversionDestinationID(9)
        let attempt = AttemptReport(sequence: 3, failures: 1, result: .gone(reason: "e"))
        return [
            .conversions(.create(ProjectID(8), by: nil, settings, sealedSecret: [7])),
            .conversions(.update(id, by: AgentID(2), settings, sealedSecret: [])),
            .conversions(.remove(id, by: nil)), .conversions(.test(id, by: nil)),
            .conversions(.finish([ConversionReport(id, attempt)])),
        ]
    }

    static var customerActions: [Command] {
        let (project, id, user) = (ProjectID(1), CustomerActionID(9), TelegramID(7))
        let change = CustomerAction.Change(.addTag, tag: 3)
        let selection = CustomerSelection(CustomerFilter(), text: "a", isUnsubscribed: true)
        let batch = CustomerBatch(
            action: id, project: project, change: change, users: [user], after: 5, through: 7,
            examined: 2)
        var stop = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        stop.stop = .withWords
        return [
            .customerAction(.start(project, by: AgentID(2), change, selection, total: 3)),
            .customerAction(.advance(batch)),
            .customerAction(.end(id, of: project, by: AgentID(2))),
            .subscription(
                .set(Chat(project: project, user: user), by: AgentID(2), isUnsubscribed: true)),
            .update(stop),
        ]
    }

    static var integrations: [Command] {
        [
            .suggest("hi", in: SessionID(40), by: AgentID(2), seen: 42),
            .notice("hi", to: Chat(project: ProjectID(8), user: TelegramID(5)), by: AgentID(2)),
        ]
    }

    static var leads: [Command] {
        let (project, agent, session) = (ProjectID(8), AgentID(2), SessionID(40))
        var change = ProfileChange()
        change.dedicatedAgent = .agent(agent)
        return [
            .transfer(session, by: agent, to: .pool(PoolID(5)), version: 3, remark: "hi"),
            .transfer(
                session, by: agent, to: .dedicatedAgent(AgentID(3), isConfirmed: true), version: 3,
                remark: ""),
            .setMembers(project, by: nil, [Member(agent: agent, permissions: .reply, weight: 50)]),
            .profile(.change(Chat(project: project, user: TelegramID(5)), by: nil, change)),
        ]
    }

    static var menus: [Command] {
        let (project, by) = (ProjectID(1), AgentID(2))
        let question = Menu.Question(.email, field: "f", next: "c", retry: "r", contactLabel: "l")
        let destination = Menu.Destination(
            pool: PoolID(3), tags: ["t"], language: "de", whenClosed: "d")
        let menu = Menu(
            start: "a", timeoutSeconds: 5, back: "k",
            commands: [Menu.Shortcut(command: "h", description: "i", step: "a")],
            links: [Menu.LinkStart(link: LinkID(4), step: "b")],
            steps: [
                Menu.Step(
                    id: "a", text: "x", picture: StoredFileID(5),
                    action: .buttons([Menu.Button("y", step: "b")])),
                Menu.Step(id: "b", text: "", action: .question(question)),
                Menu.Step(id: "c", text: "", action: .handover(destination)),
                Menu.Step(id: "d", text: "", action: .end),
            ])
        var update = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading(command: "h", answers: [.text, .number])
        return [
            .menu(.saveDraft(project, by: by, menu)), .menu(.publish(project, by: by)),
            .menu(.unpublish(project, by: nil)), .update(update),
        ]
    }

    /// An update with the reading of level 5.
    static var menuAnswer: Command {
        var update = InboundUpdate(
            project: ProjectID(1), updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading(answers: [.anyPhone])
        update.reading?.details = MenuReading.Details(hasFile: true)
        update.reading?.details?.textSteps = ["a"]
        update.reading?.details?.keyword = "k"
        update.reading?.details?.isBack = true
        update.reading?.details?.skippedSteps = ["b"]
        return .update(update)
    }

    /// An update with the reading of level 6.
    static var versionedReading: Command {
        var update = InboundUpdate(
            project: ProjectID(1), updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading()
        update.reading?.version = 3
        update.reading?.mayBeOffTopic = true
        return .update(update)
    }

    /// A draft with the parts of level 5.
    static var menuWithChoices: Command {
        var button = Menu.Button("", step: "b")
        button.effect = Menu.Effect(tag: "t", field: "f", value: "v", language: "de")
        var first = Menu.Step(id: "a", text: "", action: .buttons([button]))
        (first.name, first.keywords) = ("n", ["k"])
        var question = Menu.Question(.text, field: "", next: "")
        (question.allowsBack, question.allowsSkip, question.skipLabel) = (true, true, "s")
        let steps = [first, Menu.Step(id: "b", text: "", action: .question(question))]
        let menu = Menu(start: "a", timeoutSeconds: 5, steps: steps)
        return .menu(.saveDraft(ProjectID(1), by: AgentID(2), menu))
    }

    static var noteChanges: [Command] {
        let item = HistoryItem(
            index: 41, at: LogTime(milliseconds: 5),
            what: .remarked(by: AgentID(2), text: "old", mentions: [AgentID(3)]))
        let note = NoteReference(item, at: 2, in: SessionID(40), readAt: 42)!
        return [
            .changeNote(note, by: AgentID(2), to: "hi"), .changeNote(note, by: AgentID(3), to: nil),
        ]
    }

    private static var repeatableStart: Command {
        var start = CodeStart(link: LinkID(3), value: "v", clickID: "c", query: "q", fingerprint: 6)
        start.clickHash = 7
        let message = InboundMessage(
            user: TelegramID(7), name: "", language: "", messageID: 1, kind: "", text: "",
            start: .code(start))
        return .update(
            InboundUpdate(project: ProjectID(8), updateID: 1, content: .message(message)))
    }

    static var datedOutcomes: [Command] {
        let (agent, session, time) = (AgentID(2), SessionID(40), LogTime(milliseconds: 8))
        var entry = OutcomeEntry("s")
        entry.happenedAt = time
        return [
            .outcomes(.record(session, by: agent, entry)),
            .outcomes(.correct(OutcomeID(41), in: session, by: agent, .time(time))),
        ]
    }

    static var outcomes: [Command] {
        let (project, agent, session) = (ProjectID(1), AgentID(2), SessionID(40))
        var types = OutcomeTypes([OutcomeType(key: "s", name: "S", kind: .sale)])
        (types.attributionDays, types.payment) = (7, "s")
        var update = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        update.payment = .refunded(.usd(5), chargeID: "c")
        let entry = OutcomeEntry("s", amount: .usd(5), transactionID: "t")
        let chat = Chat(project: project, user: TelegramID(9))
        let change = OutcomeChange(amount: .some(nil), isVoided: true)
        let refund = OutcomeEntry("s", transactionID: "t", refundID: "r")
        return [
            .outcomes(.setTypes(project, by: nil, types)),
            .outcomes(.record(session, by: agent, entry)),
            .outcomes(.recordForCustomer(chat, by: agent, OutcomeEntry("s"))),
            .outcomes(.record(session, by: agent, refund)),
            .outcomes(.recordForCustomer(chat, by: agent, refund)), repeatableStart,
            .outcomes(.correct(OutcomeID(41), in: session, by: agent, change)),
            .outcomes(.replayHolder(chat, by: agent)), .update(update),
        ]
    }

    static var phones: [Command] {
        [
            .phone(.setAvailable(AgentID(2), seconds: 300)),
            .phone(.opened(SessionID(40), by: AgentID(2))),
            .phone(.connectionLost(incarnation: 11, number: 7)),
        ]
    }

    static var customerImport: [Command] {
        var customer = ImportedCustomer(user: TelegramID(9))
        (customer.name, customer.username, customer.language) = ("n", "u", "de")
        (customer.tags, customer.values) = ([1], [.init(field: 3, text: "a")])
        customer.isUnsubscribed = true
        var active = ImportedCustomer(user: TelegramID(9))
        active.activeAt = LogTime(milliseconds: 4)
        active.checkedIndex = 5
        return [
            .profile(.importCustomer(ProjectID(1), by: AgentID(2), customer)),
            .profile(.recordImport(ProjectID(1), by: AgentID(2), rows: 3)),
            .profile(.importCustomer(ProjectID(1), by: AgentID(2), active)),
        ]
    }

    static var profiles: [Command] {
        var change = ProfileChange()
        (change.replacesTags, change.addTags, change.removeTags) = (true, [1], [2])
        change.values = [.init(field: 3, text: "a")]
        let chat = Chat(project: ProjectID(1), user: TelegramID(9))
        return [
            .profile(.setSchema(chat.project, by: AgentID(2), .sample(pool: PoolID(3)))),
            .profile(.change(chat, by: AgentID(2), change)), .profile(.detach(SessionID(40))),
        ]
    }

    static var programUpdates: [Command] {
        let (project, user) = (ProjectID(1), TelegramID(9))
        let press = InboundUpdate(
            project: project, updateID: 7, content: .callback(user: user, data: ""))
        var described = press
        described.presser = .customer(name: "n", username: "u", language: "de")
        let update = ProgramUpdate(kind: "k", role: .press, lane: 9, user: user, fields: [0x78])
        var report = PollReport()
        (report.confirmed, report.taken, report.ticket, report.replacing) = (3, 4, 5, 6)
        report.allowedUpdates = AllowedUpdates(["poll"])
        let webhook = ProgramWebhook(sealed: [1], origin: "o", maxConnections: 40)
        let commands: [ProgramCommand] = [
            .update(press, asks: nil, update), .polled(project, report),
            .setWebhook(project, webhook, allowed: nil, dropsPending: true),
            .finishDeliveries(project, delivered: [3], failure: "e"), .expire(project),
            .failDeliveries(project, [3]), .update(described, asks: nil, nil),
        ]
        let refusal = BotMessage(.refused, messageID: 0, kind: "k", text: "t")
        var edit = BotMessage(.edited, messageID: 0, kind: "k", text: "t")
        edit.editedAt = LogTime(milliseconds: 4)
        let chat = Chat(project: project, user: user)
        return commands.map { .program($0) } + [
            .botCall(.record(chat, refusal)), .botCall(.record(chat, edit)),
            .program(.takeBack(chat, version: 3)),
        ]
    }

    static var push: [Command] {
        let (id, agent) = (PushDeviceID(9), AgentID(2))
        let registration = PushRegistration(
            endpointHash: [2], service: 3, sealed: [4], name: "a", showsText: true, language: .zh)
        let attempt = AttemptReport(sequence: 3, failures: 1, result: .gone(reason: "e"))
        return [
            .push(.setKey(sealed: [7], replacing: [6])),
            .push(.register(agent, tokenHash: [1], registration, replacing: id)),
            .push(.remove(id, by: agent)), .push(.test(id, by: agent)),
            .push(.finish([PushReport(id, attempt, retryAfterSeconds: 7)])),
        ]
    }

    static var seenConditions: [Command] {
        let (session, ana) = (SessionID(9), AgentID(2))
        let until = LogTime(milliseconds: 5)
        return [
            .ifSeen(.complete(session, by: ana, version: 3, seen: 20)),
            .ifSeen(.returnToBot(session, by: ana, version: 3, seen: 20)),
            .ifSeen(.snooze(session, by: ana, version: 3, seen: 20, until: until)),
        ]
    }

    static var snoozesAndMentions: [Command] {
        let (session, ana) = (SessionID(40), AgentID(2))
        return [
            .snoozing(.snooze(session, by: ana, version: 3, until: LogTime(milliseconds: 5))),
            .snoozing(.wake(session, by: ana, version: 3)),
            .mentions(.mention(session, by: ana, text: "hi", colleagues: [AgentID(3)])),
            .mentions(.markRead(ana, index: 7)),
        ]
    }

    static var adSpend: [Command] {
        var types = OutcomeTypes()
        types.exchange = .starsToDollars
        let entries = [
            SpendEntry(link: LinkID(3), day: 20_000, amount: .usd(5)),
            SpendEntry(link: LinkID(3), day: 20_001, amount: nil),
        ]
        return [
            .adSpend(.set(ProjectID(1), by: AgentID(2), entries)),
            .adSpend(.mapCampaigns(ProjectID(1), by: nil, [.init(name: "c", link: LinkID(3))], [])),
            .outcomes(.setTypes(ProjectID(1), by: nil, types)),
        ]
    }

    static var translation: [Command] {
        let (project, agent, session) = (ProjectID(1), AgentID(2), SessionID(3))
        var settings = TranslationSettings.sample(dailyCharacters: 5)
        settings.url = "u"
        let request = TranslationRequest(
            session, language: "en", [.init(1, characters: 9)], seen: 2, token: 7)
        var message = OutgoingMessage(session, by: agent, text: "t")
        message.original = .sample
        return [
            .translation(.configure(project, by: agent, settings, sealedKey: [7])),
            .translation(.claim(request, by: agent)),
            .translation(.store(.sample(), in: session)),
            .translation(.release([1], in: project, token: 7)),
            .translation(.charge(project, by: agent, characters: 9)),
            .translation(.refund(project, day: 4, characters: 9)),
            .translation(.detectLanguage("de", of: session)),
            .translation(.chooseLanguage("off", of: session, by: agent)),
            .send(message),
            .reviseQueued(OutboxID(4), by: agent, .caption("t", [], original: .sample), nil),
        ]
    }
}
