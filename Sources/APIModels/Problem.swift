import Base
import Foundation
import HTTP

/// What went wrong with an API request, as RFC 9457 writes it: a stable code, what happened, and
/// what to do about it.
package struct Problem: Error, Encodable {
    var type = "about:blank"
    var title: String
    var status: Int
    var code: String
    package var detail: String
    var hint: String
    /// Reasons of a transfer that needs confirmation, or of a refused claim.
    package var reasons: [API.Reason]?
    /// The owner who was quicker.
    package var owner: API.Named?
    /// The session's version now, or the setting's.
    package var version: Int64?
    /// Who changed a setting that is not as the request saw it, and when.
    package var changedBy: API.Named?
    package var changedAt: String?

    package init(_ status: Int, _ code: String, _ title: String, detail: String, hint: String) {
        self.status = status
        self.code = code
        self.title = title
        self.detail = detail
        self.hint = hint
    }

    /// The answer.
    package var response: HTTPResponse {
        var response = HTTPResponse(
            status: status, contentType: "application/problem+json", body: JSON.encode(self))
        if status == 503 || status == 429 { response.headers.append("Retry-After", "1") }
        if status == 401 { response.headers.append("WWW-Authenticate", challenge) }
        return response
    }

    /// The scheme that a 401 asks for. Browsers show no login dialog for either.
    private var challenge: String {
        code == Problem.notProved.code
            ? "Roundhouse realm=\"operations\"" : "Bearer realm=\"roundhouse\""
    }

    /// What happened and what to do, for who reads plain text.
    package var sentence: String { "\(detail) \(hint)" }

    package static let notSignedIn = Problem(
        401, "not_signed_in", "Not signed in",
        detail: "The request carries no valid sign-in; it may have expired.",
        hint: "Sign in again.")
    package static let notFound = Problem(
        404, "not_found", "Not found",
        detail: "There is nothing here, or you may not see it.",
        hint: "Check the id; reload the list.")
    package static let forbidden = Problem(
        403, "forbidden", "Not permitted",
        detail: "Your permissions in this project do not allow this.",
        hint: "Ask a manager of the project for the permission.")
    package static let noQuorum = Problem(
        503, "no_quorum", "The cluster can't decide now",
        detail: "This node reaches no leader with a majority. Nothing was changed.",
        hint: "Try again in a moment.")
    package static let joining = Problem(
        503, "joining", "This node does not know everything yet",
        detail: "It is joining the cluster and still reads what the others know. "
            + "Nothing was changed.",
        hint: "Ask another node, or try again in a moment.")
    package static let ending = Problem(
        503, "not_ready", "This node is not ready",
        detail: "It ends, or gets other rows, and does not finish what it was asked. Nothing was "
            + "changed.",
        hint: "Ask another node, or try again in a moment.")
    package static let unknownOutcome = Problem(
        504, "unknown_outcome", "The outcome is not known yet",
        detail: "The cluster did not confirm your request in time; it may still take effect.",
        hint: "Look at the newest state before you repeat it.")
    package static let overloaded = Problem(
        503, "overloaded", "Too much at once",
        detail: "This node has more work waiting than it takes on. Nothing was changed.",
        hint: "Try again in a moment.")
    package static let needsLevel = Problem(
        409, "needs_level", "Not before the upgrade is finished",
        detail: "The cluster still runs at the feature level of an older release, which has no "
            + "such request. Nothing was changed.",
        hint: "When every node runs the new release: `roundhouse level raise`.")
    package static let versionMissing = Problem(
        428, "version_missing", "Say which version you saw",
        detail: "A change of a session carries the version that its sender saw.",
        hint: "Send it as the field version, or the ETag in If-Match.")
    package static let needsScope = Problem(
        403, "needs_scope", "The token is not for this",
        detail: "The scopes of the API token do not cover this request, or it needs a sign-in.",
        hint: "Make a token with read, sessions or manage, as the request needs.")
    package static let crossSite = Problem(
        403, "cross_site", "Refused for your safety",
        detail: "The request came from another site.",
        hint: "Use the console at its own address.")
    package static let notJSON = Problem(
        415, "not_json", "Content type not taken",
        detail: "This address takes application/json only.",
        hint: "Send Content-Type: application/json.")

    package static let notRaw = Problem(
        415, "not_raw", "Content type not taken",
        detail: "This address takes a file's bytes alone, no form.",
        hint: "Send the file itself as the body, with its own Content-Type.")

    /// A body or parameter that can't be taken.
    package static func invalid(
        _ detail: String, hint: String = "Correct the field and send it again."
    )
        -> Problem
    {
        Problem(422, "invalid", "Not valid", detail: detail, hint: hint)
    }
}

extension JSON {
    /// The most values in a body that is decoded on the loop, where the cost of Foundation's
    /// decoder grows with their number. The largest such request, a link, has about 1,300.
    static let maxValues = 4096

    /// A value of a body; the problem names the field.
    package static func decode<Value: Decodable>(
        _ type: Value.Type, from body: [UInt8], maxValues: Int = JSON.maxValues
    ) throws(Problem) -> Value {
        guard body.count <= maxValues || countValues(in: body) <= maxValues else {
            throw .invalid(
                "The body has more than \(maxValues) JSON values.",
                hint: "Shorten its lists and leave out unknown fields.")
        }
        do {
            return try JSONDecoder().decode(type, from: Data(body))
        } catch let error as DecodingError {
            throw Problem.invalid(describe(error))
        } catch {
            throw Problem.invalid("The body is not JSON.")
        }
    }

    /// About the number of values, from the commas and opening brackets outside strings.
    private static func countValues(in body: [UInt8]) -> Int {
        // Foundation also reads UTF-16 and UTF-32, whose quotes are not single bytes.
        let isUTF8 = !body.prefix(4).contains(0)
        var (count, place, isInString) = (1, 0, false)
        while place < body.count {
            switch body[place] {
            case UInt8(ascii: "\\") where isInString: place += 1
            case UInt8(ascii: "\"") where isUTF8: isInString.toggle()
            case UInt8(ascii: ","), UInt8(ascii: "["), UInt8(ascii: "{"):
                if !isInString { count += 1 }
            default: break
            }
            place += 1
        }
        return count
    }

    private static func describe(_ error: DecodingError) -> String {
        func path(_ context: DecodingError.Context, _ last: String? = nil) -> String {
            (context.codingPath.map(\.stringValue) + (last.map { [$0] } ?? []))
                .joined(separator: ".")
        }
        switch error {
        case .keyNotFound(let key, let context):
            return "The field \(path(context, key.stringValue)) is missing."
        case .typeMismatch(_, let context), .valueNotFound(_, let context):
            return "The field \(path(context)) has the wrong type."
        case .dataCorrupted(let context):
            return context.codingPath.isEmpty
                ? "The body is not JSON." : "The field \(path(context)) has no such value."
        @unknown default:
            return "The body can't be read."
        }
    }
}

extension Problem {
    package static let notProved = Problem(
        401, "not_proved", "Not permitted",
        detail: "The request does not prove the cluster's key, or its challenge is used up.",
        hint: "Use `roundhouse members` or `transfer` with a configuration whose key file is right."
    )
}
