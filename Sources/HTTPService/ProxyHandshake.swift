import Base
import Foundation
import Transport

/// The client's side of opening a tunnel with HTTP CONNECT (RFC 9110) or SOCKS5 (RFC 1928 and
/// 1929), without I/O. The proxy resolves the server's name.
struct ProxyHandshake {
    /// What the caller does next.
    enum Step: Equatable {
        case wait
        case send([UInt8])
        case established
        /// The reason contains no credentials and no text from the proxy.
        case failed(String)
    }

    /// The reply that is awaited.
    private enum State {
        case connectResponse
        case socksMethod
        case socksAuthentication
        case socksReply
    }

    private static let maxReplyBytes = 16 << 10
    private static let needsCredentials = "it requires a user name and password"
    private static let wrongCredentials = "it rejected the user name or password"
    private static let notSOCKS = "its reply is not SOCKS5; check the proxy's scheme and port"
    private static let notHTTP = "its reply is not HTTP; check the proxy's scheme and port"

    private let proxy: ProxyURL
    private let server: ServiceURL
    private var state: State
    private var reply: [UInt8] = []

    init(proxy: ProxyURL, server: ServiceURL) {
        self.proxy = proxy
        self.server = server
        switch proxy.scheme {
        case .http: state = .connectResponse
        case .socks5: state = .socksMethod
        }
    }

    /// The first bytes to send.
    var greeting: [UInt8] {
        switch proxy.scheme {
        case .socks5: return proxy.credentials == nil ? [5, 1, 0] : [5, 2, 0, 2]
        case .http:
            var head = "CONNECT \(target) HTTP/1.1\r\nHost: \(target)\r\n"
            if let credentials = proxy.credentials {
                let pair = Data("\(credentials.user):\(credentials.password)".utf8)
                head += "Proxy-Authorization: Basic \(pair.base64EncodedString())\r\n"
            }
            return Array((head + "\r\n").utf8)
        }
    }

    private var target: String {
        "\(server.host.contains(":") ? "[\(server.host)]" : server.host):\(server.port)"
    }

    /// Takes bytes from the proxy. Must not be called after `established` or `failed`.
    mutating func receive(_ bytes: [UInt8]) -> Step {
        reply += bytes
        let step =
            switch state {
            case .connectResponse: readConnectResponse()
            case .socksMethod: readMethod()
            case .socksAuthentication: readAuthentication()
            case .socksReply: readSOCKSReply()
            }
        guard step == .wait else {
            reply = []
            return step
        }
        return reply.count > Self.maxReplyBytes ? .failed("its reply is too long") : .wait
    }

    /// The server speaks only after the client, so nothing may follow the proxy's reply.
    private func established(after length: Int) -> Step {
        reply.count == length ? .established : .failed("it sent unexpected data after its reply")
    }

    // MARK: HTTP

    private func readConnectResponse() -> Step {
        let version = Array("HTTP/1.".utf8)
        guard reply.starts(with: version.prefix(reply.count)) else { return .failed(Self.notHTTP) }
        guard reply.count >= 12 else { return .wait }
        guard let status = Int(String(decoding: reply[9..<12], as: UTF8.self)) else {
            return .failed(Self.notHTTP)
        }
        switch status {
        case 200...299:
            let ends = ["\n\r\n", "\n\n"].compactMap {
                reply.firstRange(of: Array($0.utf8))?.upperBound
            }
            return ends.min().map(established(after:)) ?? .wait
        case 401, 407:
            let reason = proxy.credentials == nil ? Self.needsCredentials : Self.wrongCredentials
            return .failed("\(reason) (HTTP status \(status))")
        default: return .failed("it did not connect to \(target) (HTTP status \(status))")
        }
    }

    // MARK: SOCKS5

    private mutating func readMethod() -> Step {
        guard reply.count >= 2 else { return .wait }
        guard reply.count == 2, reply[0] == 5 else { return .failed(Self.notSOCKS) }
        if reply[1] == 0 { return requestConnection() }
        guard let credentials = proxy.credentials else { return .failed(Self.needsCredentials) }
        guard reply[1] == 2 else { return .failed("it does not accept password authentication") }
        state = .socksAuthentication
        return .send([1] + Self.counted(credentials.user) + Self.counted(credentials.password))
    }

    private mutating func readAuthentication() -> Step {
        guard reply.count >= 2 else { return .wait }
        return reply[1] == 0 ? requestConnection() : .failed(Self.wrongCredentials)
    }

    private mutating func requestConnection() -> Step {
        var request: [UInt8] = [5, 1, 0]
        if let address = SocketAddress(ip: server.host, port: server.port) {
            request.append(address.isIPv6 ? 4 : 1)
            request += address.addressBytes
        } else {
            guard server.host.utf8.count <= 255 else { return .failed("the host name is too long") }
            request.append(3)
            request += Self.counted(server.host)
        }
        state = .socksReply
        return .send(request + [UInt8(server.port >> 8), UInt8(server.port & 0xff)])
    }

    private func readSOCKSReply() -> Step {
        guard reply.count >= 2 else { return .wait }
        guard reply[0] == 5 else { return .failed(Self.notSOCKS) }
        guard reply[1] == 0 else {
            return .failed("it did not connect to \(target) (\(Self.reason(reply[1])))")
        }
        guard reply.count >= 5 else { return .wait }
        let addressBytes: Int
        switch reply[3] {
        case 1: addressBytes = 4
        case 3: addressBytes = 1 + Int(reply[4])
        case 4: addressBytes = 16
        default: return .failed(Self.notSOCKS)
        }
        let length = 4 + addressBytes + 2
        return reply.count < length ? .wait : established(after: length)
    }

    private static func counted(_ text: String) -> [UInt8] {
        [UInt8(text.utf8.count)] + Array(text.utf8)
    }

    private static func reason(_ code: UInt8) -> String {
        switch code {
        case 1: "general failure"
        case 2: "not allowed by its rules"
        case 3: "network unreachable"
        case 4: "host unreachable"
        case 5: "connection refused"
        case 6: "timed out"
        default: "SOCKS5 error \(code)"
        }
    }
}
