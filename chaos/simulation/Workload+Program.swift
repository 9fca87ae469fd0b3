import Replica
import Routing
import Wire

/// A bot program, its customers, and the agents who take its conversations. Every step starts from
/// any node's possibly stale view.
extension Workload {
    private static let group: Int64 = -100
    private static let handoverCommand: Text = "/agent"

    /// One step.
    func actForProgram(_ project: ProjectID) throws {
        guard let view else { return }
        let state = view.state
        guard state.hasProgram(project) else {
            if cluster.chance.happens(permille: 200) { try setProgram(project, true, state) }
            return
        }
        let chat = Chat(project: project, user: customer(of: project, state))
        switch cluster.chance.number(0...99) {
        case 0..<40: try customerActs(in: chat, state)
        case 40..<52: try takeUpdates(project, state)
        case 52..<54: try changeWebhook(project)
        case 54..<62: try programCalls(in: chat, state)
        case 62..<67: try takeFromBot(chat, state)
        case 67..<72: try takeChatBack(project, state)
        case 72..<95: try giveChatBack(project, state)
        case 95..<99: try doLeadersWork(project, state, at: view.time)
        default: try setProgram(project, cluster.chance.happens(permille: 500), state)
        }
    }

    /// Submits an update in the form that a node's ingress would choose, and again if the project's
    /// program or menu has changed meanwhile.
    func receive(
        _ update: InboundUpdate, retries: Int = 3,
        _ completion: @escaping (Answer) -> Void = { _ in }
    ) throws {
        var update = update
        let isPrivate = update.chat?.user.isOfConnectedChat != true
        let (hasMenu, hasProgram) = (
            cluster.faults.menus > 0 && isPrivate, cluster.faults.program > 0
        )
        if hasMenu { update.reading = view?.state.menuReading(of: update) }
        guard hasMenu || hasProgram else { return try submit(.update(update), completion) }
        // Each `view` is another node's, but one node receives the update.
        if hasProgram, let state = view?.state,
            state.project(update.project)?.settings.botProgram.enabled == true
        {
            if case .callback = update.content {
                update.presser = .customer(name: "Presser", username: "", language: "de")
            }
            let asks = isPrivate ? state.handoverCause(of: update) : nil
            return try submit(.program(.update(update, asks: asks, copy(of: update))), completion)
        }
        try submit(.update(update)) { [self] answer in
            guard case .applied(_, .refused(.wrongState)) = answer else {
                return completion(answer)
            }
            if retries > 0 { try? receive(update, retries: retries - 1, completion) }
        }
    }

    /// The program's copy of an update, whose content is just the update's ID.
    private func copy(of update: InboundUpdate) -> ProgramUpdate? {
        func copy(_ kind: Text, _ role: ProgramUpdate.Role, _ user: TelegramID?) -> ProgramUpdate {
            ProgramUpdate(
                kind: kind, role: role, lane: user?.rawValue ?? Self.group, user: user,
                fields: Array("\(update.updateID)".utf8))
        }
        return switch update.content {
        case .message(let message) where message.user.isOfConnectedChat,
            .edit(let message) where message.user.isOfConnectedChat:
            copy("message", .other, cluster.clientChats.posts[update.updateID]?.writer.person)
        case .message(let message) where message.isProgramInput:
            copy("message", .press, message.user)
        case .message(let message):
            copy("message", message.kind == "text" ? .message : .payment, message.user)
        case .edit(let message): copy("edited_message", .change, message.user)
        case .callback(let user, let data):
            data == BotButton.agent ? nil : copy("callback_query", .press, user)
        case .staff: copy("business_message", .other, nil)
        case .deletion: copy("deleted_business_messages", .other, nil)
        case .blocked(let user, _): copy("my_chat_member", .other, user)
        case .unsupported(let kind): copy(kind, kind == "shipping_query" ? .payment : .other, nil)
        }
    }

    private func setProgram(_ project: ProjectID, _ isOn: Bool, _ state: RoutingState) throws {
        guard var settings = state.project(project)?.settings else { return }
        settings.botProgram.enabled = isOn
        settings.botProgram.handoverCommands = [Self.handoverCommand]
        settings.botProgram.unreachableSeconds = cluster.chance.pick([1, 120])
        settings.botProgram.idleSeconds = cluster.chance.pick([1, 3, 3_600])
        try submit(.updateProject(project, by: agents[0], settings))
    }

    /// Often one with updates in the backlog, where a handover has something to withhold.
    private func customer(of project: ProjectID, _ state: RoutingState) -> TelegramID {
        let waiting = state.program(of: project).backlog.page().compactMap(\.update.user)
        if !waiting.isEmpty, cluster.chance.happens(permille: 500) {
            return cluster.chance.pick(waiting)
        }
        return cluster.chance.happens(permille: 100) ? Self.forgettable : user
    }

    private func customerActs(in chat: Chat, _ state: RoutingState) throws {
        func message(_ text: Text, kind: Text = "text") -> InboundMessage {
            InboundMessage(
                user: chat.user, name: "", messageID: nextMessageID, kind: kind, text: text)
        }
        let content: InboundUpdate.Content
        switch cluster.chance.number(0...11) {
        case 0: content = .message(message(Self.handoverCommand))
        case 1: content = .callback(user: chat.user, data: BotButton.agent)
        case 2, 3: content = .callback(user: chat.user, data: "order")
        case 4:
            let kinds: [Text] = ["successful_payment", "web_app_data"]
            content = .message(message("", kind: cluster.chance.pick(kinds)))
        case 5, 6:
            let id = cluster.chance.number(nextUpdate - 200...nextUpdate)
            // Few messages are withheld from the bot, so half of the edits look for one.
            let withheld = id.isMultiple(of: 2) ? withheldEdit(chat.project, state) : nil
            guard let edit = withheld ?? edit(ofUpdate: id) else { return }
            content = edit
        case 7, 8:
            content = .unsupported(
                kind: cluster.chance.pick(["message", "inline_query", "shipping_query"]))
        default: content = .message(message("hello"))
        }
        try receive(newUpdate(chat.project, content))
    }

