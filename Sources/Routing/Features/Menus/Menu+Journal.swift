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
                Step(id: $0.id.masked, text: $0.text.shape, action: $0.action.forJournal)
            })
    }
}

extension Menu.Action {
    fileprivate var forJournal: Menu.Action {
        switch self {
        case .buttons(let buttons):
            .buttons(
                buttons.map {
                    Menu.Button(
                        $0.label.shape, step: $0.step.masked, url: $0.url.isEmpty ? "" : "tg://x")
                })
        case .question(let question):
            .question(Menu.Question(question.answer, field: "", next: question.next.masked))
        case .handover(let to): .handover(to.forJournal)
        case .end: .end
        }
    }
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
