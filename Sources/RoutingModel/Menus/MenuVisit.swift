import Wire

/// A customer's arrival at a step of a menu, in a session's history.
public struct MenuVisit: Hashable, Sendable {
    /// How the customer came to the step.
    public enum Via: UInt8, Hashable, Sendable, CaseIterable {
        /// A new conversation, `/start` or Return to bot.
        case start = 0
        /// One of the menu's commands.
        case command = 1
        /// A magic link with a step of its own.
        case link = 2
        /// A button of the previous step.
        case button = 3
        /// The Back button.
        case back = 4
        /// A valid answer to the previous step's question.
        case answer = 5
        /// The previous step is a handover, and the project is closed.
        case closed = 6
        /// A button of a broadcast.
        case broadcast = 7
        /// An edit has corrected the answer to this step. The customer has not moved (level 5).
        case edit = 8
        /// One of the step's keywords (level 5).
        case keyword = 9
        /// The Skip button of the previous step's question (level 5).
        case skip = 10

        /// Whether the visit begins a way through the menu.
        public var isStart: Bool {
            [.start, .command, .link, .broadcast, .keyword].contains(self)
        }

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .start: "start"
            case .command: "command"
            case .link: "link"
            case .button: "button"
            case .back: "back"
            case .answer: "answer"
            case .closed: "closed"
            case .broadcast: "broadcast"
            case .edit: "edit"
            case .keyword: "keyword"
            case .skip: "skip"
            }
        }
    }

    /// The step's ID.
    public var step: Text
    /// The step's type.
    public var kind: Menu.Kind
    /// How the customer came to it.
    public var via: Via
    /// The button's default label, the command, the keyword or the answer; otherwise empty.
    public var text: Text
    /// The key of the field that was answered; otherwise empty.
    public var field: Text
    /// The step's title at the time; empty below level 5 and for an edit.
    public var name: Text

    /// A visit of these parts.
    public init(
        step: Text, kind: Menu.Kind, via: Via, text: Text = "", field: Text = "", name: Text = ""
    ) {
        self.name = name
        (self.step, self.kind, self.via, self.text, self.field) = (step, kind, via, text, field)
    }
}

extension MenuVisit: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(step)
        writer.u8(kind.rawValue, isLonger: !name.isEmpty)
        writer.put(via)
        writer.put(text)
        writer.put(field)
        if !name.isEmpty { writer.put(name) }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        let step: Text = try r.take()
        let start = r.offset
        let (number, hasName) = try r.u8OrLonger()
        guard let kind = Menu.Kind(rawValue: number) else { throw r.unknown(number, at: start) }
        self.init(
            step: step, kind: kind, via: try r.takeCase(), text: try r.take(), field: try r.take())
        guard hasName else { return }
        name = try r.take()
        if name.isEmpty { throw WireError(.badValue("step name"), offset: start) }
    }
}
