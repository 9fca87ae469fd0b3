import Wire

@testable import Routing
@testable import RoutingModel

extension Samples {
    static var connectedChats: [Command] {
        let (project, chat, agent) = (ProjectID(8), ConnectedChatID(9), AgentID(2))
        let customer = Chat(project: project, user: TelegramID(7))
        var settings = ProjectSettings(name: "p", botUsername: "b")
        settings.chats = ChatSettings(business: true, groups: true)
        var account = ChatSighting(.business, telegramID: 7, title: "a", username: "b", updateID: 3)
        account.connection = BusinessConnection(
            id: "c", isEnabled: true, rights: [.reply, .read], date: 5)
        var group = ChatSighting(.group, telegramID: -7, title: "a", username: "", updateID: 3)
        (group.isForum, group.membership) = (true, .administrator)
        group.addedBy = ChatInviter(id: TelegramID(7), name: "a", username: "")
        var options = ChatOptions()
        (options.automaticMessages, options.signsReplies) = (true, true)
        (options.anonymousAdministrators, options.answeredBy) = (.staff, .both)
        let commands: [ChatCommand] = [
            .observe(project, account), .observe(project, group),
            .register(chat, person: TelegramID(7), topic: 0, topicName: ""),
            .register(chat, person: nil, topic: 5, topicName: "t"),
            .migrate(project, from: -7, to: -9),
            .note(customer, .topicName("t"), updateID: 3),
            .note(customer, .topic(.closed), updateID: 3),
            .note(customer, .paused(true), updateID: 0),
            .note(customer, .answerDeleted, updateID: 3),
            .decide(chat, by: agent, .approve(options)),
            .decide(chat, by: agent, .configure(ChatOptions())),
            .decide(chat, by: agent, .decline), .decide(chat, by: agent, .forget),
        ]
        return [.createProject(by: nil, settings)] + commands.map(Command.chat)
    }
}
