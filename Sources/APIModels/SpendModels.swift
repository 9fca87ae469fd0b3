import Base
import Routing
import Wire

extension API {
    /// `POST /api/v1/projects/{id}/spend`.
    package struct SpendBody: Decodable {
        struct Item: Decodable {
            var link: String
            var day: String
            var amount: AmountBody
            var currency: String
        }

        private static let maxItems = 500

        var items: [Item]

        /// The entries to set. `lastDay` is the latest day that is accepted.
        package func entries(of project: ProjectID, lastDay: Int64, in state: RoutingState)
            throws(Problem) -> [SpendEntry]
        {
            try checkCount(items, "items", most: Self.maxItems)
            let entries = try checkEach(of: items, "items") { item throws(Problem) in
                let link: LinkID = try checkedID(item.link, "link", "must be a link ID.")
                guard state.link(link)?.settings.project == project else {
                    throw .invalidField("link", .reference, "must be a link of this project.")
                }
                guard let day = RFC3339.day(item.day) else {
                    throw .invalidField("day", .format, "must be a date such as 2026-03-01.")
                }
                guard day >= AdSpend.days.lowerBound, day <= lastDay else {
                    throw .invalidField("day", .range, "must be from 2000 to a year from now.")
                }
                let amount = try money(.some(item.amount.decimal), item.currency)
                return SpendEntry(link: link, day: day, amount: amount)
            }
            try checkUnique(entries.map { Text("\($0.link) \($0.day)") }) { "items[\($0)].day" }
            return entries
        }
    }

    /// What a link cost on a day.
    package struct SpendView: Encodable {
        var day: String
        var link: Named
        var code: String
        /// Null in an import's entry that removes the day's spend.
        @Null var amount: String?
        @Null var currency: String?

        package init(_ entry: SpendEntry, _ links: [LinkID: Link]) {
            let known = links[entry.link]
            day = SpendEntry.text(ofDay: entry.day)
            link = Named(
                id: "\(entry.link)", name: known?.settings.name.string ?? "",
                lifecycle: known?.lifecycle ?? .deleted)
            code = known?.settings.code.string ?? ""
            amount = entry.amount?.decimal
            currency = entry.amount?.currency.code.string
        }

        /// A table that the import reads back.
        package static func csv(_ entries: [SpendEntry], _ links: [LinkID: Link]) -> [UInt8] {
            let rows = entries.lazy.map { SpendView($0, links) }.map {
                [$0.day, $0.link.id, $0.link.name, $0.code, $0.amount ?? "", $0.currency ?? ""]
            }
            return CSV.bytes([["day", "link", "name", "code", "amount", "currency"]] + rows)
        }
    }

    /// An amount of spend in one currency.
    package struct SpendTotal: Encodable, Sendable {
        package let currency: String
        package let amount: String

        /// Sums of minor units, in the order of their currencies.
        package static func all(_ sums: [Currency: Int128]) -> [SpendTotal] {
            sums.sorted { $0.key < $1.key }.map {
                SpendTotal(currency: $0.key.code.string, amount: $0.key.decimal($0.value))
            }
        }
    }
}
