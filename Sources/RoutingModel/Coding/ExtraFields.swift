import Wire

/// The numbered optional fields of a command or row, declared once for encoding and decoding:
///
///     static let extras = ExtraFields<Message>([
///         .init(1, \.quote), .init(2, \.isSilent, default: false),
///     ])
///
/// The encoding is a count, then pairs of a field number and length-prefixed bytes. Numbers ascend
/// and defaults are omitted, so each value has one encoding, which a new field does not change.
/// A released field keeps its number, type and default.
package struct ExtraFields<Root>: Sendable {
    /// One property of `Root` and its number.
    package struct Field: Sendable {
        package typealias Path<Value> = any WritableKeyPath<Root, Value> & Sendable

        package let number: Int
        let isDefault: @Sendable (Root) -> Bool
        package let reset: @Sendable (inout Root) -> Void
        /// Called only for a value other than the default.
        package let write: @Sendable (Root, inout ByteWriter) -> Void
        package let read: @Sendable (inout Root, inout ByteReader) throws(WireError) -> Void
    }

    private let fields: [Field]

    /// The fields, in any order.
    package init(_ fields: [Field]) {
        self.fields = fields.sorted { $0.number < $1.number }
        let numbers = [0] + self.fields.map(\.number)
        precondition(
            zip(numbers, numbers.dropFirst()).allSatisfy { $0 < $1 },
            "field numbers must be positive and unique")
    }

    /// Whether every field has its default, so that the encoding is a count of 0.
    package func areDefault(in root: Root) -> Bool { fields.allSatisfy { $0.isDefault(root) } }

    /// Appends the fields that differ from their defaults.
    package func encode(_ root: Root, into writer: inout ByteWriter) {
        let present = fields.filter { !$0.isDefault(root) }
        writer.varint(UInt64(present.count))
        for field in present {
            var value = ByteWriter()
            field.write(root, &value)
            writer.varint(UInt64(field.number))
            writer.blob(value.bytes)
        }
    }

    /// Sets every field of `root`: to the value that is read, or else to its default.
    package func decode(into root: inout Root, from reader: inout ByteReader) throws(WireError) {
        for field in fields { field.reset(&root) }
        var previous = 0
        for _ in 0..<(try reader.count(limit: reader.remaining)) {
            let start = reader.offset
            let number = try reader.count()
            guard let field = fields.first(where: { $0.number == number }) else {
                throw WireError(.unknownTag(UInt64(number)), offset: start)
            }
            guard number > previous else {
                throw WireError(.badValue("field number that does not ascend"), offset: start)
            }
            previous = number
            let bytes = try reader.blob()
            var value = ByteReader(bytes)
            do throws(WireError) {
                try field.read(&root, &value)
                try value.expectEnd()
            } catch {
                throw WireError(error.what, offset: reader.offset - bytes.count + error.offset)
            }
            guard !field.isDefault(root) else {
                throw WireError(.badValue("field with its default value"), offset: start)
            }
        }
    }
}

extension ExtraFields.Field {
    /// A value that is omitted when it is nil.
    package init<Value: Coded & Sendable>(_ number: Int, _ path: Path<Value?>) {
        self.init(
            number: number,
            isDefault: { $0[keyPath: path] == nil },
            reset: { $0[keyPath: path] = nil },
            write: { root, writer in
                if let value = root[keyPath: path] { value.encode(into: &writer) }
            },
            read: { (root: inout Root, reader: inout ByteReader) throws(WireError) in
                root[keyPath: path] = .some(try Value(from: &reader))
            })
    }

    /// A value that is omitted when it equals `standard`.
    package init<Value: Coded & Equatable & Sendable>(
        _ number: Int, _ path: Path<Value>, default standard: Value
    ) {
        self.init(
            number: number,
            isDefault: { $0[keyPath: path] == standard },
            reset: { $0[keyPath: path] = standard },
            write: { root, writer in root[keyPath: path].encode(into: &writer) },
            read: { (root: inout Root, reader: inout ByteReader) throws(WireError) in
                root[keyPath: path] = try Value(from: &reader)
            })
    }

    /// A case of an enum, omitted when it equals `standard`.
    package init<Value: RawRepresentable & Sendable>(
        _ number: Int, case path: Path<Value>, default standard: Value
    ) where Value.RawValue == UInt8 {
        self.init(
            number: number,
            isDefault: { $0[keyPath: path].rawValue == standard.rawValue },
            reset: { $0[keyPath: path] = standard },
            write: { root, writer in writer.u8(root[keyPath: path].rawValue) },
            read: { (root: inout Root, reader: inout ByteReader) throws(WireError) in
                let value: Value = try reader.takeCase()
                root[keyPath: path] = value
            })
    }
}
