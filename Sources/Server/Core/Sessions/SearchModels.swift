import APIModels
import Base
import Routing
import Storage
import Wire

extension API {
    /// What was found: a session, and the words in it that were looked for.
    struct Found: Encodable {
        var session: Session
        var item: Item?
        /// Where the words were found; absent when none were looked for.
        var match: Match?

        enum Match: String, Encodable { case text, customer, profile, id }
    }

    /// A page of what was found.
    struct FoundPage: Encodable {
        var index: String
        var items: [Found]
        /// A page may be short, or empty, and another one follow.
        @Null var next: String?
        /// Up to which log index texts are found; absent when none were looked for.
        var searchIndex: String?
    }
}

/// The history item that a search returns for a hit.
struct FoundItem: Sendable {
    var hit: SearchHit
    var ordinal: Int64
    var item: HistoryItem
    /// The item's translation, if the words are in that.
    var translation: TranslationItem?

    /// Whether both are hits on the same message, in whichever language.
    func repeats(_ other: FoundItem) -> Bool {
        hit.session == other.hit.session && ordinal == other.ordinal
            && hit.isCustomer == other.hit.isCustomer
    }

    /// Whether the hit may be due to words that were deleted in Telegram. The index does not
    /// tell a reply's own words from those that it quotes.
    func isDeleted(in session: Session, for question: Text) -> Bool {
        guard !hit.isCustomer else { return false }
        if session.isDeleted(item) { return true }
        guard translation == nil, let own = session.textBesideDeletedQuote(in: item) else {
            return false
        }
        let text = own.string.lowercased()
        return !question.string.lowercased().split(whereSeparator: \.isWhitespace)
            .allSatisfy { text.contains($0) }
    }

    func view(of session: Session, in state: RoutingState) -> API.Item {
        // A hit on the customer comes with one of their messages, which may be deleted.
        let shown = session.isDeleted(item) ? item.withoutWords : item
        var view = state.view(shown, ordinal: ordinal, in: session)
        view.translation = translation.map(API.TranslationDetails.init)
        return view
    }
}

/// What sessions must be like to be found, beside that who asks sees them.
struct SearchFilter {
    var project: ProjectID?
    var state: Session.State?
    var kind: ChatKind?
    var agent: AgentID?
    var link: LinkID?
    var tag: Text?
    /// When, in milliseconds of log time: of the text, or of the session's last message.
    var span = Int64.min..<Int64.max

    /// The filter of a request.
    init(_ call: APICall) throws(Problem) {
        func moment(_ name: Text) throws(Problem) -> Int64? {
            guard let text = call.parameter(name) else { return nil }
            guard let milliseconds = RFC3339.milliseconds(text) else {
                throw .invalidParameter(
                    "\(name)", .format, "must be a time such as 2026-12-31T00:00:00Z.")
            }
            return milliseconds
        }
        project = try call.id(named: "project")
        agent = try call.id(named: "agent")
        link = try call.id(named: "link")
        kind = try call.chatKind
        tag = call.parameter("tag").map { Text($0) }
        if let word = call.parameter("status") {
            state = Session.State.allCases.first { $0.word == word }
            guard state != nil else {
                throw .invalidParameter(
                    "status", .choice, "must be unassigned, assigned, completed or bot.")
            }
        }
        let (from, to) = (try moment("from") ?? .min, try moment("to") ?? .max)
        guard from <= to else {
            throw .invalidParameter("from", .order, "must not be later than the parameter to.")
        }
        span = from..<to
    }

    /// Whether a session is one of those, whenever it was.
    func matches(_ session: Session, _ state: RoutingState) -> Bool {
        if let project, session.project != project { return false }
        if let wanted = self.state, wanted != (session.isOfBot ? .bot : session.state) {
            return false
        }
        if let kind, session.chatKind != kind { return false }
        if let agent, session.owner != agent, session.lastOwner != agent { return false }
        if let link, !session.touches.contains(where: { $0.link == link }) { return false }
        if let tag, !state.tags(of: session.id).contains(tag) { return false }
        return true
    }

    /// Whether something happened in the session's last message's time.
    func matchesTime(_ session: Session) -> Bool {
        span.contains((session.last?.at ?? session.openedAt).milliseconds)
    }
}
