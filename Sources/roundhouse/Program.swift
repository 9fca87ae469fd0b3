import AdminCLI
import Base
import Glibc
import NodeRuntime
import Server
import Storage

/// The command line. Exit codes are those of sysexits.h; docs/reference/cli.md lists them.
enum Program {
    /// Runs one command; gives the exit code.
    static func run(_ words: [String]) -> Int32 {
        do {
            guard let command = words.first else {
                complain(HelpText.text(for: []))
                return EX_USAGE
            }
            if let help = HelpText.requested(by: words) {
                print(help, terminator: "")
                return 0
            }
            let rest = words.dropFirst()
            func arguments() throws -> Arguments { try Arguments(rest, of: command) }
            switch command {
            case "serve": return try serve(arguments())
            case "init": return try initialize(arguments())
            case "certificate": return try certificate(arguments())
            case "status": return try status(arguments())
            case "members": return try members(arguments())
            case "transfer": return try transfer(arguments())
            case "level": return try level(arguments())
            case "clock": return try clock(arguments())
            case "reset-password": return try resetPassword(arguments())
            case "join": return try join(arguments())
            case "recover": return try recover(arguments())
            case "backup": return try backup(arguments())
            case "restore": return try restore(arguments())
            case _ where AdminCommand.handles(command): return try administer(command, arguments())
            case "config": return try config(arguments())
            case "key": return try key(arguments())
            case "version", "--version":
                print("roundhouse \(Roundhouse.version)")
            case "help", "--help", "-h": print(HelpText.text(for: Array(rest)), terminator: "")
            case "man": print(ManPage.text, terminator: "")
            case "completion": try completion(arguments())
            default:
                let suggestion = Spelling.suggestion(
                    for: command, among: CommandSpec.subcommands(of: []))
                throw Arguments.Problem(description: "unknown command \(command)\(suggestion)")
            }
            return 0
        } catch let problem as Arguments.Problem {
            let topic = (["help"] + CommandSpec.path(in: words)).joined(separator: " ")
            let hint = problem.code == EX_USAGE ? " (see `roundhouse \(topic)`)" : ""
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

    private static func serve(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.isEmpty else {
            throw Arguments.Problem(description: "serve takes no positional arguments")
        }
        Allocator.tune()
        IndexerPriority.useIdleClass()
        let source = source(file: arguments.options["config"], options: arguments.options)
        var configuration = try source.read()
        configuration.allowsMissingFounders = arguments.flags.contains("allow-missing-founders")
        try OutdatedData.refuse(configuration, from: source)
        return try Roundhouse.serve(configuration, source: source, makeDelegate: APIServer.init)
    }

    private static func status(_ arguments: Arguments) throws -> Int32 {
        guard arguments.words.isEmpty else {
            throw Arguments.Problem(description: "status takes no positional arguments")
        }
        var addresses: [String] = []
        for text in arguments.all["operations"] ?? [] {
            addresses += text.split(separator: ",").map(String.init)
        }
        let files = arguments.all["config"] ?? []
        if files.count > 1 {
            // Variables describe one node, so they do not apply to the files of several.
            for file in files {
                let source = ConfigurationSource(file: file, environment: [:])
                addresses.append("\(try source.read().operationsListen)")
            }
        } else if addresses.isEmpty || files.count == 1 {
            addresses.append("\(try source(file: files.first).read().operationsListen)")
        }
        return try StatusReport.run(addresses: addresses, asJSON: arguments.flags.contains("json"))
    }

    private static func config(_ arguments: Arguments) throws -> Int32 {
        let source = source(
            file: arguments.words.dropFirst().first ?? arguments.options["config"],
            options: arguments.options)
        guard arguments.words.count <= 2, arguments.words.first == "check", !source.isEmpty else {
            throw arguments.misuse
        }
        let configuration = try source.read()
        for note in try ConfigurationCheck.run(configuration) {
            complain("roundhouse: note: \(note)\n")
        }
        print(
            "\(source.file ?? "configuration"): valid; node \(configuration.node) of cluster "
                + "\(configuration.cluster), \(max(1, configuration.members.count)) members")
        return 0
    }

    private static func key(_ arguments: Arguments) throws -> Int32 {
        if arguments.words == ["rotate"] { return try command(arguments).run(.rotateKey) }
        if arguments.words == ["adopt"] {
            return try KeyAdoption.run(
                try configuration(arguments), isForced: arguments.flags.contains("force"))
        }
        guard arguments.words == ["new"], arguments.all.isEmpty, arguments.flags.isEmpty else {
            throw arguments.misuse
        }
        print(ClusterKey.make(), terminator: "")
        return 0
    }

    private static func completion(_ arguments: Arguments) throws {
        if arguments.words.first == "words" {
            for word in Completion.candidates(for: Array(arguments.words.dropFirst())) {
                print(word)
            }
        } else if arguments.words.count == 1,
            let script = Completion.script(for: arguments.words[0])
        {
            print(script, terminator: "")
        } else {
            throw arguments.misuse
        }
    }

    private static func complain(_ text: String) {
        // Piped output must not be interrupted in the middle of a line.
        fflush(nil)
        let bytes = Array(Terminal.escaped(text, keepingLineFeeds: true).utf8)
        // Nothing can be done when standard error is closed.
        _ = write(STDERR_FILENO, bytes, bytes.count)
    }
}
