import Base
import Foundation
import HTTP
import Routing

/// What went wrong with an API request, as RFC 9457 writes it: a stable code, what happened, and
/// what to do about it.
package struct Problem: Error, Encodable {
    var type = "about:blank"
    var title: String
    var status: Int
    package var code: String
    package var detail: String
    package var hint: String
    /// The kind of check that the request failed.
    var rule: Rule?
    /// The path of the offending field, or the name of the parameter or header.
    var field: String?
    /// The line of an imported file, and the content of the offending cell.
    package var line: Int?
    package var value: String?
    /// The columns and campaigns of a refused file of ad spend.
    package var columns: [API.ImportColumn]?
    package var campaigns: [API.ImportCampaign]?
    /// The moderation rule that the text matches.
    var moderation: API.ModerationMark?
    /// Reasons of a transfer that needs confirmation, or of a refused claim.
    package var reasons: [API.Reason]?
    /// With `no_candidate`, the other members with the reasons against each, and the pool in force.
    package var candidates: [API.Candidate]?
    package var pool: API.Named?
    /// With `cannot_reply`, the code of the `ReplyObstacle`.
    var obstacle: String?
    /// The owner who was quicker.
    package var owner: API.Named?
    /// The session's version now, or the setting's.
    package var version: Int64?
    /// Who changed a setting that is not as the request saw it, and when.
    package var changedBy: API.Named?
    package var changedAt: String?
    /// The seconds until a request can succeed, if that is known.
    package var retryAfter: Int64?
    /// The company account whose sign-in was refused.
    package var account: String?
    /// The claim that the provider left out because it has too many values.
    package var omittedClaim: String?

    package init(
        _ status: Int, _ code: String, _ title: String, detail: String, hint: String,
        rule: Rule? = nil, field: String? = nil, verdict: Verdict? = nil
    ) {
        self.status = status
        self.code = code
        self.title = title
        self.detail = detail
        self.hint = hint
        self.rule = rule
        self.field = field
        moderation = verdict.map(API.ModerationMark.init)
    }

    /// The answer.
    package var response: HTTPResponse {
        var response = HTTPResponse(
            status: status, contentType: "application/problem+json", body: JSON.encode(self))
        if status == 503 || status == 429 {
            response.headers.append("Retry-After", "\(retryAfter ?? 1)")
        }
        if status == 401 { response.headers.append("WWW-Authenticate", challenge) }
        return response
    }

    /// The scheme that a 401 asks for. Browsers show no login dialog for either.
    private var challenge: String {
        code == "not_proved"
            ? "Roundhouse realm=\"operations\"" : "Bearer realm=\"roundhouse\""
    }

    /// What happened and what to do, for who reads plain text.
    package var sentence: String { "\(detail) \(hint)" }

    package static let notSignedIn = Problem(
        401, "not_signed_in", "Not signed in",
        detail: "The request has no valid sign-in cookie or API token. It may have expired.",
        hint: "Sign in again, or use a valid API token.")
    package static let notFound = Problem(
        404, "not_found", "Not found",
        detail: "The resource does not exist, or you do not have permission to view it.",
        hint: "Check the ID, or reload the list.")
    package static let forbidden = Problem(
        403, "forbidden", "Permission denied",
        detail: "You do not have the permission that this action requires.",
        hint: "Ask a project manager or an administrator for the permission.")
    package static let noQuorum = Problem(
        503, "no_quorum", "No quorum",
        detail: "This node cannot reach a leader that has a quorum. Nothing was changed.",
        hint: "Try again in a moment.")
    package static let joining = Problem(
        503, "joining", "Node is catching up",
        detail: "This node has not caught up with the cluster yet. Nothing was changed.",
        hint: "Use another node, or try again in a moment.")
    package static let ending = Problem(
        503, "not_ready", "Node not ready",
        detail: "This node is shutting down or reloading its state and cancelled the request. "
            + "Nothing was changed.",
        hint: "Use another node, or try again in a moment.")
    package static let unknownOutcome = Problem(
        504, "unknown_outcome", "Outcome unknown",
        detail:
            "The cluster did not confirm the request in time. The request may still take effect.",
        hint: "Check the current state before you repeat the request.")
    package static let overloaded = Problem(
        503, "overloaded", "Overloaded",
        detail: "This node has too many pending requests. Nothing was changed.",
        hint: "Try again in a moment.")
    package static let needsLevel = Problem(
        409, "needs_level", "Feature level too low",
        detail: "The cluster's current feature level does not support this request. Nothing was "
            + "changed.",
        hint: "The level rises by itself 72 hours after every node is upgraded. To raise it now, "
            + "run `roundhouse level raise`.")
    package static let versionMissing = Problem(
        428, "version_missing", "Precondition required",
        detail: "A request that changes a session must include the session's version.",
        hint: "Send the field version, or send the session's ETag in If-Match.")
    package static let needsScope = Problem(
        403, "needs_scope", "Insufficient token scope",
        detail:
            "The API token lacks the scope for this request, or the request requires a sign-in.",
        hint: "Create a token with the required scope (read, sessions or manage), or sign in.")
    package static let crossSite = Problem(
        403, "cross_site", "Cross-site request blocked",
        detail: "The request came from another site.",
        hint: "Open the console at its own URL.")
    package static let notJSON = Problem(
        415, "not_json", "Unsupported content type",
        detail: "This endpoint accepts only application/json.",
        hint: "Send Content-Type: application/json.")

    /// A request that must be repeated with a confirmation.
    package static func needsConfirmation(_ detail: String, hint: String) -> Problem {
        Problem(
            422, "needs_confirmation", "Confirmation required",
            detail: "\(detail) Nothing was changed.", hint: hint)
    }

    package static let notRaw = Problem(
        415, "not_raw", "Unsupported content type",
        detail: "This endpoint accepts the raw bytes of a file, not a form upload.",
        hint: "Send the file itself as the body, with its own Content-Type.")
}

