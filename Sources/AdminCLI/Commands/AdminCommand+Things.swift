import Base
import Crypto
import Foundation
import HTTP
import Wire

/// Projects, agents and links.
extension AdminCommand {
    func project(_ words: [String]) throws {
        let path = "/api/v1/projects"
        switch (words.first, words.count) {
        case ("list", 1):
            try listByStatus(
                path,
                [
                    .init("ID", "id"), .init("NAME", "name"), .init("BOT", "botUsername"),
                    .init("MODE", "mode"), .init("SCOPE", "scope"), .init("SEATS", "seats"),
                    .init("TOKEN", "hasToken"),
                ])
        case ("show", 2): output.show(try client.get("\(path)/\(projectID(words[1]))"))
        case ("create", 2...):
            let bot = words.dropFirst(2).prefix(1).filter { !AdminFields.isAssignment($0) }
            let fields = try AdminFields.document(words.dropFirst(2 + bot.count), isChange: false)
            var body: [JSONValue.Member] = [.init("name", .text(Text(words[1])))]
            if let bot = bot.first { body.append(.init("botUsername", .text(Text(bot)))) }
            let given = try fields + secrets()
            let rest = body.filter { field in !given.contains { $0.name == field.name } }
            try createProject(.object(rest + given))
        case ("set", 2...):
            var body = JSONValue.object(try AdminFields.document(words.dropFirst(2)) + secrets())
            if arguments.flags.contains("confirm") { body = body.setting("confirm", to: true) }
            output.show(try client.send(.put, "\(path)/\(projectID(words[1]))", body))
        case ("members", 2):
            let project = try client.get("\(path)/\(projectID(words[1]))")
            output.list(
                project["members"]?.elements ?? [],
                [
                    .init("AGENT", "agent.id"), .init("NAME", "agent.name"),
                    .init("PERMISSIONS", "permissions"), .init("IN SCOPE", "inScope"),
                    .init("TAGS", "tags"),
                ])
        case ("members", 3...): try setMembers(words)
        case ("pools", 2):
            output.list(
                try client.items("\(path)/\(projectID(words[1]))/pools"),
                [
                    .init("ID", "id"), .init("NAME", "name"), .init("FALLBACK (S)", "untilSeconds"),
                    .init("STAFFED", "manned"), .init("MEMBERS", "members"),
                ])
        case ("desk", 2): output.show(try client.get("\(path)/\(projectID(words[1]))/desk"))
        case ("webhook", 2) where arguments.options["ip-address"] == nil:
            output.show(try client.get("\(path)/\(projectID(words[1]))/webhook"))
        case ("webhook", 3):
            let id = try projectID(words[1])
            var body: JSONValue = ["url": .text(Text(words[2]))]
            if let address = arguments.options["ip-address"] {
                body = body.setting("ipAddress", to: .text(address == "none" ? "" : Text(address)))
            }
            let set = try client.send(.post, "\(path)/\(id)/webhook", body)
            output.done("Telegram now delivers updates to \(set["url"]?.string ?? "")", set)
        case ("polling", 2):
            let done = try client.send(
                .post, "\(path)/\(projectID(words[1]))/polling",
                ["confirm": .bool(arguments.flags.contains("confirm"))])
            let removed = done["removed"]?.string.map { "; removed the webhook \($0)" } ?? ""
            output.done("Roundhouse now polls Telegram for updates\(removed)", done)
        case ("test", 2): try testBot(of: words[1])
        case ("archive", 2), ("restore", 2), ("delete", 2):
            try changeLifecycle(words, of: "project", id: projectID(words[1]))
        default: throw AdminCommand.wrong("project")
        }
    }

    /// The whole ordered list, from words such as `ana:reply,transfer`.
    private func setMembers(_ words: [String]) throws {
        let id = try projectID(words[1])
        let before = try client.get("/api/v1/projects/\(id)/members").elements ?? []
        let members = try members(words.dropFirst(2), before: before)
        var path = "/api/v1/projects/\(id)/members"
        if let successor = arguments.options["hand-over"] {
            path += "?handOver=\(try agentID(successor))"
        }
        output.show(try client.send(.put, path, .array(members)))
    }

    /// The API's member list for words such as `ana:reply,transfer`.
    func members(_ words: some Sequence<String>, before: [JSONValue]) throws -> [JSONValue] {
        try words.map { word -> JSONValue in
            let parts = word.split(separator: ":", maxSplits: 1).map(String.init)
            let permissions = parts.count == 2 ? parts[1] : "reply,transfer"
            let agent = try agentID(parts.first ?? word)
            // The API takes a missing `inScope` for true.
            let known = before.first { $0["agent"]?["id"]?.string == agent }
            return [
                "agent": .text(Text(agent)), "inScope": known?["inScope"] ?? true,
                "permissions": .array(
                    permissions.split(separator: ",").map { .text(Text($0.unpadded)) }),
            ]
        }
    }

    /// A project's secrets, from the files that options name.
    private func secrets() throws -> [JSONValue.Member] {
        try [("bot-token-file", "token"), ("secret-file", "webhookSecret")].compactMap {
            (option, field) in
            guard let file = arguments.options[option] else { return nil }
            return .init(Text(field), .text(Text(try AdminSettings.firstLine(of: file))))
        }
    }

