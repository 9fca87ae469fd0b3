import Routing
import Wire

extension API {
    /// `POST /api/v1/projects/{id}/data-loss`: settings that are only considered, not saved.
    package struct DataLossBody: Decodable {
        var customerSchema: CustomerSchemaBody?
        var sessionRetentionSeconds: Int64?
        var clickRetentionDays: Int64?

        /// What the schema in the body removes from a project's.
        package func removals(in project: ProjectID, _ state: RoutingState) throws(Problem)
            -> [SchemaRemoval]
        {
            guard let customerSchema else { return [] }
            func checked() throws(Problem) -> CustomerSchema {
                try customerSchema.schema(of: project, in: state)
            }
            let wanted = try API.within("customerSchema", checked())
            return state.customerSchema(of: project).removals(by: wanted)
        }

        /// A project's settings with the retention periods in the body.
        package func settings(after old: ProjectSettings) throws(Problem) -> ProjectSettings {
            let days = Int64(ProjectSettings.longestClickRetentionDays)
            var new = old
            if let seconds = sessionRetentionSeconds {
                _ = try API.checked(seconds, "sessionRetentionSeconds", in: 0...(days * 86_400))
                new.sessionRetentionMilliseconds = seconds == 0 ? nil : seconds * 1000
            }
            if let clickRetentionDays {
                _ = try API.checked(clickRetentionDays, "clickRetentionDays", in: 0...days)
                new.clickRetentionDays = UInt32(clickRetentionDays)
            }
            return new
        }
    }

    /// The stored data that those settings would delete.
    package struct DataLoss: Encodable {
        private static let maxNamedRemovals = 10

        struct Removal: Encodable {
            var kind: String
            var name: String
            var choice: String?
            var customers: Int64
        }
        var removals: [Removal]
        var values: Int64
        var sessions: Int64
        var clicks: Int64

        /// `customers` has a count for each removal.
        package init(_ removed: [SchemaRemoval], customers: [Int64], sessions: Int64, clicks: Int64)
        {
            removals = zip(removed, customers).map { removal, count -> Removal in
                switch removal {
                case .field(let field):
                    Removal(kind: "field", name: field.key.string, customers: count)
                case .choice(let choice, let field):
                    Removal(
                        kind: "choice", name: field.key.string, choice: choice.string,
                        customers: count)
                case .tag(let tag): Removal(kind: "tag", name: tag.name.string, customers: count)
                }
            }
            values = customers.reduce(0, +)
            self.sessions = sessions
            self.clicks = clicks
        }

        /// The refusal of an unconfirmed change to these settings; nil if it deletes nothing.
        package func problem(under settings: ProjectSettings) -> Problem? {
            var losses: [String] = []
            if sessions > 0 {
                let seconds = (settings.sessionRetentionMilliseconds ?? 0) / 1000
                losses.append(
                    "\(counted(sessions, "session")), because sessionRetentionSeconds keeps "
                        + "completed sessions for only \(counted(seconds, "second"))")
            }
            if clicks > 0 {
                let days = Int64(settings.clickRetentionDays)
                losses.append(
                    "\(counted(clicks, "click")), because clickRetentionDays keeps clicks for "
                        + "only \(counted(days, "day"))")
            }
            let used = removals.filter { $0.customers > 0 }
            for removal in used.prefix(Self.maxNamedRemovals) {
                let choice = removal.choice.map { "\($0) of the field " } ?? ""
                let amount = counted(removal.customers, "value")
                losses.append("\(amount) of the customer \(removal.kind) \(choice)\(removal.name)")
            }
            if used.count > Self.maxNamedRemovals { losses.append("further values") }
            return losses.isEmpty ? nil : Problem.deletes(losses.joined(separator: "; "))
        }
    }
}

extension Problem {
    /// A change that would delete stored data, and lacks `"confirm": true`.
    package static func deletes(_ data: String) -> Problem {
        needsConfirmation(
            "This change permanently deletes \(data).",
            hint: "Correct the request, or repeat it with \"confirm\": true (`project set "
                + "--confirm` or `import --allow-data-loss` on the command line).")
    }
}

private func counted(_ count: Int64, _ noun: String) -> String {
    "\(count) \(noun)\(count == 1 ? "" : "s")"
}
