import Base
import Bots
import OpenID
import Translators
import Transport

/// The parts of a node, other than its replicated state, that HTTP handlers use.
package struct NodeServices {
    /// The node's configuration file.
    package let configuration: NodeConfiguration
    /// The event loop.
    package let loop: EventLoop
    /// The node's log output.
    package let log: Log
    /// Measures stalls of the loop.
    package let stalls: StallWatch
    /// Random for each node that the process makes.
    package let incarnation: UInt64
    /// A password hash to check for an unknown login, so that both cases take equally long.
    package let decoyHash: String
    /// Whether the public listener uses TLS.
    package let usesTLS: Bool
    /// The databases.
    package let stores: Stores
    /// Threads for work that would stall the loop.
    package let workers: Workers
    /// Replaces unreadable rows with a peer's.
    package let repair: Repair
    /// Pushes changes to consoles.
    package let live: LiveHub
    /// Stores clicks and forwards them to the leader.
    package let clicks: ClickIntake
    /// Converts business hours to UTC.
    package let hours: HoursResolver
    /// Counts the recipients of broadcasts.
    package let audiences: Audiences
    /// Calls translation services.
    package let translator: Translator
    /// Calls the provider of company sign-in.
    package let openID: OpenIDClient
    /// Moves a bot's webhook to a live node.
    package let frontDoor: FrontDoorWatch
    /// Polls bots and keeps their webhooks in line with the settings.
    package let intake: IntakeSupervisor
    /// Calls setWebhook and getWebhookInfo.
    package let webhooks: WebhookRegistrar
    /// Holds and sends agents' files.
    package let fileSender: FileSender
    /// Downloads files from Telegram.
    package let botFiles: BotFiles
    /// Asks Telegram about a bot, for checkups.
    package let botInquiries: BotInquiries
    /// Answers callback queries.
    package let callbackAnswers: CallbackAnswers
    /// Looks up Business connections.
    package let connections: ConnectionLookups
    /// Finds the groups that became supergroups unnoticed.
    package let upgrades: UpgradeLookups
    /// Sends typing indicators.
    package let typing: TypingIndicator
    /// Marks the chats of Business accounts as read.
    package let readMarks: ReadMarks
    /// Passes the calls of bot programs on to Telegram.
    package let programCalls: ProgramCalls
    /// Checks the connection at the start of a connection test.
    package let botTestWatch: BotTestWatch
    /// Sends the messages of a connection test.
    package let botTestSender: BotTestSender

    init(of node: Node) {
        let bots = node.bots
        configuration = node.configuration
        loop = node.loop
        log = node.log
        stalls = node.host.stalls
        incarnation = node.incarnation
        decoyHash = node.host.decoyHash
        usesTLS = node.host.publicTLS != nil
        stores = node.stores
        workers = node.workers
        repair = node.repair
        live = node.live
        clicks = node.clicks
        hours = node.hours
        audiences = node.audiences
        translator = node.translator
        openID = OpenIDClient(loop: node.loop, network: node.host.ssoNetwork)
        frontDoor = bots.frontDoor
        intake = bots.intake
        webhooks = bots.webhooks
        fileSender = bots.fileSender
        botFiles = bots.files
        botInquiries = bots.inquiries
        callbackAnswers = bots.callbackAnswers
        connections = bots.connections
        upgrades = bots.upgrades
        typing = bots.typing
        readMarks = bots.readMarks
        programCalls = bots.programCalls
        botTestWatch = bots.testWatch
        botTestSender = bots.testSender
    }
}
