import APIModels
import Base
import Routing
import Wire

extension API {
    /// A page of assignment records. The response fills in `items`.
    package struct AssignmentPage: Encodable {
        struct Election: Encodable {
            var at: String
            var term: Int64
        }

        var index: String
        var items: [String] = []
        @Null var next: String?
        /// Newest first; absent if there are none.
        var leaderChanges: [Election]?

        package init(index: String, next: String?, _ changes: [LeaderChange], zone: Zone) {
            (self.index, self.next) = (index, next)
            guard !changes.isEmpty else { return }
            leaderChanges = changes.reversed().map {
                Election(at: zone.text($0.time.milliseconds), term: Int64(clamping: $0.term))
            }
        }
    }

    /// One assignment of a session to an agent.
    package struct Assignment: Encodable {
        var at: String
        var session: String
        var ordinal: String
        /// Null once the customer is erased.
        @Null var customer: Named?
        var agent: Named
        var cause: String
        var reason: String
        var method: String
        @Null var mode: String?
        @Null var previous: Named?
        @Null var actor: Named?
        var override: Bool
        /// Absent unless true.
        var onPhone: Bool?
        var isLead: Bool?

        package init(_ record: AssignmentRecord, in state: RoutingState, zone: Zone) {
            at = zone.text(record.position.at)
            session = "\(record.position.session)"
            ordinal = "\(record.position.ordinal)"
            customer = state.session(SessionID(record.position.session)).flatMap {
                state.isForgotten($0) ? nil : Named(id: "\($0.user)", name: $0.name.string)
            }
            agent = state.named(record.agent)
            cause = record.cause.word
            (reason, method) = (record.reason.word, record.method.word)
            mode = record.mode?.word
            previous = record.previous.map { state.named($0) }
            actor = record.actor.map { state.named($0) }
            override = record.isOverride
            onPhone = record.isOnPhone ? true : nil
            isLead = record.isLead ? true : nil
        }

        /// The header of the CSV export.
        package static let columns = [
            "at", "session", "customerId", "customer", "agentId", "agent", "cause", "mode",
            "previousId", "previous", "actorId", "actor", "override", "onPhone", "reason", "method",
            "isLead",
        ]

        /// The record in the CSV export.
        package var row: [String] {
            func cells(_ named: Named?) -> [String] { [named?.id ?? "", named?.name ?? ""] }
            let groups: [[String]] = [
                [at, session], cells(customer), cells(agent), [cause, mode ?? ""], cells(previous),
                cells(actor), ["\(override)", "\(onPhone ?? false)", reason, method],
                ["\(isLead ?? false)"],
            ]
            return groups.flatMap(\.self)
        }
    }
}
