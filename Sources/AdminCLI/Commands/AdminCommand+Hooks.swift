import HTTP
import Wire

/// Hooks: where a project's events are posted to.
extension AdminCommand {
    func hook(_ words: [String]) throws {
        let path = "/api/v1/hooks"
        switch (words.first, words.count) {
        case ("list", 2):
            let ofProject = "/api/v1/projects/\(try projectID(words[1]))/hooks"
            output.list(
                try client.items(ofProject, limit: limit),
                [
                    .init("ID", "id"), .init("URL", "url"), .init("EVENTS", "events"),
                    .init("ENABLED", "enabled"), .init("WAITING", "waiting"),
                    .init("DELIVERED", "delivered"), .init("GIVEN UP", "givenUp"),
                    .init("DROPPED", "dropped"), .init("LAST ERROR", "lastError"),
                ])
        case ("show", 2): output.show(try client.get("\(path)/\(try hookID(words[1]))"))
        case ("create", 4...):
            let ofProject = "/api/v1/projects/\(try projectID(words[1]))/hooks"
            var fields: [JSONValue.Member] = [
                .init("url", .text(Text(words[2]))),
                .init("events", .array(words.dropFirst(3).map { .text(Text($0)) })),
            ]
            if arguments.flags.contains("include-content") {
                fields.append(.init("includeContent", true))
            }
            let made = try client.send(.post, ofProject, .object(fields))
            tellSecret("outgoing webhook \(made["id"]?.string ?? "") created", made)
        case ("set", 3...):
            let fields = try AdminFields.document(words.dropFirst(2))
            output.show(
                try client.send(.put, "\(path)/\(try hookID(words[1]))", .object(fields)))
        case ("secret", 2):
            let id = try hookID(words[1])
            tellSecret(
                "outgoing webhook \(id) has a new secret",
                try client.send(.post, "\(path)/\(id)/secret", [:]))
        case ("ping", 2):
            let made = try client.send(.post, "\(path)/\(try hookID(words[1]))/ping", [:])
            output.done("delivery \(made["delivery"]?.string ?? "") queued", made)
        case ("waiting", 2):
            output.list(
                try client.items("\(path)/\(try hookID(words[1]))/deliveries", limit: limit),
                [.init("DELIVERY", "id"), .init("EVENT", "event"), .init("AT", "at")])
        case ("history", 2):
            output.list(
                try client.get("\(path)/\(try hookID(words[1]))/attempts")["items"]?.elements ?? [],
                [
                    .init("AT", "at"), .init("DELIVERY", "delivery"), .init("EVENT", "event"),
                    .init("ATTEMPT", "attempt"), .init("OUTCOME", "outcome"),
                    .init("STATUS", "status"), .init("MS", "durationMilliseconds"),
                    .init("NEXT TRY", "nextTry"), .init("ERROR", "error"),
                ])
        case ("remove", 2):
            let id = try hookID(words[1])
            output.done(
                "outgoing webhook \(id) removed", try client.send(.delete, "\(path)/\(id)", [:]))
        default: throw AdminCommand.wrong("hook")
        }
    }

    /// Hooks have no name but their id.
    private func hookID(_ word: String) throws -> String {
        guard let id = AdminCommand.typedID(word) else {
            throw Arguments.Problem(
                description: "\(word) is not an outgoing webhook ID; `roundhouse hook list "
                    + "PROJECT` shows the IDs")
        }
        return id
    }

    /// Tells a secret, which no node shows again.
    private func tellSecret(_ sentence: String, _ value: JSONValue) {
        let secret = value["secret"]?.string
        output.done(secret.map { "\(sentence); secret: \($0)" } ?? sentence, value)
    }
}
