import Wire

@testable import Routing
@testable import RoutingModel

extension TranslationSettings {
    static func sample(dailyCharacters: Int64 = 100) -> TranslationSettings {
        var settings = TranslationSettings()
        (settings.isEnabled, settings.url, settings.model) = (true, "https://a.example/v1", "m")
        settings.dailyCharacters = dailyCharacters
        return settings
    }
}

extension TranslationItem {
    /// A German message in another language.
    static func sample(of ordinal: Int64 = 0, language: Text = "en") -> TranslationItem {
        var item = TranslationItem(
            of: ordinal, writtenAt: LogTime(milliseconds: 4), language: language)
        (item.sourceLanguage, item.text, item.changed) = ("de", "t", ["5"])
        return item
    }
}

extension OriginalText {
    static let sample = OriginalText("o", language: "en")
}

extension RandomWorld {
    /// Translation is configured, a message is claimed, a claim ends, or a reply is translated.
    mutating func translating() -> Command {
        let project = dice.pick(projects)
        let user = TelegramID(Int64(dice.roll(1...25)))
        guard world.state.translates(project), !dice.once(in: 20),
            let id = world.state.latestSession(project: project, user: user)
                ?? world.state.sessions.sortedKeys.last
        else {
            var settings = TranslationSettings.sample()
            settings.isEnabled = !dice.once(in: 8)
            return .translation(.configure(project, by: nil, settings, sealedKey: [7]))
        }
        let (session, agent) = (world.state.session(id), dice.pick(agents))
        switch (dice.roll(1...12), world.state.translation(of: project).claims.first) {
        case (1, _): return .translation(.charge(project, by: agent, characters: 3))
        case (2, _): return .translation(.refund(project, day: 0, characters: 3))
        case (3, _):
            var message = OutgoingMessage(id, by: session?.owner ?? agent, text: "Hallo")
            message.original = .sample
            return .send(message)
        case (11, _): return .translation(.detectLanguage(dice.pick(["de", "ru"]), of: id))
        case (12, _):
            return .translation(.chooseLanguage(dice.pick(["", "off", "es"]), of: id, by: agent))
        case (4, let claim?):
            return .translation(.release([claim.message.ordinal], in: project, token: claim.token))
        case (5...7, let claim?):
            let item = TranslationItem.sample(of: claim.message.ordinal, language: claim.language)
            return .translation(.store(item, in: claim.session))
        default:
            let request = TranslationRequest(
                id, language: dice.pick(["en", "zh"]), [.init(0, characters: 4)],
                seen: session?.translatedThrough ?? 0, token: UInt64(world.index))
            return .translation(.claim(request, by: agent))
        }
    }
}

extension Samples {
    static var translation: [Command] {
        let (project, agent, session) = (ProjectID(1), AgentID(2), SessionID(3))
        var settings = TranslationSettings.sample(dailyCharacters: 5)
        settings.url = "u"
        let request = TranslationRequest(
            session, language: "en", [.init(1, characters: 9)], seen: 2, token: 7)
        var message = OutgoingMessage(session, by: agent, text: "t")
        message.original = .sample
        return [
            .translation(.configure(project, by: agent, settings, sealedKey: [7])),
            .translation(.claim(request, by: agent)),
            .translation(.store(.sample(), in: session)),
            .translation(.release([1], in: project, token: 7)),
            .translation(.charge(project, by: agent, characters: 9)),
            .translation(.refund(project, day: 4, characters: 9)),
            .translation(.detectLanguage("de", of: session)),
            .translation(.chooseLanguage("off", of: session, by: agent)),
            .send(message),
            .reviseQueued(OutboxID(4), by: agent, .caption("t", [], original: .sample), nil),
        ]
    }
}
