import Base
import Raft
import Routing

/// The messages that a console gets.
package enum LiveMessage {
    private struct Message: Encodable {
        var type: String
        var index: String?
        var node: String?
        var session: SessionOrID?
        var item: API.Item?
        var agent: LiveAgent?
        var project: API.Me.OwnProject?
    }
    private struct LiveAgent: Encodable {
        var id: String
        var name: String
        var presence: String
        var away: Bool
        /// Only for the agent's own consoles.
        var mentions: [String]?
    }
    private enum SessionOrID: Encodable {
        case whole(API.Session)
        case id(SessionID)
        func encode(to encoder: any Encoder) throws {
            var container = encoder.singleValueContainer()
            switch self {
            case .whole(let session): try container.encode(session)
            case .id(let id): try container.encode("\(id)")
            }
        }
    }

    package static let refresh = JSON.encode(Message(type: "refresh"))
    package static let draining = JSON.encode(Message(type: "draining"))
    package static let pong = JSON.encode(Message(type: "pong"))
    package static let signedOut = JSON.encode(Message(type: "signedOut"))

    package static func hello(index: LogIndex, node: NodeID) -> [UInt8] {
        JSON.encode(Message(type: "hello", index: "\(index)", node: "\(node)"))
    }
    /// Adds the index to a `session` or `item` message.
    package static func indexed(_ message: [UInt8], _ index: LogIndex) -> [UInt8] {
        let ending = ",\"index\":\"\(index.rawValue)\"}".utf8
        var whole: [UInt8] = []
        whole.reserveCapacity(message.count + ending.count)
        whole += message.dropLast()
        whole += ending
        return whole
    }
    package static func session(_ view: API.Session) -> [UInt8] {
        JSON.encode(Message(type: "session", session: .whole(view)))
    }
    package static func gone(_ id: SessionID, index: LogIndex) -> [UInt8] {
        JSON.encode(Message(type: "gone", index: "\(index)", session: .id(id)))
    }
    package static func item(_ item: API.Item, of id: SessionID) -> [UInt8] {
        JSON.encode(Message(type: "item", session: .id(id), item: item))
    }
    package static func project(_ view: API.Me.OwnProject, index: LogIndex) -> [UInt8] {
        JSON.encode(Message(type: "project", index: "\(index)", project: view))
    }
    package static func agent(_ agent: API.AgentSummary, isAway: Bool, mentions: [String]? = nil)
        -> [UInt8]
    {
        JSON.encode(
            Message(
                type: "agent",
                agent: LiveAgent(
                    id: agent.id, name: agent.name, presence: agent.presence, away: isAway,
                    mentions: mentions)))
    }
}
