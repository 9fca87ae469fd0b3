import Raft
import Routing
import Wire

/// What pages have from `/me` besides their own agent: who may do what in which project, and what
/// its sessions are filed by. A page reads it once, so it is told of each change.
struct ProjectWatch {
    /// Something that pages have is other than they have it.
    struct Change {
        var index: LogIndex
        /// The project that is another one now; nil: somebody became an administrator, or is none
        /// any more.
        var project: ProjectID?
        /// Whose permissions changed: they see other sessions, so their pages read everything anew.
        var agents: Set<AgentID>
    }

    /// A project, as far as pages show it.
    private struct Known: Equatable {
        var name: Text
        var lifecycle: Lifecycle
        var members: [AgentID]
        var permissions: [AgentID: Permissions] = [:]
        var tags: [Text]
        var replyTargetRevision: String?
        var customerSchemaRevision: String?
        var outcomeTypesRevision: String?
        var hasBot: Bool
        var translates: Bool
        var dedicatedAgents: Bool
        var chatRequests: Int
        var botProblems: [BotProblem]
        var fallback: WebhookFallback?
        /// Not in the project's view, but its event makes a customer panel reload them.
        var chatTags: [ConnectedChatID: [UInt32]]
        var visibleFeatures: VisibleFeatures?

        init(_ project: Project, in state: RoutingState) {
            name = project.settings.name
            lifecycle = project.lifecycle
            members = project.members.map(\.agent)
            tags = state.deskBook(of: project.id).tags
            replyTargetRevision = state.replyTargetRevision(of: project.id)
            customerSchemaRevision = state.customerSchemaRevision(of: project.id)
            outcomeTypesRevision = state.outcomeTypesRevision(of: project.id)
            hasBot = state.hasBot(project.id)
            translates = state.translates(project.id)
            dedicatedAgents = project.settings.dedicatedAgents
            chatRequests = state.chatRequestCount(in: project)
            botProblems = state.botProblems(of: project.id)
            fallback = project.intake.fallback
            chatTags = state.chatTagNumbers(in: project.id)
            visibleFeatures = state.visibleFeatures(of: project)
            for member in project.members { permissions[member.agent] = member.permissions }
        }

        /// Whose permissions are others than before the project was like this.
        func agents(otherThanIn before: Known?) -> Set<AgentID> {
            let all = Set(members).union(before?.members ?? [])
            return all.filter { permissions[$0] != before?.permissions[$0] }
        }
    }

    private var known: [ProjectID: Known] = [:]
    private(set) var administrators: Set<AgentID> = []
    /// In order.
    private var changes: [Change] = []

    /// Learns how everything is, before any page has it.
    mutating func begin(in state: RoutingState) {
        for project in state.projects { known[project.id] = Known(project, in: state) }
        administrators = Set(state.agents.filter(\.isAdmin).map(\.id))
    }

    /// Looks at projects and accounts that changed; gives what pages have to learn of it.
    mutating func look(
        at events: [(index: LogIndex, event: Event)], in state: RoutingState
    ) -> [Change] {
        var found: [Change] = []
        for (index, event) in events {
            switch event {
            case .projectChanged(let id):
                guard let project = state.project(id) else { continue }
                let now = Known(project, in: state)
                let before = known.updateValue(now, forKey: id)
                guard now != before else { continue }
                found.append(
                    Change(index: index, project: id, agents: now.agents(otherThanIn: before)))
            case .agentChanged(let id):
                let isAdministrator = state.agent(id)?.isAdmin ?? false
                guard isAdministrator != administrators.contains(id) else { continue }
                if isAdministrator { administrators.insert(id) } else { administrators.remove(id) }
                found.append(Change(index: index, project: nil, agents: [id]))
            default: continue
            }
        }
        changes += found
        return found
    }

    /// All projects, in no particular order.
    var ids: some Sequence<ProjectID> { known.keys }

    /// The projects that list an agent as a member, in no particular order.
    func ids(withMember agent: AgentID) -> [ProjectID] {
        known.compactMap { $0.value.permissions[agent] == nil ? nil : $0.key }
    }

    /// The changes after an index, as far as they are remembered.
    func changes(after index: LogIndex) -> [Change] { changes.filter { $0.index > index } }

    /// Nobody asks about what happened up to an index any more.
    mutating func forget(through index: LogIndex) { changes.removeAll { $0.index <= index } }
}
