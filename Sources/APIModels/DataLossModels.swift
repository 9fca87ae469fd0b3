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
    }
}
