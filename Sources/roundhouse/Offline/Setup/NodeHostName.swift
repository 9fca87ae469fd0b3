import AdminCLI
import Base
import Crypto
import Foundation
import Transport

/// The host name or IP address of a node's machine, as typed on the command line.
struct NodeHostName {
    /// With a port, a name must fit the 255 bytes of a member's address.
    private static let maxLength = 249

    /// In lower case, without brackets.
    let name: String
    /// Nil for a host name.
    private let address: SocketAddress?

    init(_ typed: String) throws(Arguments.Problem) {
        func refusal(_ reason: String) -> Arguments.Problem {
            Arguments.Problem(description: "\"\(typed)\" is not a valid host: \(reason)")
        }
        let text = typed.plain.lowercased()
        let isBracketed = text.hasPrefix("[") && text.hasSuffix("]")
        address = SocketAddress(
            ip: isBracketed ? String(text.dropFirst().dropLast()) : text, port: 0)
        if let address {
            name = address.ip
            let first = name.prefix { $0 != "." && $0 != ":" }
            let isUsable =
                address.isIPv6
                ? name != "::" && UInt16(first, radix: 16) ?? 0 < 0xfe80
                : (1..<224).contains(Int(first) ?? 0)
            guard isUsable else { throw refusal("other nodes cannot connect to this address") }
            return
        }
        name = text.hasSuffix(".") ? String(text.dropLast()) : text
        guard !name.contains(":"), !name.contains("/") else {
            throw refusal("give a host name or an IP address, without a scheme or port")
        }
        let labels = name.split(separator: ".", omittingEmptySubsequences: false)
        guard name.count <= Self.maxLength, labels.allSatisfy(Self.isLabel) else {
            throw refusal(
                "a host name has letters a-z, digits and inner hyphens, in parts of 1 to 63 "
                    + "characters between dots")
        }
        guard labels.last?.allSatisfy(\.isNumber) == false else {
            throw refusal("an IPv4 address has four numbers from 0 to 255")
        }
    }

    private static func isLabel(_ label: Substring) -> Bool {
        (1...63).contains(label.count) && label.first != "-" && label.last != "-"
            && label.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) }
    }

    /// Its loopback address, or nil if other machines can reach it.
    var loopback: String? {
        if let address { return address.isLoopback ? name : nil }
        return name == "localhost" || name.hasSuffix(".localhost") ? "127.0.0.1" : nil
    }

    /// Where the TLS listeners bind. A machine's own name may resolve to 127.0.1.1, and its address
    /// may belong to a NAT gateway, so neither is a safe choice.
    var listenAddress: String { loopback ?? (address?.isIPv6 == true ? "::" : "0.0.0.0") }

    /// Where other nodes connect. `localhost` could resolve to ::1, where the node does not listen.
    var peerHost: String { loopback ?? name }

    /// The names that its certificate needs.
    var certificateNames: [Certificate.Name] {
        address != nil ? [.ip(name)] : [.dns(name)] + (loopback.map { [.ip($0)] } ?? [])
    }
}
