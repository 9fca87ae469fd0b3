import Base
import Foundation
import Wire

/// DeepL's `POST /v2/translate`. Texts are sent as XML, so that it can skip the placeholders.
struct DeepL: ServiceProtocol {
    private static let maxTexts = 50
    /// DeepL's limit is 128 KiB for the whole request.
    private static let maxTextBytes = 120 << 10

    let endpoint: ServiceURL
    let key: String

    static func baseURL(forKey key: String) -> String {
        key.hasSuffix(":fx") ? "https://api-free.deepl.com" : "https://api.deepl.com"
    }

    var authorization: String? { "DeepL-Auth-Key \(key)" }

    func batchSize(of texts: [MaskedText]) -> Int {
        var bytes = 0
        let fitting = texts.prefix(Self.maxTexts).prefix {
            bytes += Self.xml($0).serialized().count + 1
            return bytes <= Self.maxTextBytes
        }
        return max(1, fitting.count)
    }

    func body(for texts: [MaskedText], to language: LanguageTag) -> JSONValue {
        var members: [JSONValue.Member] = [
            .init("text", .array(texts.map(Self.xml))),
            .init("target_lang", .text(Text(Self.code(language)))),
            .init("tag_handling", "xml"), .init("ignore_tags", ["x"]),
        ]
        if let source = texts[0].language {
            // A source has no variant.
            let code = Self.code(source).prefix { $0 != "-" }
            members.append(.init("source_lang", .text(Text(String(code)))))
        }
        return .object(members)
    }

    func translations(in body: JSONValue) -> [RawTranslation] {
        (body["translations"]?.elements ?? []).map {
            RawTranslation(
                text: Self.plainText(fromXML: $0["text"]?.string ?? ""),
                language: $0["detected_source_language"]?.string)
        }
    }

    func failureKind(status: Int, body: JSONValue) -> TranslationFailure.Kind? {
        if status == 456 { return .quotaSpent }
        let message = body["message"]?.string ?? ""
        let namesLanguage = message.contains("target_lang") || message.contains("source_lang")
        return status == 400 && namesLanguage ? .unsupportedLanguage : nil
    }

    /// English, Portuguese and Chinese need a variant. Most other languages must not have one.
    private static func code(_ language: LanguageTag) -> String {
        switch language.primary {
        case "en": language.variants.contains("gb") ? "EN-GB" : "EN-US"
        case "pt": language.variants.contains("pt") ? "PT-PT" : "PT-BR"
        case "zh": language.isTraditionalChinese ? "ZH-HANT" : "ZH-HANS"
        case "no": "NB"
        default: language.primary.uppercased()
        }
    }

    private static func xml(_ text: MaskedText) -> JSONValue {
        let xml = text.rendered(placeholder: { "<x>\($0)</x>" }) { words in
            entities.reduce(words) {
                $0.replacingOccurrences(of: $1.0, with: $1.1, options: .literal)
            }
        }
        return .text(Text(xml))
    }

    /// The output can have HTML's entities too, although it is XML.
    private static func plainText(fromXML xml: String) -> String {
        let text = xml.replacingOccurrences(of: "<x>", with: "", options: .literal)
            .replacingOccurrences(of: "</x>", with: "", options: .literal)
        return CharacterReferences.decode(text)
    }

    /// The ampersand is escaped first.
    private static let entities = [("&", "&amp;"), ("<", "&lt;"), (">", "&gt;")]
}
