import Base
import Routing
import Wire

extension API {
    /// The translation settings that change.
    package struct TranslationSettingsBody: Decodable {
        var enabled: Bool?
        var service: String?
        var url: String?
        var model: String?
        var apiKey: String?
        var dailyCharacters: Int?
    }

    /// A project's translation settings without the key, and today's use of the budget.
    package struct TranslationSettingsView: Encodable {
        var enabled: Bool
        var service: String
        package var url: String
        var model: String
        var hasApiKey: Bool
        var dailyCharacters: Int64
        var usedCharacters: Int64
        var resetsAt: String
        var etag: String?

        package init(of project: ProjectID, in state: RoutingState, at time: LogTime) {
            let stored = state.translation(of: project)
            let settings = stored.settings
            (enabled, service) = (settings.isEnabled, settings.service.word)
            (url, model) = (settings.url.string, settings.model.string)
            hasApiKey = !stored.sealedKey.isEmpty
            dailyCharacters = settings.dailyCharacters
            usedCharacters = stored.usage.characters(at: time)
            resetsAt = TranslationUsage.reset(after: time).text
            etag = state.etag(of: Setting(.translation, of: project))
        }
    }
}

extension API.TranslationSettingsBody {
    private typealias Limits = TranslationSettings.Limits

    /// The valid settings after the request, and the key if the request has one.
    package func checked(over old: ProjectTranslation) throws(Problem)
        -> (settings: TranslationSettings, key: Text?)
    {
        var settings = old.settings
        settings.isEnabled = enabled ?? settings.isEnabled
        if let service {
            settings.service = try API.choice(
                service, "service", TranslationService.allCases, \.word)
        }
        if let url { settings.url = try Self.checked(url: url) }
        if let model {
            settings.model = try API.checked(model.unquoted, "model", 0...Limits.model)
        }
        if let dailyCharacters {
            settings.dailyCharacters = try API.checked(
                Int64(dailyCharacters), "dailyCharacters", in: Limits.dailyCharacters)
        }
        var key: Text?
        if let text = apiKey?.unquoted {
            key = try API.checked(text, "apiKey", 0...Limits.secret)
            guard text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }) else {
                throw .invalidField("apiKey", .format, "must be ASCII without spaces.")
            }
        }
        let keepsKey = !old.sealedKey.isEmpty && settings.hasSameRecipient(as: old.settings)
        if settings.isEnabled {
            try settings.checkIsComplete(hasKey: key.map { !$0.isEmpty } ?? keepsKey)
        }
        return (settings, key)
    }

    private static func checked(url typed: String) throws(Problem) -> Text {
        guard try !API.checked(typed.unquoted, "url", 0...Limits.secret).isEmpty else { return "" }
        guard let url = ServiceURL.normalized(typed), HookURL(url) != nil else {
            throw .invalidField("url", .format, "\(ServiceURL.expectation).")
        }
        return Text(url)
    }
}

extension TranslationSettings {
    /// Throws if a field is missing that a call to the service needs.
    package func checkIsComplete(hasKey: Bool) throws(Problem) {
        let missing: String? =
            switch service {
            case .openAI: url.isEmpty ? "url" : model.isEmpty ? "model" : nil
            case .deepL: hasKey ? nil : "apiKey"
            case .libreTranslate: url.isEmpty ? "url" : nil
            }
        guard let missing else { return }
        throw .invalidField(missing, .required, "is required for the service \(service.word).")
    }
}
