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

extension Text {
    /// The text with ASCII in place of the full-width forms that Chinese and Japanese keyboards
    /// type; nil if it is too long for a number or an address.
    fileprivate var narrowed: Text? {
        guard utf8.count <= 3 * Menu.Answer.emailBytes else { return nil }
        guard utf8.contains(where: { $0 >= 0x80 }) else { return self }
        let scalars = string.unicodeScalars.map { scalar -> Unicode.Scalar in
            switch scalar.value {
            case 0xff01...0xff5e: Unicode.Scalar(UInt8(scalar.value - 0xfee0))
            case 0x3000: " "
            case 0x3002: "."
            default: scalar
            }
        }
        return Text(String(String.UnicodeScalarView(scalars))).withoutSurroundingSpace
    }

    fileprivate var withoutSurroundingSpace: Text {
        var bytes = utf8.drop { $0 <= 0x20 }
        while let last = bytes.last, last <= 0x20 { bytes.removeLast() }
        return Text(Array(bytes))
    }
}
