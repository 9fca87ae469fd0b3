import Wire

// What even a draft must satisfy.
extension Menu {
    /// The bounds of a menu. The lengths of texts are in code points, for each language.
    public enum Limits {
        /// Steps of a menu.
        public static let steps = 100
        /// Steps on the shortest way from a start to any step, including both.
        public static let depth = 10
        /// Buttons of a step, besides Back.
        public static let buttons = 10
        /// Commands of a menu.
        public static let commands = 20
        /// Links with a first step of their own.
        public static let links = 100
        /// Keywords of all steps together.
        public static let keywords = 100
        /// A keyword.
        public static let keyword = 64
        /// A step's name.
        public static let name = 64
        /// Bytes of a step's ID, and of a command.
        public static let id = 32
        /// Bytes of a field's key.
        public static let field = 64
        /// A step's text.
        public static let text = OutboxMessage.codePointLimit
        /// The text of a step with a picture.
        public static let caption = 1024
        /// A button's label.
        public static let label = 64
        /// A command's description.
        public static let description = 256
        /// Bytes of a button's URL.
        public static let url = 1024
        /// Bytes of the whole menu as it is stored.
        public static let bytes = 256 << 10
        /// How long a conversation stays in the menu while its customer is silent.
        public static let idleSeconds = 3600
        /// The range of `timeoutSeconds`.
        public static let timeoutSeconds = 1...idleSeconds
        /// Replaced versions that are kept for the conversations in them.
        public static let olderVersions = 8
    }

    /// A value that not even a draft may have.
    public struct Violation: Error, Hashable, Sendable {
        /// The kinds of checks.
        public enum Kind: Hashable, Sendable {
            /// Named like the rules of the API's errors.
            case conflict, count, format, length, range, unique
        }

        /// The check that failed.
        public var kind: Kind
        /// Its path in the API's JSON, such as `steps[2].buttons[0].label`.
        public var field: String
        /// What it must be, as the rest of a sentence that begins with the field.
        public var rule: String
    }

    /// Whether a text has only Latin letters, digits, `_` and `-`, and an allowed length.
    public static func isStepID(_ text: Text) -> Bool {
        (1...Limits.id).contains(text.utf8.count)
            && text.utf8.allSatisfy { $0.isOfCommand || $0 == UInt8(ascii: "-") }
    }

    /// Whether `setMyCommands` accepts a name.
    public static func isCommand(_ text: Text) -> Bool {
        (1...Limits.id).contains(text.utf8.count) && text.utf8.allSatisfy(\.isOfCommand)
            && text == text.lowercased
    }

    /// Whether a button may open a URL: it has a host and no spaces or control characters.
    public static func isURL(_ text: Text) -> Bool {
        let schemes: [Text] = ["https://", "http://", "tg://"]
        guard let scheme = schemes.first(where: { text.utf8.starts(with: $0.utf8) }),
            let first = text.utf8.dropFirst(scheme.utf8.count).first
        else { return false }
        return text.utf8.count <= Limits.url && !"/?#:".utf8.contains(first)
            && text.utf8.allSatisfy { $0 > 0x20 && $0 != 0x7f }
    }

    /// The first value that is malformed or beyond its limit.
    public var violation: Violation? {
        do {
            try checkStarts()
            try Self.require(steps.count, atMost: Limits.steps, "steps")
            var keywords = 0
            for (number, step) in steps.enumerated() {
                keywords += step.keywords.count
                try Self.require(
                    keywords <= Limits.keywords, "steps[\(number)].keywords",
                    "must have at most \(Limits.keywords) entries in all steps together", .count)
                try check(step, "steps[\(number)]")
                try Self.require(
                    index(of: step.id) == number, "steps[\(number)].id", "must be unique", .unique)
            }
            try Self.require(
                encodedAlone().count <= Limits.bytes, "steps",
                "must have at most \(Limits.bytes >> 10) KiB of text together", .length)
            return nil
        } catch {
            return error
        }
    }

    private func checkStarts() throws(Violation) {
        try Self.require(target: start, "start")
        try Self.require(
            Limits.timeoutSeconds.contains(timeoutSeconds), "timeoutSeconds",
            "must be between \(Limits.timeoutSeconds.lowerBound) and \(Limits.idleSeconds)", .range)
        try Self.require(back, atMost: Limits.label, "back")
        try Self.require(commands.count, atMost: Limits.commands, "commands")
        for (number, entry) in commands.enumerated() {
            let path = "commands[\(number)]"
            try Self.require(
                Self.isCommand(entry.command), "\(path).command",
                "must be 1 to \(Limits.id) lower-case Latin letters, digits or underscores")
            try Self.require(
                commands.firstIndex { $0.command == entry.command } == number, "\(path).command",
                "must be unique", .unique)
            try Self.require(entry.description, atMost: Limits.description, "\(path).description")
            try Self.require(target: entry.step, "\(path).step")
        }
        try Self.require(links.count, atMost: Limits.links, "links")
        for (number, entry) in links.enumerated() {
            try Self.require(
                links.firstIndex { $0.link == entry.link } == number, "links[\(number)].linkId",
                "must be unique", .unique)
            try Self.require(target: entry.step, "links[\(number)].step")
        }
    }

