import Jobs
import Peers
import Raft
import Replica
import Routing
import Telegram
import Wire

/// What this module sees of its node: a job's view, and what failover needs to know about the other
/// members. Loop's thread only.
package protocol BotContext: JobContext {
    var bots: BotServices { get }
    var updateReceiver: any UpdateReceiver { get }
    /// Random for each node that the process makes.
    var incarnation: UInt64 { get }
    /// Whether another node has taken this one's place in the process.
    var isRetired: Bool { get }
    /// Whether a shutdown has begun. The node still serves.
    var isDraining: Bool { get }
    /// Whether writes to state.db are too far behind to accept more.
    var isOverloaded: Bool { get }
    /// Whether too few nodes can write to their disks for a commit.
    var lacksWriters: Bool { get }

    /// Offers one of Telegram's dates to a single node that doubts its clock.
    func witness(time: () -> LogTime?)

    /// Reads a stored file from this node's disk. Completes with nil if that is not possible now.
    func read(_ file: StoredFile, completion: @escaping ([UInt8]?) -> Void)
    /// Gives an edit the text of its reply's last delivered edit, if the history has one. Completes
    /// with nil if this node cannot read that now.
    func readLastEdit(_ edit: OutboxMessage, completion: @escaping (OutboxMessage?) -> Void)

    var peers: PeerLinks { get }
    /// The other voters that are connected and not draining; those that are not ready come last.
    var successors: [NodeID] { get }
    /// Whether a member is known to be draining.
    func drains(_ member: NodeID) -> Bool
    /// The status that a peer shared last.
    func sharedStatus(of peer: NodeID) -> SharedStatus?
    /// Lets the peers' next probes see a change of this node's status.
    func shareStatusNow()
}

/// Takes the updates of polled bots.
package protocol UpdateReceiver: AnyObject {
    /// Commits a polled update as it would a webhook's. Completes with false if the update must be
    /// delivered again. `body` is its JSON.
    func receive(
        _ update: Update, body: [UInt8], of project: ProjectID, completion: @escaping (Bool) -> Void
    )
}

extension RoutingState {
    /// The kinds of updates that a project's agents need.
    package func neededUpdateKinds(of project: ProjectID) -> [Text] {
        let hasAccounts = self.project(project)?.settings.chats.business == true
        return WebhookSettings.neededUpdates + (hasAccounts ? ChatUpdate.businessKinds : [])
    }

    /// The kinds of updates to request from Telegram: those for agents, and a bot program's.
    func updateKinds(of project: ProjectID) -> [Text] {
        var needed = neededUpdateKinds(of: project)
        // An owner can change the bot's rights while Business accounts are turned off.
        let rights: Text = "business_connection"
        if !needed.contains(rights), connectedChatCount(.business, in: project) > 0 {
            needed.append(rights)
        }
        return needed + programUpdateKinds(of: project).filter { !needed.contains($0) }
    }
}

/// Short names for the parts that call each other.
extension BotContext {
    var delivery: Delivery { bots.delivery }
    var frontDoor: FrontDoorWatch { bots.frontDoor }
    var webhooks: WebhookRegistrar { bots.webhooks }
    var webhookCertificates: WebhookCertificates { bots.webhookCertificates }
}
