import HTTP
import Telegram
import Transport

/// Signs that the Bot API may be unreachable, from the calls of a client and its siblings. Loop's
/// thread only.
final class BotActivity {
    /// Counts as an open call while it lives. A client that is released never completes its calls.
    final class Call {
        private let activity: BotActivity

        init(_ activity: BotActivity) {
            self.activity = activity
            if activity.openCalls == 0 { activity.quietSince = EventLoop.clock() }
            activity.openCalls += 1
        }

        deinit { activity.openCalls -= 1 }

        func ended(_ result: Result<HTTPResponse, BotClient.Failure>) {
            if BotActivity.isFromBotAPI(result) {
                activity.quietSince = EventLoop.clock()
            } else {
                activity.hasFailure = true
            }
        }
    }

    /// Open calls without any response for this long are suspect, in nanoseconds. A silent network
    /// would otherwise show only when a long poll times out.
    static let maxSilence: Int64 = 10_000_000_000

    private var openCalls = 0
    private var quietSince: Int64 = 0
    private var hasFailure = false

    /// Whether a call has failed since `clearSuspicion`, or the open calls are silent.
    var isSuspect: Bool {
        hasFailure || (openCalls > 0 && EventLoop.clock() - quietSince >= Self.maxSilence)
    }

    func clearSuspicion() { (hasFailure, quietSince) = (false, EventLoop.clock()) }

    /// Whether a working Bot API responded. Its refusals count, including 401 and 429. A page
    /// of a gateway or firewall does not, whatever its status.
    static func isFromBotAPI(_ result: Result<HTTPResponse, BotClient.Failure>) -> Bool {
        guard case .success(let response) = result, response.status < 500 else { return false }
        return BotAnswer.isFromBotAPI(status: response.status, body: response.body)
    }
}
