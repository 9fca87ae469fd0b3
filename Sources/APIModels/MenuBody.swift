import Base
import Routing
import Wire

extension API {
    /// A menu in requests and responses. A request may omit a value, or send null or "" for it.
    package struct MenuBody: Codable, Sendable {
        struct Command: Codable {
            var command: String
            var description: LocalizedText?
            var step: String?
        }

        struct Link: Codable {
            var linkId: String
            var step: String?
        }

        struct Button: Codable {
            var label: LocalizedText?
            var step: String?
            var url: String?
        }

        /// A button of a step, which unlike that of a broadcast can set something.
        struct StepButton: Codable {
            var label: LocalizedText?
            var step, url: String?
            var sets: Effect?
        }

        struct Effect: Codable {
            var tag, field, value, language: String?
        }

        /// Has the fields of every type of step, but reads and writes only those of its own.
        struct Step {
            var id: String
            var type: String
            var text: LocalizedText?
            var picture: String?
            var name: String?
            var keywords: [String]?
            var formatting, retryFormatting: Formatting?
            var buttons: [StepButton]?
            var answer, field, next: String?
            var retry, contactLabel, skipLabel: LocalizedText?
            var allowBack, allowSkip: Bool?
            var poolId, language, whenClosed: String?
            var headStartSeconds: Int?
            var tags: [String]?
        }

        private enum CodingKeys: CodingKey {
            case start, timeoutSeconds, back, commands, links, steps
        }

        var start: String?
        var timeoutSeconds: Int?
        var back: LocalizedText?
        var commands: [Command]?
        var links: [Link]?
        var steps: [Step]

        init(_ menu: Menu) {
            start = menu.start.unlessEmpty
            timeoutSeconds = menu.timeoutSeconds
            back = LocalizedText(menu.back)
            commands = menu.commands.map {
                Command(
                    command: $0.command.string, description: LocalizedText($0.description),
                    step: $0.step.unlessEmpty)
            }
            links = menu.links.map { Link(linkId: "\($0.link)", step: $0.step.unlessEmpty) }
            steps = menu.steps.map(Step.init)
        }

        package func encode(to encoder: any Encoder) throws {
            var fields = encoder.container(keyedBy: CodingKeys.self)
            try fields.encode(start, forKey: .start)
            try fields.encode(timeoutSeconds, forKey: .timeoutSeconds)
            try fields.encode(back, forKey: .back)
            try fields.encode(commands, forKey: .commands)
            try fields.encode(links, forKey: .links)
            try fields.encode(steps, forKey: .steps)
        }

        /// The menu, which is well-formed and within the limits but may be incomplete.
        package func menu() throws(Problem) -> Menu {
            var menu = Menu(start: Text(start ?? ""), back: try back.checked("back"))
            menu.timeoutSeconds = timeoutSeconds ?? menu.timeoutSeconds
            for (place, entry) in (commands ?? []).enumerated() {
                menu.commands.append(
                    Menu.Shortcut(
                        command: Text(entry.command),
                        description: try entry.description.checked(
                            "commands[\(place)].description"), step: Text(entry.step ?? "")))
            }
            for (place, entry) in (links ?? []).enumerated() {
                menu.links.append(
                    Menu.LinkStart(
                        link: try API.checkedID(entry.linkId, "links[\(place)].linkId"),
                        step: Text(entry.step ?? "")))
            }
            for (place, step) in steps.enumerated() {
                menu.steps.append(try step.checked("steps[\(place)]"))
            }
            if let violation = menu.violation { throw Problem(violation) }
            return menu
        }
    }
}

extension API.MenuBody.Step: Codable {
    private enum CodingKeys: CodingKey {
        case id, type, text, picture, buttons, answer, field, next, retry, contactLabel
        case poolId, tags, language, whenClosed, headStartSeconds
        case name, keywords, allowBack, allowSkip, skipLabel, formatting, retryFormatting
    }

