import Routing
import Telegram
import Wire

/// Converts a Telegram update into the command of a project with a bot program.
extension UpdateHandler {
    /// Who pressed a button; nil for other updates.
    func presser(in update: Update) -> Presser? {
        guard case .callbackQuery(let query) = update.content, query.from.id > 0,
            node.level >= .fifth
        else { return nil }
        let user = query.from
        return .customer(name: user.name, username: user.username, language: user.languageCode)
    }

    /// The command for an update whose JSON is `body`.
    func programCommand(for inbound: InboundUpdate, presser: Presser?, body: [UInt8]) -> Command {
        let raw = RawUpdate(body)
        if inbound.chat?.user.isOfConnectedChat == true {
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
        var inbound = inbound
        if case .callback = inbound.content, let raw, isOutsidePrivateChat(raw) {
            inbound.content = .unsupported(kind: raw.kind)
        } else {
            inbound.presser = presser
        }
        let asks = state.handoverCause(of: inbound)
        return .program(.update(inbound, asks: asks, update))
    }

    /// Whether a button was pressed on an inline message, in a group or in a Business chat.
    func isOutsidePrivateChat(_ press: RawUpdate) -> Bool {
        if press.isInBusinessChat, node.level >= .fifth { return true }
        return press.isInline || (press.chat ?? 0) < 0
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
