import RoutingModel
import Wire

/// Imports the field `menu` of a project, once its links, pools, tags and customer fields exist.
extension ConfigurationImport {
    func applyMenu(of project: Item) throws {
        guard let item = project["menu"] else { return }
        let bot = project.text("botUsername")
        let found = current.menus[bot] ?? MenuExport()
        func path(_ part: String) throws -> String {
            "/api/v1/projects/\(try projectID(bot, project))/menu/\(part)"
        }
        var savedDraft = found.draft ?? found.published
        if let wanted = item["published"] {
            let menu = try resolved(wanted, of: bot, over: found.published, found, isDraft: false)
            if !menu.isSame(as: found.published) {
                try step("menu of", bot, "published", wanted) {
                    try send(.put, path("draft"), menu)
                    // After the node's check, or a misspelt value would look like a bad reference.
                    if isDryRun { try checkPublishing(wanted, in: project) }
                    let state =
                        try isDryRun
                        ? send(.post, path("check"), menu)
                        : send(.post, path("publish?checkButtons=false"), [:])
                    noteRefusedButtons(in: state, of: bot)
                }
                savedDraft = menu
            }
        } else if item.value["published"] == .null, found.published != nil {
            try step("menu of", bot, "unpublished", item) {
                if !isDryRun { try send(.post, path("unpublish"), [:]) }
            }
        }
        if let wanted = item["draft"] {
            let menu = try resolved(wanted, of: bot, over: found.draft, found, isDraft: true)
            guard !menu.isSame(as: savedDraft) else { return }
            try step("menu draft of", bot, "changed", wanted) {
                try send(.put, path("draft"), menu)
            }
        } else if let draft = found.draft, draft != savedDraft {
            // Publishing has replaced a manager's unpublished changes.
            try step("menu draft of", bot, "kept", item) { try send(.put, path("draft"), draft) }
        }
    }

    /// An earlier release may have published buttons that Telegram refuses. They are the only
    /// blocking problems that a menu can have once it is published.
    private func noteRefusedButtons(in state: JSONValue, of bot: String) {
        for problem in state["problems"]?.elements ?? [] where problem["blocking"] == true {
            note(
                "button", "in the menu of \(bot)", "needs fixing. \(problem["text"]?.string ?? "")")
        }
    }

    /// A menu with IDs for its names. It keeps the fields of `present` that it omits.
    private func resolved(
        _ menu: Item, of bot: String, over present: JSONValue?, _ found: MenuExport, isDraft: Bool
    ) throws -> JSONValue {
        var value = menu.value
        for field in present?.members ?? [] where value[field.name.string] == nil {
            value = value.setting(field.name, to: field.value)
        }
        if menu["links"] != nil {
            let starts = try menu.list("links").map { start in
                start.value.setting("link", to: nil)
                    .setting("linkId", to: try linkID(start["link"] ?? start))
            }
            value = value.setting("links", to: .array(starts))
        }
        guard menu["steps"] != nil else { return value }
        let steps = try menu.list("steps").map { step in
            let picture = step["picture"].flatMap { name in
                let id = found.picture(named: name.value, of: step.value, isDraft: isDraft)
                if id == nil {
                    note(
                        "picture", "\(TextTable.cell(name.value)) in the menu of \(bot)",
                        "skipped: the project has no stored file of that name")
                }
                return id
            }
            let pool = try step["pool"].map { try destination("pool", $0, bot: bot) }
            var named = step.value
            // Without this key, the node would keep the keywords and effects that the file omits.
            if named["name"] == nil, found.hasDraft { named = named.setting("name", to: .null) }
            return named.setting("picture", to: picture).setting("pool", to: nil)
                .setting("poolId", to: pool == "" ? nil : pool ?? step.value["poolId"])
        }
        return value.setting("steps", to: .array(steps))
    }

    private func linkID(_ code: Item) throws -> JSONValue {
        let planned = document.root.list("links").map { $0.text("code") }
        let wanted = code.value.string ?? ""
        if let id = current.linkIDs[wanted] { return .text(Text(id)) }
        guard let place = planned.firstIndex(of: wanted) else {
            throw unknown(
                "no link has the code \(TextTable.cell(code.value))", code,
                among: planned + current.linkIDs.keys)
        }
        return .text(Text("\(PlannedObjects.firstID + Int64(place))"))
    }

    /// Checks what a node's dry run cannot, because the same import may still change it.
    private func checkPublishing(_ menu: Item, in project: Item) throws {
        let found = current.projects.first { $0["botUsername"] == project.value["botUsername"] }
        func future(_ part: String, _ field: String) -> JSONValue? {
            project[part]?[field]?.value ?? found?[part]?[field]
        }
        guard future("botProgram", "enabled") != true else {
            throw document.failure(
                at: menu.path, "a project can have a published menu or a bot program, but not both")
        }
        let fields = future("customerSchema", "fields")?.elements ?? []
        let tags = future("desk", "tags")?.elements ?? []
        let customerTags = future("customerSchema", "tags")?.elements ?? []
        for step in menu.list("steps") {
            let place =
                "in the step \(TextTable.cell(step["name"]?.value ?? step.value["id"] ?? .null))"
            for sets in step.list("buttons").compactMap({ $0["sets"] }) {
                try check(sets["tag"], isAmong: customerTags, by: "name", "customer tag", place)
                try check(sets["field"], isAmong: fields, by: "key", "customer field", place)
            }
            for tag in step.list("tags") where !tags.contains(tag.value) {
                throw unknown(
                    "\(place), the project has no session tag \(TextTable.cell(tag.value))", tag,
                    among: tags.compactMap(\.string))
            }
            guard step.text("type") == "question" else { continue }
            let types = step.text("answer") == "number" ? ["text", "number"] : ["text"]
            let keys = fields.filter { types.contains($0["type"]?.string ?? "") }
                .compactMap { $0["key"]?.string }
            guard !keys.contains(step.text("field")) else { continue }
            throw unknown(
                "\(place), the field must be the key of a customer field of type "
                    + types.joined(separator: " or "), step["field"] ?? step, among: keys)
        }
    }

    /// Checks a name that a button refers to, if it has one.
    private func check(
        _ name: Item?, isAmong list: [JSONValue], by key: String, _ kind: String, _ place: String
    ) throws {
        let names = list.compactMap { $0[key]?.string }
        guard let name, let text = name.value.string, !text.isEmpty, !names.contains(text) else {
            return
        }
        throw unknown(
            "\(place), the project has no \(kind) \(TextTable.cell(name.value))", name, among: names
        )
    }
}

extension JSONValue {
    /// Compares both ways, so that a removed field or language counts as a change.
    func isSame(as other: JSONValue?) -> Bool {
        other.map { says($0) && $0.says(self) } ?? false
    }
}
