import NodeRuntime
import Routing
import Telegram
import Wire

/// Commits the updates of a project with a bot program together with the program's copy.
struct ProgramUpdates: UpdateFeature {
    let node: NodeHandle

    private var state: RoutingState { _read { yield node.state } }

    func extendsPlainMessages(of project: ProjectID) -> Bool { state.hasProgram(project) }

    /// `handoverCause` needs it to tell whether an edit is for a person.
    func needsSession(_ incoming: IncomingUpdate) -> Bool {
        guard case .editedMessage = incoming.update.content else { return false }
        return state.hasProgram(incoming.project)
    }

    func extend(_ incoming: IncomingUpdate) {
        // A plain message gets here only if its project has a program.
        if incoming.isPlainMessage || state.hasProgram(incoming.project) {
            incoming.command = command
            // The program answers the presses of its own buttons, and may support any update.
            if case .answerPress(let query) = incoming.followUp, BotButton.isReserved(query.data) {
                return
            }
            return incoming.followUp = nil
        }
        // A program's buttons stay in the chats after it is turned off.
        guard case .callback(_, let data) = incoming.inbound.content else { return }
        if data == BotButton.agent {
            incoming.command = command
        } else if !BotButton.isReserved(data),
            let raw = RawUpdate(incoming.body), isOutsidePrivateChat(raw)
        {
            incoming.setContent(.unsupported(kind: raw.kind))
        }
    }

    private func command(for incoming: IncomingUpdate) -> Command {
        var inbound = incoming.inbound
        let isOfConnectedChat = inbound.chat?.user.isOfConnectedChat == true
        if incoming.isWithheld || (isOfConnectedChat && state.isFromBarredAuthor(inbound)) {
            return .program(.update(state.storedPart(of: inbound), asks: nil, nil))
        }
        let raw = RawUpdate(incoming.body)
        if isOfConnectedChat {
            // The program gets these whatever becomes of them in a session.
            let copy = raw.map { ProgramUpdate($0).withinSizeLimit }
            return .program(.update(state.storedPart(of: inbound), asks: nil, copy))
        }
        let update = raw.flatMap { programUpdate($0, inbound) }
        guard inbound.verdict?.action != .block else {
            // A rule keeps a Mini App's order from the agents, but not from the program.
            let order = update?.role == .press ? update : nil
            return .program(.update(state.storedPart(of: inbound), asks: nil, order))
        }
        if case .callback = inbound.content, let raw, isOutsidePrivateChat(raw) {
            inbound.content = .unsupported(kind: raw.kind)
        } else {
            inbound.presser = incoming.update.presser
        }
        let asks = state.handoverCause(of: inbound)
        return .program(.update(inbound, asks: asks, update))
    }

    /// Whether a button was pressed on an inline message, in a group or in a Business chat.
    private func isOutsidePrivateChat(_ press: RawUpdate) -> Bool {
        press.isInBusinessChat || press.isInline || (press.chat ?? 0) < 0
    }

    /// Nil for a press of one of Roundhouse's buttons.
    private func programUpdate(_ raw: RawUpdate, _ inbound: InboundUpdate) -> ProgramUpdate? {
        var update = ProgramUpdate(raw)
        switch inbound.content {
        case .message(let message):
            update.role = message.isProgramInput ? .press : .message
            update.lane = message.user.rawValue
            // A token that is meant for another bot stays in the text, as it does for agents.
            if case .click(let link, _, _, _, _, _, _) = message.start, message.text == "/start" {
                update.fields = raw.fields(startingWith: state.link(link)?.terms.programStart ?? "")
            }
        case .edit(let message): (update.role, update.lane) = (.change, message.user.rawValue)
        case .callback(let user, let data):
            guard !BotButton.isReserved(data) else { return nil }
            if raw.chat == user.rawValue, !isOutsidePrivateChat(raw) { update.role = .press }
        case .blocked, .unsupported, .staff, .deletion: break
        }
        if raw.isPayment { update.role = .payment }
        return update.withinSizeLimit
    }
}

extension ProgramUpdate {
    /// Updates without a chat are ordered per person, apart from that person's private chat.
    private static let chatlessLanes: Int64 = 1 << 60

    fileprivate init(_ raw: RawUpdate) {
        self.init(
            kind: raw.kind, role: .other, lane: raw.chat ?? Self.chatlessLanes | (raw.user ?? 0),
            user: raw.user.map { TelegramID($0) }, fields: raw.fields)
    }

    /// The update, without its fields if they are too large to store.
    fileprivate var withinSizeLimit: ProgramUpdate {
        var update = self
        if fields.count > ProgramBacklog.Limits.updateBytes { update.fields = [] }
        return update
    }
}
