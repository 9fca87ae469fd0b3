import Base
import Glibc
import Wire

/// `project test`: starts a connection test, and follows it to its end.
extension AdminCommand {
    private static let pollMicroseconds: UInt32 = 500_000
    /// How long the command waits for a node that has stopped responding.
    private static let outageLimit: Duration = .seconds(30)

    /// The link and the progress go to standard error, so that the output is safe to share.
    func testBot(of project: String) throws {
        let path = "/api/v1/projects/\(try projectID(project))/bot-test"
        let nodes = try client.get("/api/v1/me")["nodes"]?.elements?.compactMap(\.string) ?? []
        let started = try client.send(.post, path, [:])
        if let url = started["url"]?.string {
            Terminal.complain("open this link in Telegram and press Start: \(url)")
        }
        var test = started["test"] ?? .null
        var isPressRequested = false
        while test["state"]?.string == "running" {
            if !isPressRequested, test["steps"]?.elements?.last?["state"]?.string == "running" {
                isPressRequested = true
                Terminal.complain("now press the button that the bot has sent you")
            }
            usleep(Self.pollMicroseconds)
            let latest = try latestTest(at: path, nodes: nodes)
            guard latest["id"] == test["id"] else {
                throw AdminFailure(
                    "another test has replaced this one, or the project was archived",
                    code: EX_TEMPFAIL)
            }
            test = latest
        }
        if output.isJSON {
            output.show(test)
        } else {
            for line in (test["report"]?.string ?? "").split(separator: "\n") {
                output.print(String(line))
            }
        }
        guard test["state"]?.string == "passed" else {
            throw AdminFailure("the connection test failed", code: EX_UNAVAILABLE)
        }
    }

    /// A read that a quorum confirms, because a test cannot time out without one.
    private func latestTest(at path: String, nodes: [String]) throws -> JSONValue {
        let began = ContinuousClock.now
        var failures = 0
        while true {
            do {
                return try client.get("\(path)?fresh=1")["test"] ?? .null
            } catch let failure as AdminFailure where failure.isTransient {
                guard began.duration(to: .now) < Self.outageLimit else { throw failure }
                usleep(Self.pollMicroseconds)
                failures += 1
                client.use(failures, of: nodes)
            }
        }
    }
}
