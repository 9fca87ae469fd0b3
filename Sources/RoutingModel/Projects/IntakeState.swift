import Wire

/// How a project receives its bot's updates.
public enum IntakeMode: UInt8, SettingChoice {
    /// Telegram posts them to a node.
    case webhook = 0
    /// The leader fetches them with `getUpdates`.
    case polling = 1

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .webhook: "webhook"
        case .polling: "polling"
        }
    }
}

/// Why the leader's calls to Telegram fail. It is replicated so that every node can show it.
public struct IntakeFailure: Error, Hashable, Sendable {
    /// What the failure means.
    public enum Cause: UInt8, Sendable {
        /// No response, or a server error.
        case unavailable = 0
        /// The token is wrong or revoked, or the bot was logged out.
        case unauthorized = 1
        /// HTTP 429.
        case rateLimited = 2
        /// Another program calls `getUpdates`.
        case otherPoller = 3
        /// A webhook excludes `getUpdates`.
        case webhookActive = 4
        /// Telegram rejected the call for another reason.
        case rejected = 5
        /// The cluster knows no URL of its own to register.
        case noURL = 6
    }
    /// The longest `reason`, in bytes.
    public static let reasonBytes = 300

    /// What the failure means.
    public let cause: Cause
    /// Telegram's description or the network error, without a final full stop.
    public let reason: Text

    /// Whether somebody has called `logOut`, after which the server refuses every call of the bot.
    public var isLoggedOut: Bool { reason == "Logged out" }

    /// A failure whose reason is shortened to `reasonBytes`.
    public init(_ cause: Cause, _ reason: Text) {
        self.cause = cause
        self.reason = reason.prefix(bytes: Self.reasonBytes)
    }
}

/// The progress of bringing Telegram in line with a project's settings, and the health of polling.
/// It is empty below feature level 3.
public struct IntakeState: Hashable, Sendable {
    /// The most replaced webhook secrets that stay valid.
    package static let maxOldSecrets = 4

    /// The log index of the latest change that Telegram may not know yet.
    public package(set) var pendingSync: UInt64?
    /// Sealed webhook secrets that Telegram may still send, oldest first.
    public package(set) var oldSecrets: [[UInt8]] = []
    /// Whether polling continues because the webhook that replaces it is not registered yet.
    public package(set) var keepsPolling = false
    /// Why the pending change has not reached Telegram.
    public package(set) var syncFailure: IntakeFailure?
    /// Why `getUpdates` fails.
    public package(set) var pollFailure: IntakeFailure?
    /// Set while the webhook is known to be broken.
    public package(set) var fallback: WebhookFallback?

    package init(
        pendingSync: UInt64? = nil, oldSecrets: [[UInt8]] = [], keepsPolling: Bool = false,
        syncFailure: IntakeFailure? = nil, pollFailure: IntakeFailure? = nil
    ) {
        (self.pendingSync, self.oldSecrets) = (pendingSync, oldSecrets)
        (self.keepsPolling, self.syncFailure) = (keepsPolling, syncFailure)
        self.pollFailure = pollFailure
    }
}

extension Project {
    /// Whether the leader calls `getUpdates` for the project.
    public var isPolled: Bool {
        lifecycle == .active
            && (settings.intake == .polling || intake.keepsPolling
                || intake.fallback?.isPolling == true)
    }
    /// Whether Telegram should post the project's updates to a webhook.
    public var usesWebhook: Bool { lifecycle == .active && !isPolled }
}

extension ProjectSettings {
    /// Whether Telegram must be told of the change from `before`.
    public func needsSync(after before: ProjectSettings) -> Bool {
        sealedToken != before.sealedToken || sealedSecret != before.sealedSecret
            || intake != before.intake || chats.business != before.chats.business
    }
}
