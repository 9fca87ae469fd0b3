import AdminCLI
import Base
import Glibc
import NodeRuntime
import Server

/// The command line. Exit codes are those of sysexits.h; docs/reference/cli.md lists them.
enum Program {
    static let usage = """
        roundhouse \(Roundhouse.version): routes Telegram conversations to support agents

        roundhouse serve [--config FILE]      run a node; without --config, run a single-node
                                              cluster in ./roundhouse-data with the console at
                                              127.0.0.1:8080
        roundhouse status [--config FILE]... [--operations ADDRESS]... [--json]
                                              show each node's role, term, log indexes and lag
        roundhouse members list|add N ADDRESS [--wait]|remove N
                   --config FILE [--operations ADDRESS]
                                              show or change the cluster membership; add takes
                                              the new node's ID and peer address
        roundhouse transfer [--to N] --config FILE [--operations ADDRESS]
                                              transfer leadership to another node
        roundhouse level [raise [--to N]] --config FILE [--operations ADDRESS]
                                              show the feature level, or raise it after every
                                              node has been upgraded
        roundhouse clock sync --config FILE [--operations ADDRESS]
                                              set log time from the nodes' clocks
        roundhouse reset-password LOGIN --config FILE [--new-password-file FILE]
                   [--operations ADDRESS]     reset a password when no administrator can sign in
        roundhouse join --config FILE ADDRESS...
                                              run a new node that joins through these peers
        roundhouse recover --config FILE [--force-new-cluster]
                                              last resort after quorum is permanently lost: make
                                              this node the only member; a dry run unless forced
        roundhouse project|agent|link|hook|session|customer|decision|
                   checkup|whatif|export|import|password ...
                   [--url URL] [--token-file FILE | --login NAME] [--json]
                                              administer through any node's API; all but export
                                              print their usage when run without arguments
        roundhouse backup --config FILE --to BACKUP
                                              back up a running or stopped node
        roundhouse backup verify BACKUP [--config FILE] [--json]
                                              check that a backup can be restored
        roundhouse restore BACKUP --config FILE [--force-new-cluster] [--adopt-key]
                                              create a data directory from a backup; a dry run
                                              unless forced
        roundhouse init HOST... | --add ID HOST
                                              write a folder for each node of a new cluster, or
                                              for a node that joins
        roundhouse certificate issue|renew|list
                                              manage node certificates
        roundhouse config check FILE          check a configuration and the files it refers to
        roundhouse key new                    print a new cluster key
        roundhouse key adopt --config FILE [--force]
                                              use a new cluster key with existing data after the
                                              original was lost
        roundhouse version | help

        """

    /// The commands that the usage text lists.
    private static var commands: [String] {
        let lines = usage.split(separator: "\n").dropFirst().filter { $0.hasPrefix("roundhouse ") }
        let names = lines.map { String($0.split(separator: " ")[1].prefix { $0 != "|" }) }
        return Set(names + ["help"]).union(AdminCommand.usages.keys).sorted()
    }

    /// Runs one command; gives the exit code.
    static func run(_ words: [String]) -> Int32 {
        do {
            guard let command = words.first else {
                complain(usage)
                return EX_USAGE
            }
            let rest = words.dropFirst()
            switch command {
            case "serve": return try serve(rest)
            case "init": return try initialize(rest)
            case "certificate": return try certificate(rest)
            case "status": return try status(rest)
            case "members": return try members(rest)
            case "transfer": return try transfer(rest)
            case "level": return try level(rest)
            case "clock": return try clock(rest)
            case "reset-password": return try resetPassword(rest)
            case "join": return try join(rest)
            case "recover": return try recover(rest)
            case "backup": return try backup(rest)
            case "restore": return try restore(rest)
            case _ where AdminCommand.usages[command] != nil: return try administer(command, rest)
            case "config": return try config(rest)
            case "key": return try key(rest)
            case "version", "--version":
                print("roundhouse \(Roundhouse.version)")
            case "help", "--help", "-h":
                print(usage, terminator: "")
            default:
                let suggestion = Spelling.suggestion(for: command, among: commands)
                throw Arguments.Problem(description: "unknown command \(command)\(suggestion)")
            }
            return 0
        } catch let problem as Arguments.Problem {
            let hint = problem.code == EX_USAGE ? " (see `roundhouse help`)" : ""
            complain("roundhouse: \(problem)\(hint)\n")
            return problem.code
        } catch let failure as TextFile.Failure {
            complain("roundhouse: \(failure)\n")
            return failure.line == nil ? EX_NOINPUT : EX_DATAERR
        } catch let error as ConfigurationError {
            complain("roundhouse: \(error)\n")
            return EX_CONFIG
        } catch let failure as Roundhouse.StartFailure {
            complain("roundhouse: \(failure)\n")
            return failure.code
        } catch {
            complain("roundhouse: \(error)\n")
            return EX_SOFTWARE
        }
    }

    private static func serve(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, options: ["config"], flags: [])
        guard arguments.words.isEmpty else {
            throw Arguments.Problem(description: "serve takes no positional arguments")
        }
        Allocator.tune()
        let file = arguments.options["config"]
        let configuration = try file.map(NodeConfiguration.read) ?? NodeConfiguration.alone()
        return try Roundhouse.serve(
            configuration, configurationFile: file, makeDelegate: APIServer.init)
    }

    private static func status(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(
            words, options: ["config", "operations"], flags: ["json"])
        guard arguments.words.isEmpty else {
            throw Arguments.Problem(description: "status takes no positional arguments")
        }
        var addresses: [String] = []
        for text in arguments.all["operations"] ?? [] {
            addresses += text.split(separator: ",").map(String.init)
        }
        for file in arguments.all["config"] ?? [] {
            addresses.append("\(try NodeConfiguration.read(file).operationsListen)")
        }
        if addresses.isEmpty {
            addresses = ["\(NodeConfiguration.alone().operationsListen)"]
        }
        return try StatusReport.run(addresses: addresses, asJSON: arguments.flags.contains("json"))
    }

    private static func config(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, options: [], flags: [])
        guard arguments.words.count == 2, arguments.words[0] == "check" else {
            throw arguments.misuse("config check FILE", subcommands: ["check"])
        }
        let configuration = try NodeConfiguration.read(arguments.words[1])
        for note in try ConfigurationCheck.run(configuration) {
            complain("roundhouse: note: \(note)\n")
        }
        print(
            "\(arguments.words[1]): valid; node \(configuration.node) of cluster "
                + "\(configuration.cluster), \(max(1, configuration.members.count)) members")
        return 0
    }

    private static func key(_ words: ArraySlice<String>) throws -> Int32 {
        let arguments = try Arguments(words, options: ["config"], flags: ["force"])
        if arguments.words == ["adopt"], let file = arguments.options["config"] {
            return try KeyAdoption.run(
                try NodeConfiguration.read(file), isForced: arguments.flags.contains("force"))
        }
        guard arguments.words == ["new"], arguments.all.isEmpty, arguments.flags.isEmpty else {
            throw arguments.misuse(
                "key new | adopt --config FILE [--force]", subcommands: ["new", "adopt"])
        }
        print(ClusterKey.make(), terminator: "")
        return 0
    }

    private static func complain(_ text: String) {
        let bytes = Array(Terminal.escaped(text, keepingLineFeeds: true).utf8)
        // Nothing can be done when standard error is closed.
        _ = write(STDERR_FILENO, bytes, bytes.count)
    }
}
