import Base
import Foundation
import Wire

/// LibreTranslate's `POST /translate`. Each text is a request of its own, because the server
/// detects one language for a whole list.
struct LibreTranslate: ServiceProtocol {
    let endpoint: ServiceURL
    let key: String

    var authorization: String? { nil }

    func body(for texts: [MaskedText], to language: LanguageTag) -> JSONValue {
        let source = texts[0].language.map(Self.code) ?? "auto"
        var members: [JSONValue.Member] = [
            .init("q", .text(Text(texts[0].plain))), .init("source", .text(Text(source))),
            .init("target", .text(Text(Self.code(language)))), .init("format", "text"),
        ]
        if !key.isEmpty { members.append(.init("api_key", .text(Text(key)))) }
        return .object(members)
    }

    func translations(in body: JSONValue) -> [RawTranslation] {
        guard let text = body["translatedText"]?.string else { return [] }
        // The server reports English with a confidence of 0 when it detects nothing.
        let detected = body["detectedLanguage"]
        let isGuess = detected?["confidence"]?.double == 0
        return [RawTranslation(text: text, language: isGuess ? nil : detected?["language"]?.string)]
    }

    /// The server has no error codes, and uses these statuses for several causes.
    func failureKind(status: Int, body: JSONValue) -> TranslationFailure.Kind? {
        let message = body["error"]?.string ?? ""
        if status == 403, message.contains("request limits") { return .rateLimited }
        guard status == 400 else { return nil }
        if message.contains("API key") { return .keyRefused }
        if message.contains("exceeds text limit") { return .tooLong }
        let lacksLanguage = message.contains("not supported") || message.contains("not available")
        return lacksLanguage ? .unsupportedLanguage : nil
    }

    /// The codes of the server's models. `zh-Hans` and `zh-Hant` are only aliases for two of them.
    private static func code(_ language: LanguageTag) -> String {
        if language.isTraditionalChinese { return "zt" }
        return language.primary == "no" ? "nb" : language.primary
    }
}
