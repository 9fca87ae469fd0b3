import Base
import Glibc
import RoutingModel
import Wire

/// An import file whose structure is checked, with logins and bot names spelled as the cluster has
/// them. The node checks the other fields and values.
struct ImportDocument {
    /// A value and its JSON path in the file.
    struct Item {
        var value: JSONValue
        var path: String

        /// A field; nil if it is absent or null.
        subscript(name: String) -> Item? {
            guard let field = value[name], !field.isNull else { return nil }
            return Item(value: field, path: "\(path).\(name)")
        }

        /// The elements of a list field.
        func list(_ name: String) -> [Item] {
            (value[name]?.elements ?? []).enumerated().map {
                Item(value: $1, path: "\(path).\(name)[\($0)]")
            }
        }

        /// A text field; empty if it is absent.
        func text(_ name: String) -> String { value[name]?.string ?? "" }
    }

    /// The fields of a project that have operations of their own.
    static let parts = [
        "members", "pools", "desk", "moderation", "customerSchema", "menu", "segments", "hooks",
        DestinationExport.part, "outcomeTypes", TranslationExport.part, "archived", "campaigns",
    ]

    private let file: JSONFile
    private(set) var root: Item

    init(_ file: JSONFile, for current: ConfigurationExport) throws(AdminFailure) {
        self.file = file
        root = Item(value: file.value, path: "$")
        if let version = root["roundhouse"], version.value.int == nil {
            throw failure(
                at: version.path,
                "must be written as \(ConfigurationExport.version), without quotes or decimals")
        }
        guard file.value["roundhouse"]?.int == ConfigurationExport.version else {
            throw failure(
                at: "$.roundhouse",
                "the document lacks \"roundhouse\": \(ConfigurationExport.version); import a file "
                    + "written by `roundhouse export` of this release")
        }
        let logins = Self.spellings(current.agents, root.list("agents"), "login") { $0.unpadded }
        let bots = Self.spellings(
            current.projects, root.list("projects"), "botUsername", BotName.extract)
        let names = Self.profileNames(in: current)
        root.value = Self.mapLeaves(of: file.value, in: "") { value, field in
            let respelled = Self.respelled(value, in: field, logins: logins, bots: bots)
            return Self.recomposed(respelled, in: field, as: names)
        }
        try checkFields(of: root, among: (current.document.members ?? []).map(\.name.string))
        try checkList("agents", of: root, namedBy: "login")
        try checkList("projects", of: root, namedBy: "botUsername")
        try checkList("links", of: root, namedBy: "code")
        try checkCodes(existing: Set(current.linkIDs.keys))
        for project in root.list("projects") { try checkProject(project) }
        for item in root.list("projects") + root.list("links") {
            guard let flag = item["archived"], flag.value.bool == nil else { continue }
            throw failure(at: flag.path, "must be true or false")
        }
        for link in root.list("links") {
            try checkRule(link["prefer"])
            try checkList("rules", of: link, namedBy: "project", isUnique: false)
        }
    }

    /// An error at a JSON path, with the file and line.
    func failure(at path: String, _ text: String, code: Int32 = EX_DATAERR) -> AdminFailure {
        AdminFailure("\(file.place(of: path)): \(path): \(text)", code: code)
    }

    /// A node's refusal of an item, at the field that the refusal names.
    func failure(_ refusal: AdminFailure, of item: Item) -> AdminFailure {
        guard let reason = refusal.reason else { return refusal }
        var (place, value) = (item.path, Optional(item.value))
        for part in (refusal.field ?? "").replacing("[", with: ".[").split(separator: ".") {
            let names = [String(part), Self.namesInFile[String(part)]].compactMap { $0 }
            let paths = names.map { place + ($0.hasPrefix("[") ? "" : ".") + $0 }
            guard let at = paths.firstIndex(where: file.contains) else { break }
            place = paths[at]
            let index = part.hasPrefix("[") ? Int(part.dropFirst().dropLast()) : nil
            value = index.map { value?.elements?.dropFirst($0).first } ?? value?[names[at]]
        }
        // The node names only the list if one of its words is not among the allowed ones.
        let allowed = reason.split { ", ".contains($0) }.map {
            $0.hasSuffix(".") ? $0.dropLast() : $0
        }
        if refusal.rule == "choice",
            let wrong = value?.elements?.firstIndex(where: {
                $0.string.map { !allowed.contains($0[...]) } ?? false
            })
        {
            place += "[\(wrong)]"
        }
        let text = reason.replacing("poolId", with: "pool").replacing("linkId", with: "link")
        return failure(at: place, text, code: refusal.code)
    }

