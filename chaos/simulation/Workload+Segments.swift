import Routing
import Wire

extension Workload {
    /// Saves, replaces or removes a segment.
    func segmenting(in project: ProjectID, _ state: RoutingState) -> Command {
        let last = state.segments(of: project).last?.id
        if let last, cluster.chance.happens(permille: 300) {
            return .segments(.remove(last, of: project, by: nil))
        }
        var filter = CustomerFilter()
        filter.tags = state.customerSchema(of: project).tags.prefix(1).map { .init($0.name) }
        filter.activeWithinDays = UInt32(cluster.chance.number(1...30))
        let id = cluster.chance.happens(permille: 500) ? last : nil
        let name = Text("segment \(cluster.chance.number(1...3))")
        return .segments(.save(id, in: project, by: nil, name: name, filter))
    }
}
