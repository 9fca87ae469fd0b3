import Glibc
import HTTP
import Transport
import Wire

/// One customer and the assigned agent, from the click to the completion.
///
/// Every step has a scheduled time that does not depend on the cluster. A step whose predecessor is
/// late happens as soon as possible, and its latency still counts from the scheduled time.
final class Conversation {
    /// From the click to `/start`, and from a customer's message to the reply, in nanoseconds.
    static let thinkTime: Int64 = 250_000_000
    /// The Telegram user ID of conversation 0.
    static let firstUser: Int64 = 1_000_000_000

    /// A customer's message and the reply to it. Round 0 is `/start` and the welcome text.
    struct Round {
        var due: Int64
        var replyDue: Int64
        var acknowledged: Int64?
        var notified: Int64?
        /// When each manager's console showed the message.
        var seenByManagers: [Int64?]
        var delivered: Int64?
    }

    private(set) var rounds: [Round]
    private(set) var isCompleted = false
    private(set) var duplicates = 0
    private(set) var outOfOrder = 0
    private unowned let load: DeskLoad
    private let number: Int
    private var user: Int64 { Self.firstUser + Int64(number + (load.plan.idOffset ?? 0)) }
    private let bot: Int
    private var assignment: (console: Console, session: String, version: Int64)?
    /// The round whose reply waits for the agent's console to show the customer's message.
    private var awaited: Int? = 1
    private var lastDelivered = -1

    /// Schedules the click.
    init(number: Int, bot: Int, clickAt: Int64, rounds count: Int, load: DeskLoad) {
        (self.number, self.bot, self.load) = (number, bot, load)
        let unseen = [Int64?](repeating: nil, count: load.managers)
        rounds = (0...count).map {
            let due = clickAt + Self.thinkTime + Int64($0) * nanoseconds(load.plan.spacing)
            return Round(due: due, replyDue: due + Self.thinkTime, seenByManagers: unseen)
        }
        load.at(clickAt) { [self] _ in click() }
    }

    // MARK: Customer

    private func click() {
        let request = HTTPRequest(
            method: .get, target: "/\(load.plan.bots[bot].link)?utm_source=ads",
            headers: ["User-Agent": "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Firefox/128.0"])
        load.send(request, over: load.browsers[number % load.browsers.count]) { [self] response in
            guard let location = response.header("Location")?.utf8,
                let equals = location.lastIndex(of: UInt8(ascii: "="))
            else { return load.countError("a click was not redirected with a start token") }
            write("/start \(Text(Array(location[(equals + 1)...])))", round: 0)
        }
    }

    /// Like Telegram, sends a chat's next update only after the previous one was acknowledged.
    private func write(_ text: String, round: Int) {
        load.at(rounds[round].due) { [self] due in
            rounds[round].due = due
            load.send(update(text, round: round), over: load.webhooks[bot]) { [self] _ in
                rounds[round].acknowledged = EventLoop.clock()
                guard round + 1 < rounds.count else { return }
                let marker = Marker(conversation: number, round: round + 1)
                write("\(marker) Where is my parcel? I ordered it last week.", round: round + 1)
            }
        }
    }

    private func update(_ text: String, round: Int) -> HTTPRequest {
        let person = """
            "id":\(user),"first_name":"Customer",\
            "last_name":"\(Marker(conversation: number, round: 0))","username":"customer_\(number)"
            """
        let body = """
            {"update_id":\(load.nextUpdateID(bot: bot)),
            "message":{"message_id":\(round + 1),\
            "from":{\(person),"is_bot":false,"language_code":"en"},\
            "chat":{\(person),"type":"private"},"date":\(time(nil)),"text":"\(text)"}}
            """
        return HTTPRequest(
            method: .post, target: "/telegram/\(load.plan.bots[bot].project)",
            headers: [
                "Content-Type": "application/json",
                "X-Telegram-Bot-Api-Secret-Token": load.plan.webhookSecret,
            ], body: Array(body.utf8))
    }

    /// The Bot API accepted a message to this customer.
    func delivered(_ text: Text, at time: Int64) {
        var round = 0
        Marker.forEach(in: text.utf8) { round = $0.conversation == number ? $0.round : .max }
        guard round < rounds.count else { return load.countError("a reply reached the wrong chat") }
        guard rounds[round].delivered == nil else { return duplicates += 1 }
        rounds[round].delivered = time
        if round < lastDelivered { outOfOrder += 1 }
        lastDelivered = max(lastDelivered, round)
    }

    // MARK: Managers

    /// A manager's list shows a round. It never shows an earlier one after that.
    func shown(_ round: Int, toManager manager: Int) {
        var round = min(round, rounds.count - 1)
        while round >= 0, rounds[round].seenByManagers[manager] == nil {
            rounds[round].seenByManagers[manager] = EventLoop.clock()
            round -= 1
        }
    }

    // MARK: Agent

    /// An agent's console shows a round. `frame` parses the message that brought it.
    func shown(_ round: Int, on console: Console, frame: () -> JSONValue?) {
        if assignment == nil, let frame = frame(), let view = frame["session"],
            view["owner"]?["id"]?.string == console.plan.agent, let id = view["id"]?.string,
            let version = view["version"]?.int
        {
            assignment = (console, id, version)
            if rounds.count > 1 { console.watch(id, after: frame["index"]?.string) }
        }
        guard assignment?.console.plan.agent == console.plan.agent, round < rounds.count,
            rounds[round].notified == nil
        else { return }
        // An agent who opens the session also sees its earlier messages.
        for earlier in 0...round where rounds[earlier].notified == nil {
            rounds[earlier].notified = EventLoop.clock()
        }
        replyIfShown()
    }

    private func replyIfShown() {
        guard let round = awaited, round < rounds.count, rounds[round].notified != nil,
            let assignment
        else { return }
        awaited = nil
        load.at(rounds[round].replyDue) { [self] due in
            rounds[round].replyDue = due
            let marker = Marker(conversation: number, round: round)
            assignment.console.call(
                .post, "sessions/\(assignment.session)/reply", key: "reply-\(user)-\(round)",
                body: #"{"text":"\#(marker) It left our store today and should arrive tomorrow."}"#
            ) { [self] _ in
                awaited = round + 1
                if round + 1 < rounds.count { replyIfShown() } else { complete() }
            }
        }
    }

    private func complete() {
        guard let assignment else { return }
        assignment.console.call(
            .post, "sessions/\(assignment.session)/complete", key: "complete-\(user)",
            body: #"{"version":\#(assignment.version)}"#
        ) { [self] _ in isCompleted = true }
    }
}
