import Wire

/// The messages that a project sends by itself.
public enum AutomaticMessage: String, Hashable, Sendable, CaseIterable {
    // The raw values are the API's names. The order is that of the encoded translations.
    case welcome, privacyNotice, nobodyAvailable, outOfHours

    fileprivate var place: Int { Self.allCases.firstIndex(of: self)! }

    fileprivate var standard: WritableKeyPath<DeskBook, Text> {
        switch self {
        case .welcome: \.welcome
        case .privacyNotice: \.privacyNotice
        case .nobodyAvailable: \.nobodyAvailable
        case .outOfHours: \.outOfHours
        }
    }
}

extension DeskBook {
    /// An automatic message with its versions by language, which need level 4, and their entities.
    public subscript(message: AutomaticMessage) -> Localized {
        get {
            Localized(self[keyPath: message.standard], versions(of: message))
                .with(entities: entities(of: message))
        }
        set {
            self[keyPath: message.standard] = newValue.standard
            let all = AutomaticMessage.allCases.map {
                $0 == message ? newValue.versions : versions(of: $0)
            }
            translations = all.allSatisfy(\.isEmpty) ? [] : all
            let lists = AutomaticMessage.allCases.map {
                $0 == message ? newValue.entities : entities(of: $0)
            }
            formatting = lists.allSatisfy(\.isEmpty) ? [] : lists
        }
    }

    /// An automatic message in a session's language; empty if none is to be sent.
    package func text(_ message: AutomaticMessage, for session: Session) -> FormattedText {
        translations.isEmpty && formatting.isEmpty
            ? FormattedText(self[keyPath: message.standard])
            : self[message].formatted(for: session.spokenLanguage)
    }

    /// Whether the translations and entities are valid and in the form that the subscript gives.
    var hasValidTranslations: Bool {
        var rebuilt = DeskBook()
        for message in AutomaticMessage.allCases {
            guard self[message].isValid(maxBytes: Limits.text) else { return false }
            rebuilt[message] = self[message]
        }
        return rebuilt.translations == translations && rebuilt.formatting == formatting
    }

    private func entities(of message: AutomaticMessage) -> [[TextEntity]] {
        message.place < formatting.count ? formatting[message.place] : []
    }

    private func versions(of message: AutomaticMessage) -> [Localized.Version] {
        message.place < translations.count ? translations[message.place] : []
    }
}
