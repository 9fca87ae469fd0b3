/// Classes of ASCII characters.
extension UInt8 {
    /// Whether the byte is one of `0` to `9`.
    @inlinable public var isDigit: Bool { self &- 0x30 < 10 }
    /// Whether the byte is a Latin letter or a digit.
    @inlinable public var isAlphanumeric: Bool { isDigit || (self | 0x20) &- 0x61 < 26 }
    /// Whether the byte is a Latin letter, a digit, `_` or `-`.
    @inlinable public var isURLSafe: Bool { isAlphanumeric || self == 0x5f || self == 0x2d }
}
