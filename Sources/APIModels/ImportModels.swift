// The parts of an imported file that a `Problem` can list. `CSVImport` has the other models.
extension API {
    /// A column of an imported file, and where its cells go.
    package struct ImportColumn: Encodable, Sendable {
        /// From 1.
        package var number: Int
        package var header: String
        package var target: String
        /// Its first different values.
        package var samples: [String]

        package init(number: Int, header: String, target: String, samples: [String]) {
            (self.number, self.header) = (number, header)
            (self.target, self.samples) = (target, samples)
        }
    }

    /// A campaign in a file of ad spend that needs, or has, a manager's choice of its link.
    package struct ImportCampaign: Encodable, Sendable {
        package let name: String
        /// Its first row.
        package let line: Int
        /// Absent if it has none.
        package let link: String?
        package let isRemembered: Bool

        package init(name: String, line: Int, link: String?, isRemembered: Bool) {
            (self.name, self.line, self.link, self.isRemembered) = (name, line, link, isRemembered)
        }
    }
}
