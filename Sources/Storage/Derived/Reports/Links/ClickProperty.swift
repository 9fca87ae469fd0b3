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
    /// Parsed `User-Agent` headers that are remembered.
    private static let maxUserAgents = 20_000
    private static let utmNames: [Text] = [
        "utm_source", "utm_medium", "utm_campaign", "utm_term", "utm_content",
    ]

    private var userAgents: [Text: (browser: Text, system: Text, device: Text)] = [:]

    /// The values in the order of `ClickProperty`. A missing value is empty.
    mutating func values(of click: Click) -> [Text] {
        let items = URLEncoding.items(click.query.utf8)
        let utm = Self.utmNames.map { name in
            Text(items.first { $0.name == name }?.value.string ?? "")
        }
        let language = click.language.string.prefix { $0 != "," && $0 != ";" }.lowercased()
        let agent = userAgent(click.userAgent)
        return utm + [
            Text(Self.host(of: click.referrer)), VisitorAddress.kept(click.address, .truncated),
            Text(language), agent.browser, agent.system,
            click.flag == .human ? agent.device : "machine", Text(String(click.node)),
        ]
    }

    /// The host of the referring page.
    static func host(of referrer: Text) -> String {
        let text = referrer.string
        guard let scheme = text.firstRange(of: "://") else { return "" }
        let authority = text[scheme.upperBound...].prefix { !"/?#".contains($0) }
        let host = authority.split(separator: "@").last ?? ""
        return host.lowercased()
    }

    private mutating func userAgent(_ text: Text) -> (browser: Text, system: Text, device: Text) {
        if let known = userAgents[text] { return known }
        if userAgents.count >= Self.maxUserAgents { userAgents = [:] }
        let agent = UserAgent(text)
        let parsed = (Text(agent.family), Text(agent.system), Text(agent.device))
        userAgents[text] = parsed
        return parsed
    }
}
