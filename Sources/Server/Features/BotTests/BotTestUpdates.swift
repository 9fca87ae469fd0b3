import Bots
import NodeRuntime
import Replica
import Routing
import Telegram
import Wire

/// An update that carries a `BotTestCode`.
enum BotTestUpdate {
    case start(BotTestCode, by: User)
    case press(BotTestCode, CallbackQuery)
}

/// Takes the updates of connection tests. They open no session and reach no bot program or menu,
/// and one with an invalid code causes no message. Loop's thread only.
struct BotTestUpdates {
    private let node: NodeHandle
    private let sender: BotTestSender
    private let answers: CallbackAnswers

    init(node: NodeHandle, services: NodeServices) {
        (self.node, sender, answers) = (node, services.botTestSender, services.callbackAnswers)
    }

    func take(
        _ update: BotTestUpdate, id: Int64, in project: ProjectID,
        completion: @escaping (UpdateOutcome) -> Void
    ) {
        switch update {
        case .start(let link, let tester):
            let button = BotTestCode()
            let command = BotTestCommand.open(
                project, linkHash: link.linkHash, buttonHash: button.buttonHash(for: tester),
                updateID: id)
            submit(command, completion) { test in
                guard let test else { return }
                sender.run(test: test, of: project, for: tester, buttonData: button.text)
            }
        case .press(let button, let query):
            let hash = button.buttonHash(for: query.from)
            submit(.press(project, buttonHash: hash, updateID: id), completion) { test in
                guard let token = node.secrets.botToken(of: node.state.project(project)) else {
                    return
                }
                let notice = test == nil ? Self.outdated : Self.received
                answers.answer(
                    query.id, notice: notice.text(for: query.from.languageCode), token: token
                ) { _ in }
            }
        }
    }

    /// `then` gets the test that has accepted the update, if any. It is not called for a duplicate.
    private func submit(
        _ command: BotTestCommand, _ completion: @escaping (UpdateOutcome) -> Void,
        then: @escaping (Int64?) -> Void
    ) {
        node.submit(.botTest(command)) { answer in
            guard case .applied(_, let outcome) = answer else {
                return completion(.refused("the test's update was not committed"))
            }
            guard case .done(let test) = outcome else {
                return completion(outcome == .duplicate ? .duplicate : .ignored)
            }
            completion(.accepted(result: test))
            then(test == 0 ? nil : test)
        }
    }

    private static let received = Localized(
        "Received. Roundhouse shows the result.", [.init("zh", "已收到，请在 Roundhouse 中查看结果。")])
    private static let outdated = Localized("This test has ended.", [.init("zh", "此测试已结束。")])
}
