import Base
import Crypto
import Foundation
import Jobs
import Replica
import Routing
import Transport
import Wire

/// Creates the first administrator, and prints the welcome link once per start until an
/// administrator has chosen a password. Loop's thread only.
final class FirstAdministrator: Job {
    private static let interval: Duration = .milliseconds(200)
    /// Intervals for which a follower leaves the creation to the leader.
    private static let intervalsForLeader = 15
    /// Intervals for which a node without `bootstrap` leaves it to the nodes that may have one.
    private static let intervalsForOthers = 30

    private unowned let node: any JobContext
    private let pool: WorkerPool
    private var isCreating = false
    /// Intervals that have passed with a leader and without any account.
    private var intervalsWithoutAccount = 0
    private var hasAnnounced = false

    init(node: any JobContext, pool: WorkerPool) {
        self.node = node
        self.pool = pool
    }

    /// Watches the state until the link has been printed or is not needed.
    func start() {
        guard node.state.needsWelcome, !hasAnnounced else { return }
        node.after(Self.interval) { [self] in
            guard node.isServing, node.role.leader != nil else { return start() }
            guard node.state.agents.isEmpty else { return whenCurrent { self.announce() } }
            intervalsWithoutAccount += 1
            if intervalsWithoutAccount >= Self.intervalsForLeader { create() }
            guard intervalsWithoutAccount == Self.intervalsForOthers,
                node.configuration.bootstrap == nil
            else { return start() }
            whenCurrent { self.announce() }
        }
    }

    func leadershipChanged() {
        if node.officeEpoch != nil, node.state.agents.isEmpty { create() }
    }

    /// Runs `body` if a quorum confirms that the state is current, then goes on watching.
    private func whenCurrent(_ body: @escaping () -> Void) {
        node.confirmRead { [self] answer in
            guard !node.isStopping else { return }
            if case .readable = answer {
                body()
            } else {
                intervalsWithoutAccount = 0
            }
            start()
        }
    }

    /// Creates the account of the `bootstrap` setting. Of several nodes that try, one succeeds.
    private func create() {
        guard let first = node.configuration.bootstrap, !isCreating else { return }
        isCreating = true
        let password: String
        do {
            password = try Bootstrap.password(of: first)
        } catch {
            node.log.error(
                "failed to create the first administrator", ["reason": .text(error.description)])
            return
        }
        let scrypt = node.configuration.limits.scrypt
        let isGenerated = first.passwordFile == nil
        isCreating = pool.submit(on: node.loop) { () -> Text in
            Text(scrypt.hash(password: Array(password.utf8), isProvisional: isGenerated))
        } completion: { [self] hash in
            node.submit(.bootstrap(login: first.login, name: first.login, passwordHash: hash)) {
                [self] answer in
                isCreating = false
                guard case .applied(_, .done) = answer else { return }
                node.log.info(
                    "created the first administrator", ["login": .text(first.login.string)])
                guard isGenerated else { return }
                let url = node.configuration.publicListener.baseURL
                print("Sign in at \(url) as \(first.login) with the password \(password)")
                print("The password is shown only once. Change it in the console.")
                fflush(nil)
                announce()
            }
        }
    }

    private func announce() {
        let account = node.state.firstAdministrator
        guard !hasAnnounced, node.state.needsWelcome else { return }
        hasAnnounced = true
        let url = PasswordLink(.welcome, for: account, now: node.logTime).url(
            at: node.configuration.publicListener.baseURL, key: node.secrets.active.passwordLinkKey)
        print("To choose the administrator's password, open this one-time link within 24 hours:")
        print(url)
        fflush(nil)
    }
}
