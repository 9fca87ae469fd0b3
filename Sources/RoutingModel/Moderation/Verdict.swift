import Wire

/// One thing not to be said.
public struct ModerationRule: Hashable, Sendable {
    /// How `text` is compared.
    public enum Form: UInt8, Hashable, Sendable, CaseIterable {
        /// The whole words, wherever they stand, in upper or lower case.
        case word = 0
        /// Anywhere, also within words: `*` is any run of characters, `?` any one, `#` a digit.
        case pattern = 1
    }
    /// Whose texts are compared.
    public enum Way: UInt8, Hashable, Sendable, CaseIterable {
        /// Those of customers.
        case inbound = 0
        /// Those to customers.
        case outbound = 1
        /// Both.
        case both = 2
    }
    /// What becomes of a text that has it; the later, the stricter.
    public enum Action: UInt8, Hashable, Sendable, CaseIterable {
        /// It goes its way, marked.
        case flag = 0
        /// An agent has to confirm: to send it, or to see what a customer wrote.
        case confirm = 1
        /// It is not taken, and only that is kept.
        case block = 2
    }
    /// Words or a pattern.
    public var text: Text
    /// How `text` is compared.
    public var form: Form
    /// Whose texts are compared.
    public var way: Way
    /// What becomes of a text that has it.
    public var action: Action
    /// A rule of these parts.
    public init(_ text: Text, _ form: Form = .word, _ way: Way = .both, _ action: Action) {
        self.text = text
        self.form = form
        self.way = way
        self.action = action
    }

    /// The longest text, in bytes.
    public static let maxBytes = 64
    /// Characters that a pattern must name, lest it stand for everything.
    public static let fewestNamed = 2
}

/// What the rules of a project say of one text.
public struct Verdict: Hashable, Sendable {
    /// What becomes of the text.
    public var action: ModerationRule.Action
    /// The version of the rules that were asked.
    public var version: Int64
    /// The text of the rule that decided: the first of the strictest.
    public var rule: Text
    /// A verdict of these parts.
    public init(_ action: ModerationRule.Action, version: Int64, rule: Text) {
        self.action = action
        self.version = version
        self.rule = rule
    }
}

extension ModerationRule: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(text)
        writer.put(form)
        writer.put(way)
        writer.put(action)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.text(), try reader.takeCase(), try reader.takeCase(),
            try reader.takeCase())
    }
}

extension Verdict: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(action)
        writer.put(version)
        writer.text(rule)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.takeCase(), version: try reader.take(), rule: try reader.text())
    }
}
