import APIModels
import AdminCLI
import Base
import NodeRuntime
import Replica
import Routing
import Wire

/// The file in which `restore` lists all that it undoes, for the operator to go through.
struct UndoneAccount {
    let replay: ArchiveReplay
    let history: Continuation
    let path: String
    /// How many customers and outcomes it lists.
    private(set) var customers = 0, outcomes = 0
    /// How many customers were waiting for an answer when the archive ends.
    private(set) var unanswered = 0

    init(_ replay: ArchiveReplay, _ history: Continuation, in directory: String) {
        (self.replay, self.history, path) = (replay, history, directory + "/undone.json")
        for customer in replay.customers {
            if !messages(of: customer).isEmpty { customers += 1 }
            outcomes += outcomes(of: customer).count
            if UnansweredRequest(of: customer) != nil { unanswered += 1 }
        }
    }

    var isEmpty: Bool { customers + outcomes + unanswered + replay.changesAfter.count == 0 }

    /// Writes the file, readable only by its owner, unless there is nothing to list.
    func write() throws(ConfigurationError) {
        guard !isEmpty else { return }
        var text = """
            {
              "restoredTo": "\(history.time.text)",
              "archiveEndsAt": "\(replay.endTime.text)",
              "hasGaps": \(replay.isIncomplete)
            """
        // One element at a time, because a tree of all messages would not fit in memory.
        func append(_ name: String, _ elements: some Sequence<JSONValue>) {
            text += ",\n  \"\(name)\": ["
            for (place, element) in elements.enumerated() {
                text += (place == 0 ? "\n    " : ",\n    ") + element.indented(2)
            }
            text += "\n  ]"
        }
        append("outcomes", replay.customers.lazy.flatMap(outcomes(of:)))
        append("changes", replay.changesAfter.lazy.map(describe))
        append("customers", replay.customers.lazy.compactMap(describe))
        try DurableFile.write(text + "\n}\n", to: path)
    }

    private typealias Customer = LaterConversations.Customer
    private typealias Fields = [(Text, JSONValue?)]

    private func object(_ fields: Fields) -> JSONValue {
        .object(fields.compactMap { name, value in value.map { .init(name, $0) } })
    }

    private func text(_ value: Text) -> JSONValue? { value.isEmpty ? nil : .text(value) }
    private func text(of value: some CustomStringConvertible) -> JSONValue {
        .text(Text(value.description))
    }

    /// The login, or the ID of an account that is newer than the target.
    private func login(_ id: AgentID?) -> JSONValue? {
        id.map { history.state.agent($0).flatMap { text($0.login) } ?? text(of: "agent \($0)") }
    }

    private func identity(of customer: Customer) -> Fields {
        [
            ("project", text(of: customer.chat.project)),
            ("user", text(of: customer.address?.person ?? customer.chat.user)),
            ("chat", customer.address.map { text(of: $0.chat) }),
            ("name", text(customer.name)), ("username", text(customer.username)),
        ]
    }

    private func describe(_ customer: Customer) -> JSONValue? {
        let (messages, waits) = (messages(of: customer), UnansweredRequest(of: customer) != nil)
        guard waits || !messages.isEmpty else { return nil }
        let isForwarded = history.forwardedRequests.contains(customer.chat)
        return object(
            identity(of: customer) + [
                ("isUnanswered", .bool(waits)), ("isWithAgents", waits ? .bool(isForwarded) : nil),
                ("messages", .array(messages)),
            ])
    }

    private func messages(of customer: Customer) -> [JSONValue] {
        customer.events.compactMap { event in
            let fields: Fields
            switch event.item.what {
            case .inbound(let each):
                fields = content("customer", each.kind, each.text, each.extras)
            case .edited(let each):
                fields = content("customer", each.kind, each.text, each.extras) + [("isEdit", true)]
            case .staff(let each): fields = content("staff", each.kind, each.text, each.extras)
            case .bot(let each): fields = content("bot", each.kind, each.text, each.extras)
            case .outbound(let each):
                let delivery = "\(each.state)".prefix { $0 != "(" }
                fields = [
                    ("from", "agent"), ("by", login(each.noticeSender ?? each.agent)),
                    ("kind", text(each.file?.kind.word ?? "text")), ("text", text(each.text)),
                    ("file", text(each.file?.attachment.name ?? "")),
                    ("delivery", text(of: delivery)),
                ]
            case .revised(let each, _, let isDeletion):
                fields = [
                    ("from", "agent"), ("by", login(each.agent)),
                    ("kind", isDeletion ? "deletion" : "edit"), ("text", text(each.text)),
                ]
            case .messagesDeleted: fields = [("kind", "deletion")]
            case .remarked(let by, let words, _, _):
                fields = [("by", login(by)), ("kind", "teamNote"), ("text", text(words))]
            case .barred(let by, let isBarred):
                fields = [("by", login(by)), ("kind", isBarred ? "blocked" : "unblocked")]
            default: return nil
            }
            return object([("at", text(of: event.item.at.text))] + fields)
        }
    }

    private func content(_ side: Text, _ kind: Text, _ words: Text, _ extras: MessageExtras)
        -> Fields
    {
        [
            ("from", text(side)), ("by", text(extras.author?.name ?? "")), ("kind", text(kind)),
            ("text", text(words)), ("file", text(extras.attachment.name)),
        ]
    }

    /// With the field names of the request that records an outcome.
    private func outcomes(of customer: Customer) -> [JSONValue] {
        customer.events.compactMap { event in
            guard case .outcome(let item) = event.item.what,
                case .outcome(let outcome) = event.detail
            else { return nil }
            let fields: Fields = [
                ("at", text(of: event.item.at.text)), ("id", text(of: outcome.id)),
                ("type", text(item.key)), ("amount", outcome.amount.map { text(of: $0.decimal) }),
                ("currency", outcome.amount.map { text(of: $0.currency.code) }),
                ("transactionId", text(outcome.transactionID)),
                ("refundId", text(outcome.refundID)),
                ("happenedAt", text(of: outcome.happenedAt.text)),
                ("by", login(item.correctedBy ?? outcome.recordedBy)),
                ("isCorrection", .bool(item.correctedBy != nil)),
                ("isVoided", .bool(outcome.isVoided)),
            ]
            return object(identity(of: customer) + fields)
        }
    }

    private func describe(_ change: ArchiveReplay.Change) -> JSONValue {
        let line = change.line
        let fields = line.readableChanges.map {
            object([
                ("field", text($0.field)), ("before", text($0.before)), ("after", text($0.after)),
                ("isSecret", $0.isSecret ? true : nil),
            ])
        }
        return object([
            ("at", text(of: line.at.text)), ("entry", .int(change.index)),
            ("act", text(of: "\(line.act)")), ("subject", text(of: line.subject)),
            ("project", line.project.map { text(of: $0) }), ("by", login(line.actor)),
            ("changes", .array(fields)),
            ("moreChanges", line.more == 0 ? nil : .int(Int64(line.more))),
        ])
    }
}
