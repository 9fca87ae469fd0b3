import Base
import HTTP
import Jobs
import Raft
import Routing
import Transport
import Wire

/// The parts of one node that call the Bot API. Loop's thread only.
package final class BotServices {
    /// How long a planned change of leader, or an exit, waits for calls to the Bot API.
    package static let callPatience: Duration = .seconds(5)

    package let delivery: Delivery
    package let fileSender: FileSender
    package let intake: IntakeSupervisor
    package let frontDoor: FrontDoorWatch
    package let watch: BotWatch
    package let files: BotFiles
    package let inquiries: BotInquiries
    package let callbackAnswers: CallbackAnswers
    package let connections: ConnectionLookups
    package let upgrades: UpgradeLookups
    package let typing: TypingIndicator
    package let readMarks: ReadMarks
    package let programCalls: ProgramCalls
    package let testWatch: BotTestWatch
    package let testSender: BotTestSender
    package var webhooks: WebhookRegistrar { WebhookRegistrar(node: node) }
    let webhookCertificates: WebhookCertificates
    package let reach: ReachWatch
    private let commandSync: CommandSync
    private unowned let node: any BotContext

    /// `listenerTLS` belongs to the public listener. Uploads are prepared on `pool`.
    package init(
        node: any BotContext, access: BotAccess, listenerTLS: TLSServerContext?, pool: WorkerPool
    ) {
        let client = access.makeClient()
        // A self-hosted server may have the same wrong clock as this node.
        let isTelegram = node.configuration.telegram.isOfficial
        client.onCall = { [weak node] method, seconds, result in
            node?.metrics.botCalls.count(method, seconds: seconds, result)
            guard isTelegram, case .success(let response) = result else { return }
            node?.witness {
                let date = response.header("Date").flatMap { HTTPDate.milliseconds($0.string) }
                return date.map { LogTime(milliseconds: $0) }
            }
        }
        self.node = node
        delivery = Delivery(node: node, client: client)
        fileSender = FileSender(node: node, pool: pool)
        intake = IntakeSupervisor(node: node)
        frontDoor = FrontDoorWatch(node: node)
        watch = BotWatch(node: node)
        files = BotFiles(
            loop: node.loop, client: client, local: access.localFiles,
            stall: .seconds(node.configuration.limits.transferStallSeconds))
        inquiries = BotInquiries(loop: node.loop, client: client)
        callbackAnswers = CallbackAnswers(loop: node.loop, client: client)
        connections = ConnectionLookups(loop: node.loop, client: client)
        upgrades = UpgradeLookups(loop: node.loop, client: client)
        typing = TypingIndicator(client: client)
        readMarks = ReadMarks(client: client)
        programCalls = ProgramCalls(node: node, client: client)
        testWatch = BotTestWatch(node: node)
        testSender = BotTestSender(node: node, client: client)
        webhookCertificates = WebhookCertificates(node: node, listenerTLS: listenerTLS)
        reach = ReachWatch(node: node)
        commandSync = CommandSync(node: node, client: client)
    }

    /// The parts that belong in the node's job list.
    package var jobs: [any Job] {
        [
            delivery, fileSender, intake, frontDoor, reach, webhookCertificates, programCalls,
            commandSync, watch, DeliveryFailures(node: node), testWatch,
        ]
    }

    /// Fills in what the peers need for webhook failover and for choosing a leader.
    package func describe(in status: inout SharedStatus) {
        (status.botReach, status.isBotReachBrief) = (reach.latest, reach.isBrief)
        status.isRefusingUpdates = frontDoor.refusals.isRefusing
        status.certificateDigest = webhookCertificates.ownDigest
    }

    /// Whether any node is sending a file to Telegram.
    package var isAnyFileSending: Bool {
        node.members.contains { member in
            node.state.outbox(heldBy: member.rawValue).contains {
                if case .sending = $0.state { true } else { false }
            }
        }
    }

    /// Waits until no message is on its way to Telegram that would become `uncertain` if this node
    /// left or ceased to lead, for at most `callPatience`.
    package func endCalls(then proceed: @escaping () -> Void) {
        endCalls(since: node.loop.now, then: proceed)
    }

    private func endCalls(since start: Int64, then proceed: @escaping () -> Void) {
        delivery.giveBack()
        let isIdle =
            delivery.isIdle && fileSender.isIdle && (node.officeEpoch == nil || !isAnyFileSending)
        if isIdle || .nanoseconds(node.loop.now - start) >= Self.callPatience { return proceed() }
        _ = node.loop.schedule(after: .milliseconds(10)) { [weak self] in
            self?.endCalls(since: start, then: proceed)
        }
    }
}
