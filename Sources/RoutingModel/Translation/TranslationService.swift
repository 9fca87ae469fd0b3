/// The protocol of a project's translation service.
public enum TranslationService: UInt8, Hashable, Sendable, CaseIterable {
    /// A language model behind an OpenAI-compatible chat completions endpoint.
    case openAI = 0
    case deepL = 1
    case libreTranslate = 2

    /// The name in the API and in metrics.
    public var word: String {
        switch self {
        case .openAI: "openai"
        case .deepL: "deepl"
        case .libreTranslate: "libretranslate"
        }
    }
}
