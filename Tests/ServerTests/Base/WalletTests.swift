import Foundation
import Testing
import Wire

@testable import Base

/// The addresses were made with the PyPI packages base58, embit, pycryptodome and pytoniq-core.
@Suite struct WalletTests {
    static let tron = "TRqUrxAxPuiJEAhAqoFFaR4N94kLiNV1fw"
    static let ethereum = "0xaE0BeC9e9d33C56354bd612c8A6010840324Fc5b"
    static let hash = "ae0bec9e9d33c56354bd612c8a6010840324fc5b9786ce0a18b696b304b09397"
    static let ton = [
        "EQCuC-yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl6pJ",
        "UQCuC-yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl_eM",
        "EQCuC+yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl6pJ",
    ]
    static let bitcoin = [
        "1GsGrtoEFBbM4zdYFXbY4GNEEH12TmFqUa", "3HZHnSHfo5ujAAKyNdG8UtjANoHk4feLEX",
        "114bVyAUEsnuBteymEiNRFnd5MgRWW95TU", "bc1q4c97e85ax0zkx49avykg5cqssspjflzmn6a6fn",
        "bc1q4c97e85ax0zkx49avykg5cqssspjflzmj7rvuzsck6ttxp9sjwtsxq0s4z",
        "bc1p4c97e85ax0zkx49avykg5cqssspjflzmj7rvuzsck6ttxp9sjwtsvh0ed7",
    ]
    static let withChecksum =
        [tron, ethereum, "Ef-uC-yenTPFY1S9YSyKYBCEAyT8W5eGzgoYtpazBLCTl1UB"] + ton + bitcoin
    static let all = withChecksum + ["0:" + hash, "-1:" + hash]

    private func found(_ text: String) -> Set<WalletAddress> {
        Set(WalletSearch.addresses(in: Text(text)))
    }

    private func address(_ text: String) throws -> WalletAddress {
        try #require(WalletAddress(Text(text)))
    }

    @Test(arguments: all) func `an address is found however it is written`(_ text: String) throws {
        let gaps = [" ", "\n", "\u{200b}", "\u{a0}", "\u{2060}\u{feff}", "\u{3164}", "\u{2800}"]
        let wide = text.unicodeScalars.map { Unicode.Scalar($0.value + 0xfee0)! }
        let spellings =
            gaps.map { text.map(String.init).joined(separator: $0) } + [
                text, String(String.UnicodeScalarView(wide)),
                text.utf8.map { "%" + String($0, radix: 16) }.joined(),
            ]
        let surroundings = [
            ("", ""), ("Pay to ", " and be done"), ("请转到", "谢谢"), ("100%", "."),
            ("https://pay.example/?to=", "&amount=5"), ("Send 10 ", " " + Self.hash),
        ]
        for spelling in spellings {
            for (before, after) in surroundings {
                let whole = before + spelling + after
                #expect(found(whole) == [try address(text)], "\(whole)")
            }
        }
    }

    @Test func `each address has its network, and an account has one value`() throws {
        #expect(try address(Self.tron).network == .tron)
        #expect(try Self.bitcoin.allSatisfy { try address($0).network == .bitcoin })
        #expect(Set(try Self.bitcoin.map(address)).count == Self.bitcoin.count)
        #expect(try address(Self.bitcoin[3].uppercased()) == address(Self.bitcoin[3]))
        #expect(try address(Self.ethereum.lowercased()) == address(Self.ethereum))
        #expect(Set(try (Self.ton + ["0:" + Self.hash]).map(address)).map(\.network) == [.ton])
        #expect(found(Self.tron + Self.ethereum + Self.ton[0] + Self.bitcoin[0]).count == 4)
    }

    @Test(arguments: withChecksum) func `a wrong character breaks the checksum`(_ text: String) {
        for index in text.utf8.indices.dropFirst(3) {
            let wrong = text.replacingCharacters(
                in: index...index, with: text[index] == "2" ? "3" : "2")
            #expect(WalletAddress(Text(wrong)) == nil, "\(wrong)")
            // Money sent to an Ethereum address arrives whatever the case of its letters.
            #expect(found(wrong).isEmpty == (text != Self.ethereum), "\(wrong)")
        }
    }

