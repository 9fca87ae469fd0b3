import Foundation
import Raft
import Transport
import Wire

extension NodeConfiguration {
    /// Reads and checks a file, with the overrides of this process's environment.
    public static func read(_ file: String) throws(ConfigurationError) -> NodeConfiguration {
        try ConfigurationSource(file: file).read()
    }

    /// Checks a configuration that was parsed already. Relative paths start at `directory`, or
    /// else at the working directory.
    init(
        _ value: JSONValue, file: String, directory: String?,
        overrides: SettingOverrides = SettingOverrides()
    ) throws(ConfigurationError) {
        func resolved(_ path: String) -> String {
            guard let directory, !path.hasPrefix("/") else { return path }
            return directory + "/" + path
        }
        func absolute(_ path: String) -> String {
            let (exact, trimmed) = (resolved(path), resolved(path.unpadded))
            // Whitespace around a path is a slip, unless a file of that very name exists.
            return path.unpadded.isEmpty || access(exact, F_OK) == 0 ? exact : trimmed
        }
        var top = try SettingsReader(value, path: "$", file: file, overrides: overrides)
        clusterKeyFile = absolute(
            try top.required(try top.text("clusterKeyFile"), "clusterKeyFile"))
        dataDirectory = absolute(try top.required(try top.text("dataDirectory"), "dataDirectory"))
        node = NodeID(
            UInt64(try top.required(try top.number("node", in: 1...65_535), "node")))
        publicListener = try PublicListener(&top, absolute)
        guard var operations = try top.object("operations") else {
            throw top.missing("operations")
        }
        operationsListen = try operations.required(try operations.address("listen"), "listen")
        try operations.finish()
        members = [:]
        if let name = try top.word("cluster") {
            guard name.utf8.count <= 64, name.utf8.allSatisfy(\.isURLSafe) else {
                throw top.problem("cluster", "must be 1 to 64 characters from A-Z a-z 0-9 _ -")
            }
            cluster = Text(name)
        }
        try readPeers(&top, absolute)
        try readRest(&top, absolute)
        try top.finish()
    }

    private mutating func readRest(
        _ top: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) {
        manualDirectory = try top.text("manualDirectory").map(absolute)
        if var section = try top.object("telegram") {
            telegram.apiURL = try section.url("apiURL") ?? telegram.apiURL
            telegram.linkURL = try section.url("linkURL") ?? telegram.linkURL
            telegram.caFile = try section.text("caFile").map(absolute)
            telegram.webhookCertificateFile =
                try section.text("webhookCertificateFile").map(absolute)
            try telegram.readAccess(&section, absolute)
            try section.finish()
        }
        if var section = try top.object("hooks") {
            hooks.allowsPrivate = try section.flag("allowPrivate") ?? false
            hooks.caFile = try section.text("caFile").map(absolute)
            hooks.metaURL = try section.url("metaURL") ?? hooks.metaURL
            if let contact = try section.word("pushContact") {
                let isMail = contact.hasPrefix("mailto:") && contact.contains("@")
                guard isMail || HookURL(contact)?.service.isSecure == true else {
                    throw section.problem(
                        "pushContact",
                        "must be a mailto: or https: URL, such as mailto:it@shop.example")
                }
                hooks.pushContact = contact
            }
            if let text = try section.word("proxy"), text.lowercased() != "none" {
                do {
                    hooks.proxy = try ProxyURL(text)
                } catch {
                    throw section.problem("proxy", error.detail)
                }
            }
            try section.finish()
        }
        ssoAllowsPrivate = hooks.allowsPrivate
        if var section = try top.object("sso") {
            ssoAllowsPrivate = try section.flag("allowPrivate") ?? ssoAllowsPrivate
            try section.finish()
        }
        trustedProxies = try top.ranges("trustedProxies") ?? trustedProxies
        clickProxies = try top.ranges("clickProxies") ?? clickProxies
        drainSeconds = try top.number("drainSeconds", in: 0...3600) ?? drainSeconds
        rebuildsDamagedSessions = try top.flag("rebuildDamagedSessions") ?? false
        if let name = try top.word("logLevel") {
            guard let level = LogLevel(name: name.lowercased()) else {
                throw top.problem(
                    "logLevel",
                    "must be one of \(LogLevel.allCases.map(\.name).joined(separator: ", "))")
            }
            logLevel = level
        }
        let levels = Int(FeatureLevel.oldestServed.rawValue)...Int(FeatureLevel.newest.rawValue)
        if let level = try top.number("newestLevel", in: levels) {
            newestLevel = FeatureLevel(UInt32(level))
        }
        if var section = try top.object("bootstrap") {
            let login = try section.required(try section.word("login"), "login")
            bootstrap = Bootstrap(
                login: Text(login), passwordFile: try section.text("passwordFile").map(absolute))
            try section.finish()
        }
        backup = try BackupSettings.read(&top, dataDirectory: dataDirectory, absolute)
        if var section = try top.object("limits") {
            limits = try NodeLimits(&section)
            try section.finish()
        }
    }
}

