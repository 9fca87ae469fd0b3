import Wire

// The routing journal keeps a menu's shape, so that a replay takes the same steps, but no words.
extension Menu {
    /// The menu without texts, names or files. It has the same `problems`.
    var forJournal: Menu {
        Menu(
            start: start.masked, timeoutSeconds: timeoutSeconds,
            commands: commands.map {
                Shortcut(
                    command: $0.command.masked, description: $0.description.shape,
                    step: $0.step.masked)
            },
            links: links.map { LinkStart(link: $0.link, step: $0.step.masked) },
            steps: steps.map {
                var step = Step(id: $0.id.masked, text: $0.text.shape, action: $0.action.forJournal)
                (step.name, step.keywords) = ($0.name.shape, $0.keywords.map(\.masked))
                return step
            })
    }
}

extension Menu.Action {
    fileprivate var forJournal: Menu.Action {
        switch self {
        case .buttons(let buttons): .buttons(buttons.map(\.forJournal))
        case .question(let question): .question(question.forJournal)
        case .handover(let to): .handover(to.forJournal)
        case .end: .end
        }
    }
}

extension Menu.Button {
    /// A tag and a language affect routing. The label identifies an old button that has an effect.
    fileprivate var forJournal: Menu.Button {
        var button = Menu.Button(label.shape, step: step.masked, url: url.isEmpty ? "" : "tg://x")
        if !effect.isEmpty, !label.isMissing { button.label = Localized(label.standard.masked) }
        button.effect = Menu.Effect(
            tag: effect.tag.masked, field: effect.field.shape, value: effect.value.shape,
            language: effect.language)
        return button
    }
}

extension Menu.Question {
    fileprivate var forJournal: Menu.Question {
        var question = Menu.Question(answer, field: "", next: next.masked)
        (question.allowsBack, question.allowsSkip) = (allowsBack, allowsSkip)
        question.skipLabel = skipLabel.shape
        return question
    }
}

extension Text {
    fileprivate var shape: Text { isEmpty ? "" : "x" }
}

extension Localized {
    /// A text that is empty, missing or present if this one is.
    fileprivate var shape: Localized { isEmpty ? "" : isMissing ? " " : "x" }
}

extension JournalBase {
    static func menu(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        var head = try ProjectMenu.Head(alone: row.value)
        head.draft = head.draft?.forJournal
        return head.encodedAlone()
    }

    static func menuVersion(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        try Menu(alone: row.value).forJournal.encodedAlone()
    }
}
