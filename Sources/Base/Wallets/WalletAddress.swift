import Crypto
import Wire

/// An account on a blockchain. All spellings of one account are equal.
package struct WalletAddress: Hashable, Sendable {
    /// The blockchains whose addresses are recognised.
    package enum Network: String, Sendable {
        case tron = "TRON"
        case ethereum = "Ethereum"
        case bitcoin = "Bitcoin"
        case ton = "TON"
    }

    package let network: Network
    private let account: [UInt8]

    /// The address that is the whole of `text`; nil if it is none or its checksum is wrong.
    package init?(_ text: Text) {
        let all = text.utf8[...]
        let found =
            Self.base58(all) ?? Self.bech32(all) ?? Self.friendlyTON(all) ?? Self.rawTON(all)
            ?? (all.count == 42 && Self.hasEthereumChecksum(all.dropFirst(2))
                ? Self.ethereum(all) : nil)
        guard let found else { return nil }
        self = found
    }

    private init(_ network: Network, _ account: some Sequence<UInt8>) {
        (self.network, self.account) = (network, Array(account))
    }

    /// A TRON or legacy Bitcoin address: a version byte, 20 bytes and a checksum in Base58.
    static func base58(_ text: ArraySlice<UInt8>) -> WalletAddress? {
        guard (26...34).contains(text.count) else { return nil }
        var words = SIMD8<UInt32>.zero
        for character in text {
            guard let digit = Digits.base58[Int(character)] else { return nil }
            var carry = UInt64(digit)
            for index in 0..<7 {
                carry += UInt64(words[index]) * 58
                words[index] = UInt32(truncatingIfNeeded: carry)
                carry >>= 32
            }
        }
        let network: Network
        switch words[6] {
        case 0x41: network = .tron
        case 0x00, 0x05: network = .bitcoin
        default: return nil
        }
        // Each leading zero byte is written as a "1".
        let byte = { (index: Int) in
            UInt8(truncatingIfNeeded: words[(24 - index) / 4] >> ((24 - index) % 4 * 8))
        }
        let zeros = (0..<25).first { byte($0) != 0 } ?? 25
        guard zeros == text.prefix(while: { $0 == UInt8(ascii: "1") }).count else { return nil }
        let payload = (0..<21).map(byte)
        guard SHA256.hash(SHA256.hash(payload)).starts(with: (21..<25).lazy.map(byte)) else {
            return nil
        }
        return WalletAddress(network, payload)
    }

    /// A SegWit or Taproot address (BIP 173 and 350), in any case.
    static func bech32(_ text: ArraySlice<UInt8>) -> WalletAddress? {
        guard text.count == 42 || text.count == 62, starts(text, with: "bc1"),
            let values = Digits.values(of: text.dropFirst(3), in: Digits.bech32)
        else { return nil }
        let generators: [UInt32] = [
            0x3b6a_57b2, 0x2650_8e6d, 0x1ea1_19fa, 0x3d42_33dd, 0x2a14_62b3,
        ]
        var check: UInt32 = 1
        // The first five values stand for "bc".
        for value in [3, 3, 0, 2, 3] + values {
            let top = check >> 25
            check = (check & 0x1ff_ffff) << 5 ^ UInt32(value)
            for bit in 0..<5 where top >> bit & 1 == 1 { check ^= generators[bit] }
        }
        return check == (values[0] == 0 ? 1 : 0x2bc8_30a3) ? WalletAddress(.bitcoin, values) : nil
    }

    /// `0x` and 40 hexadecimal digits. The checksum is not verified: it is only in the letters'
    /// case, and the same digits in any case lead to the same account.
    static func ethereum(_ text: ArraySlice<UInt8>) -> WalletAddress? {
        guard text.count == 42, starts(text, with: "0x") else { return nil }
        return ethereum(digits: text.dropFirst(2))
    }

    /// The 40 digits of an Ethereum address.
    static func ethereum(digits: ArraySlice<UInt8>) -> WalletAddress? {
        Digits.values(of: digits, in: Digits.hex).map { .init(.ethereum, $0) }
    }

    /// Whether the letters are all in one case, or have the case that EIP-55 prescribes.
    static func hasEthereumChecksum(_ text: ArraySlice<UInt8>) -> Bool {
        let digits = Array(text)
        let letters = digits.indices.filter { digits[$0] > UInt8(ascii: "9") }
        let isUpper = letters.map { digits[$0] < UInt8(ascii: "a") }
        let hash = Keccak256.hash(digits.map { $0 | 0x20 })
        return Set(isUpper).count < 2
            || isUpper == letters.map { hash[$0 / 2] & ($0 % 2 == 0 ? 0x80 : 0x08) != 0 }
    }

    /// A TON address in 48 Base64 characters: flags, the workchain, 32 bytes and a CRC-16.
    static func friendlyTON(_ text: ArraySlice<UInt8>) -> WalletAddress? {
        guard text.count == 48, let values = Digits.values(of: text, in: Digits.base64) else {
            return nil
        }
        let bytes = (0..<36).map { (index: Int) -> UInt8 in
            let (first, shift) = (index / 3 * 4 + index % 3, index % 3 * 2)
            return values[first] << (2 + shift) | values[first + 1] >> (4 - shift)
        }
        guard bytes[0] & 0x3f == 0x11, bytes[1] == 0 || bytes[1] == 0xff else { return nil }
        // The CRC of data that ends with its own CRC is zero.
        var crc: UInt16 = 0
        for byte in bytes {
            crc ^= UInt16(byte) << 8
            for _ in 0..<8 { crc = crc << 1 ^ (crc & 0x8000 == 0 ? 0 : 0x1021) }
        }
        return crc == 0 ? WalletAddress(.ton, bytes[1..<34]) : nil
    }

    /// A TON address without a checksum: `0:` or `-1:`, and 64 hexadecimal digits.
    static func rawTON(_ text: ArraySlice<UInt8>) -> WalletAddress? {
        let isBasic = text.count == 66 && starts(text, with: "0:")
        guard isBasic || (text.count == 67 && text.starts(with: "-1:".utf8)),
            let values = Digits.values(of: text.suffix(64), in: Digits.hex)
        else { return nil }
        let bytes = (0..<32).map { values[2 * $0] << 4 | values[2 * $0 + 1] }
        return WalletAddress(.ton, [isBasic ? 0 : 0xff] + bytes)
    }

    /// Compares letters in any case; `prefix` is in lower case.
    private static func starts(_ text: ArraySlice<UInt8>, with prefix: String) -> Bool {
        text.starts(with: prefix.utf8) { $0 == $1 || ($1 >= UInt8(ascii: "a") && $0 | 0x20 == $1) }
    }
}

/// The value of each byte as a digit of an encoding.
enum Digits {
    static let base58 = table("123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz")
    static let bech32 = table(
        "qpzry9x8gf2tvdw0s3jn54khce6mua7l", "QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L")
    static let hex = table("0123456789abcdef", "0123456789ABCDEF")
    static let base64 = table(alphanumerics + "+/", alphanumerics + "-_")
    static let alphanumeric = table(alphanumerics)

    private static let alphanumerics =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789"

    /// Nil if a character is no digit.
    static func values(of text: ArraySlice<UInt8>, in table: [UInt8?]) -> [UInt8]? {
        text.allSatisfy { table[Int($0)] != nil } ? text.compactMap { table[Int($0)] } : nil
    }

    private static func table(_ alphabets: String...) -> [UInt8?] {
        var table = [UInt8?](repeating: nil, count: 256)
        for alphabet in alphabets {
            for (value, byte) in alphabet.utf8.enumerated() { table[Int(byte)] = UInt8(value) }
        }
        return table
    }
}
