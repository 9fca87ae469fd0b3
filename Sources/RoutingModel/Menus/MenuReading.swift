import Wire

/// What a customer's message can mean to a menu. The ingress decides this, because the routing
/// journal keeps no text to decide it from.
public struct MenuReading: Hashable, Sendable {
    /// What level 5 adds to a message that is not a command.
    package struct Details: Hashable, Sendable {
        /// Whether it has a file, which a person must see.
        package var hasFile: Bool
        /// Whether it is a number with two meanings.
        package var isAmbiguous = false
        /// If it is a number that no number field can take: the IDs of the number questions that
        /// accept it, because they keep it as typed in a text field. The journal has no fields.
        package var textSteps: [Text] = []
        /// The keyword that the message is, as the menu spells it; empty if it is none.
        package var keyword: Text = ""
        /// Whether it is the label of a question's Back. A reply keyboard's buttons send theirs.
        package var isBack = false
        /// The IDs of the questions whose Skip has the message as its label.
        package var skippedSteps: [Text] = []

        package init(hasFile: Bool) { self.hasFile = hasFile }
    }

    /// The menu's command that the message begins with; empty if there is none.
    public var command: Text
    /// The types of questions that the message answers. A command has `text` if words follow it.
    public var answers: [Menu.Answer]
    /// Nil if the message was read by the rules of level 4. `InboundUpdate` encodes it.
    package var details: Details?
    /// The version of the menu that the ingress knew; 0 below level 6.
    package var version: Int64 = 0
    /// Whether the message may be about a broadcast, and not about the open question (level 6).
    package var mayBeOffTopic = false

    /// The fields of level 6, which `InboundUpdate` encodes.
    static let extras = ExtraFields<MenuReading>([
        .init(1, \.version, default: 0), .init(2, \.mayBeOffTopic, default: false),
    ])

    var hasExtraFields: Bool { version != 0 || mayBeOffTopic }

    /// A reading of these parts.
    public init(command: Text = "", answers: [Menu.Answer] = []) {
        (self.command, self.answers) = (command, answers)
    }

    /// Whether the message is a valid answer to a step's question.
    package func accepts(_ answer: Menu.Answer, at step: Text) -> Bool {
        answers.contains(answer) || (answer == .number && details?.textSteps.contains(step) == true)
    }

    package var forJournal: MenuReading {
        var reading = self
        reading.command = command.masked
        reading.details?.textSteps = details?.textSteps.map(\.masked) ?? []
        reading.details?.keyword = details?.keyword.masked ?? ""
        reading.details?.skippedSteps = details?.skippedSteps.map(\.masked) ?? []
        return reading
    }
}

extension MenuReading: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(command)
        writer.put(answers)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(command: try r.take(), answers: try r.take())
    }
}

extension MenuReading.Details: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(hasFile)
        writer.put(isAmbiguous)
        writer.put(textSteps)
        writer.put(keyword)
        writer.put(isBack)
        writer.put(skippedSteps)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(hasFile: try r.take())
        (isAmbiguous, textSteps) = (try r.take(), try r.take())
        (keyword, isBack, skippedSteps) = (try r.take(), try r.take(), try r.take())
    }
}

extension Menu.Answer: Coded {}