    /// The fields that hold IDs in a request and names in the file.
    private static let namesInFile = [
        "agent": "login", "agents": "logins", "poolId": "pool", "linkId": "link",
    ]

    // MARK: Structure

    private func checkProject(_ project: Item) throws(AdminFailure) {
        let settings = ProjectSettings.fields.map(\.name)
        for name in (project.value.members ?? []).map(\.name.string)
        where !Self.parts.contains(name) && !settings.contains(name) {
            guard let part = Spelling.nearest(to: name, among: Self.parts) else { continue }
            throw failure(at: "\(project.path).\(name)", "unknown field; did you mean \(part)?")
        }
        try checkList("members", of: project, namedBy: "login")
        try checkList("pools", of: project, namedBy: "name")
        try checkList("hooks", of: project, namedBy: "url", isUnique: false)
        try checkList(DestinationExport.part, of: project, namedBy: "name")
        try checkList("campaigns", of: project, namedBy: "name")
        try checkList("campaigns", of: project, namedBy: "link", isUnique: false)
        for campaign in project.list("campaigns") {
            try checkFields(of: campaign, among: ["name", "link"])
        }
        try checkList("segments", of: project, namedBy: "name")
        for segment in project.list("segments") {
            try checkFields(of: segment, among: ["name", "filter", "outdated"])
            guard let filter = segment["filter"], filter.value.members == nil else { continue }
            throw failure(at: filter.path, "must be an object")
        }
        for pool in project.list("pools") { try checkRule(pool["only"]) }
        if let menus = project["menu"] {
            try checkFields(of: menus, among: ["published", "draft"])
            for menu in [menus["published"], menus["draft"]].compactMap({ $0 }) {
                try checkList("steps", of: menu, namedBy: "id")
                try checkList("links", of: menu, namedBy: "link")
            }
        }
        if let outcomes = project["outcomeTypes"] {
            let fields = ConfigurationExport.outcomeFields + ConfigurationExport.rateFields
            try checkFields(of: outcomes, among: fields)
        }
        if let translation = project[TranslationExport.part] {
            try checkFields(of: translation, among: TranslationExport.fields + ["apiKey"])
        }
        if let schema = project["customerSchema"] {
            try checkFields(of: schema, among: ["fields", "tags"])
            try checkList("tags", of: schema, namedBy: "name")
            for tag in schema.list("tags") { try checkRule(tag["prefer"]) }
        }
    }

    /// A dry run tries each link by itself, so the node would not see that two new ones collide.
    private func checkCodes(existing: Set<String>) throws(AdminFailure) {
        var seen: [Text: String] = [:]
        for link in root.list("links") where !existing.contains(link.text("code")) {
            let code = link.text("code")
            guard let other = seen.updateValue(code, forKey: Text(code).lowercased) else {
                continue
            }
            throw failure(
                at: "\(link.path).code",
                "\(code) differs from \(other) only in case; remove or rename one of the two")
        }
    }

    private func checkRule(_ rule: Item?) throws(AdminFailure) {
        guard let rule else { return }
        try checkFields(of: rule, among: ["logins", "tags"])
        if let logins = rule["logins"], logins.value.elements == nil {
            throw failure(at: logins.path, "must be an array")
        }
    }

    private func checkFields(of item: Item, among valid: [String]) throws(AdminFailure) {
        guard let members = item.value.members else {
            throw failure(at: item.path, "must be an object")
        }
        guard let name = members.map(\.name.string).first(where: { !valid.contains($0) }) else {
            return
        }
        let suggestion = Spelling.suggestion(for: name, among: valid)
        let list = "; valid fields here are \(valid.joined(separator: ", "))"
        throw failure(
            at: "\(item.path).\(name)", "unknown field\(suggestion.isEmpty ? list : suggestion)")
    }

