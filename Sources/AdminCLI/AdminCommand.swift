import Base
import Foundation
import Wire

/// Runs the commands that call the REST API of any node, such as `roundhouse project list`.
public struct AdminCommand {
    let client: AdminClient
    let output: AdminOutput
    let arguments: Arguments

    /// Does one command; gives the exit code. What is wrong is told on standard error.
    public static func run(
        _ command: String, _ arguments: Arguments, environment: [String: String]
    ) throws -> Int32 {
        if arguments.words.isEmpty, command != "export" { throw wrong(command) }
        try checkSyntax(command, arguments)
        let settings = try AdminSettings(arguments.options, environment: environment)
        do {
            let client = try AdminClient(settings)
            defer { client.close() }
            let output = AdminOutput(isJSON: arguments.flags.contains("json"))
            try AdminCommand(client: client, output: output, arguments: arguments).run(command)
            return 0
        } catch let failure as AdminFailure {
            Terminal.complain("\(failure)")
            if failure.code == EX_NOPERM, let hint = settings.hint { Terminal.complain(hint) }
            return failure.code
        }
    }

    func run(_ command: String) throws {
        let words = arguments.words
        switch command {
        case "project": try project(words)
        case "agent": try agent(words)
        case "link": try link(words)
        case "hook": try hook(words)
        case "chat": try chat(words)
        case "session": try session(words)
        case "customer": try customer(words)
        case "two-factor": try twoFactor(words)
        case "sign-in": try signIn(words)
        case "decision": try decision(words)
        case "checkup" where words.count == 1: try checkup(words[0])
        case "whatif" where !words.isEmpty: try whatIf(words)
        case "export" where words.isEmpty: try export()
        case "import" where words.count == 1: try importFile(words[0])
        case "password" where words.count == 2 && words[0] == "reset":
            try resetPassword(of: words[1])
        default: throw AdminCommand.wrong(command)
        }
    }

    /// What is said about words that make no command.
    static func wrong(_ command: String) -> Arguments.Problem {
        Arguments.Problem(description: CommandSpec.usage(of: [command]))
    }

    /// The whole number of `--limit`.
    var limit: Int {
        get throws {
            guard let text = arguments.options["limit"] else { return .max }
            guard let number = Int(typed: text), number > 0 else {
                throw Arguments.Problem(description: "--limit must be a positive integer")
            }
            return number
        }
    }

    /// A thing of a list by its id, or by one of these fields.
    func find(_ word: String, in path: String, by fields: [String]) throws -> JSONValue {
        let items = try candidates(for: word, in: path, by: fields)
        return try AdminCommand.find(word, among: items, of: path, by: fields)
    }

    /// One of these things, which are those of a path.
    static func find(
        _ word: String, among items: [JSONValue], of path: String, by fields: [String]
    ) throws(AdminFailure) -> JSONValue {
        var found = items.filter { $0["id"]?.string == word }
        let names = items.flatMap { item in
            fields.compactMap { item[$0]?.string }.map { ($0, item) }
        }
        let bare = word.hasPrefix("@") ? String(word.dropFirst()) : word
        for spelling in [word, bare, BotName.extract(from: word)] where found.isEmpty {
            for (_, item) in Login.matches(spelling, among: names, by: { $0.0 })
            where !found.contains(item) {
                found.append(item)
            }
        }
        if found.isEmpty, let id = typedID(word) { found = items.filter { $0["id"]?.string == id } }
        guard let thing = found.first else {
            throw AdminFailure(
                "\(word) was not found in \(path), or you do not have permission to view it"
                    + Spelling.suggestion(for: word, among: names.map { $0.0 }),
                code: EX_NOINPUT)
        }
        guard found.count == 1 else {
            throw AdminFailure(
                "\(word) is ambiguous (\(found.count) matches); use the ID", code: EX_DATAERR)
        }
        return thing
    }

    /// Whether a word is digits alone.
    static func isID(_ word: String) -> Bool {
        !word.isEmpty && word.utf8.allSatisfy { (0x30...0x39).contains($0) }
    }

    /// An ID in the digits of any script, possibly with "#" or punctuation around it.
    static func typedID(_ word: String) -> String? {
        isID(word) ? word : UInt64(typed: word).map { "\($0)" }
    }

    /// The id of a thing that was found.
    func id(_ word: String, in path: String, by fields: [String]) throws -> String {
        if AdminCommand.isID(word) { return word }
        return try find(word, in: path, by: fields)["id"]?.string ?? ""
    }
    func projectID(_ word: String) throws -> String {
        try id(word, in: "/api/v1/projects", by: ["botUsername", "name"])
    }
    func agentID(_ word: String) throws -> String {
        try id(word, in: "/api/v1/agents", by: ["login"])
    }
}
