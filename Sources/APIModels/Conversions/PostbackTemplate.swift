import Base
import HTTP
import Routing
import Wire

/// A postback URL with placeholders such as `{click_id}` in its path and query. It is a secret, so
/// no error repeats it.
package struct PostbackTemplate {
    private enum Placeholder: String, CaseIterable {
        case clickID = "click_id"
        case fbclid, gclid, gbraid, wbraid, ttclid, event
        case eventID = "event_id"
        case amount, currency
        case transactionID = "transaction_id"
        case time, link, email, phone
        case telegramID = "telegram_id"
        case orderID = "order_id"
        case status
        case netAmount = "net_amount"
        case netCurrency = "net_currency"
        case clickStatus = "click_status"
        case clickNetAmount = "click_net_amount"
        case clickNetCurrency = "click_net_currency"

        var clickIDKind: ClickTracking.Kind? {
            self == .clickID ? .custom : ClickTracking.Kind.allCases.first { $0.word == rawValue }
        }

        var isContactDetail: Bool { [.email, .phone, .telegramID].contains(self) }

        var isOfClickNet: Bool {
            [.clickStatus, .clickNetAmount, .clickNetCurrency].contains(self)
        }
        var isOfNet: Bool { isOfClickNet || [.status, .netAmount, .netCurrency].contains(self) }

        func net(in facts: ConversionFacts) -> NetRevenue? {
            isOfClickNet ? facts.clickNet : isOfNet ? facts.orderNet : nil
        }

        func needsRate(in facts: ConversionFacts) -> Bool {
            (self == .netAmount || self == .clickNetAmount) && net(in: facts)?.needsRate == true
        }

        func value(in facts: ConversionFacts) -> Text {
            switch self {
            case .clickID, .fbclid, .gclid, .gbraid, .wbraid, .ttclid:
                clickIDKind.map { facts.tracking[$0] } ?? ""
            case .event: facts.name
            case .eventID: Text(facts.eventID)
            case .amount: Text(facts.amount?.decimal ?? "")
            case .currency: facts.amount?.currency.code ?? ""
            case .transactionID: facts.transactionID
            case .time: Text("\(facts.at.milliseconds / 1000)")
            case .link: facts.linkCode
            case .email: facts.contact?.email ?? ""
            case .phone: facts.contact?.phone ?? ""
            case .telegramID: facts.contact.map { Text("\($0.telegramID)") } ?? ""
            case .orderID: Text(facts.orderID ?? facts.eventID)
            case .status, .clickStatus: net(in: facts)?.status ?? facts.fallbackStatus ?? facts.name
            case .netAmount, .clickNetAmount:
                // An empty value would leave the tracker with the amount from before a correction.
                net(in: facts)?.total.map { Text($0.currency.decimal($0.units)) }
                    ?? (facts.isRepeat ? "0" : "")
            case .netCurrency, .clickNetCurrency: net(in: facts)?.total?.currency.code ?? ""
            }
        }
    }

    /// The URL with its placeholders as they were written.
    package let url: HookURL
    private let prefix: Substring
    /// Each placeholder, and the text that follows it.
    private var parts: [(placeholder: Placeholder, text: Substring)] = []

    /// Parses the value of the field `url`.
    package init(_ text: String) throws(Problem) {
        let origin = text.split(separator: "/", maxSplits: 2).dropFirst().first ?? ""
        guard !origin.prefix(while: { $0 != "?" }).contains(where: { "{}".contains($0) }) else {
            throw .invalidField("url", .format, "cannot have a placeholder in its host or port.")
        }
        guard let url = HookURL(text) else { throw .invalidHookURL }
        self.url = url
        let unbalanced = Problem.invalidField(
            "url", .format, "has a brace that belongs to no placeholder.",
            hint: "Write placeholders like {click_id}, and literal braces as %7B and %7D.")
        let pieces = url.target.split(separator: "{", omittingEmptySubsequences: false)
        prefix = pieces[0]
        guard !prefix.contains("}") else { throw unbalanced }
        for piece in pieces.dropFirst() {
            let halves = piece.split(separator: "}", omittingEmptySubsequences: false)
            guard halves.count == 2 else { throw unbalanced }
            guard let placeholder = Placeholder(rawValue: String(halves[0])) else {
                let names = Placeholder.allCases.map { "{\($0.rawValue)}" }
                throw .invalidField(
                    "url", .choice, "has the unknown placeholder {\(halves[0].prefix(20))}.",
                    hint: "Use \(names.joined(separator: ", ")).")
            }
            parts.append((placeholder, halves[1]))
        }
    }

    /// Whether it has a placeholder that stays empty unless contact details are sent.
    package var usesContactDetails: Bool { parts.contains(where: \.placeholder.isContactDetail) }

    /// Whether it has a placeholder that follows refunds and corrections.
    package var usesNetAmounts: Bool { parts.contains(where: \.placeholder.isOfNet) }

    /// Whether it sends the sum of all orders with a tracker's click ID.
    package var sumsByClickID: Bool {
        clickIDKinds.contains(.custom) && parts.contains(where: \.placeholder.isOfClickNet)
    }

    /// The click IDs that it sends.
    package var clickIDKinds: [ClickTracking.Kind] { parts.compactMap(\.placeholder.clickIDKind) }

    /// The path and query of a conversion's request.
    package func target(for facts: ConversionFacts) throws(ConversionSkip) -> String {
        let kinds = clickIDKinds
        guard kinds.isEmpty || kinds.contains(where: { !facts.tracking[$0].isEmpty }) else {
            throw .noClickID
        }
        let nets = parts.compactMap { $0.placeholder.net(in: facts) }
        if nets.contains(where: { $0.hasAmount && $0.total == nil }) { throw .noRate }
        if parts.contains(where: { $0.placeholder.needsRate(in: facts) }) { throw .noRate }
        return parts.reduce(into: String(prefix)) { target, part in
            target += Self.percentEncoded(part.placeholder.value(in: facts)) + part.text
        }
    }

    /// Keeps only the unreserved characters of RFC 3986. A value of dots alone is encoded too,
    /// because it would name another directory in a path.
    private static func percentEncoded(_ value: Text) -> String {
        let isDots = value.utf8.allSatisfy { $0 == UInt8(ascii: ".") }
        return Text(
            isDots ? URLEncoding.encode(value.utf8) { _ in false } : URLEncoding.encode(value.utf8)
        ).string
    }
}

extension Problem {
    /// The field `url` is no `HookURL`.
    package static let invalidHookURL = Problem.invalidField(
        "url", .format, "must be an http or https URL that contains only ASCII characters.",
        hint: "Omit the user name and the fragment, and write international host names in "
            + "Punycode.")
}
