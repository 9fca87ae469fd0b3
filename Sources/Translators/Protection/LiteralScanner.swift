import Base
import Wire

/// Finds the literals of a text. Every look-ahead either consumes its input or has a fixed bound,
/// so the time is proportional to the text's length.
struct LiteralScanner {
    private static let maxLabels = 8
    private static let maxLabelLength = 63
    private static let maxMailboxLength = 64
    private static let maxSchemeLength = 16
    private static let maxPrefixLength = 12
    private static let maxPlaceholderDigits = 5
    private static let minWalletLength = 26
    private static let maxAccountGroups = 9
    private static let maxPhoneGroups = 7
    private static let phoneDigits = 7...15
    private static let currencyCodes: Set<String> = Set(
        """
        AED ARS AUD BDT BNB BRL BTC CAD CHF CNY COP CZK DKK EGP ETH EUR GBP HKD HUF IDR ILS INR \
        JPY KES KRW KZT MXN MYR NGN NOK NZD PHP PKR PLN RMB RON RUB SAR SEK SGD SOL THB TON TRX \
        TRY TWD UAH USD USDC USDT UZS VND XTR ZAR
        """.split(separator: " ").map(String.init))
    /// These count only after a number, because some are also words, as in `LINK 2`.
    private static let coinCodes: Set<String> = Set(
        """
        AAVE ADA ALGO APT ARB ATOM AVAX BCH BUSD DAI DASH DOGE DOT FIL LINK LTC MATIC PEPE POL \
        SHIB SUI TUSD UNI XLM XMR XRP ZEC
        """.split(separator: " ").map(String.init))

    private let text: [CodePoint]

    static func literals(in text: [CodePoint], keeping phrases: KeptPhrases) -> [Literal] {
        let scanner = LiteralScanner(text: text)
        var (found, index, phrases) = ([Literal](), 0, phrases)
        while index < text.count {
            var longest = scanner.literal(at: index)
            if let end = phrases.end(in: text, at: index), end >= longest?.end ?? 0 {
                longest = (.verbatim, end)
            }
            guard let (kind, end) = longest else {
                index = max(index + 1, scanner.end(from: index, while: \.isWordPart))
                continue
            }
            found.append(Literal(kind, text[index..<end]))
            index = end
        }
        return found
    }

    /// The placeholders in a service's output.
    static func placeholders(in text: [CodePoint]) -> [Literal] {
        let scanner = LiteralScanner(text: text)
        return text.indices.compactMap { start in
            scanner.placeholder(at: start).map {
                Literal(.placeholder, text[start..<$0])
            }
        }
    }

    private func literal(at start: Int) -> (Literal.Kind, end: Int)? {
        if text[start] == " " || text[start].isUnspaced { return nil }
        if let end = placeholder(at: start) { return (.placeholder, end) }
        if let end = codeSpan(at: start) { return (.verbatim, end) }
        let address =
            url(at: start) ?? mailAddress(at: start) ?? bareLink(at: start) ?? wallet(at: start)
            ?? name(at: start)
        if let address { return (.address, address) }
        if let end = accountNumber(at: start) { return (.number, end) }
        let number = number(at: start)
        guard let end = phoneNumber(at: start), end > number?.end ?? 0 else { return number }
        return (.number, end)
    }

    // MARK: Reading

    /// NUL outside the text.
    private subscript(index: Int) -> CodePoint {
        index >= 0 && index < text.count ? text[index] : "\0"
    }

    private func end(
        from start: Int, limit: Int = .max, while matches: (CodePoint) -> Bool
    ) -> Int {
        var index = start
        while index < text.count, index - start < limit, matches(text[index]) { index += 1 }
        return index
    }

    private func string(_ range: Range<Int>) -> String { String(points: text[range]) }

    // MARK: Placeholders and addresses

    /// `[1]`, also with the spaces, brackets and digits that services turn it into.
    private func placeholder(at start: Int) -> Int? {
        guard text[start].isOne(of: "[［【") else { return nil }
        let first = end(from: start + 1, limit: 1) { $0 == " " }
        let last = end(from: first, limit: Self.maxPlaceholderDigits, while: \.isDigit)
        let close = end(from: last, limit: 1) { $0 == " " }
        return last > first && self[close].isOne(of: "]］】") ? close + 1 : nil
    }

    /// Text between backticks, or lines between fences. A backtick in a word is an apostrophe.
    private func codeSpan(at start: Int) -> Int? {
        guard text[start] == "`", !self[start - 1].isWordPart, self[start - 1] != "`" else {
            return nil
        }
        let first = end(from: start) { $0 == "`" }
        let isFence = first - start >= 3
        let last = end(from: first) { $0 != "`" && (isFence || $0 != "\n") }
        let stop = end(from: last) { $0 == "`" }
        guard stop > last else { return nil }
        // A code of one word can have an ending, such as a plural's.
        return self[stop].isWordPart && text[first..<last].contains { $0 == " " } ? nil : stop
    }

