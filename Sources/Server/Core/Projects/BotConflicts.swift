import APIModels
import Routing
import Telegram
import Wire

/// Keeps two projects from sharing a bot. `apply` also decides between concurrent requests, but
/// only a node can read the bot ID in a token that was stored below level 4.
extension ProjectHandlers {
    /// Stores the bot ID of a new token.
    func recordBotID(of token: String?, in settings: inout ProjectSettings) {
        guard let token else { return }
        settings.botID = BotToken.botID(of: Text(token))
    }

    /// The check of a project's new settings; nil if they keep its bot.
    func botCheck(_ settings: ProjectSettings, for project: Project?) -> APICall.Precheck? {
        if let before = project?.settings, before.botUsername == settings.botUsername,
            before.sealedToken == settings.sealedToken
        {
            return nil
        }
        return {
            // A token that cannot be decrypted counts as that of no real bot.
            let isTaken = node.state.takesOtherBot(settings, for: project?.id) {
                botID(of: $0) ?? ($0.sealedToken.isEmpty ? nil : 0)
            }
            return isTaken ? Self.botTaken : nil
        }
    }

    /// The check before a project is restored.
    func botCheck(restoring id: ProjectID) -> APICall.Precheck {
        { node.state.isBotInUse(ofArchived: id, botID: botID) ? Self.botTaken : nil }
    }

    /// The problem for a refusal of a project's settings or of its restoration.
    static func botProblem(_ refusal: Refusal) -> Problem? {
        refusal == .alreadyExists ? botTaken : nil
    }

    private func botID(of settings: ProjectSettings) -> Int64? {
        guard settings.botID == nil, !settings.sealedToken.isEmpty else { return settings.botID }
        return secrets.open(settings.sealedToken, for: .botToken).flatMap(BotToken.botID)
    }

    private static let botTaken = Problem(
        409, "already_exists", "Already exists",
        detail: "Another project has this bot's username or a token of this bot.",
        hint: "Use that project, or delete it first. An archived project keeps its bot.")
}
