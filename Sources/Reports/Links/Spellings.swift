/// Gives values that differ only in letter case one name: the first spelling that it sees.
struct Spellings: Sendable {
    private var names: [String: String] = [:]

    mutating func name(of value: String) -> String {
        // Upper case first, so that "ß" equals "SS" and both forms of sigma are one.
        let key = value.uppercased().lowercased()
        if let name = names[key] { return name }
        names[key] = value
        return value
    }
}
