import Wire

@testable import Routing
@testable import RoutingModel

/// The reply commands of feature levels 2 and 3, each with its own fields.
extension Command {
    static func replyWithVerdict(
        _ id: SessionID, by agent: AgentID, text: Text, _ verdict: Verdict
    ) -> Command {
        legacy(.replyWithVerdict, OutgoingMessage(id, by: agent, text: text), verdict)
    }

    static func formattedReply(
        _ id: SessionID, by agent: AgentID, text: Text, _ entities: [TextEntity],
        _ verdict: Verdict?
    ) -> Command {
        legacy(.formattedReply, OutgoingMessage(id, by: agent, text: text, entities), verdict)
    }

    static func answer(
        _ id: SessionID, by agent: AgentID, to quote: SentMessage, text: Text,
        _ entities: [TextEntity], _ verdict: Verdict?, topic: Int64? = nil
    ) -> Command {
        var message = OutgoingMessage(id, by: agent, text: text, entities)
        (message.quote, message.topic) = (quote, topic)
        return legacy(topic == nil ? .answer : .answerInTopic, message, verdict)
    }

    static func replyWithFile(
        _ id: SessionID, by agent: AgentID, caption: Text, _ entities: [TextEntity],
        _ verdict: Verdict?, _ file: FileOffer
    ) -> Command {
        var message = OutgoingMessage(id, by: agent, text: caption, entities)
        message.file = file
        return legacy(.replyWithFile, message, verdict)
    }

    private static func legacy(
        _ tag: LegacyReply.Tag, _ message: OutgoingMessage, _ verdict: Verdict?
    ) -> Command {
        var message = message
        message.verdict = verdict
        return Command(LegacyReply(tag: tag, message: message))
    }
}
