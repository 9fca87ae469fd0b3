import Glibc
import HTTP
import Wire

/// Why an administrator's command was not done, with the exit code that says so to programs.
struct AdminFailure: Error, CustomStringConvertible {
    /// What happened, where, and what to do.
    var description: String
    /// Of sysexits.h.
    var code: Int32
    /// A node's own words, without the request; nil for other failures.
    var reason: String?
    /// The API's error code; nil for other failures.
    var errorCode: String?
    /// The path of the refused field in the request's body, if the node named one.
    var field: String?
    /// The kind of rule that the field broke.
    var rule: String?
    /// The HTTP status; nil for other failures.
    private var status: Int?

    /// Whether a node or the connection failed, so that the same request may succeed soon.
    var isTransient: Bool {
        status.map((502...504).contains)
            ?? [EX_UNAVAILABLE, EX_TEMPFAIL, EX_PROTOCOL].contains(code)
    }

    /// A failure in these words.
    init(_ description: String, code: Int32) {
        self.description = description
        self.code = code
    }

    /// A refusal of the node, in its own words.
    init(_ response: HTTPResponse, of request: String) {
        let problem = try? JSONValue.parse(response.body)
        let words = ["title", "detail", "hint"].compactMap { problem?[$0]?.string }
        let name = problem?["code"]?.string.map { " [\($0)]" } ?? ""
        let said =
            words.count == 3
            ? "\(words[0]): \(words[1]) \(words[2])" : "HTTP status \(response.status)"
        self.init("\(request): \(said)\(name)", code: AdminFailure.code(of: response.status))
        reason = said + name
        status = response.status
        errorCode = problem?["code"]?.string
        field = problem?["field"]?.string
        rule = problem?["rule"]?.string
    }

    /// The exit code for a status.
    static func code(of status: Int) -> Int32 {
        switch status {
        case 401, 403: EX_NOPERM
        case 404: EX_NOINPUT
        case 400, 405, 413, 414, 415, 422, 428, 431: EX_DATAERR
        case 409, 412, 429, 502, 503, 504: EX_TEMPFAIL
        default: EX_SOFTWARE
        }
    }
}
