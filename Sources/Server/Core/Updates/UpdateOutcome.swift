import HTTP

/// How an update ended. Telegram delivers it again unless it gets the status 200.
enum UpdateOutcome: Error, Equatable {
    /// Committed by a majority and applied at this node.
    case accepted(result: Int64)
    case duplicate
    /// Stored until its session is repaired.
    case parked
    /// There is nothing to do, or the project is deleted.
    case ignored
    /// These two can never be committed. Telegram would repeat them for a day and stall the others.
    case rejected(String), tooLarge
    /// It may or may not be committed. Its update ID identifies a repetition.
    case refused(String)
    /// The same for a reason that is no fault of the cluster, so it is not counted.
    case postponed(String)
    /// The project is archived, and its webhook is about to be removed.
    case archiving
    /// The webhook has stayed, as behind a proxy whose URL the cluster does not know. Telegram
    /// keeps the update for a restore. With 503, proxies would take every node for failed, and
    /// `Retry-After` would make Telegram repeat each update every second instead of backing off.
    case archived
    case wrongMethod, unknownProject, wrongSecret, malformed(String)

    /// The response that Telegram gets.
    var response: HTTPResponse {
        switch self {
        case .accepted, .duplicate, .parked, .ignored, .rejected, .tooLarge:
            HTTPResponse(status: 200)
        case .malformed(let why): Self.text(400, "the body is not a valid Telegram update: \(why)")
        case .wrongSecret:
            Self.text(
                401, "the secret token is missing or wrong",
                ["WWW-Authenticate": #"Telegram-Secret-Token realm="webhook""#])
        case .unknownProject: Self.text(404, "project not found")
        case .wrongMethod: Self.text(405, "method not allowed; use POST", ["Allow": "POST"])
        case .archived: Self.text(409, "the project is archived")
        case .archiving: Self.text(503, "the project is being archived", ["Retry-After": "1"])
        case .refused(let why), .postponed(let why): Self.text(503, why, ["Retry-After": "1"])
        }
    }

    private static func text(_ status: Int, _ text: String, _ headers: HTTPHeaders = [:])
        -> HTTPResponse
    {
        var response = HTTPResponse.text(text + "\n", status: status)
        response.headers.append(contentsOf: headers)
        return response
    }
}
