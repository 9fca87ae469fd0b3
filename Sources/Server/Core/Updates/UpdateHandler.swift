import APIModels
import Base
import Bots
import Crypto
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Replica
import Routing
import Telegram
import Transport
import Wire

/// Commits Telegram's updates, from `POST /telegram/{project}` or from polling. Loop's thread only.
///
/// Refused here, before anything enters the log: unknown project 404, wrong secret 401, too large
/// 413 (by the HTTP room), malformed 400. 200 means committed by a majority and applied at this
/// node; or that it never will be, since the router refuses it or no entry can hold it, which the
/// node's log says. 503: it may or may not be committed; Telegram sends it again and the second is
/// known by its update id.
final class UpdateHandler {
    static let webhookPrefix = Array("/telegram/".utf8)
    private static let accepted = HTTPResponse(status: 200)

    let node: NodeHandle
    let clicks: ClickHandler
    private let moderation: TextModeration
    private let loop: EventLoop
    private let log: Log
    private let callbackAnswers: CallbackAnswers
    private let chatIntake: ChatIntake
    private let editCheck: EditCheck
    private let accountLinking: AccountLinking
    /// Unsealed webhook secrets, by project.
    private var webhookSecrets: [ProjectID: Text] = [:]
    /// Projects known to be active, so that an ordinary message needs no look at `state`.
    private var activeProjects: Set<ProjectID> = []
    private var projectsHaveProgram: [ProjectID: Bool] = [:]
    private var projectsHaveMenu: [ProjectID: Bool] = [:]
    /// The `pendingSync` of projects whose new secret the cluster cannot register itself.
    private var unconfirmedSyncs: [ProjectID: UInt64] = [:]

    init(
        node: NodeHandle, services: NodeServices, clicks: ClickHandler, moderation: TextModeration
    ) {
        (self.node, self.clicks, self.moderation) = (node, clicks, moderation)
        (loop, log, callbackAnswers) = (services.loop, services.log, services.callbackAnswers)
        chatIntake = ChatIntake(node: node, services: services)
        editCheck = EditCheck(node: node, services: services)
        accountLinking = AccountLinking(node: node, services: services)
    }

    var state: RoutingState { _read { yield node.state } }

    func projectChanged(_ id: ProjectID) {
        webhookSecrets[id] = nil
        activeProjects.remove(id)
        projectsHaveProgram[id] = nil
        projectsHaveMenu[id] = nil
    }

    func keysChanged() { webhookSecrets = [:] }

    /// Answers one webhook; `path` starts with `webhookPrefix`.
    func webhook(_ exchange: Exchange) {
        // The request is not kept until the cluster has answered.
        let source = UpdateSource.webhook(exchange.answering, started: loop.now)
        let project: ProjectID
        let update: Update
        do {
            project = try webhookProject(exchange.request)
            update = try decodeUpdate(exchange.request.body)
        } catch {
            return finish(source, error.response)
        }
        receive(update, body: exchange.request.body, of: project, from: source)
    }

    func receive(
        _ update: Update, body: [UInt8], of project: ProjectID, completion: @escaping (Bool) -> Void
    ) {
        receive(update, body: body, of: project, from: .polling(completion))
    }

    func deliver(_ parked: ParkedUpdate, completion: @escaping (Bool) -> Void) {
        // It was decoded before it was parked.
        guard let update = try? Update.decode(parked.body) else { return completion(true) }
        receive(update, body: parked.body, of: parked.chat.project, from: .parked(completion))
    }

