import Glibc
import HTTP
import Wire

/// Sessions, and why they are where they are.
extension AdminCommand {
    func session(_ words: [String]) throws {
        switch (words.first ?? "", words.count) {
        case ("list", 1): try listSessions()
        case ("search", 2...): try searchSessions(words.dropFirst().joined(separator: " "))
        case ("show", 2): output.show(try client.get(sessionPath(words[1])))
        case ("history", 2):
            output.list(
                try history(of: words[1]),
                [
                    .init("AT", "at"), .init("KIND", "kind"), .init("FROM", "from"),
                    .init("AGENT", "agent"), .init("TO", "to"), .init("DELIVERY", "delivery"),
                    .init("TEXT", "text"), .init("FORWARDED FROM", "forwardedFrom"),
                    .init("QUOTE", "quote"),
                ])
        case (let verb, 2)
        where ["claim", "take-over", "give-back", "return-to-bot", "complete", "reopen", "wake"]
            .contains(verb):
            try change(words[1], verb, [])
        case ("snooze", 3): try change(words[1], "snooze", [.init("until", .text(Text(words[2])))])
        case ("transfer", 3):
            var fields: [JSONValue.Member] = []
            let to = words[2] == "any" ? "any" : try receiver(words[2])
            fields.append(.init("to", .text(Text(to))))
            if let remark = arguments.options["remark"] {
                fields.append(.init("remark", .text(Text(remark))))
            }
            if arguments.flags.contains("confirm") { fields.append(.init("confirm", true)) }
            try change(words[1], "transfer", fields)
        case ("send-file", 3): try sendFile(words[2], in: words[1])
        default: throw AdminCommand.wrong("session")
        }
    }

    /// Where a session is.
    func sessionPath(_ id: String) throws(Arguments.Problem) -> String {
        guard let number = AdminCommand.typedID(id) else {
            throw Arguments.Problem(description: "\(id) is not a session ID; use digits only")
        }
        return "/api/v1/sessions/\(number)"
    }

    /// The projects whose sessions the caller sees; they need not manage them.
    private func ownProjects() throws -> [JSONValue] {
        try client.get("/api/v1/me")["projects"]?.elements ?? []
    }

    /// Who is to have a session. Logins are for who manages something; the others say a colleague's
    /// name, as the console shows it.
    private func receiver(_ word: String) throws -> String {
        do {
            return try agentID(word)
        } catch let failure as AdminFailure where failure.code == EX_NOPERM {
            let members = try ownProjects().flatMap { $0["members"]?.elements ?? [] }
            var known: Set<String> = []
            let colleagues = members.filter { known.insert($0["id"]?.string ?? "").inserted }
            let found = try AdminCommand.find(
                word, among: colleagues, of: "/api/v1/me", by: ["name"])
            return found["id"]?.string ?? ""
        }
    }

    private func listSessions() throws {
        let lists = ["all", "waiting", "completed", "mine", "snoozed", "alerted", "bot"]
        let list = try word("list", lists)
        let query = list == "bot" ? "state=bot" : "list=\(list)"
        let path = "/api/v1/sessions?\(query)" + (try projectParameter())
        output.list(
            try client.items(path, limit: limit),
            [
                .init("ID", "id"), .init("STATE", "state"), .init("CUSTOMER", "customer.name"),
                .init("OWNER", "owner.name"), .init("WAITING SINCE", "waitingSince"),
                .init("OPENED", "openedAt"), .init("SOURCE", "source.name"),
                .init("LAST MESSAGE", "lastMessage.text"),
            ])
    }

    private func searchSessions(_ text: String) throws {
        let encoded = URLEncoding.string(text)
        output.list(
            try client.items("/api/v1/search?text=\(encoded)" + projectParameter(), limit: limit),
            [
                .init("ID", "session.id"), .init("STATE", "session.state"),
                .init("CUSTOMER", "session.customer.name"),
                .init("USERNAME", "session.customer.username"),
                .init("USER", "session.customer.id"), .init("MATCH", "match"),
                .init("AT", "item.at"), .init("TEXT", "item.text"),
            ])
    }

    /// The query parameter for `--project`; empty without that option.
    private func projectParameter() throws -> String {
        guard let project = arguments.options["project"] else { return "" }
        let found = try AdminCommand.find(
            project, among: ownProjects(), of: "/api/v1/me", by: ["botUsername", "name"])
        return "&project=\(found["id"]?.string ?? "")"
    }