    func agent(_ words: [String]) throws {
        let path = "/api/v1/agents"
        switch (words.first, words.count) {
        case ("list", 1):
            try listByStatus(
                path,
                [
                    .init("ID", "id"), .init("LOGIN", "login"), .init("NAME", "name"),
                    .init("ADMIN", "isAdmin"), .init("ACTIVE", "isActive"),
                    .init("PRESENCE", "presence"), .init("OPEN", "openSessions"),
                    .init("LIMIT", "openLimit"),
                ])
        case ("show", 2): output.show(try find(words[1], in: path, by: ["login"]))
        case ("create", 3):
            let (password, isMade) = try newPassword()
            let made = try client.send(
                .post, path,
                [
                    "login": .text(Text(words[1])), "name": .text(Text(words[2])),
                    "password": .text(Text(password)),
                    "isAdmin": .bool(arguments.flags.contains("admin")),
                ])
            tellPassword(
                "agent \(made["id"]?.string ?? "") created", isMade ? password : nil, made)
        case ("set", 2...):
            let fields = try AdminFields.document(words.dropFirst(2))
            let id = try agentID(words[1])
            output.show(try client.send(.put, "\(path)/\(id)", .object(fields)))
        case ("offline", 2):
            let id = try agentID(words[1])
            output.show(try client.send(.post, "\(path)/\(id)/offline", [:]))
        case ("archive", 2), ("restore", 2), ("delete", 2):
            try changeLifecycle(words, of: "agent", id: agentID(words[1]))
        default: throw AdminCommand.wrong("agent")
        }
    }

    func resetPassword(of login: String) throws {
        let agent = try find(login, in: "/api/v1/agents", by: ["login"])
        let (password, isMade) = try newPassword()
        var body: [JSONValue.Member] = [.init("password", .text(Text(password)))]
        // Earlier releases lack this route, and have no company sign-in.
        let methods = try? client.get("/api/v1/sign-in/methods")
        if let current = client.password, client.hasSentCode || methods?["sso"]?.isNull == false {
            body.append(.init("currentPassword", .text(Text(current))))
        }
        let changed = try client.send(
            .put, "/api/v1/agents/\(agent["id"]?.string ?? "")", .object(body))
        tellPassword("password of \(login) changed", isMade ? password : nil, changed)
        if methods?["passwords"] == false {
            Terminal.complain("passwords are off, so only emergency administrators can use one")
        }
    }

    /// The password in the file that an option names, or a new one.
    private func newPassword() throws -> (password: String, isMade: Bool) {
        if let file = arguments.options["new-password-file"] {
            return (try AdminSettings.firstLine(of: file), false)
        }
        return (Base64URL.string(SecureRandom.bytes(12)), true)
    }

    /// Tells a password that was made here: nobody else knows it.
    private func tellPassword(_ sentence: String, _ password: String?, _ value: JSONValue) {
        guard let password else { return output.done(sentence, value) }
        let document = (value.members ?? []) + [.init("password", .text(Text(password)))]
        output.done("\(sentence); password: \(password)", .object(document))
    }

    func link(_ words: [String]) throws {
        let path = "/api/v1/links"
        switch (words.first, words.count) {
        case ("list", 1):
            try listByStatus(
                path,
                [
                    .init("ID", "id"), .init("CODE", "code"), .init("NAME", "name"),
                    .init("PROJECT", "project"), .init("ON", "enabled"),
                    .init("EXPIRES", "expires"), .init("CLICKS", "humanClicks"),
                    .init("STARTS", "starts"), .init("URL", "url"),
                ])
        case ("show", 2): output.show(try find(words[1], in: path, by: ["code"]))
        case ("create", 3...):
            let fields = try AdminFields.document(words.dropFirst(3), isChange: false)
            var body: [JSONValue.Member] = [
                .init("project", .text(Text(try projectID(words[1])))),
                .init("name", .text(Text(words[2]))),
            ]
            if let code = arguments.options["code"] {
                body.append(.init("code", .text(Text(code))))
            }
            let made = try client.send(.post, path, .object(body + fields))
            output.done(made["url"]?.string ?? "link created", made)
        case ("set", 2...):
            let fields = try AdminFields.document(words.dropFirst(2))
            let id = try id(words[1], in: path, by: ["code"])
            output.show(try client.send(.put, "\(path)/\(id)", .object(fields)))
        case ("report", 2): try reportLinks(of: words[1])
        case ("import-spend", 3): try importSpend(words[2], into: words[1])
        case ("archive", 2), ("restore", 2), ("delete", 2):
            try changeLifecycle(words, of: "link", id: id(words[1], in: path, by: ["code"]))
        default: throw AdminCommand.wrong("link")
        }
    }

    /// The links of a project side by side.
    private func reportLinks(of project: String) throws {
        let now = WallClock.now()
        let span = try ["from", "to"].compactMap { name in
            try arguments.options[name].map { text in
                "\(name)=\(try AdminCommand.moment(text, before: now))"
            }
        }
        let path = "/api/v1/projects/\(try projectID(project))/links/report"
        let range = arguments.options["range"].map { ["calendarRange=" + URLEncoding.string($0)] }
        let report = try client.get(path + query(span + (range ?? []) + revenueParameters))
        if output.isJSON { return output.show(report) }
        let hasBot = report["funnel"]?["bot"] != nil
        output.list(
            report["items"]?.elements ?? [],
            [
                .init("ID", "link"), .init("CODE", "code"), .init("NAME", "name"),
                .init("CLICKS", "clicks.total"), .init("PEOPLE", "clicks.human"),
                .init("UNIQUE", "clicks.unique"), .init("STARTS", "funnel.starts"),
                .init("ASSIGNED", "funnel.assigned"), .init("REPLIED", "funnel.firstReplies"),
                .init("COMPLETED", "funnel.completed"),
                .init("FIRST", "attribution.sessions.first"),
                .init("LAST", "attribution.sessions.last"),
            ]
                + (hasBot
                    ? [
                        .init("BOT ALONE", "funnel.bot.alone"),
                        .init("TO PERSON", "funnel.bot.reachedPerson"),
                    ] : []))
        if let outcomes = report["outcomes"] { showRevenue(outcomes) }
    }
}
