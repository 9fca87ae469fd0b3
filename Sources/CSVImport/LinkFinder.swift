import Base
import Routing

/// Finds the link that a cell of a table names by its ID, code, URL or name, in any letter case.
struct LinkFinder: Sendable {
    private var byID: [String: LinkID] = [:]
    private var byCode: [String: [Link]] = [:]
    private var byName: [String: [Link]] = [:]

    init(_ links: [Link]) {
        for link in links {
            byID["\(link.id)"] = link.id
            byCode[Self.key(link.settings.code.string), default: []].append(link)
            byName[Self.key(link.settings.name.string), default: []].append(link)
        }
    }

    /// The links that a cell can mean. IDs and codes come before names, and a deleted link counts
    /// only if no other matches.
    func links(named cell: String) -> Set<LinkID> {
        // Spreadsheets keep the apostrophe that marks a cell as text.
        for text in cell.hasPrefix("'") ? [cell, String(cell.dropFirst())] : [cell] {
            let key = Self.key(text)
            let path = key.prefix { $0 != "?" && $0 != "#" }.split(separator: "/")
            let code = key.contains("://") ? String(path.last ?? "") : key
            let (coded, named) = (byCode[code] ?? [], byName[key] ?? [])
            let inUse = { (links: [Link]) in links.filter { $0.lifecycle != .deleted }.map(\.id) }
            let choices = [
                inUse(coded) + (byID[key].map { [$0] } ?? []), inUse(named), coded.map(\.id),
                named.map(\.id),
            ]
            if let found = choices.first(where: { !$0.isEmpty }) { return Set(found) }
        }
        return []
    }

    /// Whether a cell is the name of a link in use, but not of `link`.
    func namesOnlyOthers(_ cell: String, than link: LinkID) -> Bool {
        let named = byName[Self.key(cell)] ?? []
        return named.contains { $0.lifecycle != .deleted } && !named.contains { $0.id == link }
    }

    /// The cell that names the link of an exported row. In another cluster, its ID may belong to
    /// a different link.
    func cell(id: String, code: String) -> String {
        let isSameLink = byCode[Self.key(code)]?.contains { $0.id == byID[id] } ?? false
        return isSameLink || code.isEmpty ? id : code
    }

    static func key(_ text: String) -> String {
        text.plain.lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
