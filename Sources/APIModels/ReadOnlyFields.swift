/// An object in a request whose counterpart in a response has further fields. A client can send
/// back what it has read, so these fields are ignored instead of refused.
package protocol HasReadOnlyFields {
    /// If they include `id` or `etag`, the others are ignored only beside one of those two.
    static var readOnlyFields: Set<String> { get }
}

extension API {
    /// An agent's ID in a request. It also takes the object that a response has in its place.
    struct AgentReference: Decodable, Sendable, HasReadOnlyFields {
        static let readOnlyFields: Set<String> = ["name", "status"]

        let id: String

        init(from decoder: any Decoder) throws {
            // Anything but an object must be a string, whose error then names the field.
            if let fields = try? decoder.container(keyedBy: FieldKey.self) {
                id = try fields.decode(String.self, forKey: "id")
            } else {
                id = try decoder.singleValueContainer().decode(String.self)
            }
        }
    }
}

extension API.ProjectBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "etag", "hasToken", "status", "openSessions", "hoursKnownUntil", "members",
        "membersETag", "webhookPath",
    ]
}

extension API.MemberBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["staleSince"]
}

extension API.AgentBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "etag", "status", "hasChosenPassword", "hasTwoFactor", "isTokenManaged", "away",
        "presence", "phoneUntil", "openSessions", "load", "snoozedSessions", "lastSignIn",
        "onlineSeconds", "sso", "formerSso",
    ]
}

extension API.LinkBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "etag", "url", "dependsOnNode", "startUrl", "status", "projectStatus", "humanClicks",
        "otherClicks", "starts",
    ]
}

extension API.PoolBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["id", "etag", "project", "manned", "members"]
}

extension API.DeskBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["etag", "expectedWaitSeconds"]
}

extension API.StoredFileReference: HasReadOnlyFields {
    static let readOnlyFields: Set<String> = ["name", "mimeType", "size", "url", "expiresAt"]
}

extension API.ModerationBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["etag", "version"]
}

extension API.CustomerSchemaBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["etag"]
}

extension API.ProfileBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "kind", "telegramId", "chat", "chatTags", "updatedAt", "revision",
    ]
}

extension API.SubscriptionBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["telegramId", "unsubscribedBy"]
}

extension API.SegmentBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["id", "etag", "problem"]
}

extension API.BroadcastBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "etag", "segmentName", "file", "state", "problem", "warning", "createdBy",
        "createdAt", "startedAt", "endedAt", "recipients", "report", "presses", "hasLists",
    ]
}

extension API.ChatOptionsBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "kind", "telegramId", "title", "username", "status", "requestedAt", "addedBy",
        "connected", "customers", "forum", "membership", "rights",
    ]
}

extension API.OutcomeTypesBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = ["etag"]
}

extension API.OutcomeChangeBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "sessionId", "name", "kind", "transactionId", "refundId", "at", "source", "agentId",
        "agent",
    ]
}

extension API.DestinationBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "id", "etag", "project", "host", "hasSecret", "createdAt", "waiting", "delivered",
        "skipped", "givenUp", "dropped", "lastDelivered", "lastFailed", "lastError",
    ]
}

extension API.TranslationSettingsBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "etag", "hasApiKey", "usedCharacters", "resetsAt",
    ]
}

extension API.SSOBody: HasReadOnlyFields {
    package static let readOnlyFields: Set<String> = [
        "provider", "redirectUris", "linked", "unlinked", "unchecked", "checkFailure",
    ]
}
