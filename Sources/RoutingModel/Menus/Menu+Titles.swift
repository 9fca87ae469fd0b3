import Wire

// What people see in place of a step's ID. The menu editor has the same rules.
extension Menu {
    /// How many code points of its text stand in for a step's name.
    private static let titleLength = 40

    /// A step's name, or else the start of its text, the label of a button to it, or its ID.
    public func title(of step: Step) -> Text {
        guard step.name.isEmpty else { return step.name }
        if let start = Self.start(of: step.text.standard) { return start }
        let button = steps.lazy.flatMap(\.action.buttons).first { $0.step == step.id }
        return button.flatMap { Self.start(of: $0.label.standard) } ?? step.id
    }

    /// The title of the step with an ID; nil if there is no such step.
    public func title(of id: Text) -> Text? { index(of: id).map { title(of: steps[$0]) } }

    /// The first line that is not blank, shortened.
    private static func start(of text: Text) -> Text? {
        let bytes = text.utf8.drop { $0 <= 0x20 }.prefix { $0 != UInt8(ascii: "\n") }
        let line = Text(Array(bytes)).withoutSurroundingSpace
        guard !line.isEmpty else { return nil }
        let starts = line.utf8.indices.lazy.filter { line.utf8[$0] & 0xc0 != 0x80 }
        guard let end = starts.dropFirst(titleLength).first else { return line }
        return Text("\(line.prefix(bytes: end).withoutSurroundingSpace)…")
    }
}
