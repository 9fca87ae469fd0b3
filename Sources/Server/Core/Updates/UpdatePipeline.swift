import APIModels
import Bots
import HTTPService
import NodeRuntime
import Replica
import Routing
import Telegram
import Transport
import Wire

/// Takes each of Telegram's updates through the same stages, whatever its source and its kind of
/// chat. The stages stand in their order, and each calls the next or `respond`. Loop's thread only.
final class UpdatePipeline {
    /// How often an update may return to `admit`. After that, Telegram must deliver it again.
    private static let maxRetries = 3

    private let node: NodeHandle
    let authenticator: WebhookAuthenticator
    private let conversion: UpdateConversion
    private let chatIntake: ChatIntake
    private let editCheck: EditCheck
    private let accountLinking: AccountLinking
    private let botTests: BotTestUpdates
    private let responder: UpdateResponder
    private let features: [any UpdateFeature]
    /// What an ordinary message needs to know about its project, so that it never reads `state`.
    private var projects: [ProjectID: (isActive: Bool, features: [any UpdateFeature])] = [:]

    init(
        node: NodeHandle, services: NodeServices, clicks: ClickHandler,
        features: [any UpdateFeature]
    ) {
        (self.node, self.features) = (node, features)
        authenticator = WebhookAuthenticator(node: node, log: services.log)
        conversion = UpdateConversion(node: node, clicks: clicks)
        chatIntake = ChatIntake(node: node, services: services)
        editCheck = EditCheck(node: node, services: services)
        accountLinking = AccountLinking(node: node, services: services)
        botTests = BotTestUpdates(node: node, services: services)
        responder = UpdateResponder(node: node, services: services)
    }

    private var state: RoutingState { _read { yield node.state } }

    func projectChanged(_ id: ProjectID) {
        authenticator.projectChanged(id)
        projects[id] = nil
    }

    // MARK: Stages

    /// A webhook starts here.
    func authenticate(_ exchange: Exchange) {
        // The request is not kept until the cluster has answered.
        let source = UpdateSource.webhook(exchange.answering, started: responder.loop.now)
        do {
            let project = try authenticator.project(of: exchange.request)
            // Telegram passes on a button's data or an invoice's payload even if it is no text.
            decode(UTF8Form.repaired(exchange.request.body), of: project, from: source)
        } catch {
            responder.finish(source, error)
        }
    }

    /// A parked update starts here.
    func decode(_ body: [UInt8], of project: ProjectID, from source: UpdateSource) {
        do {
            admit(IncomingUpdate(try Update.decode(body), body: body, of: project, from: source))
        } catch {
            responder.finish(source, source.isParked ? .ignored : .malformed("\(error)"))
        }
    }

    /// A polled update starts here, and so does a retry.
    func admit(_ incoming: IncomingUpdate) {
        if let problem = node.outOfRoom { return respond(incoming, .refused(problem.sentence)) }
        if node.isOverloaded || node.isStopping { return respond(incoming, .refused("busy")) }
        // First, so that this update is already dated by a clock that it confirms.
        node.witness { Update.date(in: incoming.body).map { LogTime(telegram: $0) } }
        classify(incoming)
    }

    private func classify(_ incoming: IncomingUpdate) {
        let category = UpdateCategory(
            incoming.update, body: incoming.body,
            usesConnectedChats: state.mayUseConnectedChats(incoming.project, at: node.clusterTime))
        incoming.followUp = category.followUp
        switch category {
        case .message, .change, .press, .unsupported: readSession(incoming)
        case .connectedChat(let content): readChat(incoming, content)
        case .accountLink(let start):
            // The link's secret must not reach the log.
            accountLinking.redeem(start, in: incoming.project) { self.respond(incoming, $0) }
        case .botTest(let update):
            botTests.take(update, id: incoming.update.id, in: incoming.project) {
                self.respond(incoming, $0)
            }
        }
    }

    /// Borrows the customer's evicted session if the update depends on it, and converts the update.
    private func readSession(_ incoming: IncomingUpdate) {
        guard !incoming.update.isOrdinaryMessage, !isBehindParked(incoming),
            let id = unreadSession(of: incoming)
        else {
            conversion.convert(incoming)
            return keepOrder(incoming)
        }
        let loan = node.makeLoan()
        loan.borrow {
            [id]
        } completion: { [self] isRead in
            guard loan.damaged.isEmpty else { return park(incoming) }
            guard isRead else { return respond(incoming, .postponed("busy")) }
            withExtendedLifetime(loan) { retry(incoming, or: .postponed("busy")) }
        }
    }

    /// The same for a Business account or group, whose status may take commands and lookups.
    private func readChat(_ incoming: IncomingUpdate, _ content: ChatUpdate) {
        let pending = PendingChatUpdate(content, id: incoming.update.id, of: incoming.project)
        chatIntake.resolve(pending) { [self] resolution in
            if case .retry(let why) = resolution { return respond(incoming, .refused(why)) }
            conversion.convert(incoming, content, resolution)
            keepOrder(incoming)
        }
    }

    /// No update may pass the parked ones of its chat.
    private func keepOrder(_ incoming: IncomingUpdate) {
        if isBehindParked(incoming) { park(incoming) } else { extend(incoming) }
    }

    private func extend(_ incoming: IncomingUpdate) {
        let project = projects[incoming.project] ?? load(incoming.project)
        for feature in incoming.isPlainMessage ? project.features : features {
            feature.extend(incoming)
        }
        compareEdit(incoming)
    }

