import Wire

/// Finds the wallet addresses in a text, in time proportional to its length.
///
/// Spaces and invisible characters are skipped. TRON and Bitcoin addresses have a checksum long
/// enough to skip everything but letters and digits without mistaking prose for one.
package struct WalletSearch {
    /// The visible characters. One that is not ASCII is 0xff.
    private var visible: [UInt8] = []
    /// Whether something was skipped before each of `visible`.
    private var followsGap: [Bool] = []

    /// The addresses in `text`, also if it is percent-encoded, as in a URL.
    package static func addresses(in text: Text) -> [WalletAddress] {
        let decoded = percentDecoded(text)
        return (decoded == text ? [text] : [text, decoded]).flatMap { text in
            let search = WalletSearch(text)
            return search.withLongChecksum() + search.withoutLongChecksum()
        }
    }

    private init(_ text: Text) {
        var isAfterGap = false
        for scalar in text.string.unicodeScalars {
            if Self.isBlank(scalar) {
                isAfterGap = true
                continue
            }
            // Chinese input methods write the full-width forms of ASCII.
            let isWide = (0xff01...0xff5e).contains(scalar.value)
            let value = isWide ? scalar.value - 0xfee0 : scalar.value
            visible.append(value < 0x80 ? UInt8(value) : 0xff)
            followsGap.append(isAfterGap)
            isAfterGap = false
        }
    }

    private static func isBlank(_ scalar: Unicode.Scalar) -> Bool {
        if scalar.isASCII { return scalar.value <= 0x20 || scalar.value == 0x7f }
        switch scalar.properties.generalCategory {
        case .control, .format, .nonspacingMark, .enclosingMark: return true
        default:
            // U+2800 is the Braille pattern without dots.
            return scalar.properties.isWhitespace || scalar.value == 0x2800
                || scalar.properties.isDefaultIgnorableCodePoint
        }
    }

    private func withLongChecksum() -> [WalletAddress] {
        let text = visible.filter { Digits.alphanumeric[Int($0)] != nil }
        var found: [WalletAddress] = []
        for start in text.indices {
            func read(_ count: Int, _ parse: (ArraySlice<UInt8>) -> WalletAddress?) {
                if let address = parse(text[start...].prefix(count)) { found.append(address) }
            }
            switch Unicode.Scalar(text[start]) {
            case "T", "3": read(34, WalletAddress.base58)
            // An address of fewer characters needs a key that hashes to several zero bytes.
            case "1": for count in 31...34 { read(count, WalletAddress.base58) }
            case "b", "B":
                read(42, WalletAddress.bech32)
                read(62, WalletAddress.bech32)
            default: break
            }
        }
        return found
    }

    private func withoutLongChecksum() -> [WalletAddress] {
        visible.indices.compactMap { start in
            let rest = visible[start...]
            switch Unicode.Scalar(visible[start]) {
            case "E", "U", "k": return WalletAddress.friendlyTON(rest.prefix(48))
            case "-": return WalletAddress.rawTON(rest.prefix(67))
            case "0":
                if let address = WalletAddress.ethereum(rest.prefix(42)) {
                    return isHash(from: start + 2) ? nil : address
                }
                // In "10: " and a transaction hash, the zero is no workchain.
                let endsNumber = start > 0 && !followsGap[start] && isHex(start - 1)
                return (endsNumber ? nil : WalletAddress.rawTON(rest.prefix(66)))
                    ?? WalletAddress.friendlyTON(rest.prefix(48))
            default: return nil
            }
        }
    }

    /// Whether 64 hexadecimal digits follow without a gap, as in a transaction hash.
    private func isHash(from start: Int) -> Bool {
        start + 64 <= visible.count
            && (start..<start + 64).allSatisfy { isHex($0) && !followsGap[$0] }
    }

    private func isHex(_ index: Int) -> Bool { Digits.hex[Int(visible[index])] != nil }

    private static func percentDecoded(_ text: Text) -> Text {
        var (rest, decoded) = (text.utf8[...], Text(""))
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "%"), rest.count >= 2,
                let digits = Digits.values(of: rest.prefix(2), in: Digits.hex)
            {
                decoded.utf8.append(digits[0] << 4 | digits[1])
                rest = rest.dropFirst(2)
            } else {
                decoded.utf8.append(byte)
            }
        }
        return decoded
    }
}
