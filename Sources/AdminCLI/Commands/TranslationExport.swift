import Base
import Glibc
import RoutingModel
import Wire

/// A project's translation settings in an export. The API key is a secret, and so is left out.
enum TranslationExport {
    /// The part's name in a project of the document.
    static let part = "translation"
    static let fields = ["enabled", "service", "url", "model", "dailyCharacters", "hasApiKey"]

    /// The settings of a project that has never saved any, which an export omits.
    fileprivate static let standard: JSONValue = [
        "enabled": false, "service": "openai", "url": "", "model": "", "hasApiKey": false,
        "dailyCharacters": .int(TranslationSettings().dailyCharacters),
    ]

    /// Nil for the default settings.
    static func document(of project: String, _ client: AdminClient) throws -> JSONValue? {
        let view = try client.get("/api/v1/projects/\(project)/translation")
        guard !view.says(standard) else { return nil }
        return .object(fields.map { view.member($0) })
    }
}

extension ConfigurationImport {
    /// Changes a project's translation settings. A service that lacks its key stays disabled.
    func applyTranslation(of project: Item) throws {
        guard let wanted = project[TranslationExport.part] else { return }
        let bot = project.text("botUsername")
        let known = current.project(bot: bot)
        let found = known?[TranslationExport.part] ?? TranslationExport.standard
        var fields = (wanted.value.members ?? []).filter { $0.name != "hasApiKey" }
        let keepsKey =
            found["hasApiKey"] == true
            && Self.recipient(wanted.value, else: found) == Self.recipient(found, else: found)
        let lacksKey = wanted["hasApiKey"]?.value == true && wanted["apiKey"] == nil && !keepsKey
        if lacksKey { fields = fields.filter { $0.name != "enabled" } + [.init("enabled", false)] }
        if found.says(.object(fields)) { return }
        let result = lacksKey ? "changed, but disabled; set its apiKey and enable it" : "changed"
        try step("translation of", bot, result, wanted) {
            let path = "/api/v1/projects/\(try projectID(bot, wanted))/translation"
            try send(.put, path, .object(fields))
        }
    }

    /// The service and the server that a key would be sent to.
    private static func recipient(_ settings: JSONValue, else old: JSONValue) -> [String?] {
        let url = (settings["url"] ?? old["url"])?.string ?? ""
        return [(settings["service"] ?? old["service"])?.string, ServiceURL(url)?.webOrigin]
    }
}
