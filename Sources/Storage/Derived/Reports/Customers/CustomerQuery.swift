import Routing
import Wire

/// The customers of a project that pass a filter and contain some words.
public struct CustomerQuery: Sendable {
    /// An order of customers, with the place after which a page begins.
    public enum Order: Hashable, Sendable {
        /// Most recently active first. A customer who writes moves to the front.
        case activity(before: Int64 = .max, session: Int64 = .max)
        /// Ascending by Telegram ID. Paging visits no customer twice and skips none.
        case id(after: Int64 = 0)

        /// The same order, continued after a customer.
        public func continued(after record: CustomerRecord) -> Order {
            switch self {
            case .activity: .activity(before: record.activeAt, session: record.session.rawValue)
            case .id: .id(after: record.user.rawValue)
            }
        }
    }

    private let project: ProjectID
    private let schema: CustomerSchema
    private let filter: CustomerFilter
    private let text: Text
    private let now: LogTime
    /// A condition on what reports.db does not have. `count` and pages of `records` obey it.
    private var isWanted: (@Sendable (TelegramID) -> Bool)?
    /// The customers of connected chats whose Telegram ID is the text.
    private var chatCustomers: [TelegramID] = []

    /// `filter` must be resolved, without a mismatch, in the state that `schema` is from.
    public init(
        of project: ProjectID, _ schema: CustomerSchema, filter: CustomerFilter = CustomerFilter(),
        text: Text = "", at now: LogTime
    ) {
        (self.project, self.schema, self.filter) = (project, schema, filter)
        (self.text, self.now) = (text, now)
    }

    /// The customers of a selection whose filter is resolved in `state`, without a mismatch.
    public init(
        _ selection: CustomerSelection, of project: ProjectID, in state: RoutingState,
        at now: LogTime
    ) {
        self.init(
            of: project, state.customerSchema(of: project), filter: selection.filter,
            text: selection.text, at: now)
        chatCustomers = state.chatCustomers(matching: selection.text, in: project)
        guard let wanted = selection.isUnsubscribed else { return }
        let unsubscribed = state.unsubscribedCustomers(of: project)
        isWanted = { (unsubscribed[$0] != nil) == wanted }
    }

    /// The customers whom a set has by their Telegram ID.
    public init(
        listedIn unsubscribed: UnsubscribedCustomers, of project: ProjectID,
        _ schema: CustomerSchema, at now: LogTime
    ) {
        self.init(of: project, schema, at: now)
        isWanted = { unsubscribed.lists($0) }
    }

    /// The number of customers.
    public func count(in store: ReportStore) throws(StorageError) -> Int64 {
        // This index visits the table's pages roughly in order.
        let source = source(index: "customers_by_activity", conditions)
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            guard let isWanted else { return try tables.count(from: source) }
            return try tables.count(from: source, where: isWanted)
        }
    }

    /// A page of customers.
    public func records(
        in store: ReportStore, _ order: Order, limit: Int
    ) throws(StorageError) -> [CustomerRecord] {
        let source =
            switch order {
            case .activity(let at, let session):
                source(
                    index: "customers_by_activity",
                    conditions + ["active <= \(at)", "(active < \(at) OR session < \(session))"])
                    + " ORDER BY active DESC, session DESC"
            case .id(let user):
                source(index: "customers_by_user", conditions + ["user > \(user)"])
                    + " ORDER BY user"
            }
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            guard let isWanted else { return try tables.records(from: "\(source) LIMIT \(limit)") }
            return try tables.records(from: source, limit: limit, where: isWanted)
        }
    }

    /// The customers with these Telegram IDs, whatever the filter, in any order.
    public func records(
        in store: ReportStore, of users: [TelegramID]
    ) throws(StorageError) -> [CustomerRecord] {
        let list = users.map { "\($0.rawValue)" }.joined(separator: ",")
        let source = source(index: "customers_by_user", ["user IN (\(list))"])
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            try tables.records(from: source)
        }
    }

    /// The first customers after a Telegram ID who have values of removed fields, choices or tags.
    public func recordsWithRemovedValues(
        in store: ReportStore, after user: Int64, limit: Int
    ) throws(StorageError) -> [CustomerRecord] {
        let source = source(
            index: "customers_by_user", ["user > \(user)", CustomerSQL.hasRemovedValue(in: schema)])
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            try tables.records(from: "\(source) ORDER BY user LIMIT \(limit)")
        }
    }

    /// The first customers from a Telegram ID on, with only what a broadcast needs. It leaves out
    /// those who are known only from the bot's messages.
    public func members(
        in store: ReportStore, from first: TelegramID, limit: Int
    ) throws(StorageError) -> [AudienceMember] {
        let source = source(
            index: "customers_by_user", conditions + ["known", "user >= \(first.rawValue)"])
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            try tables.members(from: "\(source) ORDER BY user LIMIT \(limit)")
        }
    }

    /// The latest sessions of the customers who have one of the words in their profile, and the
    /// others there or in their name. Newest first.
    public func sessionsByProfile(
        in store: ReportStore, before: SessionID, limit: Int, where isWanted: (SessionID) -> Bool
    ) throws(StorageError) -> [SessionID] {
        let inProfile = CustomerSQL.any(terms.map(\.inProfile))
        let source = source(
            index: "customers_with_profile",
            ["profiled", "session < \(before.rawValue)", inProfile] + conditions)
        return try store.read(CustomerTables.self) { tables throws(StorageError) in
            try tables.sessions(
                from: "\(source) ORDER BY session DESC", limit: limit, where: isWanted)
        }
    }

    private func source(index: String, _ conditions: [String]) -> String {
        "customers c INDEXED BY \(index) WHERE "
            + (["project = \(project.rawValue)"] + conditions).joined(separator: " AND ")
    }

    private var terms: [CustomerSQL.Term] { CustomerSQL.terms(of: text, in: schema) }

    private var conditions: [String] {
        let all = CustomerSQL.conditions(of: filter, in: schema, at: now)
        guard !text.isEmpty else { return all }
        let terms = terms
        // A text without searchable words finds nobody.
        guard !terms.isEmpty else { return ["0"] }
        let words = terms.map { CustomerSQL.any([$0.inName, $0.inProfile]) }
        guard !chatCustomers.isEmpty else { return all + words }
        let numbers = chatCustomers.map { "\($0.rawValue)" }.joined(separator: ",")
        return all + [CustomerSQL.any(["+user IN (\(numbers))", words.joined(separator: " AND ")])]
    }
}