    private func receive(
        _ update: Update, body: [UInt8], of project: ProjectID, from source: UpdateSource
    ) {
        if let problem = node.outOfRoom {
            return refuse(source, problem.sentence)
        }
        guard !node.isOverloaded, !node.isStopping else { return refuse(source, "busy") }
        if !update.isOrdinaryMessage, divert(update, body: body, of: project, from: source) {
            return
        }
        if node.hasParkedUpdates, !source.isParked, let chat = update.chat(in: project),
            state.hasParkedUpdates(of: chat)
        {
            return park(body, id: update.id, of: chat, from: source)
        }
        if !update.isOrdinaryMessage, let id = unreadSession(completing: update, in: project) {
            let loan = node.makeLoan()
            return loan.borrow {
                [id]
            } completion: { [self] isRead in
                guard loan.damaged.isEmpty else {
                    return park(body, id: update.id, of: update.chat(in: project), from: source)
                }
                guard isRead else { return finish(source, Self.unavailable("busy")) }
                receive(update, body: body, of: project, from: source)
            }
        }
        var inbound = InboundUpdate(
            project: project, updateID: update.id, content: content(of: update, in: project))
        // A program's buttons stay in other chats after it is turned off.
        if case .callback(_, let data) = inbound.content, !BotButton.isReserved(data),
            node.level >= .fifth, !self.hasProgram(project), let raw = RawUpdate(body),
            isOutsidePrivateChat(raw)
        {
            inbound.content = .unsupported(kind: raw.kind)
        }
        if moderation.mayModerate(project) { moderation.moderate(&inbound) }
        if case .message(let message) = inbound.content, message.extras.replyTo != 0 {
            inbound.repliedButton = broadcastButton(repliedToBy: update)
        }
        if hasMenu(project) { inbound.reading = state.menuReading(of: inbound) }
        var asksForPerson = false
        switch inbound.content {
        case .callback(_, let data):
            if ButtonPress(data: data) != nil { inbound.presser = presser(in: update) }
            // A program's button for a person also works after the program is gone.
            asksForPerson = data == BotButton.agent && node.level >= .fifth
        case .message(let message):
            if message.text.utf8.first == UInt8(ascii: "/") {
                if message.start == nil {
                    inbound.stop = state.stopRequest(in: message, to: project)
                } else if case .text = message.start, state.isManageBotPress(message, in: project) {
                    inbound = InboundUpdate(
                        project: project, updateID: update.id,
                        content: .unsupported(kind: "message"))
                    break
                }
            }
            guard message.extras.replyTo != 0 else { break }
            state.detachOvertakenPrompt(from: &inbound)
        case .edit, .blocked, .unsupported, .staff, .deletion: break
        }
        inbound.payment = payment(in: update)
        let hasProgram = hasProgram(project)
        let sequel = hasProgram ? Sequel(besideProgram: update) : Sequel(of: update)
        submit(
            inbound, forProgram: hasProgram || asksForPerson ? (body, presser(in: update)) : nil,
            isOldEdit: update.isOldEdit(at: node.logTime),
            completion: settle(
                inbound, body: body, isTruncated: update.isTruncated, sequel, from: source))
    }

    /// Takes an update that is not for a private chat's session. Returns false for any other.
    @inline(never)
    private func divert(
        _ update: Update, body: [UInt8], of project: ProjectID, from source: UpdateSource
    ) -> Bool {
        guard node.level >= .fifth else { return false }
        // The link's secret must reach neither the log nor a bot program.
        if let start = AccountLinkStart(update) {
            accountLinking.redeem(start, in: project) { [self] isTaken in
                guard isTaken else { return refuse(source, "the account link was not committed") }
                finish(source, Self.accepted)
            }
            return true
        }
        guard case .other(let kind) = update.content,
            state.mayUseConnectedChats(project, at: node.clusterTime),
            let content = ChatUpdate(kind: kind, body: body)
        else { return false }
        receive(content, of: update, body: body, in: project, from: source)
        return true
    }

    /// Commits an update of a Business account or a group.
    private func receive(
        _ content: ChatUpdate, of update: Update, body: [UInt8], in project: ProjectID,
        from source: UpdateSource
    ) {
        let pending = PendingChatUpdate(content, id: update.id, of: project)
        chatIntake.resolve(pending) { [self] resolution in
            var inbound = InboundUpdate(
                project: project, updateID: update.id,
                content: self.content(of: update, in: project))
            var (sequel, isTruncated) = (Sequel?.none, update.isTruncated)
            switch resolution {
            case .retry(let why): return refuse(source, why)
            case .nothing(let isServed): if !isServed { sequel = Sequel(of: update) }
            case .content(let converted):
                inbound.content = converted
                if case .message(let message, _) = content,
                    case .written(let written) = message.content
                {
                    if !written.isSupported { sequel = .countUnsupported(kind: written.kind) }
                    isTruncated = isTruncated || message.isTruncated
                }
            }
            if node.hasParkedUpdates, !source.isParked, let chat = inbound.chat,
                state.hasParkedUpdates(of: chat)
            {
                return park(body, id: update.id, of: chat, from: source)
            }
            if moderation.mayModerate(project) { moderation.moderate(&inbound) }
            let hasProgram = hasProgram(project)
            submit(
                inbound, forProgram: hasProgram ? (body, nil) : nil,
                isOldEdit: content.isOldEdit(at: node.logTime),
                mayBeDiscarded: state.discards(inbound),
                completion: settle(
                    inbound, body: body, isTruncated: isTruncated, hasProgram ? nil : sequel,
                    from: source))
        }
    }

