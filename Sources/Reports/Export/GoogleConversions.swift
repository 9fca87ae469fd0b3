import APIModels
import Routing
import Wire

/// The file for Google Ads' offline conversion import.
package enum GoogleConversions {
    /// The first line. Google recognises the columns by these names.
    package static let header = CSV.bytes([
        [
            "Google Click ID", "GBRAID", "WBRAID", "Conversion Name", "Conversion Time",
            "Conversion Value", "Conversion Currency", "Order ID",
        ]
    ])

    /// In the order of the columns, which is also that of preference.
    private static let kinds: [ClickTracking.Kind] = [.gclid, .gbraid, .wbraid]

    /// The first three cells of a click's lines, with one ID, because Google accepts no more. Nil
    /// if the click has none.
    ///
    /// An ID may begin with a hyphen, so `CSV.cell` would alter it. Instead an ID must consist of
    /// the characters that Google uses, from which no function call or second cell can be made.
    static func cells(of click: Click) -> [UInt8]? {
        guard let tracking = click.withoutPlaceholders.tracking,
            let chosen = kinds.first(where: { isPlain(tracking[$0]) })
        else { return nil }
        return kinds.flatMap { ($0 == chosen ? tracking[$0].utf8 : []) + [UInt8(ascii: ",")] }
    }

    /// One conversion. `amount` must be in an ISO 4217 currency.
    static func line(
        _ cells: [UInt8], name: Text, at time: LogTime, amount: Money?, orderID: String
    ) -> [UInt8] {
        let utc = "\(time.text.prefix(10)) \(time.text.dropFirst(11).prefix(8))+0000"
        return cells
            + CSV.bytes([
                [
                    name.string, utc, amount?.decimal ?? "", amount?.currency.code.string ?? "",
                    orderID,
                ]
            ])
    }

    private static func isPlain(_ id: Text) -> Bool {
        !id.isEmpty && id.utf8.allSatisfy(\.isURLSafe)
    }
}
