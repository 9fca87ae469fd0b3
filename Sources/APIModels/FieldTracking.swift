import Base

/// Records which fields of each JSON object a `Decodable` type asks for. The other fields are
/// unknown, so no list of valid fields exists apart from the types themselves.
final class FieldLog: @unchecked Sendable {
    // `userInfo` requires `Sendable`; one decoding on one thread uses each instance.
    static let key = CodingUserInfoKey(rawValue: "fields")!
    /// The most fields that are compared with a missing one.
    private static let maxCandidates = 64

    /// One JSON object.
    final class Object {
        let path: String
        let present: [String]
        /// The type that the object is decoded as; nil for a nested container.
        let type: Any.Type?
        var asked: Set<String> = []

        init(path: String, present: [String], type: Any.Type?) {
            (self.path, self.present, self.type) = (path, present, type)
        }
    }

    /// In the order of decoding.
    private(set) var objects: [Object] = []
    private var byPath: [String: Object] = [:]

    fileprivate func object(for container: KeyedDecodingContainer<FieldKey>, as type: Any.Type?)
        -> Object
    {
        let path = FieldLog.path(container.codingPath)
        if let known = byPath[path] { return known }
        let object = Object(path: path, present: container.allKeys.map(\.stringValue), type: type)
        objects.append(object)
        byPath[path] = object
        return object
    }

    /// A field of the object at `path` that nothing asked for and that resembles `name`.
    func misspelling(of name: String, at path: String) -> String? {
        guard let object = byPath[path] else { return nil }
        let candidates = object.present.lazy.filter {
            $0.utf8.count <= 2 * name.utf8.count && !object.asked.contains($0)
        }
        return Spelling.nearest(to: name, among: candidates.prefix(FieldLog.maxCandidates))
    }

    /// For example `hours.week[0].day`.
    static func path(_ keys: [any CodingKey]) -> String {
        keys.reduce("") { path, key in
            if let index = key.intValue { return "\(path)[\(index)]" }
            return path.isEmpty ? key.stringValue : "\(path).\(key.stringValue)"
        }
    }
}

/// Types that the underlying decoder reads itself.
private let scalarTypes = Set(
    ([
        String.self, Bool.self, Double.self, Float.self, Int.self, Int8.self, Int16.self,
        Int32.self, Int64.self, Int128.self, UInt.self, UInt8.self, UInt16.self, UInt32.self,
        UInt64.self, UInt128.self,
    ] as [Any.Type]).map { ObjectIdentifier($0) })

/// Decodes a value and reports its fields, at any depth, to the decoder's `FieldLog`.
struct Tracked<Value: Decodable>: Decodable {
    let value: Value

    init(from decoder: any Decoder) throws {
        guard !scalarTypes.contains(ObjectIdentifier(Value.self)),
            let log = decoder.userInfo[FieldLog.key] as? FieldLog
        else {
            do {
                value = try Value(from: decoder)
            } catch let error where !(error is DecodingError) {
                // Foundation gives no path for a fraction or an overflow in an integer field.
                throw DecodingError.dataCorrupted(
                    .init(codingPath: decoder.codingPath, debugDescription: "\(error)"))
            }
            return
        }
        value = try Value(from: TrackingDecoder(base: decoder, log: log, type: Value.self))
    }
}

private struct TrackingDecoder: Decoder, SingleValueDecodingContainer {
    let base: any Decoder
    let log: FieldLog
    var type: Any.Type?

    var codingPath: [any CodingKey] { base.codingPath }
    var userInfo: [CodingUserInfoKey: Any] { base.userInfo }

    func container<Key: CodingKey>(keyedBy: Key.Type) throws -> KeyedDecodingContainer<Key> {
        let fields = try base.container(keyedBy: FieldKey.self)
        return KeyedDecodingContainer(
            TrackingFields<Key>(base: fields, log: log, object: log.object(for: fields, as: type)))
    }
    func unkeyedContainer() throws -> any UnkeyedDecodingContainer {
        TrackingElements(base: try base.unkeyedContainer(), log: log)
    }
    func singleValueContainer() -> any SingleValueDecodingContainer { self }

    func decodeNil() -> Bool { (try? base.singleValueContainer().decodeNil()) ?? false }
    func decode<Value: Decodable>(_: Value.Type) throws -> Value {
        try Tracked<Value>(from: base).value
    }
}

private struct TrackingFields<Key: CodingKey>: KeyedDecodingContainerProtocol {
    let base: KeyedDecodingContainer<FieldKey>
    let log: FieldLog
    let object: FieldLog.Object

    var codingPath: [any CodingKey] { base.codingPath }
    var allKeys: [Key] { object.present.compactMap { Key(stringValue: $0) } }

    private func ask(_ key: Key) -> FieldKey {
        object.asked.insert(key.stringValue)
        return FieldKey(stringValue: key.stringValue)
    }

    func contains(_ key: Key) -> Bool { base.contains(ask(key)) }
    func decodeNil(forKey key: Key) throws -> Bool { try base.decodeNil(forKey: ask(key)) }
    func decode<Value: Decodable>(_: Value.Type, forKey key: Key) throws -> Value {
        try base.decode(Tracked<Value>.self, forKey: ask(key)).value
    }
    func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type, forKey key: Key
    ) throws -> KeyedDecodingContainer<Nested> {
        try superDecoder(forKey: key).container(keyedBy: type)
    }
    func nestedUnkeyedContainer(forKey key: Key) throws -> any UnkeyedDecodingContainer {
        try superDecoder(forKey: key).unkeyedContainer()
    }
    func superDecoder() throws -> any Decoder {
        TrackingDecoder(base: try base.superDecoder(), log: log)
    }
    func superDecoder(forKey key: Key) throws -> any Decoder {
        TrackingDecoder(base: try base.superDecoder(forKey: ask(key)), log: log)
    }
}

private struct TrackingElements: UnkeyedDecodingContainer {
    var base: any UnkeyedDecodingContainer
    let log: FieldLog

    var codingPath: [any CodingKey] { base.codingPath }
    var count: Int? { base.count }
    var isAtEnd: Bool { base.isAtEnd }
    var currentIndex: Int { base.currentIndex }

    mutating func decodeNil() throws -> Bool { try base.decodeNil() }
    mutating func decode<Value: Decodable>(_: Value.Type) throws -> Value {
        try base.decode(Tracked<Value>.self).value
    }
    mutating func nestedContainer<Nested: CodingKey>(
        keyedBy type: Nested.Type
    ) throws -> KeyedDecodingContainer<Nested> {
        try superDecoder().container(keyedBy: type)
    }
    mutating func nestedUnkeyedContainer() throws -> any UnkeyedDecodingContainer {
        try superDecoder().unkeyedContainer()
    }
    mutating func superDecoder() throws -> any Decoder {
        TrackingDecoder(base: try base.superDecoder(), log: log)
    }
}
