import Foundation

/// Decides from the words around a string of digits whether it is meant as a wallet address. It is
/// used only for spellings that hashes and IDs share.
enum WalletCues {
    /// How far a word may be from the digits.
    private static let reach = (before: 6, after: 4, scalars: 120)

    /// An ASCII cue is a whole word. Any other is a part of one, because Chinese has no spaces and
    /// Russian words change their endings.
    private static let ofAddress = cues(
        "0x eth ether ethereum erc erc20 bep bep20 bsc evm usdt usdc ton toncoin wallet metamask "
            + "address addr pay send transfer deposit 钱包 錢包 地址 以太 转到 转账 转至 付款 充值 "
            + "кошел адрес эфир перевед оплатит")
    private static let ofHash = cues(
        "commit commits git sha sha1 hash checksum digest fingerprint rev revision build version "
            + "release fix fixed merged deployed id key token code ref reference order invoice "
            + "ticket tx txid txn transaction 提交 哈希 版本 修复 订单 单号 交易 编号 "
            + "коммит хеш хэш верси заказ транзакц")

    /// Whether the nearest cue before `range`, or else after it, speaks of an address.
    static func suggestAddress(at range: Range<Int>, in text: [Unicode.Scalar]) -> Bool {
        let before = text[..<range.lowerBound].suffix(reach.scalars)
        let earlier = words(in: before).reversed()
        // In a URL, only the name of the parameter or of the folder says what follows.
        if before.last == "/" || before.last == "=" {
            return ["address", "addr", "wallet", "to"].contains(earlier.first)
        }
        let later = words(in: text[range.upperBound...].prefix(reach.scalars))
        for word in Array(earlier.prefix(reach.before)) + later.prefix(reach.after) {
            if has(word, ofHash) { return false }
            if has(word, ofAddress) { return true }
        }
        return false
    }

    private typealias Cues = (words: Set<String>, parts: [String])

    private static func cues(_ list: String) -> Cues {
        let all = list.split(separator: " ").map(String.init)
        return (Set(all), all.filter { !$0.allSatisfy(\.isASCII) })
    }

    private static func has(_ word: String, _ cues: Cues) -> Bool {
        word.utf8.allSatisfy { $0 < 0x80 }
            ? cues.words.contains(word) : cues.parts.contains { word.contains($0) }
    }

    /// Runs of letters and digits in lower case. One also ends where ASCII meets another script.
    private static func words(in text: ArraySlice<Unicode.Scalar>) -> [String] {
        var words: [String] = []
        var previous: Unicode.Scalar?
        for scalar in text {
            guard scalar.properties.isAlphabetic || ("0"..."9").contains(scalar) else {
                previous = nil
                continue
            }
            if previous?.isASCII != scalar.isASCII { words.append("") }
            words[words.count - 1].unicodeScalars.append(scalar)
            previous = scalar
        }
        return words.map { $0.lowercased() }
    }
}
