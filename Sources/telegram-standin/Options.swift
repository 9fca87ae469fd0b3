import Telegram
import Transport
import Wire

/// The command line.
struct Options {
    /// Where the Bot API and the control API are served; over TLS when a certificate is given.
    var listen = SocketAddress(ip: "127.0.0.1", port: 8443)!
    /// A second listener that is always plain.
    var listenPlain: SocketAddress?
    /// PEM files for `listen`.
    var certificateFile: String?
    var keyFile: String?
    /// Whom webhooks may be signed by besides the system's authorities.
    var webhookAuthorityFile: String?
    /// Bots that exist from the start.
    var bots: [(token: Text, username: Text)] = []
    /// Whether webhooks may be plain HTTP and on any port, as with the real server's local mode.
    var allowsAnyWebhook = false
    /// Local mode: `getFile` writes the file below this directory and returns its path.
    var localDirectory: String?
    /// The directory's path in `getFile` results, as if the server ran in a container.
    var reportedDirectory: String?
    /// Self-hosted without local mode: `getFile` writes the file here and returns a relative path.
    var workingDirectory: String?
    /// Only Telegram's own server does.
    var servesFiles: Bool { localDirectory == nil && workingDirectory == nil }
    /// How long one of Telegram's seconds takes: retries, timeouts and lifetimes are multiplied.
    var timeScale = 1.0
    /// Messages to one chat.
    var chatRate = Rate(perSecond: 1, burst: 3)
    /// Messages of one bot.
    var botRate = Rate(perSecond: 30, burst: 30)
    /// From which everything random is drawn.
    var seed: UInt64 = 1
    /// Simulated customers.
    var demo: DemoOptions?
    var wantsHelp = false

    static let usage = """
        usage: telegram-standin [options]
        A fake Telegram Bot API server and translation service for tests and demos.
          --listen HOST:PORT        listen address (default 127.0.0.1:8443; port 0 picks a free one)
          --listen-plain HOST:PORT  additional listen address, without TLS
          --tls-cert FILE           PEM certificate chain; enables HTTPS on --listen
          --tls-key FILE            PEM private key for --tls-cert
          --webhook-ca FILE         PEM CA certificate to trust when calling webhooks
          --bot TOKEN:USERNAME      create this bot at startup; can be repeated
          --allow-http-webhooks     accept plain HTTP webhook URLs and any port
          --dir DIR                 getFile stores files in DIR/TOKEN and returns relative paths
          --local DIR               local mode: getFile stores files in DIR and returns their paths
          --local-as DIR            report those paths under DIR, like a server in a container
          --time-scale FACTOR       multiply webhook retry delays, timeouts and lifetimes
          --chat-rate N[/BURST]     messages per second per chat (default 1/3); 0 means no limit
          --bot-rate N[/BURST]      messages per second per bot (default 30/30); 0 means no limit
          --seed N                  random seed
          --demo KEY=VALUE,...      simulate customers: customers=N at a time (default 12), rate=N
                                    new conversations per minute (default 6), link=URL (repeatable),
                                    known=N customers from ID 4000000001 who have started the bots
        """

    /// The options that these arguments state.
    static func parse(_ arguments: [String]) throws(OptionError) -> Options {
        var options = Options()
        var rest = arguments[...]
        while let name = rest.popFirst() {
            switch name {
            case "--help", "-h":
                options.wantsHelp = true
                continue
            case "--allow-http-webhooks":
                options.allowsAnyWebhook = true
                continue
            default: break
            }
            guard let value = rest.popFirst() else {
                throw OptionError("\(name) is unknown or needs a value")
            }
            try options.set(name, value)
        }
        guard (options.certificateFile == nil) == (options.keyFile == nil) else {
            throw OptionError("--tls-cert and --tls-key must be used together")
        }
        guard options.reportedDirectory == nil || options.localDirectory != nil else {
            throw OptionError("--local-as needs --local")
        }
        return options
    }

    private mutating func set(_ name: String, _ value: String) throws(OptionError) {
        switch name {
        case "--listen": listen = try Self.address(name, value)
        case "--listen-plain": listenPlain = try Self.address(name, value)
        case "--tls-cert": certificateFile = value
        case "--tls-key": keyFile = value
        case "--webhook-ca": webhookAuthorityFile = value
        case "--dir": workingDirectory = try Self.directory(name, value)
        case "--local": localDirectory = try Self.directory(name, value)
        case "--local-as": reportedDirectory = try Self.directory(name, value)
        case "--bot": bots.append(try Self.bot(value))
        case "--time-scale":
            guard let scale = Double(value), scale > 0, scale <= 1000 else {
                throw OptionError("--time-scale must be above 0 and at most 1000")
            }
            timeScale = scale
        case "--chat-rate": chatRate = try Self.rate(name, value)
        case "--bot-rate": botRate = try Self.rate(name, value)
        case "--seed":
            guard let seed = UInt64(value) else {
                throw OptionError("--seed must be a non-negative integer")
            }
            self.seed = seed
        case "--demo": demo = try DemoOptions.parse(value)
        default: throw OptionError("unknown option \(name)")
        }
    }

    private static func address(
        _ name: String, _ value: String
    ) throws(OptionError) -> SocketAddress {
        guard let address = SocketAddress(value) else {
            throw OptionError("\(name) must be an address and a port, such as 127.0.0.1:8443")
        }
        return address
    }

    private static func directory(_ name: String, _ value: String) throws(OptionError) -> String {
        guard value.hasPrefix("/") else { throw OptionError("\(name) must be an absolute path") }
        return value
    }

    /// `TOKEN:USERNAME`: the token has a colon itself, the username has none.
    private static func bot(_ value: String) throws(OptionError) -> (token: Text, username: Text) {
        if let colon = value.lastIndex(of: ":") {
            let token = Text(String(value[..<colon]))
            let username = Text(String(value[value.index(after: colon)...]))
            if BotToken.isValid(token), !username.isEmpty { return (token, username) }
        }
        throw OptionError("--bot must be TOKEN:USERNAME, such as 123456:secret:my_bot")
    }

    private static func rate(_ name: String, _ value: String) throws(OptionError) -> Rate {
        let parts = value.split(separator: "/").map { Double($0) }
        guard (1...2).contains(parts.count), let perSecond = parts[0], perSecond >= 0,
            let burst = parts.count == 2 ? parts[1] : max(1, perSecond), burst >= 1
        else {
            throw OptionError("\(name) must be N or N/BURST messages per second, such as 1 or 1/3")
        }
        return Rate(perSecond: perSecond, burst: burst)
    }
}

/// What is wrong with the command line.
struct OptionError: Error {
    let message: String
    init(_ message: String) { self.message = message }
}