    /// An edit that changes nothing reaches no session. The chat's later updates wait meanwhile.
    private func compareEdit(_ incoming: IncomingUpdate) {
        if incoming.isPlainMessage, incoming.chatUpdate == nil, editCheck.isIdle {
            return commit(incoming, false)
        }
        let mayBeDiscarded = incoming.chatUpdate != nil && state.discards(incoming.inbound)
        guard editCheck.concerns(incoming.inbound) else { return commit(incoming, mayBeDiscarded) }
        let isOld = incoming.isOldEdit(at: node.logTime)
        editCheck.examine(incoming.inbound, isOld: isOld) { [self] finding in
            switch finding {
            case .failed(let answer): return settle(incoming, answer)
            case .news: break
            case .noOriginal: if isOld { incoming.inbound = incoming.inbound.asAside }
            case .unchanged(let mayBePassedOn):
                incoming.setContent(.unsupported(kind: ""))
                incoming.isWithheld = !mayBePassedOn || mayBeDiscarded
                return commit(incoming, false)
            }
            commit(incoming, mayBeDiscarded)
        }
    }

    /// Submits an update without the content that would be discarded, which no erasure could find.
    /// With `mayBeDiscarded`, even a message or an update with its own command is checked for that.
    private func commit(_ incoming: IncomingUpdate, _ mayBeDiscarded: Bool) {
        if !mayBeDiscarded, (projects[incoming.project] ?? load(incoming.project)).isActive,
            incoming.command != nil || incoming.inbound.mayOpenSession
        {
            return submit(incoming.command?(incoming) ?? .update(incoming.inbound), for: incoming)
        }
        guard state.discards(incoming.inbound) else {
            return submit(.update(state.storedPart(of: incoming.inbound)), for: incoming)
        }
        // This node may not know yet of a new session or a restored project. Unlike a read index,
        // an empty command also follows the updates that this node has already submitted.
        node.submit(.advance) { [self] answer in
            guard case .applied(let index, _) = answer else { return settle(incoming, answer) }
            if let refusal = state.lifecycle(of: .project(incoming.project))?.refusal {
                return settle(incoming, .applied(index: index, .refused(refusal)))
            }
            let own = incoming.command?(incoming)
            submit(own ?? .update(state.storedPart(of: incoming.inbound)), for: incoming)
        }
    }

    /// Turns the cluster's answer into an outcome.
    private func settle(_ incoming: IncomingUpdate, _ answer: Answer) {
        switch answer {
        case .applied(_, .done(let result)): respond(incoming, .accepted(result: result))
        case .applied(_, .duplicate): respond(incoming, .duplicate)
        // Only an agent's text has this outcome.
        case .applied(_, .blocked): respond(incoming, .ignored)
        case .applied(_, .refused(let refusal)):
            let project = state.project(incoming.project)
            if project?.lifecycle == .archived, !incoming.source.isParked {
                return respond(
                    incoming, project?.intake.pendingSync == nil ? .archived : .archiving)
            }
            guard refusal == .wrongState else { return respond(incoming, .rejected("\(refusal)")) }
            let outdated = UpdateOutcome.postponed(
                "the project's bot program or chats have changed")
            // A retry could pass the later updates of a connected chat.
            guard incoming.chatUpdate == nil else { return respond(incoming, outdated) }
            // This node has now applied the change that the update has followed in the log.
            projectChanged(incoming.project)
            retry(incoming, or: outdated)
        case .refused(.tooLarge): respond(incoming, .tooLarge)
        case .refused(.damaged): park(incoming)
        case .refused(.noRoom): respond(incoming, .refused(Problem.disksFull.sentence))
        case .refused(let why): respond(incoming, .refused("\(why)"))
        case .unknown, .readable:
            respond(incoming, .refused("timed out waiting for the cluster to commit the update"))
        }
    }

    private func respond(_ incoming: IncomingUpdate, _ outcome: UpdateOutcome) {
        responder.respond(incoming, outcome)
    }

    // MARK: Shared by stages

    private func submit(_ command: Command, for incoming: IncomingUpdate) {
        node.submit(command) { self.settle(incoming, $0) }
    }

    private func retry(_ incoming: IncomingUpdate, or outcome: UpdateOutcome) {
        guard incoming.retries < Self.maxRetries else { return respond(incoming, outcome) }
        admit(incoming.forRetry)
    }

    /// Keeps an update that needs a damaged session, because Telegram would hold back other
    /// customers' updates behind it.
    private func park(_ incoming: IncomingUpdate) {
        let why = "the customer's session is damaged on this node"
        if incoming.source.isParked { return respond(incoming, .postponed(why)) }
        guard let chat = incoming.chat else { return respond(incoming, .refused(why)) }
        let parked = ParkedUpdate(chat, updateID: incoming.update.id, body: incoming.body)
        node.submit(.parking(.park(parked))) { [self] answer in
            switch answer {
            case .applied(_, .done): respond(incoming, .parked)
            case .applied(_, .duplicate): respond(incoming, .ignored)
            case .applied, .refused, .unknown, .readable: respond(incoming, .refused(why))
            }
        }
    }

    private func isBehindParked(_ incoming: IncomingUpdate) -> Bool {
        node.hasParkedUpdates && !incoming.source.isParked
            && incoming.chat.map { state.hasParkedUpdates(of: $0) } == true
    }

    private func unreadSession(of incoming: IncomingUpdate) -> SessionID? {
        guard let chat = incoming.chat,
            incoming.update.isFromBot || features.contains(where: { $0.needsSession(incoming) })
        else { return nil }
        return state.latestSession(project: chat.project, user: chat.user)
            .flatMap { state.firstUnread(from: $0, limit: 1) }
    }

    private func load(_ id: ProjectID) -> (isActive: Bool, features: [any UpdateFeature]) {
        let isActive = state.lifecycle(of: .project(id)) == .active
        projects[id] = (isActive, features.filter { $0.extendsPlainMessages(of: id) })
        return projects[id]!
    }
}