    /// The completion that reports the outcome of an update's command to its source.
    @inline(__always)
    private func settle(
        _ update: borrowing InboundUpdate, body: [UInt8], isTruncated: Bool, _ sequel: Sequel?,
        from source: UpdateSource
    ) -> (Answer) -> Void {
        let (id, project, chat) = (update.updateID, update.project, update.chat)
        return { [self] answer in
            switch answer {
            case .applied(_, .done(let result)):
                node.metrics.count(.updatesAccepted)
                if isTruncated { reportTruncated(id, of: project) }
                guard let sequel else { return finish(source, Self.accepted) }
                accept(from: source, with: sequel, of: project, PressResult(rawValue: result))
            case .applied(_, .duplicate):
                node.metrics.count(.updatesDuplicate)
                guard let sequel, case .answerPress = sequel else {
                    return finish(source, Self.accepted)
                }
                // The node that committed the press may have died before it answered.
                accept(from: source, with: sequel, of: project, .repeated)
            case .applied(_, .refused) where isKeptForRestore(project, from: source):
                // Telegram keeps the update, and delivers it if the project is restored in time.
                finish(source, response(forArchived: project))
            case .applied(_, .refused(.wrongState)):
                if chat?.user.isOfConnectedChat == false, state.hasMenu(project),
                    let update = try? Update.decode(body)
                {
                    // This node has now applied the publication that the message has followed.
                    projectChanged(project)
                    return receive(update, body: body, of: project, from: source)
                }
                // The next attempt includes the program's copy, or finds the chat's new status.
                finish(source, Self.unavailable("the project's bot program or chats have changed"))
            case .applied(_, .refused(let refusal)):
                sayNotTaken(id, of: project, "\(refusal)")
                finish(source, Self.accepted)
            // Only an agent's text has this outcome.
            case .applied(_, .blocked): finish(source, Self.accepted)
            case .refused(.tooLarge):
                node.metrics.count(.updatesTooLarge)
                sayNotTaken(id, of: project, "the update exceeds the maximum log entry size")
                finish(source, Self.accepted)
            case .refused(.damaged): park(body, id: id, of: chat, from: source)
            case .refused(.noRoom):
                refuse(source, Problem.disksFull.sentence)
            case .refused(let why):
                refuse(source, "\(why)")
            case .unknown, .readable:
                refuse(source, "timed out waiting for the cluster to commit the update")
            }
        }
    }

    /// Keeps an update that needs a damaged session, because Telegram would hold back other
    /// customers' updates behind it.
    private func park(_ body: [UInt8], id: Int64, of chat: Routing.Chat?, from source: UpdateSource)
    {
        let why = "the customer's session is damaged on this node"
        if source.isParked { return finish(source, Self.unavailable(why)) }
        guard let chat, node.level >= .fifth else { return refuse(source, why) }
        node.submit(.parking(.park(ParkedUpdate(chat, updateID: id, body: body)))) {
            [self] answer in
            switch answer {
            case .applied(_, .done):
                log.warning(
                    "update parked until its session is repaired",
                    ["project": .count(chat.project.rawValue), "update": .number(id)])
                finish(source, Self.accepted)
            case .applied(_, .duplicate): finish(source, Self.accepted)
            case .applied, .refused, .unknown, .readable:
                refuse(source, why)
            }
        }
    }

