import HTTP
import Transport
import Wire

/// A fake translation service. Each NAME is a separate one, with its own fault and requests.
///
///     POST /translation/NAME/v1/chat/completions    OpenAI-compatible
///     POST /translation/NAME/v2/translate           DeepL
///     POST /translation/NAME/translate              LibreTranslate
///     GET  /standin/translation/NAME                the latest requests
///     POST /standin/translation/NAME                replaces the fault; {} removes it
///
/// A fault has any of `status`, `retry_after`, `quota`, `delay_milliseconds`, `hold` (until the
/// fault is replaced), `mangle` (drops placeholders), `text` (the translation), `detect` (the
/// language that every text is taken for) and `body`.
final class FakeTranslator {
    /// The same as in `cluster/driver/translation.py`.
    private static let key = "standin-translation-key"
    private static let maxRequests = 1000

    private let loop: EventLoop
    private(set) var requests: [JSONValue] = []
    private var held: [() -> Void] = []
    var fault: JSONValue = [:] {
        didSet {
            let released = held
            held = []
            for release in released { release() }
        }
    }

    init(loop: EventLoop) { self.loop = loop }

    /// `path` follows the service's name.
    func handle(_ request: HTTPRequest, path: [String], answer: @escaping BotAPI.Answer) {
        guard request.method == .post, let service = TranslationCall.Service(path: path) else {
            return answer(Reply.error(404, "Not Found").response)
        }
        let call = TranslationCall(service, request)
        record(call, request)
        let respond = { answer(self.response(to: call)) }
        if fault["hold"] == true { return held.append(respond) }
        guard let delay = fault["delay_milliseconds"]?.int else { return respond() }
        _ = loop.schedule(after: .milliseconds(delay), respond)
    }

    private func record(_ call: TranslationCall, _ request: HTTPRequest) {
        let headers = ["Authorization", "Content-Type"].compactMap { name in
            request.header(name).map { JSONValue.Member(Text(name), .text($0)) }
        }
        if requests.count == Self.maxRequests { requests.removeFirst() }
        requests.append([
            "service": .text(Text(call.service.rawValue)), "target": .text(Text(call.language)),
            "texts": .array(call.texts.map { .text(Text($0)) }), "headers": .object(headers),
            "body": call.body,
        ])
    }

    private func response(to call: TranslationCall) -> HTTPResponse {
        if let refusal = call.refusal(expectedKey: Self.key) { return refusal }
        if fault["quota"] == true { return call.quotaError }
        let status = fault["status"]?.int.map { Int(min(max($0, 200), 599)) }
        if let body = fault["body"]?.text {
            return HTTPResponse(
                status: status ?? 200, contentType: "application/json", body: body.utf8)
        }
        if let status {
            // Real services quote requests in their errors, too.
            var response = call.error(status, Text("Failed for \(Self.key): \(call.texts[0])"))
            if let seconds = fault["retry_after"]?.int {
                response.headers.append("Retry-After", "\(seconds)")
            }
            return response
        }
        return call.success(
            call.texts.map { original in
                var (text, source) = Phrases.translate(
                    original, from: call.source ?? fault["detect"]?.string, to: call.language)
                if fault["mangle"] == true { text.replace(/\[\d+\]/, with: "") }
                return (fault["text"]?.string ?? text, source)
            })
    }
}
