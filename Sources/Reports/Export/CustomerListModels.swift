import APIModels
import Base
import Routing
import Storage
import Wire

extension API {
    /// A page of a project's customers.
    package struct CustomerPage: Encodable {
        var index: String
        var items: [ListedCustomer] = []
        @Null var next: String?
        /// Only on the first page.
        @Null var total: Int64?

        /// The page without its items.
        package init(index: String, next: String?, total: Int64?) {
            (self.index, self.next, self.total) = (index, next, total)
        }
    }

    /// A customer in the list.
    package struct ListedCustomer: Encodable {
        var telegramId: String
        var name: String
        var username: String
        var language: String
        @Null var link: Named?
        @Null var lastActiveAt: String?
        var session: String
        var tags: [String]
        var fields: FieldValues
        @Null var unsubscribedBy: String?

        package init(
            _ record: CustomerRecord, _ schema: CustomerSchema, link: Named?,
            unsubscriber: Unsubscriber?, zone: Zone
        ) {
            telegramId = "\(record.user)"
            (name, username) = (record.name.string, record.username.string)
            language = record.language.string
            session = "\(record.session)"
            tags = schema.tags(of: record.profile).map(\.name.string)
            fields = FieldValues(record.profile, schema)
            self.link = link
            unsubscribedBy = unsubscriber?.word
            lastActiveAt = record.activeAt == 0 ? nil : zone.text(record.activeAt)
        }
    }
}

/// The list of customers as CSV. Every part of one file must use the same value, so that a change
/// of the schema does not shift the columns.
package struct CustomerCSV: Sendable {
    private let schema: CustomerSchema
    private let unsubscribed: UnsubscribedCustomers
    private let zone: Zone

    /// A table with a column for each of the schema's fields.
    package init(_ schema: CustomerSchema, unsubscribed: UnsubscribedCustomers, zone: Zone) {
        (self.schema, self.unsubscribed, self.zone) = (schema, unsubscribed, zone)
    }

    /// The header row. The prefix keeps a field's key apart from the fixed columns.
    package var header: [UInt8] {
        let fixed = [
            "telegramId", "name", "username", "language", "linkId", "link", "lastActiveAt", "tags",
        ]
        return CSV.bytes([fixed + schema.fields.map { "fields.\($0.key)" } + ["unsubscribed"]])
    }

    /// The rows of some customers, given the names of their links.
    package func rows(_ records: [CustomerRecord], links: [LinkID: String]) -> [UInt8] {
        Array(records.map { row($0, links: links) + "\r\n" }.joined().utf8)
    }

    private func row(_ record: CustomerRecord, links: [LinkID: String]) -> String {
        let fixed = [
            "\(record.user)", record.name.string, record.username.string, record.language.string,
            record.link.map { "\($0)" } ?? "", record.link.flatMap { links[$0] } ?? "",
            record.activeAt == 0 ? "" : zone.text(record.activeAt),
            TagList.text(schema.tags(of: record.profile).map(\.name.string)),
        ]
        var values = schema.values(of: record.profile)[...]
        let fields = schema.fields.map { field in
            guard values.first?.field.number == field.number else { return "" }
            let value = values.removeFirst().value.string
            // A stored number has only digits, a sign and a point, and is to stay a number.
            return field.kind == .number ? value : CSV.reversibleCell(value)
        }
        return (fixed.map(CSV.reversibleCell) + fields).joined(separator: ",")
            + ",\(unsubscribed[record.user] != nil)"
    }
}