    /// Submits an update in its chat's order. An edit that changes nothing reaches no session.
    private func submit(
        _ update: InboundUpdate, forProgram raw: (body: [UInt8], presser: Presser?)?,
        isOldEdit: @autoclosure () -> Bool, mayBeDiscarded: Bool = false,
        completion: @escaping (Answer) -> Void
    ) {
        guard editCheck.concerns(update) else {
            return submitNow(update, forProgram: raw, mayBeDiscarded, completion: completion)
        }
        let isOld = node.level >= .sixth && isOldEdit()
        editCheck.examine(update, isOld: isOld) { [self] finding in
            switch finding {
            case .noOriginal where isOld:
                submitNow(update.asAside, forProgram: raw, mayBeDiscarded, completion: completion)
            case .news, .noOriginal:
                submitNow(update, forProgram: raw, mayBeDiscarded, completion: completion)
            case .failed(let answer): completion(answer)
            case .unchanged(let isForProgram):
                let empty = InboundUpdate(
                    project: update.project, updateID: update.updateID,
                    content: .unsupported(kind: ""))
                guard raw == nil || (isForProgram && !mayBeDiscarded) else {
                    return node.submit(
                        .program(.update(empty, asks: nil, nil)), completion: completion)
                }
                submitNow(empty, forProgram: raw, false, completion: completion)
            }
        }
    }

    /// Submits an update without the content that would be discarded, which no erasure could find.
    /// With `mayBeDiscarded`, even a message or an update for a program is examined for that.
    private func submitNow(
        _ update: InboundUpdate, forProgram raw: (body: [UInt8], presser: Presser?)?,
        _ mayBeDiscarded: Bool, completion: @escaping (Answer) -> Void
    ) {
        if let raw, !mayBeDiscarded, isActive(update.project) {
            let command = programCommand(for: update, presser: raw.presser, body: raw.body)
            return node.submit(command, completion: completion)
        }
        if update.mayOpenSession, !mayBeDiscarded, isActive(update.project) {
            return node.submit(.update(update), completion: completion)
        }
        guard state.discards(update) else {
            return node.submit(.update(state.storedPart(of: update)), completion: completion)
        }
        // This node may not know yet of a new session or a restored project. Unlike a read index,
        // an empty command also follows the updates that this node has already submitted.
        node.submit(.advance) { [self] answer in
            guard case .applied(let index, _) = answer else { return completion(answer) }
            if let refusal = state.lifecycle(of: .project(update.project))?.refusal {
                return completion(.applied(index: index, .refused(refusal)))
            }
            if raw != nil, state.isFromBarredAuthor(update) {
                let stored = state.storedPart(of: update)
                return node.submit(
                    .program(.update(stored, asks: nil, nil)), completion: completion)
            }
            let command = raw.map {
                programCommand(for: update, presser: $0.presser, body: $0.body)
            }
            node.submit(command ?? .update(state.storedPart(of: update)), completion: completion)
        }
    }

    /// Cached, because every update asks.
    private func hasMenu(_ project: ProjectID) -> Bool {
        if let known = projectsHaveMenu[project] { return known }
        let hasMenu = state.hasMenu(project)
        projectsHaveMenu[project] = hasMenu
        return hasMenu
    }

    /// Whether a project has a program. Cached, because every update asks.
    private func hasProgram(_ project: ProjectID) -> Bool {
        if let known = projectsHaveProgram[project] { return known }
        let hasProgram = state.hasProgram(project)
        projectsHaveProgram[project] = hasProgram
        return hasProgram
    }

    private func isActive(_ project: ProjectID) -> Bool {
        if activeProjects.contains(project) { return true }
        guard state.lifecycle(of: .project(project)) == .active else { return false }
        activeProjects.insert(project)
        return true
    }

    /// Telegram would repeat such an update for a day and stall the others: it is acknowledged.
    private func sayNotTaken(_ update: Int64, of project: ProjectID, _ reason: String) {
        log.warning(
            "update rejected",
            [
                "project": .count(project.rawValue), "update": .number(update),
                "reason": .text(reason),
            ])
    }

    private func reportTruncated(_ update: Int64, of project: ProjectID) {
        node.metrics.count(.updatesTruncated)
        log.warning(
            "update truncated: a field is longer than Telegram allows",
            ["project": .count(project.rawValue), "update": .number(update)])
    }

