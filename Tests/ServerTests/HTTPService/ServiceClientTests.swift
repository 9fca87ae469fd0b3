import HTTP
import Testing
import Transport
import Wire

@testable import Base
@testable import HTTPService

/// Requests over few connections.
@Suite struct ServiceClientTests {
    @Test func `What is not wanted any more when its turn comes is not sent`() throws {
        let loop = try EventLoop()
        defer { loop.shutDown() }
        let listen = try #require(SocketAddress(ip: "127.0.0.1", port: 0))
        let front = try HTTPFront(
            loop: loop, listen: listen, tls: nil, bounds: NodeLimits(), trustedProxies: [])
        var seen: [String] = []
        front.onRequest = { exchange in
            seen.append(exchange.request.pathString)
            exchange.respond(HTTPResponse(status: 200, contentType: "text/plain", body: []))
        }
        let client = ServiceClient(
            loop: loop, url: try #require(ServiceURL("http://\(front.address)")),
            name: "the front", tls: nil, resolver: try Resolver(loop: loop),
            limits: ServiceClient.Limits(connections: 1))
        var results: [Result<HTTPResponse, ServiceClient.Failure>] = []
        for (path, isWanted) in [("/first", true), ("/second", false), ("/third", true)] {
            let request = HTTPRequest(method: .post, target: path, headers: ["Host": "a"], body: [])
            client.send(request, begin: { isWanted }) { result in
                results.append(result)
                if results.count == 3 { loop.stop() }
            }
        }
        loop.run()
        front.close()
        #expect(seen == ["/first", "/third"])
        #expect(results.count == 3)
        guard case .failure(.notSent) = results[1] else {
            Issue.record("it was not refused")
            return
        }
    }

    @Test func `A request that timed out is not delivered afterwards`() throws {
        let loop = try EventLoop()
        defer { loop.shutDown() }
        let listener = try Listener(loop: loop, host: "127.0.0.1", port: 0)
        var server: Connection?
        var serverEnd: CloseReason?
        listener.onAccept = { connection in
            server = connection
            connection.pauseReading()
            connection.onClosed = { reason in
                serverEnd = reason
                loop.stop()
            }
        }
        var limits = ServiceClient.Limits(connections: 1)
        limits.stall = .milliseconds(400)
        let client = ServiceClient(
            loop: loop, url: try #require(ServiceURL("http://\(listener.address)")),
            name: "the server", tls: nil, resolver: try Resolver(loop: loop), limits: limits)
        // More than the kernel buffers, so a part is still in the client's send queue at the end.
        let body = [UInt8](repeating: 0, count: 32 << 20)
        client.send(HTTPRequest(method: .post, target: "/", headers: ["Host": "a"], body: body)) {
            _ in server?.resumeReading()
        }
        withExtendedLifetime(client) { loop.run() }
        listener.close()
        #expect(serverEnd == .reset)
    }
}
