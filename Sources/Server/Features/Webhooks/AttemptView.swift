import APIModels
import Routing
import Wire

extension API {
    /// One attempt of a delivery history.
    struct AttemptView: Encodable {
        struct Customer: Encodable {
            var id: String
            var name: String
            var username: String
        }

        var at: String
        var delivery: String
        var event: String
        var attempt: Int
        var outcome: String
        @Null var status: Int?
        @Null var error: String?
        @Null var durationMilliseconds: Int?
        @Null var nextTry: String?
        /// Why a conversion was skipped.
        var reason: String?
        /// Only for conversions. The customer and session are absent after erasure or retention.
        var customer: Customer?
        var sessionId: String?
        var canResend: Bool?
        var isResent: Bool?

        /// `event` is the destination's name for the attempt's kind.
        init(_ attempt: DeliveryHistory.Attempt, endpoint: Int64, event: String) {
            at = attempt.at.text
            delivery = "\(endpoint)-\(attempt.sequence)"
            self.event = event
            self.attempt = Int(attempt.number)
            outcome =
                switch attempt.result {
                case .delivered: "delivered"
                case .failed: "failed"
                case .gone: "gone"
                }
            status = attempt.status.map { Int($0) }
            error = attempt.result.reason.map(StoredReason.text)
            durationMilliseconds = attempt.milliseconds.map { Int($0) }
            nextTry = attempt.retryAt?.text
        }
    }
}
