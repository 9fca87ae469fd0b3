import Wire

/// What the owner of a Business account, and the people who write to it, are made to do.
struct AccountControl {
    let account: BusinessAccount
    let body: JSONValue

    private var world: World { account.bot.world }

    /// Performs an action. Those in a chat name the other `person`.
    func act(_ action: String) throws(ControlError) -> JSONValue {
        switch action {
        case "connect", "reconnect":
            guard account.bot.connectsToBusiness else {
                throw ControlError(409, "the bot's business_mode is off")
            }
            if action == "reconnect" || account.connections.isEmpty {
                account.addConnection(rights: try rights())
            } else {
                account.setRights(try rights())
            }
        case "disconnect": account.setRights(nil)
        default:
            guard let person = body["person"]?.int, person > 0, person != account.owner.id else {
                throw ControlError(400, "person must be the user ID of somebody else")
            }
            return try act(action, in: account.chat(with: world.customer(person)))
        }
        return ["connection_id": .text(account.connectionID)]
    }

    private func act(_ action: String, in chat: Conversation) throws(ControlError) -> JSONValue {
        let messages = CustomerControl(world: world, body: body)
        let person = chat.customer.id
        switch action {
        case "send": return try messages.send(in: chat)
        case "owner_sends": return try messages.send(in: chat, as: .init(sender: account.owner))
        case "greet":
            let mark = JSONValue.Member("is_from_offline", true)
            return try messages.send(in: chat, as: .init(fields: [mark], sender: account.owner))
        case "edit": return try messages.edit(in: chat)
        case "delete":
            guard let ids = body["message_ids"]?.elements?.compactMap(\.int), !ids.isEmpty else {
                throw ControlError(400, "message_ids is required")
            }
            account.delete(ids, in: chat)
        case "echo":
            guard let message = body["message_id"]?.int.flatMap(chat.message), message.isFromBot
            else { throw ControlError(400, "message_id (of a bot message) is required") }
            account.push("business_message", message.json(in: chat), in: chat)
        case "pause": account.paused.insert(person)
        case "resume": account.paused.remove(person)
        case "age":
            guard let seconds = body["seconds"]?.int, (0...1_000_000_000).contains(seconds) else {
                throw ControlError(400, "seconds must be from 0 to 1000000000")
            }
            account.lastIncoming[person]? -= seconds
        default: throw ControlError(404, "no such action for an account")
        }
        return [:]
    }

    private func rights() throws(ControlError) -> Set<BusinessAccount.Right> {
        guard let names = body["rights"]?.elements else {
            return Set(BusinessAccount.Right.allCases)
        }
        let rights = names.compactMap { $0.string.flatMap(BusinessAccount.Right.init) }
        guard rights.count == names.count else { throw ControlError(400, "unknown right") }
        return Set(rights)
    }
}
