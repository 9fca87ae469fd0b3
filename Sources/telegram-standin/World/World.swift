import Telegram
import Transport
import Wire

/// Everything that exists in this small Telegram. The loop's thread only.
final class World {
    let options: Options
    let loop: EventLoop
    let clock: WorldClock
    let resolver: Resolver
    /// Whom TLS webhooks and links are verified against.
    let trust: TLSClientContext
    var random: SeededGenerator
    var names = NameServer()
    private(set) var bots: [Bot] = []
    private var botsByToken: [Text: Bot] = [:]
    private var customers: [Int64: Customer] = [:]
    private var groupCount: Int64 = 0
    private var demo: Demo?
    private var translators: [String: FakeTranslator] = [:]
    /// Calls of the Bot API by method in lower case, unknown ones under "unknown".
    var calls: [String: Int] = [:]

    init(options: Options, loop: EventLoop) throws(TransportError) {
        self.options = options
        self.loop = loop
        clock = WorldClock(loop: loop, scale: options.timeScale)
        resolver = try Resolver(loop: loop)
        trust = try TLSClientContext(extraCAFile: options.webhookAuthorityFile)
        random = SeededGenerator(seed: options.seed)
        for (token, username) in options.bots {
            _ = addBot(token: token, username: username, name: username)
        }
    }

    /// Sets going what the options ask for.
    func start() {
        guard let options = options.demo else { return }
        let demo = Demo(options: options, world: self)
        self.demo = demo
        demo.start()
    }

    /// The fake translation service with this name, created on first use.
    func translator(named name: String) -> FakeTranslator {
        let translator = translators[name] ?? FakeTranslator(loop: loop)
        translators[name] = translator
        return translator
    }

    // MARK: Bots

    /// A new bot; nil when the token is none, or the bot exists.
    func addBot(token: Text, username: Text, name: Text) -> Bot? {
        guard let id = BotToken.botID(of: token), !bots.contains(where: { $0.id == id }),
            bot(named: username) == nil
        else { return nil }
        let bot = Bot(id: id, token: token, username: username, name: name, world: self)
        bots.append(bot)
        botsByToken[token] = bot
        return bot
    }

    /// The bot of a token that was not revoked.
    func bot(token: Text) -> Bot? { botsByToken[token] }

    /// The bot of this username, number or token; case counts only in tokens.
    func bot(named name: Text) -> Bot? {
        let wanted = name.string.lowercased()
        return bots.first {
            $0.username.string.lowercased() == wanted || $0.token == name || "\($0.id)" == wanted
        }
    }

    /// Makes a bot's token invalid, as /revoke does; a new one may be given. The webhook and
    /// `allowed_updates` belong to the token and go with it. Pending updates belong to the bot.
    func revoke(_ bot: Bot, newToken: Text?) {
        botsByToken[bot.token] = nil
        bot.webhook?.stop()
        bot.longPoll?.end(with: .error(401, "Unauthorized"))
        (bot.webhook, bot.allowedUpdates, bot.lastPoll, bot.nextSetWebhook) = (nil, nil, nil, 0)
        guard let newToken else { return }
        bot.token = newToken
        botsByToken[newToken] = bot
    }

    /// Erases a bot's webhook and pending updates, and refuses its calls for ten minutes.
    func logOut(_ bot: Bot) {
        bot.loggedOutUntil = clock.seconds + 600
        bot.webhook?.stop()
        bot.longPoll?.end(with: .loggedOut)
        (bot.webhook, bot.allowedUpdates) = (nil, nil)
        bot.forgetAll()
    }

    /// An ID for a button press, an inline query or a checkout.
    func newQueryID() -> Text { Text("\(UInt64.random(in: 1 << 60..<1 << 62, using: &random))") }

    /// A chat ID that no group has yet.
    func newGroupID(isSupergroup: Bool) -> Int64 {
        groupCount += 1
        return (isSupergroup ? Group.supergroupBase - 2_000_000_000 : -4_000_000_000) - groupCount
    }

    // MARK: Customers

    /// The customer with this number, made up when there is none.
    func customer(_ id: Int64) -> Customer {
        if let customer = customers[id] { return customer }
        let customer = Customer(id: id)
        customers[id] = customer
        return customer
    }
}