    private func url(at start: Int) -> Int? {
        let colon = end(from: start, limit: Self.maxSchemeLength) { $0.isASCII && $0.isWordPart }
        guard colon > start, self[colon] == ":", self[colon + 1] == "/", self[colon + 2] == "/"
        else { return nil }
        return endOfLink(from: colon + 3)
    }

    private func mailAddress(at start: Int) -> Int? {
        guard text[start].isWordPart else { return nil }
        let sign = end(from: start, limit: Self.maxMailboxLength) {
            $0.isWordPart || $0.isOne(of: "._+-")
        }
        return self[sign] == "@" ? host(at: sign + 1) : nil
    }

    private func bareLink(at start: Int) -> Int? {
        guard let end = host(at: start) else { return nil }
        let continues =
            self[end] == "/" || (self[end].isOne(of: ":?#") && self[end + 1].isWordPart)
        return continues ? endOfLink(from: end) : end
    }

    /// A domain name or an IPv4 address. A capitalised last label is a sentence without a space
    /// before it, unless a path follows.
    private func host(at start: Int) -> Int? {
        guard self[start].isWordPart else { return nil }
        var (index, found) = (start, Int?.none)
        for labels in 1...Self.maxLabels {
            let stop = end(from: index, limit: Self.maxLabelLength) { $0.isWordPart || $0 == "-" }
            guard stop > index else { break }
            if labels > 1 {
                let letters = text[index..<end(from: index, limit: stop - index, while: \.isLetter)]
                let isDomain =
                    letters.count >= 2 && (letters.allSatisfy(\.isASCII) || letters == ["р", "ф"])
                let isCapitalised =
                    self[index].isUppercase && self[index + 1].isLowercase
                let isAddress =
                    labels == 4 && self[stop].isOne(of: ":/")
                    && text[start..<stop].allSatisfy { $0.isDigit || $0 == "." }
                if isAddress || (isDomain && (!isCapitalised || self[stop] == "/")) { found = stop }
            }
            guard self[stop] == "." else { break }
            index = stop + 1
        }
        return found
    }

    /// The end of a link's remainder, without the punctuation of the surrounding sentence.
    private func endOfLink(from start: Int) -> Int {
        var (index, open, last) = (start, 0, start)
        while index < text.count {
            let point = text[index]
            if point.isASCII {
                if point.scalar.value <= 0x20 || point.isOne(of: "<>\"") { break }
                if point.isOne(of: "([") { open += 1 }
                if point.isOne(of: ")]") { open -= 1 }
                if open < 0 { break }
            } else if !point.isWordPart {
                // Chinese belongs to a link only as a whole path segment or parameter.
                let before = self[index - 1]
                guard point.isLetter, before.isUnspaced || before.isOne(of: "/=#_") else { break }
            }
            index += 1
            if !point.isOne(of: ".,;:!?'*") { last = index }
        }
        return last
    }

    /// TON addresses contain punctuation. The other kinds are single words.
    private func wallet(at start: Int) -> Int? {
        let word = end(from: start, while: \.isWordPart) - start
        let length =
            if self[start] == "0", self[start + 1] == ":" {
                66
            } else if self[start] == "-", self[start + 2] == ":" {
                67
            } else if self[start].isOne(of: "EUk0"), self[start + 1].isOne(of: "Qf") {
                48
            } else {
                word
            }
        let stop = start + length
        guard length >= Self.minWalletLength, stop <= text.count, !self[stop].isWordPart else {
            return nil
        }
        return WalletAddress(Text(string(start..<stop))) == nil ? nil : stop
    }

    /// `@name`, `/command`, `/command@bot` or `#tag`.
    private func name(at start: Int) -> Int? {
        let (before, first) = (self[start - 1], self[start + 1])
        guard text[start].isOne(of: "@/#"), !before.isWordPart, before != "<",
            first.isASCII, first.isLetter
        else { return nil }
        let isName = { (point: CodePoint) in point.isWordPart || point == "_" }
        var stop = end(from: start + 1, while: isName)
        if self[stop] == "@", isName(self[stop + 1]) { stop = end(from: stop + 1, while: isName) }
        // A code such as #AB-1234.
        return self[stop] == "-" ? code(at: start + 1) ?? stop : stop
    }

    // MARK: Numbers

    /// An IBAN or a card number in groups of four. A service could reorder separate groups.
    private func accountNumber(at start: Int) -> Int? {
        let isPart = { (point: CodePoint) in point.isDigit || (point.isASCII && point.isUppercase) }
        guard self[start + 2].isDigit, self[start + 3].isDigit else { return nil }
        var (index, groups, found) = (start, 0, Int?.none)
        while groups < Self.maxAccountGroups {
            let stop = end(from: index, limit: 4, while: isPart)
            // Only an IBAN ends with a shorter group.
            let isWhole = stop - index == 4
            guard isWhole || (stop > index && text[start].isLetter), !self[stop].isWordPart else {
                break
            }
            groups += 1
            if groups >= 3, text[index..<stop].contains(where: \.isDigit) { found = stop }
            guard isWhole, self[stop].isOne(of: " \u{a0}") else { break }
            index = stop + 1
        }
        // The last group is not the start of an amount or a date.
        return found.flatMap { self[$0].isOne(of: ".,:/-") && self[$0 + 1].isDigit ? nil : $0 }
    }