    @Test func `hashes, numbers and damaged text are no addresses`() {
        let texts = [
            "Your transaction is 0x\(Self.hash).", "Confirmed at 10:30: \(Self.hash)",
            "commit \(Self.hash.prefix(40))", "Card 1234 5678 1234 5678 1234 5678 1234 5678 13",
            "错误0x80070005，订单2026122800012345，电话13800138000，单号123456789012",
            "550e8400-e29b-41d4-a716-446655440000", String(repeating: "1", count: 40), "%", "%4",
            "0x", "bc1", "%ff%fe",
        ]
        for text in texts { #expect(found(text).isEmpty, "\(text)") }
    }

    @Test(arguments: [
        "Order 1042-1: ", "Order 1042-1:", "Order 1042-0: ", "Order 1042-0:", "Order 1042 - 1: ",
        "USDT deposit 1042 - 1: ", "USDT transfer A-1: ", "INV-A-1:", "Order #0:", "Output 0: ",
        "Step -1:\n", "v2.0:", "On 2026-12-1: ", "1/0:", "订单1042-1：", "订单0：", "Qty 10 x ",
        "Error 0x1F ", "0x0 ", "https://scan.example/tx/1042-1:", "https://scan.example/tx/0x",
        "https://scan.example/#/transaction/", "Sent USDT to your wallet: ", "",
    ])
    func `a label does not make a hash an address`(_ label: String) {
        for hash in [Self.hash, Self.hash.uppercased(), Self.hash + Self.hash] {
            #expect(found(label + hash).isEmpty, "\(label + hash)")
        }
    }

    @Test func `a hash may be broken over two lines`() {
        for gap in ["\n", "\u{200b}"] {
            #expect(found("0x" + Self.hash.prefix(32) + gap + Self.hash.suffix(32)).isEmpty)
        }
    }

    @Test(arguments: [
        "Order 1042: 0:", "address:0:", "ton://transfer/0:", "Send TON to 0: ", "wallet0:",
        "0:\u{200b}", "(0:", "钱包0：",
    ])
    func `a raw TON address is found beside other words`(_ before: String) throws {
        #expect(found(before + Self.hash) == [try address("0:" + Self.hash)])
    }

    @Test func `an Ethereum address is found without its prefix`() throws {
        let digits = String(Self.ethereum.dropFirst(2))
        let (lower, upper) = (digits.lowercased(), digits.uppercased())
        let texts = [
            digits, "Send 10 \(digits).", "commit \(digits)", "转到\(digits)谢谢",
            digits.map(String.init).joined(separator: " "),
            "Take 10 " + digits.map(String.init).joined(separator: "\u{200b}"),
            digits.replacing("E", with: "e"), "Pay to \(lower)", "USDT (ERC-20): \(upper)",
            "\(lower) is our wallet", "For order 5, use the address \(lower)", "钱包地址：\(lower)",
            "Наш кошелёк: \(lower)", "https://scan.example/address/\(lower)",
            "https://a.example/?to=\(lower)", "0x \(lower)ETH", "0x \(digits)0",
        ]
        for text in texts { #expect(found(text) == [try address(Self.ethereum)], "\(text)") }
    }

    @Test func `a commit hash or an ID is no Ethereum address`() {
        let commit = String(Self.hash.prefix(40))
        let texts = [
            commit, commit.uppercased(), "A\(commit.dropFirst()) is live", "See \(commit)",
            "The wallet page is fixed in \(commit)", "USDT payment ID: \(commit)",
            "钱包问题已修复：\(commit)", "https://git.example/acme/wallet/commit/\(commit)",
            "Pay at https://pay.example/r/\(commit)", "USDT deposit 12345678 \(commit.prefix(32))",
            "Pay " + String(repeating: "12345", count: 8),
        ]
        for text in texts { #expect(found(text).isEmpty, "\(text)") }
    }

    @Test(arguments: ["docs/guides", "Sources/Console/Assets/locales/zh"])
    func `ordinary prose has no address`(_ folder: String) throws {
        let root = (0..<4).reduce(URL(filePath: #filePath)) { url, _ in
            url.deletingLastPathComponent()
        }
        let files = try FileManager.default.contentsOfDirectory(
            at: root.appending(path: folder), includingPropertiesForKeys: nil)
        let prose = try files.map { try String(contentsOf: $0, encoding: .utf8) }.joined()
        #expect(prose.count > 20_000)
        #expect(found(prose).isEmpty)
    }
}
