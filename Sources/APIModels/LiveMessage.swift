import Base
import Raft
import Routing
import Wire

/// The messages that a console gets.
package enum LiveMessage {
    private struct Message: Encodable {
        var type: String
        var index: String?
        var node: String?
        var session: String?
        var all: Bool?
        var agent: LiveAgent?
        var project: API.Me.OwnProject?
    }
    private struct LiveAgent: Encodable {
        var id: String
        var name: String
        var presence: String
        var away: Bool
        var phoneUntil: String?
        /// Only for the agent's own consoles.
        var mentions: [String]?
        var lostSessions: [API.LostSessionView]?
    }

    /// Most `session` and `item` messages fit into this size.
    private static let usualBytes = 992
    /// The longest ending that `indexed` adds.
    private static let indexBytes = 32

    package static let refresh = JSON.encode(Message(type: "refresh"))
    package static let draining = JSON.encode(Message(type: "draining"))
    package static let pong = JSON.encode(Message(type: "pong"))
    package static let signedOut = JSON.encode(Message(type: "signedOut"))

    package static func hello(index: LogIndex, node: NodeID) -> [UInt8] {
        JSON.encode(Message(type: "hello", index: "\(index)", node: "\(node)"))
    }
    package static func watching(showsAll: Bool) -> [UInt8] {
        JSON.encode(Message(type: "watching", all: showsAll))
    }
    /// Completes a `session` or `item` message with the index.
    package static func indexed(_ start: [UInt8], _ index: LogIndex) -> [UInt8] {
        var whole: [UInt8] = []
        whole.reserveCapacity(start.count + indexBytes)
        whole.append(contentsOf: start)
        whole.append(UInt8(ascii: ","))
        var json = JSONWriter(appendingTo: consume whole)
        json.field("index", String(index.rawValue))
        json.endObject()
        return json.bytes
    }
    /// The start of a `session` message, for `indexed`.
    package static func session(_ view: API.Session) -> [UInt8] {
        var json = begin("session")
        json.field("session", object: view)
        return json.bytes
    }
    package static func gone(_ id: SessionID, index: LogIndex) -> [UInt8] {
        JSON.encode(Message(type: "gone", index: "\(index)", session: "\(id)"))
    }
    package static func erased(_ id: SessionID) -> [UInt8] {
        JSON.encode(Message(type: "erased", session: "\(id)"))
    }
    /// The start of an `item` message, for `indexed`.
    package static func item(_ item: API.Item, of id: SessionID) -> [UInt8] {
        var json = begin("item")
        json.field("session", String(id.rawValue))
        json.field("item", object: item)
        return json.bytes
    }
    private static func begin(_ type: String) -> JSONWriter {
        var json = JSONWriter(capacity: usualBytes)
        json.beginObject()
        json.field("type", type)
        return json
    }
    package static func project(_ view: API.Me.OwnProject, index: LogIndex) -> [UInt8] {
        JSON.encode(Message(type: "project", index: "\(index)", project: view))
    }
    package static func agent(
        _ agent: API.AgentSummary, isAway: Bool, phoneUntil: LogTime? = nil,
        mentions: [String]? = nil, lostSessions: [API.LostSessionView]? = nil
    )
        -> [UInt8]
    {
        JSON.encode(
            Message(
                type: "agent",
                agent: LiveAgent(
                    id: agent.id, name: agent.name, presence: agent.presence, away: isAway,
                    phoneUntil: phoneUntil?.text, mentions: mentions, lostSessions: lostSessions)))
    }
}
