import Base
import HTTP
import RoutingModel
import Wire

/// Builds the requests of one kind of translation service and reads its responses, without I/O.
protocol ServiceProtocol {
    /// The URL that requests are posted to.
    var endpoint: ServiceURL { get }
    /// The `Authorization` header.
    var authorization: String? { get }
    /// How many of the first texts fit into one request; at least one.
    func batchSize(of texts: [MaskedText]) -> Int
    func body(for texts: [MaskedText], to language: LanguageTag) -> JSONValue
    /// Reads the body of a successful response.
    func translations(in body: JSONValue) throws(TranslationFailure) -> [RawTranslation]
    /// The meaning of an error response, if it is not the usual meaning of its status.
    func failureKind(status: Int, body: JSONValue) -> TranslationFailure.Kind?
    /// What the service is told besides the text, and must not repeat; empty if nothing.
    var instructions: String { get }
    /// Another form of the request that may succeed where this one failed with `response`.
    func alternative(after response: HTTPResponse) -> (any ServiceProtocol)?
}

/// A translation as the service returned it, with placeholders.
struct RawTranslation {
    var text: String
    var language: String?
}

extension ServiceProtocol {
    func batchSize(of texts: [MaskedText]) -> Int { 1 }

    var instructions: String { "" }

    func alternative(after response: HTTPResponse) -> (any ServiceProtocol)? { nil }

    func request(for texts: [MaskedText], to language: LanguageTag) -> HTTPRequest {
        var headers = HTTPHeaders()
        headers.append("Host", endpoint.authority)
        headers.append("User-Agent", "Roundhouse")
        headers.append("Accept", "application/json")
        headers.append("Content-Type", "application/json")
        if let authorization { headers.append("Authorization", authorization) }
        return HTTPRequest(
            method: .post, target: endpoint.path, headers: headers,
            body: body(for: texts, to: language).serialized())
    }

    /// One outcome per text. Throws a failure that applies to all of them.
    func outcomes(
        of response: HTTPResponse, for texts: [MaskedText]
    ) throws(TranslationFailure) -> [Translator.Outcome] {
        // A body that is not JSON is reported below, by the status or as an invalid response.
        let body = try? JSONValue.parse(response.body)
        guard response.status == 200 else {
            let status = response.status
            let kind =
                failureKind(status: status, body: body ?? .null) ?? Self.usualKind(of: status)
            let advice = kind == .misconfigured ? "; check the URL, the service and the model" : ""
            throw TranslationFailure(kind, "HTTP \(status)\(advice)")
        }
        guard let body else {
            throw TranslationFailure(.invalidResponse, "the response is not JSON; check the URL")
        }
        let translations = try translations(in: body)
        guard translations.count == texts.count else {
            throw TranslationFailure(
                .invalidResponse,
                "expected \(texts.count) in the response, but found \(translations.count)")
        }
        return zip(texts, translations).map { text, raw in
            Result { () throws(TranslationFailure) in
                var restored = try text.restore(raw.text)
                restored.sourceLanguage = LanguageTag.detected(
                    text.language?.primary ?? raw.language)
                restored.warning = TranslationWarning(
                    output: raw.text, original: text.plain, instructions: instructions)
                return restored
            }
        }
    }

    private static func usualKind(of status: Int) -> TranslationFailure.Kind {
        switch status {
        case 300..<400, 404, 405: .misconfigured
        case 401, 403: .keyRefused
        case 402: .quotaSpent
        case 413: .tooLong
        case 429, 529: .rateLimited
        case 408, 500...: .serverError
        case 400..<500: .refused
        default: .invalidResponse
        }
    }
}

extension TranslationAccess {
    func makeProtocol() throws(TranslationFailure) -> any ServiceProtocol {
        guard key.utf8.allSatisfy({ (0x21...0x7e).contains($0) }) else {
            throw TranslationFailure(.misconfigured, "the API key must be visible ASCII characters")
        }
        switch service {
        case .openAI:
            guard !model.isEmpty else { throw TranslationFailure(.misconfigured, "set a model") }
            let endpoint = try Self.endpoint("/chat/completions", under: url)
            return ChatCompletions(endpoint: endpoint, model: model, key: key)
        case .deepL:
            guard !key.isEmpty else { throw TranslationFailure(.misconfigured, "set an API key") }
            let base = url.isEmpty ? DeepL.baseURL(forKey: key) : url
            return DeepL(endpoint: try Self.endpoint("/v2/translate", under: base), key: key)
        case .libreTranslate:
            return LibreTranslate(endpoint: try Self.endpoint("/translate", under: url), key: key)
        }
    }

    /// Appends the part of `path` that `base` does not end with, since people paste either form.
    private static func endpoint(
        _ path: String, under base: String
    ) throws(TranslationFailure) -> ServiceURL {
        guard var url = ServiceURL(base), base.utf8.allSatisfy({ $0 < 0x7f }) else {
            throw TranslationFailure(.misconfigured, "the URL \(ServiceURL.expectation)")
        }
        let parts = path.split(separator: "/").map { "/\($0)" }
        let present = parts.indices.last { url.path.hasSuffix(parts[...$0].joined()) }
        url.path += parts.dropFirst(present.map { $0 + 1 } ?? 0).joined()
        return url
    }
}
