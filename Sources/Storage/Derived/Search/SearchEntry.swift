import Routing
import Wire

/// One row of search.db, with the history item that a search returns for it.
struct SearchEntry: Sendable {
    enum Content: Sendable {
        case text(SearchItem)
        /// The session's customer, with the time of their message.
        case customer(SearchCustomer, at: Int64)
    }
    var session: Int64
    var ordinal: Int64
    var content: Content

    /// The key in `items` and in the full-text index.
    var id: Int64 {
        switch content {
        case .text(let item): item.id
        case .customer: session * SearchItem.placesPerIndex + SearchCustomer.place
        }
    }
}

/// The searchable details of a session's customer.
struct SearchCustomer: Sendable {
    /// The name and the username.
    var names: Text
    var user: TelegramID

    /// The customer's place among the texts of the log entry that opened the session. No
    /// `SearchItem` uses this place.
    static let place: Int64 = 15

    /// The customer in a session's row; nil after an erasure, which leaves a negative ID.
    init?(row: [UInt8]) throws(WireError) {
        let customer = try Session.customer(in: row)
        guard customer.user.rawValue >= 0 else { return nil }
        (names, user) = (customer.name.joined(customer.username), customer.user)
    }
}

extension SearchHit {
    /// Whether the search matched the session's customer instead of a text. The hit then refers to
    /// the customer's first message in the session.
    public var isCustomer: Bool { id % SearchItem.placesPerIndex == SearchCustomer.place }
}
