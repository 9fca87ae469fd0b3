import APIModels
import Base
import CSVImport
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
        var id: String
        var kind: String
        var telegramId: String
        var chat: CustomerChat?
        var name: String
        var username: String
        var language: String
        @Null var link: Named?
        @Null var lastActiveAt: String?
        var session: String
        var tags: [String]
        var fields: FieldValues
        @Null var unsubscribedBy: String?
        /// Absent unless the project has dedicated agents.
        var dedicatedAgent: Named??

        package init(
            _ record: CustomerRecord, _ origin: CustomerOrigin, _ schema: CustomerSchema,
            link: Named?, dedicatedAgent: Named??,
            unsubscriber: Unsubscriber?, zone: Zone
        ) {
            (id, kind, chat) = ("\(record.user)", origin.kind.word, origin.chat)
            telegramId = origin.telegramId ?? id
            (name, username) = (record.name.string, record.username.string)
            language = record.language.string
            session = "\(record.session)"
            tags = schema.tags(of: record.profile).map(\.name.string)
            fields = FieldValues(record.profile, schema)
            (self.link, self.dedicatedAgent) = (link, dedicatedAgent)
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
    private let hasChats: Bool
    /// The login of each account; nil unless the project has dedicated agents.
    private let logins: [AgentID: String]?

    /// A table with a column for each of the schema's fields, and with those of connected chats if
    /// the project has some.
    package init(
        _ schema: CustomerSchema, unsubscribed: UnsubscribedCustomers, hasChats: Bool,
        logins: [AgentID: String]? = nil, zone: Zone
    ) {
        (self.hasChats, self.logins) = (hasChats, logins)
        (self.schema, self.unsubscribed, self.zone) = (schema, unsubscribed, zone)
    }

    /// The header row. The prefix keeps a field's key apart from the fixed columns.
    package var header: [UInt8] {
        let fixed = [
            "telegramId", "name", "username", "language", "linkId", "link", "lastActiveAt", "tags",
        ]
        let chats =
            hasChats
            ? [CustomerFile.chatKindColumn, "chatTitle", CustomerFile.customerNumberColumn] : []
        return CSV.bytes([
            fixed + schema.fields.map { "fields.\($0.key)" } + ["unsubscribed"] + chats
                + (logins == nil ? [] : ["dedicatedAgent"])
        ])
    }

    /// The rows of some customers, given the origin of each and the names of their links.
    package func rows(
        _ records: [CustomerRecord], origins: [API.CustomerOrigin], links: [LinkID: String]
    ) -> [UInt8] {
        // The first chat may be approved during a download whose header has no columns for it.
        let listed = zip(records, origins).filter { hasChats || $1.chat == nil }
        return Array(listed.map { row($0, $1, links: links) + "\r\n" }.joined().utf8)
    }

    private func row(
        _ record: CustomerRecord, _ origin: API.CustomerOrigin, links: [LinkID: String]
    ) -> String {
        let fixed = [
            record.name.string, record.username.string, record.language.string,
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
        var cells = [origin.telegramId ?? "\(record.user)"] + fixed.map(CSV.reversibleCell) + fields
        cells.append("\(unsubscribed[record.user] != nil)")
        if hasChats {
            // Without the sign, a spreadsheet would round the 16 digits to another customer's.
            let number = origin.chat == nil ? "" : "#\(record.user)"
            cells += [origin.kind.word, CSV.reversibleCell(origin.chat?.title ?? ""), number]
        }
        if let logins {
            cells.append(CSV.reversibleCell(record.dedicatedAgent.flatMap { logins[$0] } ?? ""))
        }
        return cells.joined(separator: ",")
    }
}
