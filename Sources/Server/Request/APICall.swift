import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Transport
import Wire

/// One API request of a signed-in agent: reads its parts, asks the cluster, answers.
struct APICall: ContextUser {
    let context: APIContext
    let exchange: Exchange
    let caller: Caller
    /// What the route's `*` stood for.
    var parts: [Text]
    /// What the request holds of its account's quotas.
    let held = HeldTickets()
    /// The SHA-256 of a large body, if it was computed off the loop.
    var bodyHash: [UInt8]?
    /// Set for a dry run: `submit` then only tries the command, and responds with 204 on success.
    var dryRun: PlannedObjects?

    /// An identifier in the path.
    func id<ID: Identifier>(_ place: Int, as type: ID.Type) throws(Problem) -> ID {
        guard let number = Int64(parts[place].string), number > 0 else { throw .notFound }
        return ID(number)
    }

    /// The body as a value.
    func body<Value: Decodable>(_ type: Value.Type) throws(Problem) -> Value {
        try exchange.body(type)
    }

    /// A parameter of the query.
    func parameter(_ name: Text) -> String? { exchange.request.queryItem(name)?.string }

    /// Refuses other parameters, for an operation in which a misspelt one would change data.
    func allowParameters(_ names: [String]) throws(Problem) {
        for (name, _) in exchange.request.queryItems
        where name != "fresh" && !names.contains(name.string) {
            throw .unknownParameter(name, among: names)
        }
    }

    /// An identifier in the query; nil if the parameter is absent.
    func id<ID: Identifier>(named name: Text, is meaning: String = "an ID") throws(Problem) -> ID? {
        guard let text = parameter(name) else { return nil }
        guard let number = Int64(text), number > 0 else {
            throw .invalidParameter("\(name)", .format, "must be \(meaning).")
        }
        return ID(number)
    }

    /// A whole number in the query, within bounds.
    func number(
        _ name: Text, default standard: Int, in range: ClosedRange<Int>
    ) throws(Problem) -> Int {
        guard let text = parameter(name) else { return standard }
        guard let number = Int(text), range.contains(number) else {
            throw .invalidParameter(
                "\(name)", .range,
                "must be an integer from \(range.lowerBound) to \(range.upperBound).")
        }
        return number
    }

    /// The case whose word is in the query; nil if the parameter is absent.
    func choice<Case>(
        _ name: Text, of cases: [Case], _ word: (Case) -> String
    ) throws(Problem) -> Case? {
        guard let given = parameter(name) else { return nil }
        if let found = cases.first(where: { word($0) == given }) { return found }
        let words = cases.map(word).joined(separator: ", ")
        throw .invalidParameter("\(name)", .choice, "must be one of \(words).")
    }

    /// The version that a change saw, from its body or from `If-Match`.
    func version(_ inBody: Int64?) throws(Problem) -> UInt64 {
        var seen = inBody
        if let tag = exchange.request.header("If-Match") {
            let text = tag.string
            guard text.utf8.count > 2, text.hasPrefix("\""), text.hasSuffix("\""),
                let number = Int64(text.dropFirst().dropLast()), inBody ?? number == number
            else {
                throw .invalid(
                    "If-Match must be a single ETag of the session and must agree with the field "
                        + "version.", .format, field: "If-Match")
            }
            seen = number
        }
        guard let seen else { throw .versionMissing }
        guard seen >= 0 else { throw .invalidField("version", .range, "must not be negative.") }
        return UInt64(seen)
    }

    /// Answers with a value, and with the tag of its version where it has one.
    func respond(_ value: some Encodable, status: Int = 200, version: Int64? = nil) {
        var response = HTTPResponse.json(value, status: status)
        if let version { response.headers.append("ETag", "\"\(version)\"") }
        send(response)
    }

    /// Answers with bytes of another type than JSON.
    func respond(bytes: [UInt8], contentType: String) {
        send(HTTPResponse(status: 200, contentType: contentType, body: bytes))
    }

    /// Answers without a body.
    func respondNothing() { send(HTTPResponse(status: 204)) }

    /// Answers with what went wrong.
    func respond(_ problem: Problem) { context.refuse(exchange, problem) }

    /// Submits a command, and responds with 204 once it is applied.
    func perform(_ command: Command, refused: @escaping (Refusal) -> Problem? = { _ in nil }) {
        submit(command, refused: refused) { _ in respondNothing() }
    }

    /// Asks the cluster; a refusal is answered here, in the words of `refused` where it has some,
    /// and anything done goes to `done` with the id. `undone` is called where it is certain that
    /// nothing was done and nothing will be.
    func submit(
        _ command: Command, refused: @escaping (Refusal) -> Problem? = { _ in nil },
        undone: @escaping () -> Void = {}, done: @escaping (Int64) -> Void
    ) {
        let refuse = { (problem: Problem) in
            undone()
            respond(problem)
        }
        if let refusal = node.refusalOfChanges { return refuse(refusal) }
        let key: RequestKey?
        var asked = command
        do throws(Problem) {
            key = try requestKey
            asked = try conditional(command)
        } catch {
            return refuse(error)
        }
        if let dryRun {
            guard case .refused(let refusal) = node.state.outcome(of: command, assuming: dryRun)
            else { return respondNothing() }
            return refuse(refused(refusal) ?? problem(refusal, of: command))
        }
        node.submit(asked.given(by: caller.token), key: key) { answer in
            var answer = answer
            // The cluster takes a retry for another request if the first attempt's fingerprint was
            // made with another cluster key.
            if case .applied(let index, .refused) = answer, let earlier = try? earlierOutcome {
                answer = .applied(index: index, earlier)
            }
            switch answer {
            case .applied(_, .done(let id)):
                // One iteration may apply many commands whose responses are large.
                loop.paced { node.isRetired ? respond(Problem.unknownOutcome) : done(id) }
            case .applied(_, .duplicate): done(0)
            case .applied(_, .blocked): refuse(.textBlocked(command))
            case .applied(_, .refused(let refusal)):
                // A version in a body is another condition, which `refused` has words for.
                if case .versionConflict = refusal, case .ifUnchanged = asked,
                    let setting = asked.setting
                {
                    return refuse(changed(setting))
                }
                refuse(refused(refusal) ?? problem(refusal, of: command))
            // This is certain: the request is in no log and never will be.
            case .refused(.damaged): refuse(damageProblem)
            case .refused: refuse(Problem(answer))
            case .unknown, .readable: respond(Problem(answer))
            }
        }
    }
}

extension Problem {
    /// The response to a command that is not known to be applied.
    init(_ answer: Answer) {
        self =
            switch answer {
            case .refused(.overloaded): .overloaded
            case .refused(.noRoom): .disksFull
            case .refused(.tooLarge): .invalid("The request is too large.", .length)
            case .refused(.needsLevel): .needsLevel
            case .refused(.damaged): .unreadable
            case .refused: .noQuorum
            case .applied, .unknown, .readable: .unknownOutcome
            }
    }
}
