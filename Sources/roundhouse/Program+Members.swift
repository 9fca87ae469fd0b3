import AdminCLI
import Base
import NodeRuntime
import Server
import Storage

/// The commands about who takes part.
extension Program {
    /// How long `members add --wait` waits for the new member's vote.
    private static let waitSeconds = 600

    static func members(_ arguments: Arguments) throws -> Int32 {
        guard CommandSpec.path(in: ["members"] + arguments.words).count == 2 else {
            throw arguments.misuse
        }
        let command = try command(arguments)
        let words = arguments.words
        switch (words.first, words.count) {
        case ("list", 1): return command.list(asJSON: arguments.flags.contains("json"))
        case ("add", 3...) where !words.count.isMultiple(of: 2):
            let added = try stride(from: 1, to: words.count, by: 2).map {
                (node: try number(words[$0]), peer: words[$0 + 1])
            }
            for (place, (node, peer)) in added.enumerated() {
                var code = try command.run(.add(node: node, peer: peer))
                // The membership changes one step at a time.
                if code == 0, arguments.flags.contains("wait") || place < added.count - 1 {
                    code = command.waitForVote(of: node, seconds: waitSeconds)
                }
                guard code == 0 else { return code }
            }
            return 0
        case ("update", 3):
            return try command.run(.update(node: try number(words[1]), peer: words[2]))
        case ("remove", 2): return try command.run(.remove(node: try number(words[1])))
        default:
            throw arguments.misuse
        }
    }

    static func transfer(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.isEmpty else {
            throw Arguments.Problem(description: "transfer takes no positional arguments")
        }
        let target = try arguments.options["to"].map(number)
        return try command(arguments).run(.transfer(to: target))
    }

    static func level(_ arguments: Arguments) throws -> Int32 {
        let target = try arguments.options["to"].map(number)
        switch arguments.words {
        case [] where target == nil: return try command(arguments).showLevel()
        case ["raise"]:
            return try command(arguments).run(.raiseLevel(to: target.map { UInt32(clamping: $0) }))
        default:
            throw arguments.misuse
        }
    }

    static func clock(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words == ["sync"] else { throw arguments.misuse }
        return try command(arguments).run(.syncClock)
    }

    static func resetPassword(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.count == 1 else { throw arguments.misuse }
        return try PasswordReset.run(
            arguments.words[0], passwordFile: arguments.options["new-password-file"],
            resetTwoFactor: arguments.flags.contains("reset-two-factor"), try command(arguments))
    }

    static func join(_ arguments: Arguments) throws -> Int32 {
        Allocator.tune()
        IndexerPriority.useIdleClass()
        var source = source(file: arguments.options["config"], options: arguments.options)
        let usage = arguments.misuse
        guard !source.isEmpty else { throw usage }
        if !arguments.words.isEmpty {
            source.set("join", arguments.words.joined(separator: ","), origin: "PEER_ADDRESS")
        }
        let configuration = try source.read()
        guard !configuration.join.isEmpty else { throw usage }
        try OutdatedData.refuse(configuration, from: source)
        return try Roundhouse.serve(configuration, source: source, makeDelegate: APIServer.init)
    }

    static func recover(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.isEmpty else { throw arguments.misuse }
        return try ForcedRecovery.run(
            try configuration(arguments),
            isForced: arguments.flags.contains("force-new-cluster"))
    }

    static func command(_ arguments: Arguments) throws -> OperatorCommand {
        try OperatorCommand(
            try configuration(arguments), operations: arguments.options["operations"])
    }

    private static func number(_ word: String) throws -> UInt64 {
        guard let number = UInt64(typed: word), number > 0 else {
            throw Arguments.Problem(description: "\(word) is not a positive integer")
        }
        return number
    }
}
