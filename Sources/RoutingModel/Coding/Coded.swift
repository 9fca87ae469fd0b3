import Wire

/// A value with one encoding in commands and rows.
package protocol Coded {
    /// Appends the value.
    func encode(into writer: inout ByteWriter)
    /// Reads a value back.
    init(from reader: inout ByteReader) throws(WireError)
}

extension ByteWriter {
    /// A coded value.
    @inline(__always) package mutating func put(_ value: some Coded) { value.encode(into: &self) }

    /// An enumeration's number.
    package mutating func put<T: RawRepresentable>(_ value: T) where T.RawValue == UInt8 {
        u8(value.rawValue)
    }
}

extension ByteReader {
    /// A coded value.
    package mutating func take<T: Coded>() throws(WireError) -> T { try T(from: &self) }

    /// An enumeration's number; an unknown one is an error.
    package mutating func takeCase<T: RawRepresentable>() throws(WireError) -> T
    where T.RawValue == UInt8 {
        let start = offset
        let raw = try u8()
        guard let value = T(rawValue: raw) else {
            throw WireError(.unknownTag(UInt64(raw)), offset: start)
        }
        return value
    }

    /// Moves past so many varints.
    package mutating func skipNumbers(_ number: Int) throws(WireError) {
        for _ in 0..<number { _ = try varint() }
    }

    /// Moves past so many counted texts.
    package mutating func skipTexts(_ number: Int) throws(WireError) {
        for _ in 0..<number { try skip(count()) }
    }

    /// The error for a tag that this version does not know, which was read at `start`.
    package func unknown(_ tag: UInt8, at start: Int) -> WireError {
        WireError(.unknownTag(UInt64(tag)), offset: start)
    }
}

// Values grew with later feature levels. What has nothing to say in the new fields keeps the bytes
// that it always had; else the highest bit of one old byte, never used before, tells that more
// follows. So each value has one encoding, whatever the level.
extension ByteWriter {
    /// A number below 128, and whether more fields than at first follow.
    package mutating func u8(_ number: UInt8, isLonger: Bool) {
        u8(number & 0x7f | (isLonger ? 0x80 : 0))
    }
}

extension ByteReader {
    /// A number below 128, and whether more fields than at first follow.
    package mutating func u8OrLonger() throws(WireError) -> (UInt8, isLonger: Bool) {
        let byte = try u8()
        return (byte & 0x7f, byte & 0x80 != 0)
    }
}

// A released value gets a further field by writing it before a truth value or an optional, whose
// first byte is 0 or 1. Nothing is written for the default, so the released bytes stay.
private let additionMark: UInt8 = 0xad

extension ByteWriter {
    package mutating func put<T: Coded & Equatable>(addition value: T, default standard: T) {
        guard value != standard else { return }
        u8(additionMark)
        put(value)
    }
}

extension ByteReader {
    package mutating func takeAddition<T: Coded & Equatable>(default standard: T) throws(WireError)
        -> T
    {
        var ahead = self
        guard try ahead.u8() == additionMark else { return standard }
        let value: T = try ahead.take()
        guard value != standard else {
            throw WireError(.badValue("field with its default value"), offset: offset)
        }
        self = ahead
        return value
    }
}

extension Coded where Self: Identifier {
    package func encode(into writer: inout ByteWriter) { writer.zigzag(rawValue) }
    package init(from reader: inout ByteReader) throws(WireError) { self.init(try reader.zigzag()) }
}

/// An enumeration or option set of one byte is stored as that byte.
extension Coded where Self: RawRepresentable, RawValue == UInt8 {
    package func encode(into writer: inout ByteWriter) { writer.u8(rawValue) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.takeCase() }
}

extension ProjectID: Coded {}

extension AgentID: Coded {}

extension SessionID: Coded {}

extension LinkID: Coded {}

extension OutboxID: Coded {}

extension TelegramID: Coded {}

extension LogTime: Coded {
    package func encode(into writer: inout ByteWriter) { writer.zigzag(milliseconds) }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(milliseconds: try reader.zigzag())
    }
}

extension Text: Coded {
    package func encode(into writer: inout ByteWriter) { writer.text(self) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.text() }
}

extension UInt64: Coded {
    package func encode(into writer: inout ByteWriter) { writer.varint(self) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.varint() }
}

extension UInt32: Coded {
    package func encode(into writer: inout ByteWriter) { writer.varint(UInt64(self)) }
    package init(from reader: inout ByteReader) throws(WireError) {
        self = UInt32(try reader.count(limit: Int(UInt32.max)))
    }
}

extension UInt8: Coded {
    package func encode(into writer: inout ByteWriter) { writer.u8(self) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.u8() }
}

extension Int64: Coded {
    package func encode(into writer: inout ByteWriter) { writer.zigzag(self) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.zigzag() }
}

extension Bool: Coded {
    package func encode(into writer: inout ByteWriter) { writer.bool(self) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.bool() }
}

/// A truth value for the presence, and the value if there is one.
extension Optional: Coded where Wrapped: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.bool(self != nil)
        if let self { writer.put(self) }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self = try reader.bool() ? try Wrapped(from: &reader) : nil
    }
}

/// A count and the values; each takes at least one byte, which bounds the count.
extension Array: Coded where Element: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.varint(UInt64(count))
        for element in self { writer.put(element) }
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        let count = try reader.count(limit: reader.remaining)
        self.init()
        reserveCapacity(count)
        for _ in 0..<count { append(try Element(from: &reader)) }
    }
}

extension FeatureLevel: Coded {
    package func encode(into writer: inout ByteWriter) { writer.put(rawValue) }
    package init(from reader: inout ByteReader) throws(WireError) { self.init(try reader.take()) }
}

extension Coded {
    /// The value of a row of its own.
    package init(alone value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        try self.init(from: &reader)
        try reader.expectEnd()
    }

    /// The value as a row of its own.
    package func encodedAlone() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(self)
        return writer.bytes
    }
}
