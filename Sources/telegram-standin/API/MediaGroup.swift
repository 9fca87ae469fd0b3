import Wire

extension MessageMethods {
    /// An album is sent whole or not at all, so every file is checked before the first is sent.
    enum AlbumStep {
        case check
        /// The first file is charged to the rate limits for the whole album, and the others for 0.
        case send(group: Text, charge: Int)
    }

    func sendMediaGroup() -> Reply {
        guard let items = arguments.json("media")?.elements else {
            return .bad("can't parse media JSON object")
        }
        guard (2...10).contains(items.count) else { return .bad("wrong number of media specified") }
        let kinds = Set(items.map { $0["type"]?.text ?? "" })
        guard kinds.isSubset(of: ["photo", "video"]) || kinds == ["document"] || kinds == ["audio"]
        else { return .bad("these media types can't be mixed") }
        func send(_ item: JSONValue, _ step: AlbumStep) -> Reply {
            MessageMethods(
                world: world, bot: bot, arguments: arguments.forAlbumItem(item), albumStep: step
            ).sendFile(item["type"]?.text ?? "")
        }
        for item in items {
            let reply = send(item, .check)
            guard case .ok = reply else { return reply }
        }
        let group = Text("\(bot.id)\(bot.takeMessageID())")
        var messages: [JSONValue] = []
        for item in items {
            let reply = send(item, .send(group: group, charge: messages.isEmpty ? items.count : 0))
            guard case .ok(let message, _) = reply else { return reply }
            messages.append(message)
        }
        return .ok(.array(messages))
    }
}
