import Wire

// Everything that a customer can read or open, with its field in the API.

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

    package static func outboundTexts(of buttons: [Button], _ path: String)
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
        AutomaticMessage.allCases.flatMap { message -> [(field: String, text: Text)] in
            let known = Set(old[message].outboundTexts("").map(\.text))
            return self[message].outboundTexts(message.rawValue, versionsIn: "translations.")
                .filter { !known.contains($0.text) }
        }
    }
}

extension Localized {
    /// Includes what formatting hides or sets apart, such as the targets of links.
    package func outboundTexts(_ field: String, versionsIn prefix: String = "")
        -> [(field: String, text: Text)]
    {
        formattedTexts.flatMap { language, version -> [(field: String, text: Text)] in
            let name = language == Self.defaultKey ? field : "\(prefix)\(field).\(language)"
            var texts = [version.text] + version.entities.map(\.value)
            if !version.entities.isEmpty {
                texts.append(version.text.spaced(atEdgesOf: version.entities))
            }
            return texts.filter { !$0.isEmpty }.map { (name, $0) }
        }
    }
}

extension Text {
    /// The text with a space wherever formatting begins or ends. Formatting can set an Ethereum
    /// address apart from further digits that make it look like a transaction hash.
    package func spaced(atEdgesOf entities: [TextEntity]) -> Text {
        let edges = Set(entities.flatMap { [Int($0.offset), Int($0.offset) + Int($0.length)] })
        var (spaced, offset) = ("", 0)
        for scalar in string.unicodeScalars {
            if edges.contains(offset) { spaced += " " }
            spaced.unicodeScalars.append(scalar)
            offset += scalar.utf16.count
        }
        return Text(spaced)
    }
}
