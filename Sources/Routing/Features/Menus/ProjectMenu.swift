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
    public func menu(of project: ProjectID) -> ProjectMenu {
        features.menus.all[project] ?? ProjectMenu()
    }

    /// The menu that new conversations get; nil while there is none.
    public func activeMenu(of project: ProjectID) -> Menu? {
        hasMenu(project) ? features.menus.all[project]?.published : nil
    }

    /// The commands that Telegram should list for a project's bot, without their slashes.
    public func menuCommands(of project: ProjectID) -> [(command: Text, description: Localized)] {
        activeMenu(of: project)?.commands.map { ($0.command, $0.description) } ?? []
    }

    /// Whether a project's menu is published and switched on.
    public func hasMenu(_ project: ProjectID) -> Bool {
        !features.menus.all.isEmpty && features.menus.all[project]?.head.isEnabled == true
    }

    /// Applies `MenuCommand.saveDraft`. A picture that the project does not have is left out and
    /// not refused, because a replay of the journal has no files and must have the same outcome.
    mutating func saveDraft(_ menu: Menu, of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        if let violation = menu.violation { return .refused(.invalid(Text(violation.field))) }
        var menu = menu
        for (number, step) in menu.steps.enumerated() {
            if let id = step.picture, !canUse(id, in: project) { menu.steps[number].picture = nil }
        }
        if self.menu(of: project).draft == nil { didChangeFeatureUse(in: project) }
        changeMenu(of: project) { $0.draft = menu }
        return .done(id: project.rawValue)
    }

    /// Applies `MenuCommand.publish`.
    mutating func publishMenu(of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        guard !hasProgram(project) else { return .refused(.invalid(MenuCommand.conflict)) }
        guard let menu = features.menus.all[project]?.draft,
            !menu.problems.contains(where: \.isBlocking)
        else {
            return .refused(.invalid("draft"))
        }
        let version = features.menus.all[project]!.version + 1
        let older = features.menus.all[project]!.versions.keys.sorted()
        let kept = older.filter { features.menus.all[project]!.conversations[$0] != nil }
            .suffix(Menu.Limits.olderVersions)
        for old in older where !kept.contains(old) { setMenu(nil, version: old, of: project) }
        setMenu(menu, version: version, of: project)
        changeMenu(of: project) { ($0.version, $0.isEnabled) = (version, true) }
        noteMenuSwitch(project)
        return .done(id: project.rawValue)
    }

    /// Applies `MenuCommand.unpublish`.
    mutating func unpublishMenu(of project: ProjectID, by: AgentID?) -> Outcome {
        if let refusal = refusalToConfigure(project, by: by) { return .refused(refusal) }
        if hasMenu(project) {
            changeMenu(of: project) { $0.isEnabled = false }
            noteMenuSwitch(project)
        }
        return .done(id: project.rawValue)
    }

    /// Forgets the menus of a deleted project. Its last conversations may still be in the index.
    mutating func removeMenus(of project: ProjectID) {
        guard let versions = features.menus.all[project]?.versions.keys.sorted() else { return }
        for version in versions { setMenu(nil, version: version, of: project) }
        changeMenu(of: project) { $0 = ProjectMenu.Head() }
        scheduleBot(roomSlots[project]!)
    }

    private mutating func noteMenuSwitch(_ project: ProjectID) {
        scheduleBot(roomSlots[project]!)
        draft.applied.events.append(.projectChanged(project))
    }

    mutating func changeMenu(
        of project: ProjectID, _ change: (inout ProjectMenu.Head) -> Void
    ) {
        change(&features.menus.all[project, default: ProjectMenu()].head)
        draft.applied.write(
            .menu, project.rawValue, as: features.menus.all[project]!.head.encodedAlone())
        updateFileUse(in: project)
    }

    /// Stores or deletes a published version. The caller updates the use of files.
    mutating func setMenu(_ menu: Menu?, version: Int64, of project: ProjectID) {
        features.menus.all[project]!.versions[version] = menu
        draft.applied.write(.menuVersion, project.rawValue, version, as: menu?.encodedAlone())
    }

    /// Traps if the index disagrees with the sessions, or a version is kept in vain. For tests.
    func checkMenus() {
        var expected: [ProjectID: ProjectMenu] = [:]
        for id in sessions.sortedKeys {
            guard let session = sessions[id], let place = session.menuPlace else { continue }
            precondition(session.state == .bot && Set(place.path).count == place.path.count)
            precondition(
                (place.due != nil) == (place.hasAsked || place.delivery == .failed)
                    || (level.has(.uncertainMenuSteps) && place.delivery.isInDoubt
                        && place.due != nil)
            )
            if let menu = features.menus.all[session.project]!.versions[place.version] {
                let kind = menu.steps[Int(place.path.last!)].action.kind
                precondition(kind == .buttons || kind == .question)
            }
            expected[session.project, default: ProjectMenu()]
                .conversations[place.version, default: 0] += 1
            if let due = place.due {
                expected[session.project]!.dues.insert(QueuePlace(since: due, session: id))
            }
        }
        for (project, menu) in features.menus.all {
            let index = expected[project] ?? ProjectMenu()
            precondition(level.has(.menus) && !(menu.isEnabled && hasProgram(project)))
            precondition(menu.conversations == index.conversations && menu.dues == index.dues)
            precondition(expiries[.feature(.menu(project))] == menu.dues.first?.since)
            precondition(menu.versions.count <= Menu.Limits.olderVersions + 1)
            precondition((menu.published != nil) == (menu.version > 0))
            for version in menu.versions.keys {
                precondition(version == menu.version || menu.conversations[version] != nil)
            }
        }
    }
}
