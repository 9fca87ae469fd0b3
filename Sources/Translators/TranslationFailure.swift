/// Why a text was not translated. It never quotes a response, because services repeat keys and
/// texts in their errors.
package struct TranslationFailure: Error, Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// This node's queue is full, or the text waited too long in it.
        case busy
        /// The settings are incomplete, or the service does not know the URL or the model.
        case misconfigured
        case unreachable
        case keyRefused
        case quotaSpent
        case rateLimited
        case serverError
        case unsupportedLanguage
        case tooLong
        /// The service refused this text.
        case refused
        case invalidResponse
        /// The text was no longer wanted when its turn came, so it was not sent.
        case withdrawn
    }

    package let kind: Kind
    /// For administrators. It can name the service's host and the proxy.
    package let detail: String

    /// `evidence` is appended to the summary.
    init(_ kind: Kind, _ evidence: String? = nil) {
        self.kind = kind
        detail = Self.summary(of: kind) + (evidence.map { ": \($0)" } ?? "")
    }

    /// For any agent.
    package var summary: String { Self.summary(of: kind) }

    /// Whether the same request is likely to succeed in a moment.
    package var isBusy: Bool { kind == .busy || kind == .rateLimited }

    /// Whether other texts would fail, too.
    var affectsService: Bool {
        switch kind {
        case .misconfigured, .unreachable, .keyRefused, .quotaSpent, .rateLimited, .serverError:
            true
        case .busy, .unsupportedLanguage, .tooLong, .refused, .invalidResponse, .withdrawn: false
        }
    }

    private static func summary(of kind: Kind) -> String {
        switch kind {
        case .busy: "too many texts are waiting for the translation service"
        case .misconfigured: "the translation settings are wrong"
        case .unreachable: "the translation service did not respond"
        case .keyRefused: "the translation service refused the API key"
        case .quotaSpent: "the translation service's quota is used up"
        case .rateLimited: "the translation service is limiting requests"
        case .serverError: "the translation service reported an error"
        case .unsupportedLanguage: "the translation service does not support this language"
        case .tooLong: "the text or its translation is too long"
        case .refused: "the translation service refused the text"
        case .invalidResponse: "the translation service returned no usable translation"
        case .withdrawn: "translation was turned off or the session was deleted"
        }
    }
}
