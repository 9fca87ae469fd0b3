import HTTP
import Wire

extension JSONValue {
    /// An object of the members that have a value, in their order.
    init(present members: KeyValuePairs<Text, JSONValue?>) {
        self = .object(members.compactMap { name, value in value.map { Member(name, $0) } })
    }

    /// JSON that is written out unchecked, as the digits of a number are.
    static func verbatim(_ json: [UInt8]) -> JSONValue { .number(Text(json)) }

    /// A string as Telegram writes binary data, which need not be UTF-8.
    static func binaryString(_ bytes: [UInt8]) -> JSONValue {
        let quote = UInt8(ascii: "\"")
        var json: [UInt8] = [quote]
        for byte in bytes {
            if byte < 0x20 || byte == quote || byte == UInt8(ascii: "\\") {
                json += Array("\\u00".utf8) + Hex.encode([byte])
            } else {
                json.append(byte)
            }
        }
        return verbatim(json + [quote])
    }

    /// This object with another value for one of its members.
    func replacing(_ name: Text, with value: JSONValue) -> JSONValue {
        .object((members ?? []).map { $0.name == name ? Member(name, value) : $0 })
    }
}

extension HTTPResponse {
    /// A response with a JSON body.
    static func json(_ status: Int, _ value: JSONValue) -> HTTPResponse {
        HTTPResponse(status: status, contentType: "application/json", body: value.serialized())
    }
}
