import Routing
import Telegram
import Testing
import Wire

@testable import APIModels
@testable import Bots

@Suite struct ObstacleWordsTests {
    private func obstacle(_ description: Text, in kind: ChatKind, isDeletion: Bool = false)
        -> ReplyObstacle?
    {
        ReplyObstacle(
            BotFailure(kind: .badRequest, code: 400, description: description), in: kind,
            isDeletion: isDeletion)
    }

    @Test func `each of Telegram's refusals has its obstacle, but never in a private chat`() {
        let cases: [(ChatKind, Text, ReplyObstacle?)] = [
            (.business, "Bad Request: BUSINESS_PEER_INVALID", .paused),
            (.business, "Bad Request: BUSINESS_PEER_USAGE_MISSING", .windowClosed),
            (.business, "Bad Request: BUSINESS_CONNECTION_INVALID", .disconnected),
            (.business, "Bad Request: business connection not found", .disconnected),
            (.business, "Bad Request: BOT_ACCESS_FORBIDDEN", .noReplyRight),
            (.group, "Forbidden: bot was kicked from the supergroup chat", .botRemoved),
            (.group, "Forbidden: bot is not a member of the group chat", .botRemoved),
            (.group, "Forbidden: the group chat was deleted", .botRemoved),
            (.group, "Bad Request: message thread not found", .topicDeleted),
            (.group, "Bad Request: not enough rights to send photos to the chat", .cannotWrite),
            (
                .group,
                #"Bad Request: failed to send message #1 with the error message "TOPIC_CLOSED""#,
                .topicClosed
            ),
            (.group, "Bad Request: entity URL 'http://TOPIC_DELETED' is invalid", nil),
            (.group, "Bad Request: message is too long", nil),
        ]
        for (kind, description, expected) in cases {
            #expect(obstacle(description, in: kind) == expected, "\(description)")
            #expect(obstacle(description, in: .bot) == nil)
        }
        #expect(obstacle("BOT_ACCESS_FORBIDDEN", in: .business, isDeletion: true) == .noDeleteRight)
    }

    @Test(arguments: ReplyObstacle.allCases)
    func `a stored reason gives its obstacle's code, whatever Telegram said`(
        _ obstacle: ReplyObstacle
    ) {
        let words = DeliveryWords(reason: Text("\(obstacle.reason) (Forbidden: bot was kicked)"))
        #expect(words.code == obstacle.rawValue && words.advice == obstacle.advice)
    }
}
