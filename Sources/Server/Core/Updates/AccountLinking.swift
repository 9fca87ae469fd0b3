import Bots
import Jobs
import NodeRuntime
import Replica
import Routing
import Wire

/// Takes the `/start` with which an agent links their Telegram account, and lets the bot answer it.
/// The message opens no session and reaches no bot program. Loop's thread only.
struct AccountLinking {
    private let node: NodeHandle
    private let answers: CallbackAnswers

    init(node: NodeHandle, services: NodeServices) {
        (self.node, answers) = (node, services.callbackAnswers)
    }

    func redeem(
        _ start: AccountLinkStart, in project: ProjectID,
        completion: @escaping (UpdateOutcome) -> Void
    ) {
        let command = StaffCommand.redeemLink(
            start.code.agent, secretHash: start.code.secretHash, start.account, in: project,
            updateID: start.updateID)
        node.submit(.staff(command)) { answer in
            guard case .applied(_, let outcome) = answer else {
                return completion(.refused("the account link was not committed"))
            }
            guard case .done(let number) = outcome, let result = AccountLinkResult(rawValue: number)
            else { return completion(outcome == .duplicate ? .duplicate : .ignored) }
            completion(.accepted(result: number))
            guard start.account.isOfPerson,
                let token = node.secrets.botToken(of: node.state.project(project))
            else { return }
            answers.answer(start.account.user, with: text(of: result, for: start), token: token)
        }
    }

    private func text(of result: AccountLinkResult, for start: AccountLinkStart) -> Text {
        switch result {
        case .linked:
            let name = node.state.agent(start.code.agent)?.name ?? ""
            return Text("\(Self.linked.text(for: start.language))\n\(name)")
        case .invalid: return Self.invalid.text(for: start.language)
        case .taken: return Self.taken.text(for: start.language)
        }
    }

    private static let linked = Localized(
        "This account is now linked. Your messages in client groups count as this agent's:",
        [.init("zh", "您的 Telegram 账号已关联。您在客户群组中发送的消息将计为以下客服的回复：")])
    private static let invalid = Localized(
        "This link has expired or was already used. Create a new one on your account page.",
        [.init("zh", "此链接已过期或已被使用。请在账户页面重新生成。")])
    private static let taken = Localized(
        "This account is linked to another agent. Unlink it there, then open the link again.",
        [.init("zh", "此 Telegram 账号已关联其他客服。请先解除关联，再重新打开链接。")])
}
