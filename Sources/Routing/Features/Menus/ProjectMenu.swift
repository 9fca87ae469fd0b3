import Wire

/// A project's draft and published menus, and the index of the conversations in them.
public struct ProjectMenu: Equatable, Sendable {
    /// The value of the project's row in `RowTable.menu`.
    struct Head: Equatable, Sendable {
        var draft: Menu?
        var version: Int64 = 0
        var isEnabled = false
    }

    var head = Head()
    /// The latest version, and the older ones that conversations are in.
    var versions: [Int64: Menu] = [:]
    /// How many conversations are in each version. Derived from the sessions.
    var conversations: [Int64: Int] = [:]
    /// The conversations that are to reach a person, by `MenuPlace.due`. Derived likewise.
    var dues = OrderedSet<QueuePlace>()

    /// The menu as it was last saved.
    public var draft: Menu? { head.draft }
    /// The number of the latest published version; 0 if there is none.
    public var version: Int64 { head.version }
    /// Whether the latest version is in use.
    public var isEnabled: Bool { head.isEnabled }
    /// The latest published version, even while the menu is switched off.
    public var published: Menu? { versions[version] }

    /// The stored files that any version refers to.
    var pictures: [StoredFileID] {
        (Array(versions.values) + [draft ?? Menu()]).flatMap { $0.steps.compactMap(\.picture) }
    }
}

extension ProjectMenu.Head: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(draft)
        writer.put(version)
        writer.put(isEnabled)
    }

    init(from r: inout ByteReader) throws(WireError) {
        self.init(draft: try r.take(), version: try r.take(), isEnabled: try r.take())
    }
}

extension RoutingState {
    /// A project's menus; empty if none was ever saved.
    public func menu(of project: ProjectID) -> ProjectMenu { menus[project] ?? ProjectMenu() }

    /// The menu that new conversations get; nil while there is none.
    public func activeMenu(of project: ProjectID) -> Menu? {
        hasMenu(project) ? menus[project]?.published : nil
    }

    /// The commands that Telegram should list for a project's bot, without their slashes.
    public func menuCommands(of project: ProjectID) -> [(command: Text, description: Localized)] {
        activeMenu(of: project)?.commands.map { ($0.command, $0.description) } ?? []
    }

    /// Whether a project's menu is published and switched on.
    public func hasMenu(_ project: ProjectID) -> Bool {
        !menus.isEmpty && menus[project]?.head.isEnabled == true
    }

    /// Whether a project has a bot, which is either a program or a menu.
    public func hasBot(_ project: ProjectID) -> Bool { hasProgram(project) || hasMenu(project) }

    private func refusalToEditMenu(of project: ProjectID, by: AgentID?) -> Refusal? {
        guard let state = lifecycle(of: .project(project)) else { return .notFound }
        guard isManager(by, of: project) else { return .forbidden }
        return state == .deleted ? .invalid("deleted") : nil
    }

    /// Applies `MenuCommand.saveDraft`. A picture that the project does not have is left out and
    /// not refused, because a replay of the journal has no files and must have the same outcome.
    mutating func saveDraft(_ menu: Menu, of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToEditMenu(of: project, by: by) { return .refused(refusal) }
        if let violation = menu.violation { return .refused(.invalid(Text(violation.field))) }
        var menu = menu
        for (number, step) in menu.steps.enumerated() {
            if let id = step.picture, !canUse(id, in: project) { menu.steps[number].picture = nil }
        }
        changeMenu(of: project) { $0.draft = menu }
        return .done(id: project.rawValue)
    }

    /// Applies `MenuCommand.publish`.
    mutating func publishMenu(of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToEditMenu(of: project, by: by) { return .refused(refusal) }
        guard !hasProgram(project) else { return .refused(.invalid(MenuCommand.conflict)) }
        guard let menu = menus[project]?.draft, !menu.problems.contains(where: \.isBlocking) else {
            return .refused(.invalid("draft"))
        }
        let version = menus[project]!.version + 1
        let older = menus[project]!.versions.keys.sorted()
        let kept = older.filter { menus[project]!.conversations[$0] != nil }
            .suffix(Menu.Limits.olderVersions)
        for old in older where !kept.contains(old) { setMenu(nil, version: old, of: project) }
        setMenu(menu, version: version, of: project)
        changeMenu(of: project) { ($0.version, $0.isEnabled) = (version, true) }
        noteMenuSwitch(project)
        return .done(id: project.rawValue)
    }

    /// Applies `MenuCommand.unpublish`.
    mutating func unpublishMenu(of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToEditMenu(of: project, by: by) { return .refused(refusal) }
        if hasMenu(project) {
            changeMenu(of: project) { $0.isEnabled = false }
            noteMenuSwitch(project)
        }
        return .done(id: project.rawValue)
    }

    /// Forgets the menus of a deleted project. Its last conversations may still be in the index.
    mutating func removeMenus(of project: ProjectID) {
        guard let versions = menus[project]?.versions.keys.sorted() else { return }
        for version in versions { setMenu(nil, version: version, of: project) }
        changeMenu(of: project) { $0 = ProjectMenu.Head() }
        scheduleBot(roomSlots[project]!)
    }

    private mutating func noteMenuSwitch(_ project: ProjectID) {
        scheduleBot(roomSlots[project]!)
        draft.applied.events.append(.projectChanged(project))
    }

    private mutating func changeMenu(
        of project: ProjectID, _ change: (inout ProjectMenu.Head) -> Void
    ) {
        change(&menus[project, default: ProjectMenu()].head)
        draft.applied.write(.menu, project.rawValue, as: menus[project]!.head.encodedAlone())
        updateFileUse(in: project)
    }

    /// Stores or deletes a published version. The caller updates the use of files.
    mutating func setMenu(_ menu: Menu?, version: Int64, of project: ProjectID) {
        menus[project]!.versions[version] = menu
        draft.applied.write(.menuVersion, project.rawValue, version, as: menu?.encodedAlone())
    }
}
