import Base
import Routing
import Wire

extension API {
    /// `GET /api/v1/me/telegram-account`.
    package struct OwnTelegramAccount: Encodable {
        struct Account: Encodable {
            var telegramId: String
            var name: String
            var username: String?
            var linkedAt: String
        }
        struct Project: Encodable {
            var id: String
            var name: String
            var botName: String
        }
        @Null var account: Account?
        var projects: [Project]

        /// `projects` are those whose bots the agent can link through.
        package init(_ linked: StaffAccount?, projects: [Routing.Project]) {
            self.projects = projects.map {
                Project(
                    id: "\($0.id)", name: $0.settings.name.string,
                    botName: $0.settings.botUsername.string)
            }
            account = linked.map {
                Account(
                    telegramId: "\($0.account.user)", name: $0.account.name.string,
                    username: $0.account.username.unlessEmpty, linkedAt: $0.since.text)
            }
        }
    }

    /// A Telegram account of a project's team.
    package struct Colleague: Encodable {
        var telegramId: String
        var name: String
        var username: String?
        var agent: String?
        /// `linked` or `listed`.
        var source: String
        var since: String
        var isActive: Bool

        package init(_ staff: StaffAccount, isLinked: Bool, isActive: Bool) {
            (telegramId, name) = ("\(staff.account.user)", staff.account.name.string)
            (username, agent) = (staff.account.username.unlessEmpty, staff.agent.map { "\($0)" })
            (source, since) = (isLinked ? "linked" : "listed", staff.since.text)
            self.isActive = isActive
        }
    }
}
