import NodeRuntime
import Routing

/// Adds what an update in a private chat means to the project's menu.
struct MenuUpdates: UpdateFeature {
    let node: NodeHandle

    func extendsPlainMessages(of project: ProjectID) -> Bool { node.read { $0.hasMenu(project) } }

    func extend(_ incoming: IncomingUpdate) {
        guard incoming.chatUpdate == nil, extendsPlainMessages(of: incoming.project) else { return }
        incoming.inbound.reading = node.read { $0.menuReading(of: incoming.inbound) }
    }
}