    init(_ step: Menu.Step) {
        self.init(
            id: step.id.string, type: step.action.kind.word, text: API.LocalizedText(step.text),
            picture: step.picture.map { "\($0)" })
        name = step.name.unlessEmpty
        formatting = API.Formatting(step.text)
        keywords = step.keywords.isEmpty ? nil : step.keywords.map(\.string)
        switch step.action {
        case .buttons(let list):
            buttons = list.map(API.MenuBody.StepButton.init)
        case .question(let question):
            (answer, field) = (question.answer.word, question.field.unlessEmpty)
            (next, retry) = (question.next.unlessEmpty, question.retry.unlessEmpty)
            contactLabel = question.contactLabel.unlessEmpty
            retryFormatting = API.Formatting(question.retry)
            allowBack = question.allowsBack ? true : nil
            allowSkip = question.allowsSkip ? true : nil
            skipLabel = question.skipLabel.unlessEmpty
        case .handover(let to):
            (poolId, tags) = (
                to.pool.map { "\($0)" }, to.tags.isEmpty ? nil : to.tags.map(\.string)
            )
            (language, whenClosed) = (to.language.unlessEmpty, to.whenClosed.unlessEmpty)
            headStartSeconds = API.shown(headStart: to.headStartSeconds)
        case .end: break
        }
    }

    /// The fields of other types are not read, so they are refused as unknown.
    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        func read<Value: Decodable>(_ key: CodingKeys) throws -> Value? {
            try fields.decodeIfPresent(Value.self, forKey: key)
        }
        let word = try fields.decode(String.self, forKey: .type)
        self.init(
            id: try fields.decode(String.self, forKey: .id), type: word, text: try read(.text),
            picture: try read(.picture))
        (name, keywords) = (try read(.name), try read(.keywords))
        formatting = try read(.formatting)
        switch Menu.Kind.allCases.first(where: { $0.word == word }) {
        case .buttons: buttons = try read(.buttons)
        case .question:
            (answer, field, next) = (try read(.answer), try read(.field), try read(.next))
            (retry, contactLabel) = (try read(.retry), try read(.contactLabel))
            (allowBack, allowSkip) = (try read(.allowBack), try read(.allowSkip))
            (skipLabel, retryFormatting) = (try read(.skipLabel), try read(.retryFormatting))
        case .handover:
            (poolId, tags) = (try read(.poolId), try read(.tags))
            (language, whenClosed) = (try read(.language), try read(.whenClosed))
            headStartSeconds = try read(.headStartSeconds)
        case .end: break
        case nil:
            // The wrong type is the cause to report, so no step's field may count as unknown.
            for key in fields.allKeys { _ = fields.contains(key) }
        }
    }

    func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encode(id, forKey: .id)
        try fields.encode(type, forKey: .type)
        try fields.encode(name, forKey: .name)
        try fields.encodeIfPresent(keywords, forKey: .keywords)
        try fields.encode(text, forKey: .text)
        try fields.encodeIfPresent(formatting, forKey: .formatting)
        try fields.encode(picture, forKey: .picture)
        try fields.encodeIfPresent(buttons, forKey: .buttons)
        try fields.encodeIfPresent(answer, forKey: .answer)
        try fields.encodeIfPresent(field, forKey: .field)
        try fields.encodeIfPresent(next, forKey: .next)
        try fields.encodeIfPresent(retry, forKey: .retry)
        try fields.encodeIfPresent(retryFormatting, forKey: .retryFormatting)
        try fields.encodeIfPresent(contactLabel, forKey: .contactLabel)
        try fields.encodeIfPresent(allowBack, forKey: .allowBack)
        try fields.encodeIfPresent(allowSkip, forKey: .allowSkip)
        try fields.encodeIfPresent(skipLabel, forKey: .skipLabel)
        try fields.encodeIfPresent(poolId, forKey: .poolId)
        try fields.encodeIfPresent(tags, forKey: .tags)
        try fields.encodeIfPresent(language, forKey: .language)
        try fields.encodeIfPresent(whenClosed, forKey: .whenClosed)
        try fields.encodeIfPresent(headStartSeconds, forKey: .headStartSeconds)
    }

    fileprivate func checked(_ path: String) throws(Problem) -> Menu.Step {
        var step = Menu.Step(
            id: Text(id),
            text: try text.checked("\(path).text").with(formatting, "\(path).formatting"),
            picture: try optionalIdentifier(picture, "\(path).picture"), action: try action(path))
        step.name = Text(name?.unpadded ?? "")
        step.keywords = (keywords ?? []).map { Text($0.unpadded) }
        return step
    }

    private func action(_ path: String) throws(Problem) -> Menu.Action {
        switch try API.choice(type, "\(path).type", Menu.Kind.allCases, \.word) {
        case .buttons:
            var checked: [Menu.Button] = []
            for (place, button) in (buttons ?? []).enumerated() {
                checked.append(try button.checked("\(path).buttons[\(place)]"))
            }
            return .buttons(checked)
        case .question:
            var question = Menu.Question(
                try API.choice(
                    answer ?? "text", "\(path).answer", Menu.Answer.allCases, \.word),
                field: Text(field ?? ""), next: Text(next ?? ""),
                retry: try retry.checked("\(path).retry")
                    .with(retryFormatting, "\(path).retryFormatting"),
                contactLabel: try contactLabel.checked("\(path).contactLabel"))
            (question.allowsBack, question.allowsSkip) = (allowBack ?? false, allowSkip ?? false)
            question.skipLabel = try skipLabel.checked("\(path).skipLabel")
            return .question(question)
        case .handover:
            return .handover(
                Menu.Destination(
                    pool: try optionalIdentifier(poolId, "\(path).poolId"),
                    tags: (tags ?? []).map { Text($0) }, language: Text(language ?? "").lowercased,
                    whenClosed: Text(whenClosed ?? ""),
                    headStartSeconds: try API.checked(
                        headStart: headStartSeconds, "\(path).headStartSeconds") ?? 0))
        case .end: return .end
        }
    }
}

