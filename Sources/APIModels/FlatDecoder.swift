import Wire

/// Decodes the bodies of frequent requests, such as replies, several times as fast as Foundation.
///
/// It takes only a valid object of known fields whose values are strings, integers, booleans or
/// null. Every other body is left to Foundation's decoder, which also explains what is wrong.
final class FlatDecoder: Decoder {
    /// A longer body is rarely flat, and would be parsed twice.
    private static let maxBytes = 16 << 10

    private struct Unsupported: Error {}

    private let members: [JSONValue.Member]
    /// One bit for each member that the type has not asked for. A repeated name keeps its bit.
    private var unread: UInt64
    /// Also covers a type that catches the error.
    private var hasFailed = false

    private init(_ members: [JSONValue.Member]) {
        self.members = members
        unread = (1 << UInt64(members.count)) - 1
    }

    /// The value that Foundation's decoder would return, or nil if the body is left to it.
    static func decode<Value: Decodable>(_: Value.Type, from body: [UInt8]) -> Value? {
        guard body.count <= maxBytes, !hasNumericEscape(body),
            let members = try? JSONValue.parse(body, depthLimit: 1).members,
            members.count < UInt64.bitWidth
        else { return nil }
        let decoder = FlatDecoder(members)
        let value = try? Value(from: decoder)
        return decoder.unread == 0 && !decoder.hasFailed ? value : nil
    }

    /// The two parsers treat unpaired surrogates differently.
    private static func hasNumericEscape(_ body: [UInt8]) -> Bool {
        body.indices.dropLast().contains {
            body[$0] == UInt8(ascii: "\\") && body[$0 + 1] == UInt8(ascii: "u")
        }
    }

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    func container<Key: CodingKey>(keyedBy: Key.Type) -> KeyedDecodingContainer<Key> {
        KeyedDecodingContainer(Fields<Key>(decoder: self))
    }
    func unkeyedContainer() throws -> any UnkeyedDecodingContainer { throw fail() }
    func singleValueContainer() throws -> any SingleValueDecodingContainer { throw fail() }

    private func fail() -> Unsupported {
        hasFailed = true
        return Unsupported()
    }

    private func read(_ key: String) -> JSONValue? {
        let name = Text(key)
        guard let place = members.firstIndex(where: { $0.name == name }) else { return nil }
        unread &= ~(1 << UInt64(place))
        return members[place].value
    }

    private func require<Value>(_ value: Value?) throws -> Value {
        guard let value else { throw fail() }
        return value
    }

    private struct Fields<Key: CodingKey>: KeyedDecodingContainerProtocol {
        let decoder: FlatDecoder

        var codingPath: [any CodingKey] { [] }
        var allKeys: [Key] { decoder.members.compactMap { Key(stringValue: $0.name.string) } }

        func contains(_ key: Key) -> Bool { decoder.read(key.stringValue) != nil }
        func decodeNil(forKey key: Key) throws -> Bool {
            try decoder.require(decoder.read(key.stringValue)).isNull
        }
        func decode(_: String.Type, forKey key: Key) throws -> String {
            try decoder.require(decoder.read(key.stringValue)?.string)
        }
        func decode(_: Bool.Type, forKey key: Key) throws -> Bool {
            try decoder.require(decoder.read(key.stringValue)?.bool)
        }
        func decode(_: Int64.Type, forKey key: Key) throws -> Int64 {
            try decoder.require(decoder.read(key.stringValue)?.int)
        }
        func decode<Value: Decodable>(_: Value.Type, forKey: Key) throws -> Value {
            throw decoder.fail()
        }
        func nestedContainer<Nested: CodingKey>(
            keyedBy: Nested.Type, forKey: Key
        ) throws -> KeyedDecodingContainer<Nested> {
            throw decoder.fail()
        }
        func nestedUnkeyedContainer(forKey: Key) throws -> any UnkeyedDecodingContainer {
            throw decoder.fail()
        }
        func superDecoder() throws -> any Decoder { throw decoder.fail() }
        func superDecoder(forKey: Key) throws -> any Decoder { throw decoder.fail() }
    }
}
