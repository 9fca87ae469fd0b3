import Base
import Crypto
import Routing
import Wire

/// Requests to Meta's Conversions API, and its errors.
package enum MetaEvent {
    /// Meta refuses older events.
    private static let maxAgeMilliseconds: Int64 = 7 * 86_400_000
    /// The digits of a phone number with its country code.
    private static let phoneDigits = 7...15

    /// The JSON body with one event. The token is in the body, which keeps it out of proxies' logs.
    package static func body(
        _ facts: ConversionFacts, _ settings: ConversionSettings, token: Text, at now: LogTime
    ) throws(ConversionSkip) -> [UInt8] {
        guard !facts.tracking[.fbclid].isEmpty else { throw .noClickID }
        guard facts.at > now.adding(milliseconds: -maxAgeMilliseconds) else { throw .tooOld }
        let amount = facts.amount.flatMap { $0.currency.isISO ? $0 : nil }
        guard amount != nil || facts.name != "Purchase" else { throw .noAmount }
        var json = JSONWriter()
        json.beginObject()
        json.key("data")
        json.beginArray()
        json.beginObject()
        json.field("event_name", facts.isTest ? "TestEvent" : facts.name)
        json.field("event_time", facts.at.milliseconds / 1000)
        json.field("event_id", facts.eventID)
        json.field("action_source", "chat" as Text)
        json.key("user_data")
        writeUser(facts, to: &json)
        if amount != nil || !facts.transactionID.isEmpty {
            json.key("custom_data")
            json.beginObject()
            if let amount {
                json.key("value")
                json.raw(Array(amount.decimal.utf8))
                json.field("currency", amount.currency.code.lowercased)
            }
            if !facts.transactionID.isEmpty { json.field("order_id", facts.transactionID) }
            json.endObject()
        }
        json.endObject()
        json.endArray()
        if facts.isTest, !settings.testEventCode.isEmpty {
            json.field("test_event_code", settings.testEventCode)
        }
        json.field("access_token", token)
        json.endObject()
        return json.bytes
    }

    private static func writeUser(_ facts: ConversionFacts, to json: inout JSONWriter) {
        func hashed(_ name: StaticString, _ value: String?) {
            guard let value else { return }
            json.key(name)
            json.beginArray()
            json.text(Hex.string(SHA256.hash(Array(value.utf8))))
            json.endArray()
        }
        json.beginObject()
        json.field("fbc", "fb.1.\(facts.clickedAt.milliseconds).\(facts.tracking[.fbclid])")
        if !facts.address.isEmpty { json.field("client_ip_address", facts.address) }
        if !facts.userAgent.isEmpty { json.field("client_user_agent", facts.userAgent) }
        if let contact = facts.contact {
            hashed("em", normalized(email: contact.email))
            hashed("ph", normalized(phone: contact.phone))
            hashed("external_id", "\(contact.telegramID)")
        }
        if facts.isTest { hashed("external_id", facts.eventID) }
        json.endObject()
    }

    /// In lower case; nil if it is no email address.
    static func normalized(email: Text) -> String? {
        let address = email.string.unpadded.lowercased()
        let parts = address.split(separator: "@", omittingEmptySubsequences: false)
        let isValid = parts.count == 2 && !parts[0].isEmpty && parts[1].contains(".")
        return isValid && !address.contains(where: \.isWhitespace) ? address : nil
    }

    /// The digits from the country code on; nil if it is no international number.
    static func normalized(phone: Text) -> String? {
        var digits = phone.string.filter { !$0.isWhitespace && !"-().".contains($0) }[...]
        digits = digits.dropFirst(digits.hasPrefix("+") ? 1 : digits.hasPrefix("00") ? 2 : 0)
        let isValid = digits.allSatisfy { $0.isASCII && $0.isNumber } && !digits.hasPrefix("0")
        return isValid && phoneDigits.contains(digits.count) ? String(digits) : nil
    }

    /// Why Meta refused a request. Its own message is left out, because it can repeat the token.
    package static func failure(status: Int, body: [UInt8]) -> Text {
        let error = (try? JSONValue.parse(body))?["error"]
        guard let code = error?["code"]?.int else { return Text("Meta answered \(status)") }
        let subcode = error?["error_subcode"]?.int
        let advice =
            switch (code, subcode) {
            case (190, _): "; replace the access token"
            case (100, 33), (10, _), (200...299, _): "; check the pixel ID and the token's access"
            default: ""
            }
        let number = subcode.map { "\(code), subcode \($0)" } ?? "\(code)"
        return Text("Meta answered \(status) with error \(number)\(advice)")
    }
}
