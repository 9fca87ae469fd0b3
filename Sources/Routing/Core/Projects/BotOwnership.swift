import Wire

// A bot belongs to one project, also while that project is archived. Projects from before level 4
// may share a bot, so only a change that creates a conflict is refused.
extension RoutingState {
    /// Whether `settings` would give a project, or a new one (nil), the bot of another project.
    /// A caller that can decrypt tokens passes `botID` to cover projects without a stored bot ID.
    public func takesOtherBot(
        _ settings: ProjectSettings, for id: ProjectID?,
        botID: (ProjectSettings) -> Int64? = \.botID
    ) -> Bool {
        var name = settings.botUsername.lowercased
        var bot = botID(settings)
        if let before = id.flatMap(project)?.settings {
            if before.botUsername.lowercased == name { name = "" }
            // The proposing node has verified that a replacement token is for the same bot.
            if !before.sealedToken.isEmpty, botID(before) ?? bot == bot { bot = nil }
        }
        return hasProject(besides: id, named: name, or: bot, upTo: .archived, botID)
    }

    /// Whether an archived project's bot is in use by an active project.
    public func isBotInUse(
        ofArchived id: ProjectID, botID: (ProjectSettings) -> Int64? = \.botID
    ) -> Bool {
        guard let project = project(id), project.lifecycle == .archived else { return false }
        return hasProject(
            besides: id, named: project.settings.botUsername.lowercased,
            or: botID(project.settings), upTo: .active, botID)
    }

    /// Whether `apply` lets a project, or a new one (nil), have the bot in `settings`.
    func isBotFree(_ settings: ProjectSettings, for id: ProjectID?) -> Bool {
        if level.has(.uniqueBots), takesOtherBot(settings, for: id) { return false }
        return settings.botUsername.isEmpty
            || rooms.allSatisfy {
                $0.project.id == id || $0.project.lifecycle == .deleted
                    || $0.project.settings.botUsername != settings.botUsername
            }
    }

    private func hasProject(
        besides id: ProjectID?, named name: Text, or bot: Int64?, upTo lifecycle: Lifecycle,
        _ botID: (ProjectSettings) -> Int64?
    ) -> Bool {
        rooms.contains { room in
            guard room.project.id != id, room.project.lifecycle <= lifecycle else { return false }
            let other = room.project.settings
            return !name.isEmpty && other.botUsername.lowercased == name
                || bot != nil && botID(other) == bot
        }
    }
}
