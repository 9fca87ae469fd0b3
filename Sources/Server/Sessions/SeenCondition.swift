import APIModels
import HTTPService
import NodeRuntime
import Routing
import Wire

// The field `seen`, with which a request refuses to bury a message that its caller has not read.
extension APICall {
    /// The body of an action that has no fields of its own.
    struct SeenBody: Decodable {
        var version: Int64?
        var seen: String?
    }

    /// The action with the condition that the field `seen` states. Without that field, and below
    /// feature level 5, the action has no condition.
    func command(ifSeen field: String?, _ make: (Int64) -> SeenCommand) throws(Problem) -> Command {
        guard let field else { return make(0).action }
        guard let index = Int64(field), index >= 0 else {
            throw .invalidField("seen", .format, "must be a log index.")
        }
        return server.node.level >= .fifth ? .ifSeen(make(index)) : make(index).action
    }
}
