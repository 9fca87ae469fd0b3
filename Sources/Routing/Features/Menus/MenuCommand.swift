import Wire

/// The commands with which a manager edits a project's menu.
public enum MenuCommand: Hashable, Sendable {
    /// Replaces the draft. Refused as `invalid` with the field of a `Menu.violation`.
    case saveDraft(ProjectID, by: AgentID?, Menu)
    /// Makes the draft the menu for new conversations. Refused as `invalid("draft")` if there is
    /// none or it has a blocking problem, and as `invalid(conflict)` while a bot program is on.
    case publish(ProjectID, by: AgentID?)
    /// Switches the menu off. Its conversations go to a person.
    case unpublish(ProjectID, by: AgentID?)

    /// The text of the refusal to have both a menu and a bot program.
    public static let conflict: Text = "a menu and a bot program"
}

extension Command {
    /// A command that edits a project's menu.
    public static func menu(_ command: MenuCommand) -> Command { Command(command) }
}

extension MenuCommand: CommandFamily {
    var traits: CommandTraits {
        let (project, by, act): (ProjectID, AgentID?, AuditLine.Act) =
            switch self {
            case .saveDraft(let project, let by, _): (project, by, .changedMenuDraft)
            case .publish(let project, let by): (project, by, .publishedMenu)
            case .unpublish(let project, let by): (project, by, .unpublishedMenu)
            }
        let subject = AuditSubject.part(of: project) { state, facts in
            let menu = state.menu(of: project)
            if act != .changedMenuDraft {
                facts.add("enabled", state.hasMenu(project))
                facts.add("menuVersion", menu.version)
                facts.add("menuSteps", menu.published?.steps.count ?? 0)
            } else if let draft = menu.draft {
                facts.add("menuDraft", Text(draft.encodedAlone()).masked)
                facts.add("menuSteps", draft.steps.count)
            }
        }
        var level = FeatureLevel.fourth
        if case .saveDraft(_, _, let menu) = self, menu.steps.contains(where: \.hasExtraFields) {
            level = .fifth
        }
        if case .saveDraft(_, _, let menu) = self,
            menu.steps.contains(where: { $0.headStartSeconds > 0 })
        {
            level = .seventh
        }
        return CommandTraits(
            level, by: by, audit: (act, subject), on: .setting(Setting(.menu, of: project)))
    }

    var forJournal: Command {
        switch self {
        case .saveDraft(let project, let by, let menu):
            menu.violation == nil ? .menu(.saveDraft(project, by: by, menu.forJournal)) : .advance
        case .publish, .unpublish: Command(self)
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .saveDraft(let project, let by, let menu): state.saveDraft(menu, of: project, by: by)
        case .publish(let project, let by): state.publishMenu(of: project, by: by)
        case .unpublish(let project, let by): state.unpublishMenu(of: project, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case saveDraft = 236
        case publish = 237
        case unpublish = 238
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .saveDraft(let project, let by, let menu):
            put(.saveDraft, project, by, menu, into: &writer)
        case .publish(let project, let by): put(.publish, project, by, into: &writer)
        case .unpublish(let project, let by): put(.unpublish, project, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .saveDraft: self = .saveDraft(try r.take(), by: try r.take(), try r.take())
        case .publish: self = .publish(try r.take(), by: try r.take())
        case .unpublish: self = .unpublish(try r.take(), by: try r.take())
        }
    }
}
