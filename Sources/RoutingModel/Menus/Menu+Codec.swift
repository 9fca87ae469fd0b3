import Wire

extension Menu: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(start)
        writer.put(Int64(timeoutSeconds))
        writer.put(back)
        writer.put(commands)
        writer.put(links)
        writer.put(steps)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            start: try r.take(), timeoutSeconds: Int(try r.zigzag()), back: try r.take(),
            commands: try r.take(), links: try r.take(), steps: try r.take())
    }
}

extension Menu.Shortcut: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(command)
        writer.put(description)
        writer.put(step)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(command: try r.take(), description: try r.take(), step: try r.take())
    }
}

extension Menu.LinkStart: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(link)
        writer.put(step)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(link: try r.take(), step: try r.take())
    }
}

extension Menu.Step: Coded {
    /// What level 5 adds. A flag beside the step's type says that these follow its action.
    private static let extras = ExtraFields<Menu.Step>([
        .init(1, \.name, default: ""), .init(2, \.keywords, default: []),
        .init(3, \.effects, default: []), .init(4, \.question.allowsBack, default: false),
        .init(5, \.question.allowsSkip, default: false),
        .init(6, \.question.skipLabel, default: ""),
    ])

    /// Whether level 4 cannot store the step.
    package var hasExtraFields: Bool {
        !Self.extras.areDefault(in: self) || action.question?.answer == .anyPhone
            || text.isFormatted || question.retry.isFormatted
    }

    /// One for each button, or none if no button sets anything.
    private var effects: [Menu.Effect] {
        get { action.buttons.allSatisfy(\.effect.isEmpty) ? [] : action.buttons.map(\.effect) }
        set {
            guard case .buttons(var buttons) = action, buttons.count == newValue.count else {
                return
            }
            for place in buttons.indices { buttons[place].effect = newValue[place] }
            action = .buttons(buttons)
        }
    }

    /// The other types of steps have the defaults, and ignore changes.
    private var question: Menu.Question {
        get { action.question ?? Menu.Question(.text, field: "", next: "") }
        set { if action.kind == .question { action = .question(newValue) } }
    }

    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(text)
        writer.put(picture)
        let hasExtras = !Self.extras.areDefault(in: self)
        writer.u8(action.kind.rawValue, isLonger: hasExtras)
        action.encodeValues(into: &writer)
        if hasExtras { Self.extras.encode(self, into: &writer) }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(id: try r.take(), text: try r.take(), picture: try r.take(), action: .end)
        let start = r.offset
        let (number, hasExtras) = try r.u8OrLonger()
        guard let kind = Menu.Kind(rawValue: number) else { throw r.unknown(number, at: start) }
        action = try Menu.Action(kind, from: &r)
        guard hasExtras else { return }
        try Self.extras.decode(into: &self, from: &r)
        if Self.extras.areDefault(in: self) { throw WireError(.badValue("step"), offset: start) }
    }
}

extension Menu.Action {
    fileprivate func encodeValues(into writer: inout ByteWriter) {
        switch self {
        case .buttons(let buttons): writer.put(buttons)
        case .question(let question):
            question.answer.encode(into: &writer)
            writer.put(question.field)
            writer.put(question.next)
            writer.put(question.retry)
            writer.put(question.contactLabel)
        case .handover(let destination): writer.put(destination)
        case .end: break
        }
    }

    fileprivate init(_ kind: Menu.Kind, from r: inout ByteReader) throws(WireError) {
        switch kind {
        case .buttons: self = .buttons(try r.take())
        case .question:
            self = .question(
                Menu.Question(
                    try r.takeCase(), field: try r.take(), next: try r.take(), retry: try r.take(),
                    contactLabel: try r.take()))
        case .handover: self = .handover(try r.take())
        case .end: self = .end
        }
    }
}

extension Menu.Destination: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(addition: headStartSeconds, default: 0)
        writer.put(pool)
        writer.put(tags)
        writer.put(language)
        writer.put(whenClosed)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(headStartSeconds: try r.takeAddition(default: 0))
        (pool, tags) = (try r.take(), try r.take())
        (language, whenClosed) = (try r.take(), try r.take())
    }
}

extension Menu.Button: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(label)
        writer.put(step)
        writer.put(url)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(try r.take(), step: try r.take(), url: try r.take())
    }
}

extension Menu.Effect: Coded {
    package func encode(into writer: inout ByteWriter) {
        for text in [tag, field, value, language] { writer.put(text) }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            tag: try r.take(), field: try r.take(), value: try r.take(), language: try r.take())
    }
}

extension Menu.Step {
    /// 0 unless it is a handover with a head start, which needs level 7.
    package var headStartSeconds: UInt32 {
        if case .handover(let to) = action { to.headStartSeconds } else { 0 }
    }
}
