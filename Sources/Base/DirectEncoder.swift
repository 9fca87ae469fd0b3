import Wire

/// Writes API models as JSON in one pass, fields in the order in which a model names them.
///
/// Foundation's encoder makes a tree of the whole value before it writes, on the loop that also
/// takes webhooks. What no model needs is not there: containers nested by hand,
/// and encoders for superclasses.
final class DirectEncoder: Encoder {
    private enum Bracket {
        case object, array
    }
    var writer = JSONWriter(capacity: 512)
    /// What the value at hand has opened.
    private var open: Bracket?

    var codingPath: [any CodingKey] { [] }
    var userInfo: [CodingUserInfoKey: Any] { [:] }

    /// Writes a value with all that is in it, and closes what it opened.
    func write(_ value: some Encodable) throws {
        let outer = open
        open = nil
        try value.encode(to: self)
        switch open {
        case .object: writer.endObject()
        case .array: writer.endArray()
        case nil: break  // A value without fields of its own.
        }
        open = outer
    }

    /// A dictionary's keys can be any text, unlike the names of fields.
    private func write(key name: String) {
        writer.key(escaping: name)
    }

    func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        if open == nil {
            open = .object
            writer.beginObject()
        }
        return KeyedEncodingContainer(Fields(encoder: self))
    }

    func unkeyedContainer() -> any UnkeyedEncodingContainer {
        if open == nil {
            open = .array
            writer.beginArray()
        }
        return Elements(encoder: self)
    }

    func singleValueContainer() -> any SingleValueEncodingContainer { Value(encoder: self) }

    private struct Fields<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let encoder: DirectEncoder
        var codingPath: [any CodingKey] { [] }

        func encodeNil(forKey key: Key) {
            encoder.write(key: key.stringValue)
            encoder.writer.null()
        }
        func encode(_ value: Bool, forKey key: Key) {
            encoder.write(key: key.stringValue)
            encoder.writer.bool(value)
        }
        func encode(_ value: String, forKey key: Key) {
            encoder.write(key: key.stringValue)
            encoder.writer.text(value)
        }
        func encode(_ value: some Encodable, forKey key: Key) throws {
            encoder.write(key: key.stringValue)
            try encoder.write(value)
        }
        func nestedContainer<Nested: CodingKey>(
            keyedBy type: Nested.Type, forKey key: Key
        ) -> KeyedEncodingContainer<Nested> { encoder.refuse() }
        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer {
            encoder.refuse()
        }
        func superEncoder() -> any Encoder { encoder.refuse() }
        func superEncoder(forKey key: Key) -> any Encoder { encoder.refuse() }
    }

    private struct Elements: UnkeyedEncodingContainer {
        let encoder: DirectEncoder
        var codingPath: [any CodingKey] { [] }
        private(set) var count = 0

        mutating func encodeNil() {
            encoder.writer.null()
            count += 1
        }
        mutating func encode(_ value: some Encodable) throws {
            try encoder.write(value)
            count += 1
        }
        func nestedContainer<Nested: CodingKey>(
            keyedBy type: Nested.Type
        ) -> KeyedEncodingContainer<Nested> { encoder.refuse() }
        func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer { encoder.refuse() }
        func superEncoder() -> any Encoder { encoder.refuse() }
    }

    /// Where numbers, texts and the like arrive in the end.
    private struct Value: SingleValueEncodingContainer {
        let encoder: DirectEncoder
        var codingPath: [any CodingKey] { [] }

        func encodeNil() { encoder.writer.null() }
        func encode(_ value: Bool) { encoder.writer.bool(value) }
        func encode(_ value: String) { encoder.writer.text(value) }
        func encode(_ value: Double) { encoder.writer.double(value) }
        func encode(_ value: Float) { encoder.writer.double(Double(value)) }
        func encode(_ value: Int) { encoder.writer.int(value) }
        func encode(_ value: Int8) { encoder.writer.int(value) }
        func encode(_ value: Int16) { encoder.writer.int(value) }
        func encode(_ value: Int32) { encoder.writer.int(value) }
        func encode(_ value: Int64) { encoder.writer.int(value) }
        func encode(_ value: UInt) { encoder.writer.int(value) }
        func encode(_ value: UInt8) { encoder.writer.int(value) }
        func encode(_ value: UInt16) { encoder.writer.int(value) }
        func encode(_ value: UInt32) { encoder.writer.int(value) }
        func encode(_ value: UInt64) { encoder.writer.int(value) }
        /// A value that stands for another: what it opens is closed by whoever writes it.
        func encode(_ value: some Encodable) throws { try value.encode(to: encoder) }
    }

    private func refuse() -> Never {
        preconditionFailure("no API model nests containers by hand")
    }
}