    private func check(_ step: Step, _ path: String) throws(Violation) {
        try Self.require(Self.isStepID(step.id), "\(path).id", Self.idRule)
        try Self.require(line: step.name, atMost: Limits.name, "\(path).name")
        for (number, keyword) in step.keywords.enumerated() {
            let field = "\(path).keywords[\(number)]"
            try Self.require(!keyword.isEmpty, field, "must not be empty", .length)
            try Self.require(line: keyword, atMost: Limits.keyword, field)
        }
        let length = step.picture == nil ? Limits.text : Limits.caption
        try Self.require(step.text, atMost: length, "\(path).text")
        switch step.action {
        case .buttons(let buttons):
            try Self.require(buttons.count, atMost: Limits.buttons, "\(path).buttons")
            for (number, button) in buttons.enumerated() {
                try Self.check(button, "\(path).buttons[\(number)]")
            }
        case .question(let question):
            try Self.require(
                question.field.utf8.count <= Limits.field, "\(path).field", "must be a field's key")
            try Self.require(target: question.next, "\(path).next")
            try Self.require(question.retry, atMost: Limits.text, "\(path).retry")
            try Self.require(question.contactLabel, atMost: Limits.label, "\(path).contactLabel")
            try Self.require(question.skipLabel, atMost: Limits.label, "\(path).skipLabel")
        case .handover(let to):
            try Self.require(to.tags.count, atMost: DeskBook.Limits.tagsPerSession, "\(path).tags")
            try Self.require(
                to.tags.allSatisfy { (1...DeskBook.Limits.name).contains($0.utf8.count) },
                "\(path).tags", "must be tags of the project")
            try Self.require(language: to.language, "\(path).language")
            try Self.require(target: to.whenClosed, "\(path).whenClosed")
        case .end: break
        }
    }

    /// Checks a button of a menu or a broadcast.
    package static func check(_ button: Button, _ path: String) throws(Violation) {
        try require(button.label, atMost: Limits.label, "\(path).label")
        try require(target: button.step, "\(path).step")
        try check(button.effect, "\(path).sets")
        guard !button.url.isEmpty else { return }
        // Telegram does not report the press of such a button.
        try require(
            button.effect.isEmpty, "\(path).sets", "cannot be combined with a URL", .conflict)
        try require(
            button.step.isEmpty, "\(path).url", "cannot be combined with a step", .conflict)
        try require(
            Self.isURL(button.url), "\(path).url",
            "must be an https, http or tg URL of at most \(Limits.url) bytes")
    }

    private static func check(_ effect: Effect, _ path: String) throws(Violation) {
        try require(
            effect.tag.utf8.count <= ProfileLimits.nameBytes, "\(path).tag",
            "must be a customer tag of the project")
        try require(
            effect.field.utf8.count <= Limits.field, "\(path).field", "must be a field's key")
        try require(
            effect.value.utf8.count <= ProfileLimits.valueBytes, "\(path).value",
            "must have at most \(ProfileLimits.valueBytes) bytes", .length)
        try require(language: effect.language, "\(path).language")
    }

    private static func require(language: Text, _ field: String) throws(Violation) {
        try require(
            language.isEmpty || Localized.isLanguage(language), field,
            "must be a language tag in lower case, such as en or pt-br")
    }

    private static func require(line: Text, atMost limit: Int, _ field: String) throws(Violation) {
        try require(Localized(line), atMost: limit, field)
        try require(line.utf8.allSatisfy { $0 >= 0x20 }, field, "must be one line")
    }

    private static let idRule = "must be 1 to \(Limits.id) Latin letters, digits, _ or -"

    package static func require(
        _ holds: Bool, _ field: String, _ rule: String, _ kind: Violation.Kind = .format
    ) throws(Violation) {
        guard holds else { throw Violation(kind: kind, field: field, rule: rule) }
    }

    package static func require(target id: Text, _ field: String) throws(Violation) {
        try require(id.isEmpty || Self.isStepID(id), field, Self.idRule)
    }

    package static func require(_ count: Int, atMost limit: Int, _ field: String) throws(Violation)
    {
        try require(count <= limit, field, "must have at most \(limit) entries", .count)
    }

    package static func require(_ text: Localized, atMost limit: Int, _ field: String)
        throws(Violation)
    {
        try require(
            text.texts.allSatisfy { $0.utf8.count { $0 & 0xc0 != 0x80 } <= limit }, field,
            "must have at most \(limit) characters", .length)
        try require(
            text.isValid(maxBytes: 4 * limit), field,
            "must have at most \(Localized.maxVersions) versions, each with its own language tag")
    }
}
