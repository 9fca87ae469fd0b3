import Routing
import Wire

extension API {
    /// The setting `botProgram`. A request keeps the fields that it omits.
    struct BotProgramBody: Codable {
        private typealias Limits = BotProgramSettings.Limits

        var enabled: Bool?
        var handoverCommands: [String]?
        var unreachableSeconds: Int?
        var duringHandover: String?
        var idleSeconds: Int?

        init(_ settings: BotProgramSettings) {
            enabled = settings.enabled
            handoverCommands = settings.handoverCommands.map(\.string)
            unreachableSeconds = settings.unreachableSeconds
            duringHandover = settings.duringHandover.word
            idleSeconds = settings.idleSeconds
        }

        /// The settings that replace `current`.
        func settings(replacing current: BotProgramSettings) throws(Problem) -> BotProgramSettings {
            try within("botProgram", checked(replacing: current))
        }

        private func checked(
            replacing current: BotProgramSettings
        ) throws(Problem) -> BotProgramSettings {
            var new = current
            new.enabled = enabled ?? current.enabled
            if let handoverCommands {
                try API.checkCount(handoverCommands, "handoverCommands", most: Limits.commands)
                new.handoverCommands = handoverCommands.map { Text($0) }
            }
            if let bad = new.handoverCommands.firstIndex(where: {
                !BotProgramSettings.isCommand($0)
            }) {
                throw .invalidField(
                    "handoverCommands[\(bad)]", .format,
                    "must be a command such as /agent: a slash and 1 to \(Limits.commandBytes) "
                        + "Latin letters, digits or underscores.")
            }
            if let duringHandover {
                let choices = BotProgramSettings.DuringHandover.allCases
                guard let choice = choices.first(where: { $0.word == duringHandover }) else {
                    throw .invalidField("duringHandover", .choice, "must be pass or refuse.")
                }
                new.duringHandover = choice
            }
            new.unreachableSeconds = try API.checked(
                unreachableSeconds ?? current.unreachableSeconds, "unreachableSeconds",
                in: Limits.unreachableSeconds)
            new.idleSeconds = try API.checked(
                idleSeconds ?? current.idleSeconds, "idleSeconds", in: Limits.idleSeconds)
            return new
        }
    }

    /// A number, if it is in a range.
    static func checked<Number: BinaryInteger>(
        _ value: Number, _ field: String, in range: ClosedRange<Number>
    ) throws(Problem) -> Number {
        guard range.contains(value) else {
            throw .invalidField(
                field, .range, "must be from \(range.lowerBound) to \(range.upperBound).")
        }
        return value
    }
}
