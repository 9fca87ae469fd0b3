import HTTP
import Wire

/// A request to the fake translation service, and the responses of its protocol.
struct TranslationCall {
    enum Service: String {
        case openai, deepl, libretranslate

        init?(path: [String]) {
            switch path {
            case ["v1", "chat", "completions"]: self = .openai
            case ["v2", "translate"]: self = .deepl
            case ["translate"]: self = .libretranslate
            default: return nil
            }
        }
    }

    let service: Service
    let body: JSONValue
    let key: String?
    let texts: [String]
    /// In lower case, as the request names it.
    let target: String
    /// The primary subtag of the texts' language, if the request names it.
    let source: String?

    init(_ service: Service, _ request: HTTPRequest) {
        self.service = service
        // A body that is not JSON has no texts, which is an error response.
        body = (try? JSONValue.parse(request.body)) ?? .null
        let authorization = request.header("Authorization")?.string.split(separator: " ") ?? []
        let key = { (scheme: Substring) in
            authorization.first == scheme ? authorization.last.map(String.init) : nil
        }
        switch service {
        case .openai:
            self.key = key("Bearer")
            let message = body["messages"]?[1]?["content"]?.text ?? ""
            texts = [try? JSONValue.parse(message.utf8)].compactMap { $0?["text"]?.string }
            let instructions = body["messages"]?[0]?["content"]?.string ?? ""
            let tags = instructions.split(separator: "BCP 47 tag ").dropFirst()
                .map { String($0.prefix { $0 != ")" }) }
            target = tags.first ?? ""
            source = tags.dropFirst().first.map(Self.primary)
        case .deepl:
            self.key = key("DeepL-Auth-Key")
            let isXML = body["tag_handling"] == "xml"
            texts = (body["text"]?.elements ?? []).compactMap(\.string)
                .map { isXML ? Self.plainText(fromXML: $0) : $0 }
            target = body["target_lang"]?.string?.lowercased() ?? ""
            source = body["source_lang"]?.string?.lowercased()
        case .libretranslate:
            self.key = body["api_key"]?.string
            texts = (body["q"]?.elements ?? [body["q"] ?? .null]).compactMap(\.string)
            target = body["target"]?.string?.lowercased() ?? ""
            source = body["source"] == "auto" ? nil : body["source"]?.string.map(Self.primary)
        }
    }

    /// The target's primary subtag.
    var language: String { Self.primary(target) }

    private static func primary(_ tag: String) -> String {
        tag == "zt" ? "zh" : String(tag.prefix { $0 != "-" })
    }

    /// The error that the real service would return, if any.
    func refusal(expectedKey: String) -> HTTPResponse? {
        if key != expectedKey { return error(service == .openai ? 401 : 403, "Invalid API key") }
        if texts.isEmpty || target.isEmpty { return error(400, "Invalid request") }
        // "xx" stands for a language that the service lacks.
        if service == .deepl, ["en", "pt", "xx"].contains(target) {
            return error(400, "Value for 'target_lang' not supported.")
        }
        return service == .libretranslate && target == "xx"
            ? error(400, "xx is not supported") : nil
    }

    var quotaError: HTTPResponse {
        error(service == .deepl ? 456 : 429, "Quota exceeded", code: "insufficient_quota")
    }

    func error(_ status: Int, _ message: Text, code: JSONValue = nil) -> HTTPResponse {
        switch service {
        case .openai: .json(status, ["error": ["message": .text(message), "code": code]])
        case .deepl: .json(status, ["message": .text(message)])
        case .libretranslate: .json(status, ["error": .text(message)])
        }
    }

    /// The response with one result for each of `texts`.
    func success(_ results: [(text: String, source: String)]) -> HTTPResponse {
        let string = { (value: String) in JSONValue.text(Text(value)) }
        switch service {
        case .openai:
            let content: JSONValue = [
                "language": string(results[0].source), "translation": string(results[0].text),
            ]
            let message: JSONValue = [
                "role": "assistant", "content": .text(Text(content.serialized())), "refusal": nil,
            ]
            let completion: JSONValue = [
                "id": "chatcmpl-standin", "object": "chat.completion", "created": 0,
                "model": body["model"] ?? "",
                "choices": [["index": 0, "message": message, "finish_reason": "stop"]],
            ]
            return .json(200, completion)
        case .deepl:
            let isXML = body["tag_handling"] == "xml"
            let translations = zip(texts, results).map { original, result -> JSONValue in
                [
                    "detected_source_language": string(result.source.uppercased()),
                    "text": string(isXML ? Self.xml(result.text) : result.text),
                    "billed_characters": .int(Int64(original.unicodeScalars.count)),
                ]
            }
            return .json(200, ["translations": .array(translations)])
        case .libretranslate:
            // A list has one detected language.
            let source = results[0].source == "zh" ? "zh-Hans" : results[0].source
            let detected: JSONValue = ["confidence": .number("90.0"), "language": string(source)]
            let isList = body["q"]?.elements != nil
            let translated = results.map { string($0.text) }
            let result: JSONValue = [
                "detectedLanguage": isList ? .array(results.map { _ in detected }) : detected,
                "translatedText": isList ? .array(translated) : translated[0],
            ]
            return .json(200, result)
        }
    }

    private static func plainText(fromXML xml: String) -> String {
        xml.replacing("<x>", with: "").replacing("</x>", with: "").replacing("&lt;", with: "<")
            .replacing("&gt;", with: ">").replacing("&amp;", with: "&")
    }

    /// Like DeepL, it writes some letters as entities that the request did not have.
    private static func xml(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
            .replacing("ö", with: "&ouml;").replacing("ü", with: "&#252;")
            .replacing(/\[\d+\]/) { "<x>\($0.output)</x>" }
    }
}