extension API.MenuBody.Button {
    init(_ button: Menu.Button) {
        self.init(
            label: API.LocalizedText(button.label), step: button.step.unlessEmpty,
            url: button.url.unlessEmpty)
    }

    func checked(_ path: String) throws(Problem) -> Menu.Button {
        Menu.Button(
            try label.checked("\(path).label"), step: Text(step ?? ""),
            url: Text(url?.unpadded ?? ""))
    }
}

extension API.MenuBody.StepButton {
    init(_ button: Menu.Button) {
        let (plain, effect) = (API.MenuBody.Button(button), button.effect)
        self.init(label: plain.label, step: plain.step, url: plain.url)
        guard !effect.isEmpty else { return }
        sets = API.MenuBody.Effect(
            tag: effect.tag.unlessEmpty, field: effect.field.unlessEmpty,
            value: effect.value.unlessEmpty, language: effect.language.unlessEmpty)
    }

    func checked(_ path: String) throws(Problem) -> Menu.Button {
        var button = try API.MenuBody.Button(label: label, step: step, url: url).checked(path)
        button.effect = Menu.Effect(
            tag: Text(sets?.tag ?? ""), field: Text(sets?.field ?? ""),
            value: Text(sets?.value?.unpadded ?? ""),
            language: Text(sets?.language ?? "").lowercased)
        return button
    }
}

extension Problem {
    init(_ violation: Menu.Violation) {
        self = .invalidField(violation.field, violation.kind.rule, violation.rule + ".")
    }
}

func optionalIdentifier<ID: Identifier>(_ text: String?, _ field: String) throws(Problem)
    -> ID?
{
    guard let text, !text.isEmpty else { return nil }
    return try API.checkedID(text, field) as ID
}

extension API.LocalizedText? {
    /// `Menu.violation` checks the lengths, in characters.
    func checked(_ field: String) throws(Problem) -> Localized {
        try self?.localized(field, maxBytes: .max) ?? ""
    }
}

extension Localized {
    fileprivate var unlessEmpty: API.LocalizedText? { self == "" ? nil : API.LocalizedText(self) }
}

extension Menu.Violation.Kind {
    fileprivate var rule: Problem.Rule {
        switch self {
        case .conflict: .conflict
        case .count: .count
        case .format: .format
        case .length: .length
        case .range: .range
        case .unique: .unique
        }
    }
}
