import Base
import HTTP
import Transport

/// One request to a node's operations listener, for the command line. Blocks until it is over.
struct OperationsClient {
    /// Where the listener is.
    let target: HostPort
    /// How long an answer may take.
    let patience: Duration

    init(address: String, patience: Duration) throws(ConfigurationError) {
        guard let target = HostPort(address.plain) else {
            throw ConfigurationError(
                file: address, path: "",
                detail: "is not a valid address; use HOST:PORT, such as 127.0.0.1:9080")
        }
        self.target = target
        self.patience = patience
    }

    /// Why there is no answer, in words.
    struct Failure: Error, CustomStringConvertible {
        var description: String
        /// Whether the request may have reached the node.
        var wasSent: Bool
    }

    /// Sends a request to the first of the host's addresses that connects, and waits for its
    /// answer.
    func exchange(_ request: HTTPRequest) throws -> HTTPResponse {
        let addresses: [SocketAddress]
        do {
            addresses = try target.resolve()
        } catch {
            throw Failure(description: "\(error)", wasSent: false)
        }
        let loop = try EventLoop()
        defer { loop.shutDown() }
        var outcome: Result<HTTPResponse, Failure> = .failure(
            Failure(description: "\(target): no response within \(patience)", wasSent: true))
        let timer = loop.timer { loop.stop() }
        loop.connect(toFirstOf: addresses, peer: "\(target)", timeout: patience / 2) { result in
            switch result {
            case .failure(let error):
                outcome = .failure(Failure(description: "\(error)", wasSent: false))
                loop.stop()
            case .success(let connection):
                timer.reschedule(after: patience)
                var machine = HTTPClientConnection()
                connection.onReceive = { bytes in
                    machine.receive(bytes)
                    guard let response = try? machine.nextResponse() else { return }
                    outcome = .success(response)
                    loop.stop()
                }
                connection.onClosed = { reason in
                    if case .failure = outcome {
                        outcome = .failure(
                            Failure(description: "\(target): \(reason)", wasSent: true))
                    }
                    loop.stop()
                }
                connection.write { machine.send(request, into: &$0) }
            }
        }
        loop.run()
        timer.cancel()
        return try outcome.get()
    }
}
