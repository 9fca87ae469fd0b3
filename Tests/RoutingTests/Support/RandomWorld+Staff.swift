import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// A command about the team's Telegram accounts, or a connected chat's tags.
    mutating func staffing() -> Command {
        let (agent, by, project) = (dice.pick(agents), dice.pick(agents), dice.pick(projects))
        let account = TelegramAccount(TelegramID(Int64(dice.roll(1...3))), name: "N", username: "")
        switch dice.roll(1...8) {
        case 1, 2: return .staff(.issueLink(agent, secretHash: "s"))
        case 3, 4:
            world.updateID += 1
            return .staff(
                .redeemLink(agent, secretHash: "s", account, in: project, updateID: world.updateID))
        case 5: return .staff(.unlink(agent, by: by))
        case 6:
            return .staff(
                .listColleague(account, as: dice.once(in: 2) ? agent : nil, in: project, by: by))
        case 7: return .staff(.removeColleague(account.user, of: project, by: by))
        default:
            let chat = world.state.connectedChats(in: project).last?.id ?? ConnectedChatID(1)
            let tags = world.state.customerSchema(of: project).tags.prefix(dice.roll(0...2))
            return .profile(.tagChat(chat, by: by, tags.map(\.number)))
        }
    }
}
