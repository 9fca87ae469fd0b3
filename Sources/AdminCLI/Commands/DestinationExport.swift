import Glibc
import Wire

/// A project's conversion destinations in an export. Postback URLs and access tokens are secrets,
/// and so are left out.
struct DestinationExport {
    /// The list's name in a project of the document.
    static let part = "conversionDestinations"

    /// As the API shows them, but without the events of removed outcome types, which another
    /// cluster would refuse.
    private var views: [JSONValue] = []

    init(of project: String, outcomeTypes: JSONValue?, _ client: AdminClient) throws {
        let path = "/api/v1/projects/\(project)/conversion-destinations"
        views = try client.items(path).map { view in
            let events = (view["events"]?.elements ?? []).filter {
                !Self.lacksType(of: $0, outcomeTypes)
            }
            let others = (view.members ?? []).filter { $0.name != "events" }
            return .object(others + [.init("events", .array(events))])
        }
    }

    /// Whether an event names an outcome type that is not among `outcomeTypes`.
    fileprivate static func lacksType(of event: JSONValue, _ outcomeTypes: JSONValue?) -> Bool {
        guard let key = event["outcome"], !key.isNull else { return false }
        return !(outcomeTypes?["types"]?.elements ?? []).contains { $0["key"] == key }
    }

    /// The destinations that still have an event; nil if there are none.
    var document: JSONValue? {
        let fields = [
            "name", "type", "enabled", "events", "sendContactDetails", "pixelId", "testEventCode",
        ]
        let list = views.filter { $0["events"] != [] }.map { view in
            JSONValue.object(fields.map { view.member($0) }.filter { !$0.value.isNull })
        }
        return list.isEmpty ? nil : .array(list)
    }

    fileprivate func view(named name: String) -> JSONValue? {
        views.first { $0["name"]?.text == Text(name) }
    }
}

extension ConfigurationImport {
    /// Creates or changes a destination. One without its secret stays disabled.
    func applyDestination(_ wanted: Item, of project: Item) throws {
        let (bot, name) = (project.text("botUsername"), wanted.text("name"))
        let found = current.destinations[bot]?.view(named: name)
        // A dry run stores no outcome types, so the node cannot check the events against them.
        let known = current.project(bot: bot)
        let outcomeTypes = project["outcomeTypes"].flatMap { $0["types"] == nil ? nil : $0.value }
        for event in wanted.list("events")
        where DestinationExport.lacksType(of: event.value, outcomeTypes ?? known?["outcomeTypes"]) {
            throw document.failure(
                at: "\(event.path).outcome", "the project has no outcome type with this key")
        }
        let type = wanted["type"]?.value ?? found?["type"]
        let secret = type == "meta" ? "accessToken" : "url"
        let lacksSecret = type != "google" && found?["hasSecret"] != true && wanted[secret] == nil
        var fields = wanted.value.members ?? []
        if lacksSecret {
            fields = fields.filter { $0.name != "enabled" } + [.init("enabled", false)]
        }
        if found?.says(.object(fields)) == true { return }
        var result = found == nil ? "created" : "changed"
        if lacksSecret { result += ", but disabled; set its \(secret) and enable it" }
        try step("conversion destination of \(bot)", name, result, wanted) {
            let path = "/api/v1/projects/\(try projectID(bot, wanted))/conversion-destinations"
            let id = found?["id"]?.string
            try send(id == nil ? .post : .put, id.map { "\(path)/\($0)" } ?? path, .object(fields))
        }
    }
}
