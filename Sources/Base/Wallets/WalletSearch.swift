import HTTP
import Wire

/// Finds the wallet addresses in a text, in time proportional to its length.
///
/// Spaces and invisible characters are skipped. TRON and Bitcoin addresses have a checksum long
/// enough to skip everything but letters and digits without mistaking prose for one.
package struct WalletSearch {
    /// What was skipped before a visible character.
    private enum Gap: Comparable { case nothing, invisible, space }

    /// The text with full-width forms made ASCII, and without invisible characters.
    private var scalars: [Unicode.Scalar] = []
    /// The visible characters. One that is not ASCII is 0xff.
    private var visible: [UInt8] = []
    /// For each of `visible`: its place in `scalars`, and the gap before it.
    private var places: [Int] = []
    private var gaps: [Gap] = []

    /// The addresses in `text`, also if it is percent-encoded, as in a URL.
    package static func addresses(in text: Text) -> [WalletAddress] {
        let decoded = Text(URLEncoding.decode(text.utf8))
        return (decoded == text ? [text] : [text, decoded]).flatMap { text in
            let search = WalletSearch(text)
            return search.withLongChecksum() + search.withoutLongChecksum()
                + search.withoutPrefix()
        }
    }

    private init(_ text: Text) {
        var gap = Gap.nothing
        var followsWide = false
        for scalar in text.string.unicodeScalars {
            if Self.isBlank(scalar) {
                let isSpace = scalar.properties.isWhitespace
                if isSpace, gap != .space { scalars.append(" ") }
                gap = max(gap, isSpace ? .space : .invisible)
                continue
            }
            // Chinese input methods write the full-width forms of ASCII.
            let isWide = (0xff01...0xff5e).contains(scalar.value)
            let plain = isWide ? Unicode.Scalar(UInt8(scalar.value - 0xfee0)) : scalar
            visible.append(plain.isASCII ? UInt8(plain.value) : 0xff)
            places.append(scalars.count)
            scalars.append(plain)
            gaps.append(gap)
            // After ordinary characters, a full-width colon stands for a colon and a space.
            gap = scalar == "：" && !followsWide ? .space : .nothing
            followsWide = isWide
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
            switch Unicode.Scalar(visible[start]) {
            case "E", "U", "k": friendlyTON(at: start)
            case "-": rawTON(in: start..<start + 67)
            case "0":
                ethereum(at: start) ?? rawTON(in: start..<start + 66) ?? friendlyTON(at: start)
            default: nil
            }
        }
    }

    private func friendlyTON(at start: Int) -> WalletAddress? {
        let address = WalletAddress.friendlyTON(visible[start...].prefix(48))
        // A part of a hash can pass the short checksum by chance.
        return address == nil || (start..<start + 48).allSatisfy(isHex) ? nil : address
    }

    /// A raw address has no checksum, and a transaction hash after a number and a colon looks
    /// like one.
    private func rawTON(in range: Range<Int>) -> WalletAddress? {
        guard range.upperBound <= visible.count, let address = WalletAddress.rawTON(visible[range]),
            !(range.upperBound..<range.upperBound + 32).allSatisfy(continuesHex)
        else { return nil }
        let (start, digits) = (range.lowerBound, range.upperBound - 64)
        // "1042-1:", "10:", "1042-0:" and "v2.0:" end a number.
        let hasSeparator = touchesPrevious(start) && "-./:,_".utf8.contains(visible[start - 1])
        if followsDigit(start) || (hasSeparator && followsDigit(start - 1)) { return nil }
        // "A-1:" and "#0:" may end an ID, and "0: " may be a label.
        let endsID =
            touchesPrevious(start)
            && (isAlphanumeric(start - 1) || "#-_".utf8.contains(visible[start - 1]))
        let isLabel = gaps[digits] == .space && gaps[digits - 1] != .space
        guard endsID || isLabel else { return address }
        let isDashed = visible[start] == UInt8(ascii: "-") && gaps[start + 1] == .space
        return isLabel && (endsID || isDashed) || !hasCue(range) ? nil : address
    }

    private func ethereum(at start: Int) -> WalletAddress? {
        guard let address = WalletAddress.ethereum(visible[start...].prefix(42)) else { return nil }
        let (digits, end) = (start + 2, start + 42)
        if gaps[start + 1..<end].contains(.space) {
            // In "10x" or "0x1f" before a hash, the 40 digits begin or end within something else.
            let rest = (end..<end + 24).prefix { isAlphanumeric($0) && touchesPrevious($0) }
            let isAccidental = followsDigit(start) || (!rest.isEmpty && rest.allSatisfy(isHex))
            return isAccidental && !isChecksummed(digits..<end) ? nil : address
        }
        // A transaction hash has 64 digits. A line break may divide them, but not after 40.
        let isHash = continuesHex(end) && (digits..<digits + 64).allSatisfy(isHex)
        let endsWithHash = !continuesHex(digits + 64)
        let isUnbroken = (end..<digits + 64).allSatisfy(continuesHex)
        return isHash && (isUnbroken || endsWithHash) ? nil : address
    }

    /// Ethereum addresses without `0x`: 40 digits that are a word, or adjacent words.
    private func withoutPrefix() -> [WalletAddress] {
        var found: [WalletAddress?] = []
        // An invisible character may hide within a word, or be shown as a space.
        for divider in gaps.contains(.invisible) ? [Gap.invisible, .space] : [.space] {
            var (start, run) = (0, 0..<0)
            while start < visible.count {
                var end = start + 1
                while isAlphanumeric(start), isAlphanumeric(end), gaps[end] < divider { end += 1 }
                let word = start..<end
                start = end
                if word.allSatisfy(isHex) {
                    if word.count == 40 { found.append(unprefixed(word: word)) }
                    run = run.lowerBound..<end
                } else {
                    found.append(unprefixed(words: run))
                    run = end..<end
                }
            }
            found.append(unprefixed(words: run))
        }
        return found.compactMap { $0 }
    }

    /// A commit hash has letters of one case, apart from a capital at the start of a sentence.
    private func unprefixed(word: Range<Int>) -> WalletAddress? {
        let hasLetter = visible[word].contains { $0 > UInt8(ascii: "9") }
        guard hasMixedCase(word.dropFirst()) || (hasLetter && hasCue(word)) else { return nil }
        return WalletAddress.ethereum(digits: visible[word])
    }

    /// Numbers and IDs can add up to 40 digits, so only the checksum is convincing.
    private func unprefixed(words: Range<Int>) -> WalletAddress? {
        guard words.count == 40, gaps[words.dropFirst()].contains(where: { $0 != .nothing }),
            isChecksummed(words)
        else { return nil }
        return WalletAddress.ethereum(digits: visible[words])
    }

    private func isChecksummed(_ digits: Range<Int>) -> Bool {
        hasMixedCase(digits) && WalletAddress.hasEthereumChecksum(visible[digits])
    }

    private func hasMixedCase(_ digits: Range<Int>) -> Bool {
        visible[digits].contains { $0 >= UInt8(ascii: "a") }
            && visible[digits].contains { (UInt8(ascii: "A")...UInt8(ascii: "F")).contains($0) }
    }

    private func hasCue(_ range: Range<Int>) -> Bool {
        let whole = places[range.lowerBound]..<places[range.upperBound - 1] + 1
        return WalletCues.suggestAddress(at: whole, in: scalars)
    }

    private func touchesPrevious(_ index: Int) -> Bool { index > 0 && gaps[index] == .nothing }

    private func followsDigit(_ index: Int) -> Bool {
        touchesPrevious(index) && ("0"..."9").contains(Unicode.Scalar(visible[index - 1]))
    }

    private func continuesHex(_ index: Int) -> Bool { isHex(index) && touchesPrevious(index) }

    private func isHex(_ index: Int) -> Bool {
        index < visible.count && Digits.hex[Int(visible[index])] != nil
    }

    private func isAlphanumeric(_ index: Int) -> Bool {
        index < visible.count && Digits.alphanumeric[Int(visible[index])] != nil
    }
}
