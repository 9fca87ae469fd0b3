import HTTPService
import Routing
import Wire

/// Rate-limits failed sign-ins. Loop's thread only.
///
/// A failure fills three leaky buckets: that of the login at the client's network, that of the
/// login and that of the network. All drain at `limits.signInsPerMinute`. The first holds one
/// minute of failures and the others hold more, so one client who fails at one login blocks only
/// that login at that network.
///
/// Each node allows its share of the cluster's rate. So the limit needs no quorum, and no address
/// or mistyped login is written to the replicated log.
struct PasswordGate {
    /// Buckets remembered. Beyond this, the emptier half is forgotten.
    static let maxKeys = 20_000
    /// For this long after a failure, in nanoseconds, the same login and network cannot use the
    /// last minute of capacity in the wider buckets. That is reserved for first attempts.
    static let memory: Int64 = 600_000_000_000

    /// One sign-in attempt.
    struct Attempt: Hashable {
        var login: Text
        var network: ClientNetwork
        /// The account has signed in from this network before. Failures at other networks and at
        /// unknown logins then do not count against the attempt.
        var isKnown = false
    }
    /// Whether an attempt's password may be checked.
    enum Verdict {
        case allowed
        /// It depends on checks that are still running.
        case wait
        case refused
    }
    private enum Key: Hashable {
        case pair(Text, ClientNetwork)
        case login(Text)
        case network(ClientNetwork, isKnown: Bool)
    }
    private struct Bucket {
        var failures: Double
        var at: Int64
    }

    /// Failures a minute that the cluster allows.
    private let inAll: Double
    /// Nodes among which they are divided.
    private var nodes = 1
    private var buckets: [Key: Bucket] = [:]
    /// Attempts whose password is being checked; at most one per hashing thread.
    private var running: [Attempt] = []

    /// A gate of a cluster that allows this many failures a minute.
    init(perMinute: Int) { inAll = Double(perMinute) }

    /// So many nodes share the bound from now on.
    mutating func share(among nodes: Int) { self.nodes = max(1, nodes) }

    /// Judges an attempt at this moment (nanoseconds, monotonic).
    func verdict(on attempt: Attempt, now: Int64) -> Verdict {
        let last = buckets[.pair(attempt.login, attempt.network)]
        let hasFailed = last.map { now - $0.at < Self.memory } ?? false
        var verdict = Verdict.allowed
        for key in keys(of: attempt) {
            let minutes: Double =
                switch key {
                case .pair: 1
                case .login, .network(_, isKnown: false): hasFailed ? 2 : 3
                case .network(_, isKnown: true): hasFailed ? 4 : 6
                }
            // A share below one attempt counts as one.
            let capacity = max(inAll, Double(nodes)) * minutes / Double(nodes)
            let free = capacity - level(of: key, now: now)
            guard free >= 1 else { return .refused }
            // Parallel guesses must not exceed the limit, should all of them fail.
            let undecided = running.count { keys(of: $0).contains(key) }
            if free < Double(undecided + 1) { verdict = .wait }
        }
        return verdict
    }

    /// The attempt's password is being checked; `end` must follow.
    mutating func begin(_ attempt: Attempt) { running.append(attempt) }

    /// Records the result of a check; nil if the check could not run. A correct password takes back
    /// the earlier failures of the same login and network.
    mutating func end(_ attempt: Attempt, isRight: Bool?, now: Int64) {
        if let place = running.firstIndex(of: attempt) { running.remove(at: place) }
        guard let isRight else { return }
        let change = isRight ? -level(of: .pair(attempt.login, attempt.network), now: now) : 1
        for key in keys(of: attempt) {
            let failures = level(of: key, now: now) + change
            buckets[key] = failures > 0 ? Bucket(failures: failures, at: now) : nil
        }
        if buckets.count > Self.maxKeys { forgetEmptiest(now: now) }
    }

    private func keys(of attempt: Attempt) -> [Key] {
        [
            .pair(attempt.login, attempt.network),
            .network(attempt.network, isKnown: attempt.isKnown),
        ]
            + (attempt.isKnown ? [] : [.login(attempt.login)])
    }

    private func level(of key: Key, now: Int64) -> Double {
        buckets[key].map { max(0, drained($0, now: now)) } ?? 0
    }

    /// Negative for a bucket that has been empty for a while.
    private func drained(_ bucket: Bucket, now: Int64) -> Double {
        bucket.failures - Double(now - bucket.at) / 60e9 * inAll / Double(nodes)
    }

    /// The fullest buckets stay, so filling the table does not reset a limit that is in force.
    private mutating func forgetEmptiest(now: Int64) {
        let median = buckets.values.map { drained($0, now: now) }.sorted()[buckets.count / 2]
        buckets = buckets.filter { drained($0.value, now: now) > median }
    }
}
