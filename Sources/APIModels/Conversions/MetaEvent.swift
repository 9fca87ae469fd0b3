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
    /// The error codes that are not about one event: outages, rate limits, and problems of the
    /// token or the account.
    private static let destinationErrors: [ClosedRange<Int64>] = [
        1...4, 10...10, 17...17, 32...32, 102...102, 190...190, 200...299, 341...341, 368...368,
        613...613, 80000...80099,
    ]

    static func isTooOld(_ time: LogTime, at now: LogTime) -> Bool {
        time <= now.adding(milliseconds: -maxAgeMilliseconds)
    }

    /// The JSON body with one event. The token is in the body, which keeps it out of proxies' logs.
    package static func body(
        _ facts: ConversionFacts, _ settings: ConversionSettings, token: Text, at now: LogTime
    ) throws(ConversionSkip) -> [UInt8] {
        guard !facts.tracking[.fbclid].isEmpty else { throw .noClickID }
        guard !isTooOld(facts.at, at: now) else { throw .tooOld }
        let amount = facts.amount.flatMap { $0.currency.isISO ? $0 : nil }
        guard amount != nil || facts.name != ConversionRule.metaPurchase else { throw .noAmount }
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

    /// Whether Meta has refused the event itself for good. An expired token or a wrong pixel ID is
    /// not transient either, but affects every event, so those wait for a manager to fix it.
    package static func isFinalRefusal(status: Int, body: [UInt8]) -> Bool {
        guard let error = (try? JSONValue.parse(body))?["error"],
            error["is_transient"]?.bool == false, status != 429
        else { return false }
        guard let code = error["code"]?.int else { return true }
        let isUnknownPixel = code == 100 && error["error_subcode"]?.int == 33
        return !isUnknownPixel && !destinationErrors.contains { $0.contains(Int64(code)) }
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
