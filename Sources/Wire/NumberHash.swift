/// The hash of a key that is a number which nobody outside chooses at will: a log index, a counter,
/// Telegram's number of a user. Two multiplications, where SipHash takes ten times as long.
///
/// Such keys give it as `_rawHashValue(seed:)`, the requirement of `Hashable` that dictionaries and
/// sets call with a seed of their own. Were that called no more, they would only be slower.
@inlinable public func numberHash(_ number: UInt64, seed: Int) -> Int {
    var x = (number ^ UInt64(truncatingIfNeeded: seed)) &* 0x9e37_79b9_7f4a_7c15
    x = (x ^ (x >> 32)) &* 0xd6e8_feb8_6659_fd93
    return Int(truncatingIfNeeded: x ^ (x >> 32))
}
