import Routing

/// The CSV columns of reports on a project with a bot.
extension BotOutcomes {
    var columns: [String] { ["botAlone", "botReachedPerson"] }
    var cells: [String] { ["\(alone)", "\(reachedPerson)"] }
}
