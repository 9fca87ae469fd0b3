import Routing
import Wire

/// A project's tags or a field's choices, and those that a file adds. Another letter case means the
/// same name.
struct CustomerVocabulary: Sendable {
    private(set) var names: [Text] = []
    private var exact: [Text: Int] = [:]
    private var folded: [String: Int] = [:]

    init(_ names: [Text]) { for name in names { append(name.string) } }

    /// Whether a text can be a label, a choice or a tag's name.
    static func isName(_ text: String) -> Bool {
        (1...ProfileLimits.nameBytes).contains(text.utf8.count)
            && text.utf8.allSatisfy { $0 >= 0x20 }
    }

    /// The place of a name in `names`.
    func place(of name: String) -> Int? { exact[Text(name)] ?? folded[name.lowercased()] }

    /// The place of a name, which is added if it is new. Throws `full` if that exceeds the limit.
    mutating func add(_ name: String, limit: Int, full: RowFault) throws(RowFault) -> Int {
        if let place = place(of: name) { return place }
        guard Self.isName(name) else { throw .invalidName }
        guard names.count < limit else { throw full }
        append(name)
        return names.count - 1
    }

    private mutating func append(_ name: String) {
        exact[Text(name)] = names.count
        if folded[name.lowercased()] == nil { folded[name.lowercased()] = names.count }
        names.append(Text(name))
    }
}
