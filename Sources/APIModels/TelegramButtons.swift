import Routing
import Wire

/// Telegram's checks of the buttons of menus and broadcasts. One refused button makes Telegram
/// refuse the whole message. Only the API checks this, so buttons that are stored stay valid.
package enum TelegramButtons {
    /// The labels and URLs of one message. Telegram does not document its limit for a keyboard,
    /// which users have measured at about 10 KB. The rest is left for callback data and Back.
    static let bytes = 9000

    /// The problems of a message's buttons. `path` is the field that lists them.
    static func problems(of buttons: [Menu.Button], path: String) -> [MenuProblem] {
        var found: [MenuProblem] = []
        var size = 0
        for (place, button) in buttons.enumerated() {
            found += problems(ofLabel: button.label, path: "\(path)[\(place)].label")
            if !button.url.isEmpty, !isAccepted(button.url) {
                found.append(MenuProblem(code: .refusedUrl, field: "\(path)[\(place)].url"))
            }
            size += button.url.utf8.count + (button.label.texts.map(\.utf8.count).max() ?? 0)
        }
        if size > bytes { found.append(MenuProblem(code: .buttonsTooLarge, field: path)) }
        return found
    }

    /// A version with only ASCII white space is no problem, because it counts as missing.
    static func problems(ofLabel label: Localized, path: String) -> [MenuProblem] {
        label.texts.contains(where: TelegramText.hasInvisiblePart)
            ? [MenuProblem(code: .invisibleLabel, field: path)] : []
    }

    /// Whether TDLib's `check_link` accepts a URL that has passed `Menu.isURL`.
    private static func isAccepted(_ url: Text) -> Bool {
        let scheme = "tg://".utf8
        guard url.utf8.starts(with: scheme) else {
            return TelegramText.objection(toLink: url.string) == nil
        }
        return url.utf8.dropFirst(scheme.count).prefix { !"/?#".utf8.contains($0) }.allSatisfy {
            let character = Character(Unicode.Scalar($0))
            return character.isASCII
                && (character.isLetter || character.isNumber || "-_".contains(character))
        }
    }

    /// Throws if Telegram would refuse one of a broadcast's buttons.
    package static func check(_ content: BroadcastContent) throws(Problem) {
        let found =
            problems(of: content.buttons, path: "buttons")
            + problems(ofLabel: content.unsubscribeLabel, path: "unsubscribeLabel")
        guard let first = found.first else { return }
        throw .invalid(
            first.sentence, first.code == .refusedUrl ? .format : .length, field: first.field,
            hint: "Correct the button, or remove it.")
    }
}

extension Menu {
    /// The buttons that Telegram would refuse.
    package var buttonProblems: [MenuProblem] {
        var found = TelegramButtons.problems(ofLabel: back, path: "back")
        for (number, step) in steps.enumerated() {
            var own: [MenuProblem] =
                switch step.action {
                case .buttons(let buttons):
                    TelegramButtons.problems(of: buttons, path: "steps[\(number)].buttons")
                case .question(let question) where question.answer.hasContactButton:
                    TelegramButtons.problems(
                        ofLabel: question.contactLabel, path: "steps[\(number)].contactLabel")
                case .question, .handover, .end: []
                }
            if let question = step.action.question, question.allowsSkip {
                own += TelegramButtons.problems(
                    ofLabel: question.skipLabel, path: "steps[\(number)].skipLabel")
            }
            found += own.map { MenuProblem(code: $0.code, step: step.id, field: $0.field) }
        }
        return found
    }
}
