import APIModels
import Base
import Routing
import Wire

extension API {
    /// `POST /api/v1/projects/{id}/spend/campaigns`.
    package struct CampaignsBody: Decodable, Sendable {
        var items: [Campaign]

        /// A name in another letter case changes the campaign that the project already has.
        /// Comparing the names is too slow for the event loop. `links` are the project's.
        package func changes(to campaigns: [CampaignLink], links: Set<LinkID>) throws(Problem)
            -> [CampaignLink]
        {
            try checkCount(items, "items", most: CampaignLink.maxChanges)
            let known = CampaignLink.byKey(campaigns)
            let changes = try checkEach(of: items, "items") { item throws(Problem) in
                guard (1...CampaignLink.nameBytes).contains(item.name.unpadded.utf8.count) else {
                    throw .invalidField(
                        "name", .length, "must have 1 to \(CampaignLink.nameBytes) bytes.")
                }
                let link = Int64(item.link).map { LinkID($0) }
                guard link.map(links.contains) ?? item.link.isEmpty
                else {
                    throw .invalidField("link", .reference, "must be a link of this project.")
                }
                let name = known[LinkFinder.key(item.name)]?.name ?? Text(item.name.unpadded)
                return CampaignLink(name: name, link: link)
            }
            try checkUnique(items.map { Text(LinkFinder.key($0.name)) }) { "items[\($0)].name" }
            return changes
        }
    }

    /// A campaign's name and the ID of its link. An empty ID in a request removes the campaign.
    package struct Campaign: Codable, Sendable {
        var name: String
        var link: String

        package init(_ campaign: CampaignLink) {
            (name, link) = (campaign.name.string, campaign.link.map { "\($0)" } ?? "")
        }
    }

    /// The response to a change of spend.
    package struct SpendResult: Encodable {
        var entries: Int
        var changed: Int
        var totals: [SpendTotal]
        @Null var firstDay: String?
        @Null var lastDay: String?
        /// The following are only present for an import.
        var sample: [SpendView]?
        var skippedRows: Int?
        var skippedLines: [Int]?
        var unknownLinks: [String]?
        var columns: [ImportColumn]?
        var campaigns: [ImportCampaign]?
        var warnings: [ImportWarning]?
        var possibleTotals: [PossibleTotal]?
        var possibleTotalRows: Int?
        var undecidedRows: Int?

        /// The limit of each list.
        private static let maxListed = 20

        package init(_ entries: [SpendEntry], changed: Int) {
            (self.entries, self.changed) = (entries.count, changed)
            var sums: [Currency: Int128] = [:]
            for amount in entries.compactMap(\.amount) {
                sums[amount.currency, default: 0] += Int128(amount.units)
            }
            totals = SpendTotal.all(sums)
            firstDay = entries.map(\.day).min().map(SpendEntry.text)
            lastDay = entries.map(\.day).max().map(SpendEntry.text)
        }

        package init(_ file: SpendImport, changed: Int, _ links: [LinkID: Link]) {
            self.init(file.entries, changed: changed)
            sample = file.entries.prefix(Self.maxListed).map { SpendView($0, links) }
            (columns, campaigns) = (file.shownColumns, file.campaigns.listed)
            warnings = file.warnings.list
            possibleTotals = file.possibleTotals.listed
            possibleTotalRows = file.possibleTotals.count
            undecidedRows = file.possibleTotals.undecided
            skippedRows = file.skippedLines.count
            skippedLines = Array(file.skippedLines.prefix(Self.maxListed))
            unknownLinks = Array(file.unknownLinks.sorted().prefix(Self.maxListed))
        }
    }
}
