import APIModels
import Base
import Routing
import Wire

extension API {
    /// Everything that is kept of a project's customer, but for agents' private notes.
    package struct CustomerData: Encodable {
        /// A link that led here, with the click where it is known.
        struct Led: Encodable {
            var link: Named
            var clickedAt: String
            var startedAt: String
            @Null var click: ClickView?
            /// The click's header as stored; `click` has only what was recognised in it.
            @Null var userAgent: String?
        }
        struct OneSession: Encodable {
            var id: String
            var kind: String
            /// Present if the session is another customer's, and `items` has only the person's.
            var isPartial: Bool?
            var state: String
            var openedAt: String
            @Null var completedAt: String?
            var name: String
            var username: String
            /// The last activity according to an imported list.
            var importedActiveAt: String?
            var language: String
            /// Absent unless the customer chose one in a menu.
            var chosenLanguage: String?
            /// Absent unless a program has suggested a reply that is still on offer.
            var suggestion: String?
            var tags: [String]
            var links: [Led]
            /// Absent if the session has none.
            var outcomes: [OutcomeView]?
            /// The profile that the person has in a Business chat; absent if there is none.
            var profile: Profile?
            var items: [Item]
        }
        /// A Business account that the person owns, or a request of a group that they added.
        struct OwnChat: Encodable {
            var id: String
            var kind: String
            var status: String
            /// The person's name and username, as stored with the chat.
            var name: String
            var username: String
        }
        struct Colleague: Encodable {
            var name: String
            var username: String
        }
        struct LastBroadcast: Encodable {
            var broadcast: Named
            var sentAt: String
        }
        struct Listing: Encodable {
            var broadcast: Named
            var lists: [String]
            /// The default labels of the buttons.
            var pressed: [String]
        }
        var index: String
        var project: Named
        var user: String
        var isBarred: Bool
        /// Absent unless the customer has unsubscribed from broadcasts.
        var isUnsubscribed: Bool?
        /// Absent if the customer is subscribed.
        var unsubscribedBy: String?
        /// Absent if the customer got none. No history has those that reached an evicted session.
        var lastBroadcast: LastBroadcast?
        /// The broadcasts whose reports list the customer; absent if there are none.
        var broadcasts: [Listing]?
        /// Absent if the customer has none.
        var profile: Profile?
        /// The values of removed fields and choices, which stay until the profile next changes.
        var removedValues: [String]?
        /// Absent if there are none.
        var chats: [OwnChat]?
        /// Absent unless the project lists the person as a colleague.
        var colleague: Colleague?
        /// False when there is more than one answer holds.
        var whole: Bool
        /// Where the rest begins, perhaps within the last session's items.
        @Null var next: String?
        var sessions: [OneSession]
        /// The JSON of the updates that wait for the bot program; on the last page, if any wait.
        var programUpdates: [String]?
        /// The same for the updates that wait for the repair of a damaged session.
        var parkedUpdates: [String]?
    }
}

extension API {
    /// The erasure of a customer, and how far each node is with it.
    package struct ErasureView: Encodable {
        struct OnNode: Encodable {
            var node: String
            /// Up to which log index nothing erased is in the node's files.
            var erasedThrough: String
            /// Whether that is so for this erasure.
            var done: Bool
        }
        var index: String
        var id: String
        var project: Named
        var by: Named
        var askedAt: String
        /// What stands in the place of the customer's number from here on.
        var customer: String
        /// Sessions that say nothing of the customer any more.
        var sessions: Int
        /// When no row said anything of the customer any more; null while it is under way.
        @Null var finishedAt: String?
        @Null var finishedIndex: String?
        var nodes: [OnNode]
        /// Whether it is finished, and done on every node.
        var done: Bool

        package init(
            _ erasure: Erasure, in state: RoutingState, index: String, nodes members: [UInt64]
        ) {
            self.index = index
            id = "\(erasure.id)"
            let name = state.project(erasure.project)?.settings.name.string
            project = Named(id: "\(erasure.project)", name: name ?? "project \(erasure.project)")
            by = state.named(erasure.by)
            askedAt = erasure.askedAt.text
            customer = "\(erasure.pseudonym)"
            sessions = state.erasedSessionCount(of: erasure)
            finishedAt = erasure.finishedAt?.text
            finishedIndex = erasure.finishedAt == nil ? nil : "\(erasure.finishedIndex)"
            let isFinished = erasure.finishedAt != nil
            nodes = members.map { node in
                let through = state.erasedThrough(at: node)
                return OnNode(
                    node: "\(node)", erasedThrough: "\(through)",
                    done: isFinished && through >= erasure.finishedIndex)
            }
            done = nodes.allSatisfy(\.done) && isFinished
        }
    }
}

