import HTTP
import RoutingModel

/// The objects that one request of a dry run refers to and that earlier steps would have created.
struct DryRunRequest {
    static let path = "/api/v1/dry-run"

    private var agents: [[UInt8]] = []
    private var bots: [[UInt8]] = []
    private var pools: [[UInt8]] = []
    /// The project IDs of the planned pools and outgoing webhooks.
    private var poolProjects: [String] = []
    private var hookProjects: [String] = []

    /// The ID that the node gives to a planned agent.
    mutating func agent(_ login: String) -> String { Self.id(of: login, in: &agents) }

    /// The ID that the node gives to a planned project.
    mutating func project(_ bot: String) -> String { Self.id(of: bot, in: &bots) }

    /// The ID that the node gives to a planned pool.
    mutating func pool(_ name: String, of project: String) -> String {
        let id = Self.id(of: "\(project)/\(name)", in: &pools)
        if pools.count > poolProjects.count { poolProjects.append(project) }
        return id
    }

    /// Counts a planned outgoing webhook against its project's limit.
    mutating func addHook(of project: String) { hookProjects.append(project) }

    /// The request target that tries an operation.
    func target(_ method: HTTPMethod, _ path: String) -> String {
        "\(Self.path)?method=\(String(decoding: method.bytes, as: UTF8.self))&path=\(path)"
            + "&agents=\(agents.count)&projects=\(bots.count)"
            + "&pools=\(poolProjects.joined(separator: ","))"
            + "&hooks=\(hookProjects.joined(separator: ","))"
    }

    private static func id(of name: String, in names: inout [[UInt8]]) -> String {
        let bytes = Array(name.utf8)
        let place = names.firstIndex(of: bytes) ?? names.count
        if place == names.count { names.append(bytes) }
        return "\(PlannedObjects.firstID + Int64(place))"
    }
}
