import HTTP
import Routing
import Wire

/// A property of clicks by which reports group them.
package enum ClickProperty: Int64, CaseIterable, Sendable {
    case source, medium, campaign, term, content
    case referrer, network, language
    case browser, system, device
    case node

    /// The column of `link_clicks`.
    var column: String { "value\(rawValue)" }
}

/// Extracts the properties of clicks.
struct ClickParser: Sendable {
    /// Remembers what a header's values mean, because most visitors send one of a few.
    private struct Parsed<Value: Sendable>: Sendable {
        private var known: [Text: Value] = [:]
        private var bytes = 0

        mutating func value(of header: Text, _ parse: (Text) -> Value) -> Value {
            if let value = known[header] { return value }
            if bytes > ClickParser.maxRememberedBytes { self = Parsed() }
            let value = parse(header)
            known[header] = value
            bytes += header.utf8.count + 100
            return value
        }
    }

    /// For each header.
    private static let maxRememberedBytes = 4 << 20
    private static let utmNames: [Text] = [
        "utm_source", "utm_medium", "utm_campaign", "utm_term", "utm_content",
    ]

    private var userAgents = Parsed<(browser: Text, system: Text, device: Text)>()
    private var languages = Parsed<Text>()

    /// The values in the order of `ClickProperty`. A missing value is empty.
    mutating func values(of click: Click) -> [Text] {
        let language = languages.value(of: click.language) {
            Text($0.string.prefix { $0 != "," && $0 != ";" }.lowercased())
        }
        let agent = userAgents.value(of: click.userAgent) {
            let agent = UserAgent($0)
            return (Text(agent.family), Text(agent.system), Text(agent.device))
        }
        var values: [Text] = [
            "", "", "", "", "", Text(Self.host(of: click.referrer)),
            VisitorAddress.kept(click.address, .truncated), language, agent.browser, agent.system,
            click.flag == .human ? agent.device : "machine", Text(String(click.node)),
        ]
        // The first of repeated parameters counts.
        for (name, value) in URLEncoding.items(click.query.utf8).reversed() {
            if let place = Self.utmNames.firstIndex(of: name) { values[place] = Text(value.string) }
        }
        return values
    }

    /// The host of the referring page.
    static func host(of referrer: Text) -> String {
        let bytes = referrer.utf8
        guard let scheme = bytes.indices.first(where: { bytes[$0...].starts(with: "://".utf8) })
        else { return "" }
        let authority = bytes[(scheme + 3)...].prefix { !"/?#".utf8.contains($0) }
        let host = authority.split(separator: UInt8(ascii: "@")).last ?? []
        return String(decoding: host, as: UTF8.self).lowercased()
    }
}
