import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What is kept of a forum in which nobody has asked the team for anything.
@Suite struct QuietGroupTests {
    private static let day: Int64 = 86_400_000
    private var world = World.newest
    private let manager: AgentID
    private let forum: ConnectedChatID
    private let topic: Chat

    init() {
        manager = world.agent("manager", isAdmin: true)
        let project = world.project([manager]) {
            ($0.chats.groups, $0.reopenMilliseconds) = (true, 0)
        }
        var seen = ChatSighting(.group, telegramID: -5, title: "Acme", username: "", updateID: 1)
        seen.isForum = true
        forum = ConnectedChatID(world.done(.chat(.observe(project, seen))))
        world.done(.chat(.decide(forum, by: manager, .approve(ChatOptions()))))
        let number = world.done(.chat(.register(forum, person: nil, topic: 7, topicName: "Bills")))
        topic = Chat(project: project, user: TelegramID(number))
    }

    @Test mutating func `An unused topic keeps its name until the approval ends`() {
        world.pass(milliseconds: 30 * Self.day)
        #expect(world.state.address(of: topic)?.topicName == "Bills")
        world.done(.chat(.decide(forum, by: manager, .decline)))
        #expect(world.state.address(of: topic) == nil)
    }

    @Test mutating func `Unaddressed messages get one completed session a day`() throws {
        var (message, context) = (world.message(topic.user.rawValue), MessageContext())
        (context.chatKind, context.addressing) = (.group, .aside)
        message.extras.context = context
        var outcomes: [Outcome] = []
        for _ in 0..<3 {
            outcomes.append(world.update(topic.project, .message(message)))
            world.pass(milliseconds: Self.day / 2)
        }
        #expect(outcomes[0] == outcomes[1] && outcomes[1] != outcomes[2])
        #expect(!world.state.isWithPerson(topic))
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }
}
