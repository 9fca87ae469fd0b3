import Base
import Glibc
import HTTP
import Wire

/// Two-factor sign-in, and the account's own sign-ins.
extension AdminCommand {
    func twoFactor(_ words: [String]) throws {
        let own = "/api/v1/me/two-factor"
        let policy = "/api/v1/two-factor"
        switch (words.first, words.count) {
        case ("status", 1): output.show(try client.get(own))
        case ("enable", 1):
            let password = try ownPassword()
            let new = try client.send(.post, "\(own)/secret", [:])
            let secret = new["secret"]?.string ?? ""
            let question = """
                Add this key to your authenticator app: \(secret)
                URI: \(new["uri"]?.string ?? "")
                Code from the app:\u{20}
                """
            guard let code = AdminClient.ask(question) else {
                throw AdminFailure("no code on standard input; nothing changed", code: EX_NOINPUT)
            }
            let body: JSONValue = [
                "password": password, "secret": .text(Text(secret)), "code": .text(Text(code)),
            ]
            showRecoveryCodes(try client.send(.post, own, body))
        case ("disable", 1):
            try client.send(.post, "\(own)/disable", ["password": try ownPassword()])
            output.done("two-factor sign-in is off")
        case ("recovery-codes", 1):
            let body: JSONValue = ["password": try ownPassword()]
            showRecoveryCodes(try client.send(.post, "/api/v1/me/recovery-codes", body))
        case ("policy", 1): output.show(try client.get(policy))
        case ("require", 1), ("make-optional", 1):
            output.show(try client.send(.put, policy, ["required": .bool(words[0] == "require")]))
        case ("reset", 2):
            try client.send(.delete, "/api/v1/agents/\(agentID(words[1]))/two-factor", [:])
            output.done("two-factor sign-in of \(words[1]) is off")
        default: throw AdminCommand.wrong("two-factor")
        }
    }

    func signIn(_ words: [String]) throws {
        let path = "/api/v1/me/sign-ins"
        switch (words.first, words.count) {
        case ("list", 1):
            output.list(
                try client.items(path, limit: limit),
                [
                    .init("ID", "id"), .init("CURRENT", "current"), .init("CREATED", "createdAt"),
                    .init("EXPIRES", "expiresAt"), .init("ADDRESS", "address"),
                    .init("CLIENT", "userAgent"),
                ])
        case ("end", 2):
            guard let id = AdminCommand.typedID(words[1]) else {
                throw AdminCommand.wrong("sign-in")
            }
            try client.send(.delete, "\(path)/\(id)", [:])
            output.done("sign-in \(words[1]) ended")
        case ("end-others", 1):
            try client.send(.delete, path, [:])
            output.done("all other sign-ins ended")
        default: throw AdminCommand.wrong("sign-in")
        }
    }

    private func ownPassword() throws(AdminFailure) -> JSONValue {
        guard let password = client.password else {
            throw AdminFailure("this command needs --login, not an API token", code: EX_NOPERM)
        }
        return .text(Text(password))
    }

    private func showRecoveryCodes(_ answer: JSONValue) {
        if output.isJSON { return output.show(answer) }
        output.print("Two-factor sign-in is on. Save these recovery codes; each works once:")
        for code in answer["recoveryCodes"]?.elements ?? [] { output.print(code.string ?? "") }
    }
}