    private func checkList(
        _ name: String, of parent: Item, namedBy field: String, isUnique: Bool = true
    ) throws(AdminFailure) {
        if let list = parent[name], list.value.elements == nil {
            throw failure(at: list.path, "must be an array")
        }
        var seen: Set<Text> = []
        for item in parent.list(name) {
            guard !item.text(field).isEmpty else {
                guard item.value.members != nil else {
                    throw failure(at: item.path, "must be an object")
                }
                if let value = item[field] {
                    throw failure(at: value.path, "must be a string that is not empty")
                }
                let present = (item.value.members ?? []).map(\.name.string).filter { $0 != field }
                if let typed = Spelling.nearest(to: field, among: present) {
                    throw failure(
                        at: "\(item.path).\(typed)", "unknown field; did you mean \(field)?")
                }
                throw failure(at: item.path, "an element of \"\(name)\" has no \"\(field)\"")
            }
            guard seen.insert(Text(item.text(field))).inserted || !isUnique else {
                throw failure(
                    at: "\(item.path).\(field)",
                    "\(item.text(field)) is listed twice, possibly in different case or spacing; "
                        + "remove or rename one of the two")
            }
        }
    }

    // MARK: Spelling

    /// The names that exist or will be created, by `Login.key`.
    private static func spellings(
        _ existing: [JSONValue], _ declared: [Item], _ field: String, _ clean: (String) -> String
    ) -> [Text: [String]] {
        var names = Dictionary(grouping: existing.compactMap { $0[field]?.string }, by: Login.key)
        for name in declared.map({ clean($0.text(field)) }) where names[Login.key(name)] == nil {
            names[Login.key(name)] = [name]
        }
        return names
    }

    /// The cluster's customer tags and choices. Keys are equal in any Unicode normalisation form.
    private static func profileNames(in current: ConfigurationExport) -> [String: [Text]] {
        var names: [JSONValue] = []
        for schema in current.projects.compactMap({ $0["customerSchema"] }) {
            for tag in schema["tags"]?.elements ?? [] { names.append(tag.member("name").value) }
            for field in schema["fields"]?.elements ?? [] {
                names += field["choices"]?.elements ?? []
            }
        }
        return Dictionary(grouping: names.compactMap(\.text), by: \.string)
    }

    /// Transforms each value that is no object or array. `field` names its nearest enclosing field.
    private static func mapLeaves(
        of value: JSONValue, in field: String, _ transform: (JSONValue, String) -> JSONValue
    ) -> JSONValue {
        if let members = value.members {
            return .object(
                members.map {
                    .init($0.name, mapLeaves(of: $0.value, in: $0.name.string, transform))
                })
        }
        guard let elements = value.elements else { return transform(value, field) }
        return .array(elements.map { mapLeaves(of: $0, in: field, transform) })
    }

    /// Some programs save accents decomposed, which would replace a tag or choice with a new one.
    private static func recomposed(
        _ value: JSONValue, in field: String, as names: [String: [Text]]
    ) -> JSONValue {
        guard ["name", "previousName", "choices", "tags", "withoutTags", "value"].contains(field),
            let text = value.text, let known = names[text.string], !known.contains(text)
        else { return value }
        return .text(known[0])
    }

    private static func respelled(
        _ value: JSONValue, in field: String, logins: [Text: [String]], bots: [Text: [String]]
    ) -> JSONValue {
        guard let text = value.string else { return value }
        func match(_ typed: String, _ names: [Text: [String]]) -> JSONValue {
            let found = Login.matches(typed, among: names[Login.key(typed)] ?? []) { $0 }
            return .text(Text(found.count == 1 ? found[0] : typed))
        }
        switch field {
        case "login", "logins": return match(text, logins)
        case "botUsername", "project": return match(BotName.extract(from: text), bots)
        case "code", "url": return .text(Text(text.unpadded))
        default: return value
        }
    }
}