    private func accept(
        from source: UpdateSource, with sequel: Sequel, of project: ProjectID,
        _ result: PressResult?
    ) {
        switch sequel {
        case .countUnsupported(let kind):
            node.metrics.unsupported.count(kind)
            finish(source, Self.accepted)
        case .answerCallback(let query): acceptPress(query, notice: nil, of: project, from: source)
        case .answerPress(let query):
            let session = state.latestSession(project: project, user: TelegramID(query.from.id))
            let language = session.flatMap(state.session)?.spokenLanguage ?? query.from.languageCode
            let isOutdated = result == .outdated && node.level >= .fourth
            // A broadcast's button may send the customer nothing else until an agent answers.
            let isAnswer = ButtonPress(data: query.data)?.feature == .broadcast
            let notice =
                isOutdated ? Localized.outdatedButton.text(for: language) : isAnswer ? "✓" : nil
            acceptPress(query.id, notice: notice, of: project, from: source)
        }
    }

    private func acceptPress(
        _ query: Text, notice: Text?, of project: ProjectID, from source: UpdateSource
    ) {
        let count: (Bool) -> Void = { [weak self] isTaken in
            self?.node.metrics.count(isTaken ? .callbacksAnswered : .callbacksUnanswered)
        }
        let token = node.secrets.botToken(of: state.project(project))
        if case .webhook = source, let token {
            return callbackAnswers.answer(
                query, notice: notice, token: token, respond: { self.finish(source, $0) },
                completion: count)
        }
        finish(source, Self.accepted)
        guard let token else { return count(false) }
        callbackAnswers.answer(query, notice: notice, token: token, completion: count)
    }

    /// Counts an update as refused, and asks its source to deliver it again.
    private func refuse(_ source: UpdateSource, _ why: String) {
        node.metrics.count(.updatesRefused)
        finish(source, Self.unavailable(why))
    }

    private func finish(_ source: UpdateSource, _ response: HTTPResponse) {
        switch source {
        case .webhook(let answering, let started):
            let seconds = Double(loop.now - started) / 1e9
            node.metrics.countWebhook(status: response.status, seconds: seconds)
            answering.respond(response)
        case .polling(let completion), .parked(let completion):
            completion(response.status == Self.accepted.status)
        }
    }

    /// The project in the path, once the secret is right.
    private func webhookProject(_ request: HTTPRequest) throws(WebhookRefusal) -> ProjectID {
        guard request.method == .post else { throw .init(405, "method not allowed; use POST\n") }
        var number: Int64 = 0
        let digits = request.path.dropFirst(Self.webhookPrefix.count)
        for byte in digits {
            guard byte >= 0x30, byte <= 0x39, number < 1 << 56 else {
                throw .init(404, "project not found\n")
            }
            number = number * 10 + Int64(byte - 0x30)
        }
        let id = ProjectID(number)
        guard let secret = webhookSecret(id) else { throw .init(404, "project not found\n") }
        let given = request.headers.first("X-Telegram-Bot-Api-Secret-Token") ?? []
        if !secret.isEmpty, constantTimeEqual(given, secret.utf8) {
            if !unconfirmedSyncs.isEmpty { confirmSync(of: id) }
        } else if secret.isEmpty || !isOldSecret(given, of: id) {
            // A deleted project has no secret. Telegram would retry any other status.
            guard state.lifecycle(of: .project(id)) != .deleted else { throw .init(200, "") }
            throw .init(401, "the secret token is missing or wrong\n")
        }
        return id
    }

    /// An update with the new secret proves that somebody else has registered it, so the replaced
    /// secrets can expire.
    private func confirmSync(of id: ProjectID) {
        guard let index = unconfirmedSyncs.removeValue(forKey: id) else { return }
        node.submit(.reportIntake(id, .synced(index))) { [self] _ in
            // If the report was not committed, the next update repeats it.
            webhookSecrets[id] = nil
        }
    }

    /// Whether this is a replaced secret that Telegram may send until the new one is registered.
    private func isOldSecret(_ given: [UInt8], of id: ProjectID) -> Bool {
        (state.project(id)?.intake.oldSecrets ?? []).contains { sealed in
            node.secrets.open(sealed, for: .webhookSecret).map { constantTimeEqual(given, $0.utf8) }
                ?? false
        }
    }

