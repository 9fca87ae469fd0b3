import Routing

/// Finds the project of a link, whose reports count its clicks. A link's rule may start a session
/// in another project, and retention keeps the totals of that click with the session's project.
struct LinkProjects: Sendable {
    /// The API never moves a link to another project, so these stay valid.
    private var known: [LinkID: ProjectID] = [:]

    /// Nil if there is no such link. No report can ask for its clicks.
    mutating func project(of link: LinkID, _ reader: StateReader) throws(StorageError) -> ProjectID?
    {
        if known[link] == nil, let row = try reader.row(.link, major: link.rawValue) {
            known[link] = (try? Link(id: link, value: row))?.settings.project
        }
        return known[link]
    }

    /// The project of each link that a row of totals counts.
    mutating func projects(
        ofLinksIn totals: KeptTotals?, _ reader: StateReader
    ) throws(StorageError) -> [LinkID: ProjectID] {
        var projects: [LinkID: ProjectID] = [:]
        for link in Set(totals?.linkCounts.map(\.link) ?? []) {
            projects[link] = try project(of: link, reader)
        }
        return projects
    }
}
