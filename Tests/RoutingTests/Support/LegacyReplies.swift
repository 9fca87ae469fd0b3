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

extension OutgoingMessage {
    /// The command for a cluster below level 4. There, only a text has a quote, and only a quote
    /// has a topic, from level 3 on.
    func legacyCommand(at level: FeatureLevel) -> Command {
        var message = self
        if message.quote == nil || level < .third { message.topic = nil }
        let tag: LegacyReply.Tag? =
            if file != nil {
                .replyWithFile
            } else if quote != nil {
                message.topic == nil ? .answer : .answerInTopic
            } else if !entities.isEmpty {
                .formattedReply
            } else {
                verdict == nil ? nil : .replyWithVerdict
            }
        guard let tag else { return .reply(session, by: author, text: text) }
        return Command(LegacyReply(tag: tag, message: message))
    }
}