    /// The unsealed secret of a project; nil if there is no such project.
    private func webhookSecret(_ id: ProjectID) -> Text? {
        if let known = webhookSecrets[id] { return known }
        guard let project = state.project(id) else { return nil }
        let secret = node.secrets.open(project.settings.sealedSecret, for: .webhookSecret)
        if secret == nil, project.lifecycle != .deleted {
            log.error(
                "cannot decrypt the webhook secret with this node's cluster key",
                ["project": .count(id.rawValue)])
        }
        let intake = project.intake
        let isLeftToOperator =
            intake.syncFailure?.cause == .noURL && !intake.oldSecrets.isEmpty && !project.isPolled
        unconfirmedSyncs[id] = isLeftToOperator ? intake.pendingSync : nil
        webhookSecrets[id] = secret ?? ""
        return secret ?? ""
    }

    private func decodeUpdate(_ body: [UInt8]) throws(WebhookRefusal) -> Update {
        do {
            return try Update.decode(body)
        } catch {
            throw .init(400, "the body is not a valid Telegram update: \(error)\n")
        }
    }

    /// Whether Telegram is to keep an update. An archived project still gets them if its webhook
    /// was not removed, as behind a proxy whose URL the cluster does not know.
    private func isKeptForRestore(_ id: ProjectID, from source: UpdateSource) -> Bool {
        !source.isParked && state.project(id)?.lifecycle == .archived
    }

    /// A webhook that stays must not get 503: proxies would take every node for failed, and
    /// `Retry-After` would make Telegram repeat each update every second instead of backing off.
    private func response(forArchived id: ProjectID) -> HTTPResponse {
        state.project(id)?.intake.pendingSync != nil
            ? Self.unavailable("the project is being archived")
            : .text("the project is archived\n", status: 409)
    }

    private static func unavailable(_ why: String) -> HTTPResponse {
        var response = HTTPResponse.text(why + "\n", status: 503)
        response.headers.append("Retry-After", "1")
        return response
    }
}

/// Who waits for the outcome of an update.
private enum UpdateSource {
    case webhook(Answering, started: Int64)
    case polling((Bool) -> Void)
    case parked((Bool) -> Void)

    var isParked: Bool { if case .parked = self { true } else { false } }
}

extension Update {
    /// The chat of the person who caused the update, if it can concern a session.
    fileprivate func chat(in project: ProjectID) -> Routing.Chat? {
        let id: Int64 =
            switch content {
            case .message(let message), .editedMessage(let message): message.from.id
            case .reaction(let reaction): reaction.user
            case .callbackQuery(let query): query.from.id
            case .myChatMember(let user, _): user.id
            case .other: 0
            }
        return id > 0 ? Routing.Chat(project: project, user: TelegramID(id)) : nil
    }
}

/// What is done once about an update that was taken, after Telegram has its answer.
private enum Sequel {
    case countUnsupported(kind: Text)
    case answerCallback(query: Text)
    /// The same for a menu or rating button, with a notice if it is out of date.
    indirect case answerPress(CallbackQuery)

    private init(answering query: CallbackQuery) {
        let isOwn = ButtonPress(data: query.data) != nil
        self = isOwn ? .answerPress(query) : .answerCallback(query: query.id)
    }

    /// Nil: nothing is.
    init?(of update: Update) {
        if update.isOrdinaryMessage { return nil }
        switch update.content {
        case .message(let message):
            if message.isSupported { return nil }
            self = .countUnsupported(kind: message.kind)
        case .other(let kind): self = .countUnsupported(kind: kind)
        case .callbackQuery(let query): self.init(answering: query)
        case .editedMessage, .reaction, .myChatMember: return nil
        }
    }

    /// A bot program answers the presses of its own buttons, and may support any kind of update.
    init?(besideProgram update: Update) {
        guard case .callbackQuery(let query) = update.content, BotButton.isReserved(query.data)
        else { return nil }
        self.init(answering: query)
    }
}

/// Why a webhook is refused before it enters the log.
private struct WebhookRefusal: Error {
    var response: HTTPResponse
    init(_ status: Int, _ text: String) {
        response = .text(text, status: status)
        if status == 405 { response.headers.append("Allow", "POST") }
        if status == 401 {
            response.headers.append("WWW-Authenticate", "Telegram-Secret-Token realm=\"webhook\"")
        }
    }
}
