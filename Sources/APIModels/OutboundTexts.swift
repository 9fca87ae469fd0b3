import Routing
import Wire

// Everything that a customer can read or open, with its field in the API.

extension BroadcastContent {
    package var outboundTexts: [(field: String, text: Text)] {
        text.outboundTexts("text") + unsubscribeLabel.outboundTexts("unsubscribeLabel")
            + Menu.outboundTexts(of: buttons, "buttons")
    }
}

extension Menu {
    package var outboundTexts: [(field: String, text: Text)] {
        var texts = back.outboundTexts("back")
        for (place, entry) in commands.enumerated() {
            texts += entry.description.outboundTexts("commands[\(place)].description")
        }
        for (place, step) in steps.enumerated() {
            let path = "steps[\(place)]"
            texts += step.text.outboundTexts("\(path).text")
            switch step.action {
            case .buttons(let buttons): texts += Self.outboundTexts(of: buttons, "\(path).buttons")
            case .question(let question):
                texts += question.retry.outboundTexts("\(path).retry")
                texts += question.contactLabel.outboundTexts("\(path).contactLabel")
                texts += question.skipLabel.outboundTexts("\(path).skipLabel")
            case .handover, .end: break
            }
        }
        return texts
    }

    fileprivate static func outboundTexts(of buttons: [Button], _ path: String)
        -> [(field: String, text: Text)]
    {
        buttons.enumerated().flatMap { place, button in
            button.label.outboundTexts("\(path)[\(place)].label")
                + Localized(button.url).outboundTexts("\(path)[\(place)].url")
        }
    }
}

extension DeskBook {
    /// The texts of the automatic messages that are new, so that an old one hinders no other edit.
    package func outboundTexts(notIn old: DeskBook) -> [(field: String, text: Text)] {
        AutomaticMessage.allCases.flatMap { message in
            self[message].outboundTexts(message.rawValue, versionsIn: "translations.")
                .filter { !old[message].texts.contains($0.text) }
        }
    }
}

extension Localized {
    fileprivate func outboundTexts(_ field: String, versionsIn prefix: String = "")
        -> [(field: String, text: Text)]
    {
        let others = versions.map { (field: "\(prefix)\(field).\($0.language)", text: $0.text) }
        return ([(field: field, text: standard)] + others).filter { !$0.text.isEmpty }
    }
}
