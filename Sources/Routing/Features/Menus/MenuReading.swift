import Wire

extension RoutingState {
    /// The value for `InboundUpdate.reading`; nil unless it is a message to a project with a menu.
    public func menuReading(of update: InboundUpdate) -> MenuReading? {
        guard case .message(let message) = update.content, update.verdict?.action != .block,
            let menu = activeMenu(of: update.project),
            let settings = project(update.project)?.settings
        else { return nil }
        guard let name = settings.command(in: message) else {
            return MenuReading(
                answers: Menu.Answer.allCases.filter { $0.value(in: message) != nil })
        }
        let command = Text(Array(name.utf8.dropFirst()))
        guard menu.commands.contains(where: { $0.command == command }) else { return MenuReading() }
        let hasWords = message.text.withoutSurroundingSpace.utf8.contains { $0 <= 0x20 }
        return MenuReading(command: command, answers: hasWords ? [.text] : [])
    }
}
