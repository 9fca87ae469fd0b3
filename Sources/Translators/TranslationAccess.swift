import RoutingModel

/// A project's translation service and its credentials. An empty string means "not set".
package struct TranslationAccess: Hashable, Sendable {
    let service: TranslationService
    /// The base URL. Without one, DeepL's host follows from the key.
    let url: String
    /// The model of an OpenAI-compatible service.
    let model: String
    let key: String

    package init(service: TranslationService, url: String, model: String, key: String) {
        (self.service, self.url, self.model, self.key) = (service, url, model, key)
    }
}
