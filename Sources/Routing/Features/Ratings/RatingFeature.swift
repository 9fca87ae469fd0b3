/// Ratings: the question after a conversation, and the customer's score and comments.
///
/// Uses: Webhooks.
struct RatingFeature: Feature {
    /// The sessions with a scheduled question, by its time. The sessions have everything else.
    var due = OrderedSet<QueuePlace>()

    static let commands: [any CommandFamily.Type] = []
    static let tables: [RowTable: TableDefinition] = [:]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {
        state.setRatingDue(nil, of: &session)
        session.rating = SessionRating(questions: session.rating.questions)
    }
    static func delete(_ session: Session, in state: inout RoutingState) {}
    /// `hasFeatureTimer` keeps a session with a scheduled question or an open comment prompt.
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {}
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) { state.resetRatingTimes() }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) {}
}
