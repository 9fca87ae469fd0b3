import Testing

@testable import Translators

@Suite struct ServiceHealthTests {
    private let second: Int64 = 1_000_000_000
    private let failure = TranslationFailure(.serverError)

    @Test func pausesLongerAfterEachFailureUntilASuccess() {
        var (health, now) = (ServiceHealth(), Int64(0))
        for seconds: Int64 in [0, 0, 1, 2, 4, 8, 16, 30, 30] {
            health.failed(failure, startedIn: health.round, retryAfter: nil, at: now)
            now += seconds * second
            #expect(health.refusal(at: now - 1) == (seconds > 0 ? failure : nil))
            #expect(health.refusal(at: now) == nil)
        }
        health.succeeded(startedIn: health.round)
        #expect(!health.isProbing && health.refusal(at: now - 1) == nil)
    }

    @Test func simultaneousFailuresCountOnce() {
        var health = ServiceHealth()
        for _ in 0..<8 { health.failed(failure, startedIn: 0, retryAfter: nil, at: 0) }
        #expect(!health.isProbing && health.refusal(at: 0) == nil)
    }

    @Test func retryAfterIsBoundedAndOutlastsEarlierRequests() {
        var health = ServiceHealth()
        health.failed(failure, startedIn: 0, retryAfter: .max, at: 0)
        health.succeeded(startedIn: 0)
        #expect(health.refusal(at: 60 * second - 1) == failure)
        #expect(health.refusal(at: 60 * second) == nil)
    }
}
