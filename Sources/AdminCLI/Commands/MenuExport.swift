import Glibc
import Wire

/// A project's menus as the API shows them, and their form in an export, which has a link's code,
/// a pool's name and a picture's file name in place of their IDs.
struct MenuExport {
    /// The menu that customers get; nil while it is switched off.
    private(set) var published: JSONValue?
    /// The draft, unless it is the same as `published`.
    private(set) var draft: JSONValue?
    /// Whether the node has a saved draft.
    private(set) var hasDraft = false
    private var files: [JSONValue] = []

    /// The menus of a project that does not exist yet.
    init() {}

    /// Reads a project's menus from a node.
    init(of project: String, _ client: AdminClient) throws {
        let state = try client.get("/api/v1/projects/\(project)/menu")
        if state["enabled"] == true { published = state["published"] }
        if state["draft"] != .null, state["draft"] != published { draft = state["draft"] }
        hasDraft = state["draft"]?["steps"]?.elements?.first != nil
        files = try client.items("/api/v1/projects/\(project)/files")
    }

    /// The exported form; nil if there is no menu. `pools` and `links` are names by ID. References
    /// to deleted pools and links are left out.
    func document(pools: [String: String], links: [String: String]) -> JSONValue? {
        guard published != nil || draft != nil else { return nil }
        func name(_ id: JSONValue?, among names: [String: String]) -> JSONValue? {
            id?.string.flatMap { names[$0] }.map { .text(Text($0)) }
        }
        func exported(_ menu: JSONValue) -> JSONValue {
            let starts = (menu["links"]?.elements ?? []).compactMap { start in
                name(start["linkId"], among: links).map {
                    start.setting("linkId", to: nil).setting("link", to: $0)
                }
            }
            let steps = (menu["steps"]?.elements ?? []).map { step in
                step.setting("picture", to: file(of: step)?["name"])
                    .setting("name", to: step["name"] == .null ? nil : step["name"])
                    .setting("poolId", to: nil)
                    .setting("pool", to: name(step["poolId"], among: pools))
            }
            return menu.setting("links", to: .array(starts)).setting("steps", to: .array(steps))
        }
        return [
            "published": published.map(exported) ?? .null, "draft": draft.map(exported) ?? .null,
        ]
    }

    /// The ID of the stored file with a name. Names can repeat, so the file that the step has in
    /// the present menus is preferred, and then the newest.
    func picture(named name: JSONValue, of step: JSONValue, isDraft: Bool) -> JSONValue? {
        let present = (isDraft ? [draft, published] : [published, draft])
            .flatMap { $0?["steps"]?.elements ?? [] }.filter { $0["id"] == step["id"] }
        return (present.compactMap(file) + files.reversed()).first { $0["name"] == name }?["id"]
    }

    private func file(of step: JSONValue) -> JSONValue? {
        files.first { $0["id"] == step["picture"] }
    }
}

extension JSONValue {
    /// The object with another value for a field, or without it. Other values stay as they are.
    func setting(_ name: Text, to value: JSONValue?) -> JSONValue {
        guard var members else { return self }
        let place = members.firstIndex { $0.name == name } ?? members.count
        members.removeAll { $0.name == name }
        if let value { members.insert(Member(name, value), at: place) }
        return .object(members)
    }
}
