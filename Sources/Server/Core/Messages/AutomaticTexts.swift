import APIModels
import Routing
import Wire

extension RoutingState {
    /// The placeholders of automatic texts that can be empty, without values. A new project is nil.
    func emptyPlaceholders(of project: ProjectID?) -> [Placeholder] {
        [Placeholder("customer", ""), Placeholder("minutes", "")]
            + (project.map { customerSchema(of: $0).placeholders(of: CustomerProfile()) } ?? [])
    }

    /// Refuses a fallback below level 5, where customers would get it with its braces.
    func checkFallbacks(
        in texts: @autoclosure () -> [(field: String, text: Text)], of project: ProjectID?
    ) throws(Problem) {
        guard !level.has(.placeholderFallbacks) else { return }
        let placeholders = emptyPlaceholders(of: project)
        if texts().contains(where: { $0.text.hasFallback(for: placeholders) }) { throw .needsLevel }
    }
}
