import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Saves, replaces or removes a segment, or records an export.
    mutating func segmenting(in project: ProjectID) -> Command {
        let last = world.state.segments(of: project).last?.id
        if let last, dice.once(in: 4) { return .segments(.remove(last, of: project, by: nil)) }
        if dice.once(in: 4) {
            return .segments(
                .recordExport(of: project, by: dice.pick(agents), customers: 3, segment: ""))
        }
        var filter = CustomerFilter()
        filter.tags = world.state.customerSchema(of: project).tags.prefix(1).map { .init($0.name) }
        if dice.once(in: 2) { filter.fields = [.init("plan", .equals, "pro")] }
        let id = dice.once(in: 2) ? last : nil
        return .segments(.save(id, in: project, by: nil, name: dice.pick(["a", "b"]), filter))
    }
}