extension API.CustomerData {
    /// What a scan found; nil: nothing.
    package init?(index: String, _ scan: CustomerScan, in state: RoutingState) {
        let queued = state.program(of: scan.project).backlog.updates(of: scan.user)
        let unsubscribed = state.unsubscribedCustomers(of: scan.project)
        unsubscribedBy = unsubscribed[scan.user]?.word
        isUnsubscribed = unsubscribedBy == nil ? nil : true
        let chat = Chat(project: scan.project, user: scan.user)
        let parked = state.updatesParked(of: chat)
        guard
            !scan.sessions.isEmpty || !queued.isEmpty || !parked.isEmpty
                || unsubscribed.lists(scan.user) || scan.isContinued || state.hasChatData(of: chat),
            let project = state.project(scan.project)
        else { return nil }
        self.index = index
        self.project = API.Named(id: "\(project.id)", name: project.settings.name.string)
        user = "\(scan.user)"
        isBarred = state.isBarred(scan.user, of: scan.project)
        whole = scan.next == nil
        next = scan.next.map { "\($0.session)-\($0.ordinal)" }
        sessions = scan.sessions
        let own = state.connectedChats(naming: chat).map {
            OwnChat(
                id: "\($0.id)", kind: "\($0.kind.word)", status: $0.status.word,
                name: ($0.addedBy?.name ?? $0.title).string,
                username: ($0.addedBy?.username ?? $0.username).string)
        }
        if !own.isEmpty { chats = own }
        colleague = state.colleague(scan.user, of: scan.project).map {
            Colleague(name: $0.account.name.string, username: $0.account.username.string)
        }
        if let (id, at) = state.lastBroadcast(of: chat) {
            let name = state.broadcast(id)?.content.name.string ?? "broadcast \(id)"
            lastBroadcast = LastBroadcast(
                broadcast: API.Named(id: "\(id)", name: name), sentAt: at.text(in: scan.zone))
        }
        let listings = state.listings(of: chat).map { broadcast, lists, pressed in
            Listing(
                broadcast: API.Named(id: "\(broadcast.id)", name: broadcast.content.name.string),
                lists: lists.map(\.word),
                pressed: pressed.map { broadcast.content.buttons[$0].label.text(for: "").string })
        }
        if !listings.isEmpty { broadcasts = listings }
        let stored = state.profile(of: chat)
        let schema = state.customerSchema(of: project.id)
        if !stored.isEmpty {
            profile = API.Profile(
                of: Chat(project: scan.project, user: scan.user), stored, in: state)
            // It stays stored while the setting is off.
            if let agent = stored.dedicatedAgent { profile?.dedicatedAgent = state.named(agent) }
        }
        let shown = schema.values(of: stored).map(\.field.number)
        let removed = stored.values.filter { !shown.contains($0.field) }
        if !removed.isEmpty { removedValues = removed.map(\.text.string) }
        guard whole else { return }
        let exported = { (updates: [[UInt8]]) -> [String]? in
            updates.isEmpty ? nil : updates.compactMap { UpdateExport.text(of: $0, for: scan.user) }
        }
        programUpdates = exported(queued.filter { !$0.isLapsed }.map(\.json))
        parkedUpdates = exported(parked.map(\.body))
    }
}

extension API.CustomerData.OneSession {
    /// A session without its items.
    init(_ piece: CustomerScan.Piece, in state: RoutingState, zone: Zone) {
        let session = piece.session
        id = "\(session.id)"
        self.state = session.state.word
        openedAt = session.openedAt.text(in: zone)
        completedAt = session.completedAt?.text(in: zone)
        kind = "\(session.chatKind.word)"
        items = []
        guard !piece.isPartial else {
            // The rest describes another customer. A group's title only says where they wrote.
            name = session.chatKind == .group ? session.name.string : ""
            (isPartial, username, language, tags, links) = (true, "", "", [], [])
            return
        }
        name = session.name.string
        username = session.username.string
        importedActiveAt = session.importedActiveAt?.text(in: zone)
        language = session.language.string
        chosenLanguage = session.chosenLanguage.isEmpty ? nil : session.chosenLanguage.string
        suggestion = session.suggestion?.text.string
        tags = state.tags(of: session.id).map(\.string)
        links = session.touches.map { .init($0, piece.clicks[$0.key], in: state, zone: zone) }
        if session.hasOutcomes { outcomes = session.outcomes.map { state.view($0, in: session) } }
        if session.chatKind == .business, !session.profile.isEmpty {
            let chat = Chat(project: session.project, user: session.user)
            profile = API.Profile(of: chat, session.profile, in: state)
        }
    }

    /// Adds the items of a piece, and the links that only those items have.
    mutating func add(
        _ piece: CustomerScan.Piece, _ read: [API.Item], in state: RoutingState, zone: Zone
    ) {
        items += read
        // The session lists its first links and its latest one, which stays last.
        links.insert(
            contentsOf: piece.unlisted.map {
                API.CustomerData.Led($0, piece.clicks[$0.key], in: state, zone: zone)
            }, at: max(0, links.count - 1))
    }
}

extension API.CustomerData.Led {
    init(_ touch: Touch, _ click: Click?, in state: RoutingState, zone: Zone) {
        link = API.Named(
            id: "\(touch.link)", name: state.linkName(of: touch) ?? "link \(touch.link)")
        clickedAt = touch.clickedAt.text(in: zone)
        startedAt = touch.startedAt.text(in: zone)
        self.click = click.map { API.ClickView($0, zone: zone) }
        userAgent = click?.userAgent.string
    }
}