    /// An option that is one of some words; the first when it is not given.
    private func word(_ option: String, _ known: [String]) throws -> String {
        guard let text = arguments.options[option] else { return known[0] }
        guard known.contains(text) else {
            throw Arguments.Problem(
                description: "--\(option) must be one of \(known.joined(separator: ", "))")
        }
        return text
    }

    /// Changes a session as it is now; a change that comes between is a conflict, and nothing is
    /// done.
    private func change(_ id: String, _ verb: String, _ fields: [JSONValue.Member]) throws {
        let session = try client.get(sessionPath(id))
        var fields = [JSONValue.Member("version", session["version"] ?? .null)] + fields
        if ["complete", "return-to-bot", "snooze"].contains(verb),
            session["unansweredSince"]?.string != nil
        {
            guard arguments.flags.contains("confirm") else {
                throw Arguments.Problem(
                    description:
                        "the customer of session \(id) is unanswered; read their messages with "
                        + "`session history \(id)`, then add --confirm")
            }
            fields.append(.init("seen", .text(Text("\(client.seen)"))))
        }
        let answer = try client.send(.post, sessionPath(id) + "/\(verb)", .object(fields))
        if answer.isNull {
            output.done("session \(id): \(verb) succeeded; the session is no longer visible to you")
        } else {
            output.show(answer)
        }
    }

    /// A session's whole history, oldest first.
    private func history(of id: String) throws -> [JSONValue] {
        var items: [JSONValue] = []
        var before: String?
        repeat {
            let more = before.map { "&before=\($0)" } ?? ""
            let page = try client.get(
                sessionPath(id) + "/history?limit=\(AdminClient.Limits.historyPage)\(more)")
            items = (page["items"]?.elements ?? []) + items
            before = page["next"]?.string
        } while before != nil
        return items
    }

    func decision(_ words: [String]) throws {
        switch (words.first, words.count) {
        case ("list", 2):
            let decisions = try history(of: words[1]).compactMap { $0["decision"] }
                .filter { !$0.isNull }
            if output.isJSON { return output.list(decisions, []) }
            output.list(
                decisions.map { decision in
                    let told = decision["candidates"]?.elements?.map(AdminCommand.candidate) ?? []
                    let text = Text(told.joined(separator: "; "))
                    return .object((decision.members ?? []) + [.init("told", .text(text))])
                },
                [
                    .init("AT", "at"), .init("CAUSE", "cause"), .init("MODE", "mode"),
                    .init("CHOSEN", "chosen.name"), .init("CANDIDATES", "told"),
                ])
        case ("why", 2):
            let session = try client.get(sessionPath(words[1]))
            let names = ["state", "owner", "blockers", "releases", "triedAll"]
            if output.isJSON {
                return output.show(
                    .object(names.map { .init(Text($0), session[$0] ?? .null) }))
            }
            tellWhy(words[1], session)
        default: throw AdminCommand.wrong("decision")
        }
    }

    private func tellWhy(_ id: String, _ session: JSONValue) {
        guard session["state"]?.string == "unassigned" else {
            let owner = TextTable.cell(session["owner"])
            let state = TextTable.cell(session["state"])
            return output.done("session \(id) is \(state); agent: \(owner)")
        }
        output.done(
            "session \(id) has been waiting since \(TextTable.cell(session["waitingSince"]))")
        for blocker in session["blockers"]?.elements ?? [] {
            output.done("  \(AdminCommand.candidate(blocker))")
        }
        for release in session["releases"]?.elements ?? [] {
            output.done("  would be assigned \(TextTable.cell(release["text"]))")
        }
        if session["triedAll"]?.bool == false {
            output.done("  there are too many possible changes; not all were evaluated")
        }
    }

    /// Who, and what speaks against them.
    private static func candidate(_ value: JSONValue) -> String {
        let reasons = value["reasons"]?.elements ?? []
        let against = reasons.map { TextTable.cell($0["text"] ?? $0["code"]) }
        let name = TextTable.cell(value["agent"])
        return against.isEmpty ? "\(name): eligible" : "\(name): \(against.joined(separator: ", "))"
    }
}