extension JSON {
    /// The most values in a body that is decoded on the loop, where the cost of Foundation's
    /// decoder grows with their number. The largest such request, a link, has about 1,300.
    static let maxValues = 4096

    /// A value of a body. The problem names the field that is invalid or unknown.
    package static func decode<Value: Decodable>(
        _ type: Value.Type, from body: [UInt8], maxValues: Int = JSON.maxValues
    ) throws(Problem) -> Value {
        guard body.count <= maxValues || countValues(in: body) <= maxValues else {
            throw .invalid(
                "The body has more than \(maxValues) JSON values.", .count,
                hint: "Send shorter lists and omit unknown fields.")
        }
        if let value = FlatDecoder.decode(type, from: body) { return value }
        let (decoder, log) = (JSONDecoder(), FieldLog())
        decoder.userInfo[FieldLog.key] = log
        let value: Value
        do {
            value = try decoder.decode(Tracked<Value>.self, from: Data(body)).value
        } catch let error as DecodingError {
            throw problem(error, log)
        } catch {
            throw Problem.invalid("The body is not valid JSON.", .format)
        }
        if let problem = Problem.unknownFields(in: log) { throw problem }
        return value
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

    private static func problem(_ error: DecodingError, _ log: FieldLog) -> Problem {
        func path(_ context: DecodingError.Context) -> String { FieldLog.path(context.codingPath) }
        switch error {
        case .keyNotFound(let key, let context):
            let typed = log.misspelling(of: key.stringValue, at: path(context))
            return .invalidField(
                FieldLog.path(context.codingPath + [key]), .required,
                typed.map { "is missing; correct the spelling of \($0)." } ?? "is missing.")
        case .typeMismatch(_, let context), .valueNotFound(_, let context):
            return .invalidField(path(context), .type, "has the wrong type.")
        case .dataCorrupted(let context):
            return context.codingPath.isEmpty
                ? .invalid("The body is not valid JSON.", .format)
                : .invalidField(path(context), .format, "has an invalid value.")
        @unknown default:
            return .invalid("The body cannot be decoded.", .format)
        }
    }
}