    /// A phone number in groups, such as `+33 6 12 34 56 78` or `(030) 1234 5678`.
    private func phoneNumber(at start: Int) -> Int? {
        var (index, digits, found) = (text[start] == "+" ? start + 1 : start, 0, Int?.none)
        var previousLength = 0
        for groups in 1...Self.maxPhoneGroups {
            let first = self[index] == "(" ? index + 1 : index
            let last = end(from: first, limit: Self.phoneDigits.upperBound, while: \.isDigit)
            let length = last - first
            guard length > 0, first == index || self[last] == ")" else { break }
            // A year or an order number can stand before another number.
            let isYear = length == 4 && ["19", "20"].contains(string(first..<first + 2))
            if first == start, isYear || length > 5 { break }
            // In "555 123 4567 24 hours a day", the short number belongs to the words.
            if found != nil, previousLength >= 4, length <= 2, self[index - 1] != "-" { break }
            let stop = first == index ? last : last + 1
            let next = self[stop].isOne(of: " \u{a0}-") ? stop + 1 : stop
            let startsOtherNumber =
                self[last].isWordPart || (self[last].isOne(of: ".,:/") && self[last + 1].isDigit)
                || self[next] == "%" || amountUnit(at: next) != nil
            guard !startsOtherNumber else { break }
            digits += length
            if Self.phoneDigits.contains(digits), first == index, length >= (groups > 2 ? 2 : 3) {
                found = stop
            }
            (index, previousLength) = (next, length)
        }
        return found
    }

    /// A code with its sign, currency and multiplier.
    private func number(at start: Int) -> (Literal.Kind, end: Int)? {
        var first = start
        if let end = currency(at: start) {
            first = self[end].isOne(of: " \u{a0}") ? end + 1 : end
            if !self[first].isDigit { first = start }
        } else if text[start].isOne(of: "#№+") {
            first += 1
        } else if text[start].isOne(of: "-−"), !self[start - 1].isWordPart,
            self[start + 1].isDigit
        {
            first += 1
        }
        guard let last = code(at: first) else { return nil }
        var stop = end(from: last, limit: 2) { $0.isOne(of: "十百千万萬亿億천만억") }
        let unit = self[stop].isOne(of: " \u{a0}\u{202f}") ? stop + 1 : stop
        // In "2 $50 vouchers", the currency belongs to the next number.
        let unitEnd = self[unit] == "%" ? unit + 1 : amountUnit(at: unit)
        if let unitEnd, !self[unitEnd].isDigit { stop = unitEnd }
        // "2nd" and "5pm" are words; "5k" and "B7" are not.
        let digits = end(from: start, limit: 3, while: \.isDigit)
        let suffix = text[digits..<stop]
        let isSmall =
            (1...2).contains(digits - start) && suffix.count <= 4
            && suffix.allSatisfy(\.isLowercase)
            && !(suffix.count == 1 && self[digits].isOne(of: "kmwк"))
        return (isSmall ? .small : .number, stop)
    }

    /// A currency's symbol or code, or both, as in `US$`.
    private func currency(at start: Int, among codes: Set<String> = currencyCodes) -> Int? {
        let letters = end(from: start, limit: 5) { $0.isASCII && $0.isUppercase }
        if letters - start <= 2, self[letters].isCurrencySymbol {
            return letters + 1
        }
        guard letters - start >= 3, !self[letters].isLetter || self[letters].isUnspaced else {
            return nil
        }
        return codes.contains(string(start..<letters)) ? letters : nil
    }

    /// The currency or coin after an amount.
    private func amountUnit(at start: Int) -> Int? {
        currency(at: start) ?? currency(at: start, among: Self.coinCodes)
    }

    /// Words joined by punctuation, one of which has a digit: `1,299.00`, `ORD-2024/17`, `B7`.
    /// An ordinary word at the end, as in `100-day`, is left out.
    private func code(at start: Int) -> Int? {
        var (index, found) = (start, Int?.none)
        while self[index].isWordPart {
            let stop = end(from: index, while: \.isWordPart)
            let word = text[index..<stop]
            if word.contains(where: \.isDigit) {
                found = stop
            } else if found != nil {
                if word.count < 3 || !word.contains(where: \.isLowercase) {
                    found = stop
                }
            } else if stop - start > Self.maxPrefixLength {
                return nil
            }
            let digits = end(from: stop + 1, limit: 4, while: \.isDigit) - stop - 1
            let isBetweenDigits = self[stop - 1].isDigit && digits > 0
            let joins =
                self[stop].isOne(of: "-_/")
                || (isBetweenDigits && self[stop].isOne(of: ".,:'’٫٬．"))
                || (isBetweenDigits && digits == 3 && self[stop].isOne(of: " \u{a0}\u{202f}"))
                || (isBetweenDigits && digits == 3 && self[stop] == "，" && !self[stop - 1].isASCII)
            guard joins else { break }
            index = stop + 1
        }
        return found
    }
}