    private func edit(ofUpdate id: Int64) -> InboundUpdate.Content? {
        guard case .message(var earlier)? = sent[id]?.update.content else { return nil }
        earlier.text = Self.correction
        return .edit(earlier)
    }

    /// An edit of a recent message that the bot may not see, and that therefore asks for a person.
    private func withheldEdit(_ project: ProjectID, _ state: RoutingState) -> InboundUpdate.Content?
    {
        (nextUpdate - 200...nextUpdate).lazy.compactMap(edit(ofUpdate:)).first {
            let update = InboundUpdate(project: project, updateID: nextUpdate, content: $0)
            return state.handoverCause(of: update) == .freeText
        }
    }

    /// The program confirms some of its updates, or its webhook fails.
    private func takeUpdates(_ project: ProjectID, _ state: RoutingState) throws {
        let program = state.program(of: project)
        let page = program.backlog.page(limit: Int(cluster.chance.number(1...60)))
        guard program.webhook != nil else {
            var report = PollReport()
            report.confirmed = program.takenThrough
            report.taken = page.last?.id ?? 0
            (report.ticket, report.replacing) = (program.poller + 1, program.poller)
            return try submit(.program(.polled(project, report)))
        }
        // The sender has one update of each queue in flight.
        let heads = program.backlog.queues.compactMap { program.backlog.next(in: $0, after: 0)?.id }
        let fails = cluster.chance.happens(permille: 500)
        if fails { try submit(.program(.failDeliveries(project, heads))) }
        try submit(
            .program(
                .finishDeliveries(
                    project, delivered: fails ? [] : heads, failure: fails ? "500" : nil)))
    }

    private func changeWebhook(_ project: ProjectID) throws {
        let webhook = ProgramWebhook(sealed: [7], origin: "https://bot.example", maxConnections: 40)
        let kinds: [[Text]] = [
            [], [ProgramUpdate.handoverKind], ["message", "callback_query", "shipping_query"],
        ]
        try submit(
            .program(
                .setWebhook(
                    project, cluster.chance.pick([webhook, nil]),
                    allowed: AllowedUpdates(cluster.chance.pick(kinds)),
                    dropsPending: cluster.chance.happens(permille: 100))))
    }

    /// The program asks for a person, or a node reports on its other calls.
    private func programCalls(in chat: Chat, _ state: RoutingState) throws {
        switch cluster.chance.number(0...7) {
        case 0...2:
            let request = HandoverRequest(
                .program, pool: state.pools(of: chat.project).last?.id,
                language: cluster.chance.pick(["", "de"]), note: "wants a refund")
            try submit(.bot(.handOver(chat, request)))
        case 3:
            let usage = BotUsage(project: chat.project, node: 1, calls: 3, isWaiting: false)
            try submit(.botCall(.report(usage)))
        default:
            let action = cluster.chance.pick(BotMessage.Action.allCases)
            var message = BotMessage(action, messageID: 1, kind: "text", text: "menu")
            // A stale view's time makes an edit arrive behind a newer one.
            if action == .edited { message.editedAt = state.entryTime }
            try submit(.botCall(.record(chat, message)))
        }
    }

    func takeFromBot(_ chat: Chat, _ state: RoutingState) throws {
        guard let id = state.latestSession(project: chat.project, user: chat.user),
            let version = state.session(id)?.version
        else { return }
        let command = cluster.chance.pick([
            Command.claim(id, by: somebody, version: version),
            .takeOver(id, by: somebody, version: version),
            .reply(id, by: somebody, text: "let me help"),
            .reopen(id, by: somebody, version: version),
            .transfer(
                id, by: agents[0], to: somebody, version: version, remark: "", confirmed: true),
        ])
        try submit(command)
    }

    /// The program takes back a waiting chat, whatever has happened since its node looked.
    private func takeChatBack(_ project: ProjectID, _ state: RoutingState) throws {
        guard
            let session = state.waiting(in: project, limit: 20).compactMap(state.session)
                .first(where: { state.objection(toTakingBack: $0) == nil })
        else { return try giveChatBack(project, state) }
        try submit(
            .program(
                .takeBack(Chat(project: project, user: session.user), version: session.version)))
    }

    /// Frequent, or people would soon have every chat.
    func giveChatBack(_ project: ProjectID, _ state: RoutingState) throws {
        let open = state.waiting(in: project, limit: 20) + state.openSessions(of: somebody)
        guard !open.isEmpty, let session = state.session(cluster.chance.pick(open)) else { return }
        let (id, by, version) = (session.id, session.owner ?? agents[0], session.version)
        try submit(
            cluster.chance.pick([
                .bot(.returnToBot(id, by: by, version: version)),
                .complete(id, by: by, version: version),
            ]))
    }

    /// Expires updates, and hands a chat over as if the program were unreachable. A storm is too
    /// short for `strandedChats` to find many.
    private func doLeadersWork(_ project: ProjectID, _ state: RoutingState, at time: LogTime) throws
    {
        if state.hasExpiredUpdates(project, at: time) { try submit(.program(.expire(project))) }
        let stranded = state.strandedChats(of: project, at: time, limit: 1).first
        let chat = stranded ?? Chat(project: project, user: customer(of: project, state))
        try submit(.bot(.handOver(chat, HandoverRequest(.unreachable))))
    }
}