extension NodeConfiguration.PublicListener {
    fileprivate init(
        _ top: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) {
        guard var section = try top.object("public") else {
            throw top.missing("public")
        }
        listen = try section.required(try section.address("listen"), "listen")
        url = try section.url("url")
        if let url, url.utf8.count > Agreed.maxURLBytes {
            throw section.problem("url", "must be at most \(Agreed.maxURLBytes) bytes long")
        }
        certificateFile = try section.text("certificateFile").map(absolute)
        keyFile = try section.text("keyFile").map(absolute)
        guard (certificateFile == nil) == (keyFile == nil) else {
            throw section.missing(
                certificateFile == nil ? "certificateFile" : "keyFile",
                advice: "HTTPS needs both certificateFile and keyFile")
        }
        try section.finish()
    }
}

extension NodeLimits {
    /// Reads the named bounds; each has a range beyond which the node could not work.
    init(_ section: inout SettingsReader) throws(ConfigurationError) {
        func set(
            _ field: WritableKeyPath<NodeLimits, Int>, _ key: String, _ range: ClosedRange<Int>
        ) throws(ConfigurationError) {
            if let number = try section.number(key, in: range) { self[keyPath: field] = number }
        }
        try set(\.connections, "connections", 1...1_000_000)
        connectionsPerAddress = try section.number("connectionsPerAddress", in: 1...1_000_000)
        try set(\.headBytes, "headBytes", 1024...(1 << 20))
        try set(\.bodyBytes, "bodyBytes", 1024...(16 << 20))
        try set(\.webhookBodyBytes, "webhookBodyBytes", 1024...(16 << 20))
        try set(\.requestSeconds, "requestSeconds", 1...600)
        try set(\.idleSeconds, "idleSeconds", 1...3600)
        try set(\.writeSeconds, "writeSeconds", 1...600)
        try set(\.commandSeconds, "commandSeconds", 1...50)
        try set(\.consoles, "consoles", 1...Self.mostConsoles)
        try set(\.consolesPerAccount, "consolesPerAccount", 1...Self.mostConsoles)
        try set(\.consoleQueueBytes, "consoleQueueBytes", 65_536...(64 << 20))
        try set(\.stateRows, "stateRows", 10_000...10_000_000)
        try set(\.signInsPerMinute, "signInsPerMinute", 1...10_000)
        try set(\.passwordChecks, "passwordChecks", 1...64)
        try set(\.passwordCost, "passwordCost", 10...19)
        botConnections = try section.number("botConnections", in: 1...1000)
        try set(\.transferStallSeconds, "transferStallSeconds", 1...3600)
        try set(\.trailingEntries, "trailingEntries", 100...100_000_000)
        try set(\.trailingMiB, "trailingMiB", 1...65_536)
        try set(\.snapshotMiBPerSecond, "snapshotMiBPerSecond", 1...10_000)
        try set(\.scrubMiBPerSecond, "scrubMiBPerSecond", 1...10_000)
        try set(\.diskReserveMiB, "diskReserveMiB", 4...1_048_576)
        try set(\.journalDays, "journalDays", 1...366)
        try set(\.journalMiB, "journalMiB", 8...65_536)
        try set(\.erasureMinutes, "erasureMinutes", 0...10_080)
        try set(\.evictionSeconds, "evictionSeconds", 0...31_536_000)
        try set(\.clickSweepSeconds, "clickSweepSeconds", 1...86_400)
        try set(\.electionTimeoutMilliseconds, "electionTimeoutMilliseconds", 50...3_000)
        try set(\.clockJumpHours, "clockJumpHours", 1...87_600)
        try set(\.clickDetailKiBPerDay, "clickDetailKiBPerDay", 16...(1 << 30))
    }
}
