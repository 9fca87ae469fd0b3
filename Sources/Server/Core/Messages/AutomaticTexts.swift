import Routing
import Wire

extension RoutingState {
    /// The placeholders of automatic texts that can be empty, without values.
    func emptyPlaceholders(of project: ProjectID) -> [Placeholder] {
        [Placeholder("customer", ""), Placeholder("minutes", "")]
            + customerSchema(of: project).placeholders(of: CustomerProfile())
    }
}
