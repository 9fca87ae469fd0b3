import Wire

extension RoutingState {
    /// The value for `InboundUpdate.reading`; nil unless it is a message to a project with a menu
    /// or, from level 5, an edit of one.
    public func menuReading(of update: InboundUpdate) -> MenuReading? {
        var reading = readingOfContent(update)
        if level.has(.menuReadingVersions) { reading?.version = menu(of: update.project).version }
        return reading
    }

    /// Whether the ingress read a message before it knew the menu's present commands and keywords.
    func hasOutdatedReading(_ update: InboundUpdate) -> Bool {
        guard hasMenu(update.project), level.has(.menuReadingVersions),
            case .message(let message) = update.content,
            !message.user.isOfConnectedChat, update.verdict?.action != .block
        else { return false }
        return (update.reading?.version ?? 0) < menu(of: update.project).version
    }

    private func readingOfContent(_ update: InboundUpdate) -> MenuReading? {
        guard update.verdict?.action != .block, let menu = activeMenu(of: update.project),
            let settings = project(update.project)?.settings
        else { return nil }
        if case .edit(let message) = update.content, level.has(.editedMenuAnswers),
            message.isCorrection,
            settings.command(in: message) == nil
        {
            return reading(ofAnswer: message, menu, in: update.project)
        }
        guard case .message(let message) = update.content else { return nil }
        guard let name = settings.command(in: message) else {
            if level.has(.menuKeywords) {
                var reading = reading(ofAnswer: message, menu, in: update.project)
                let chat = Chat(project: update.project, user: message.user)
                let session = latest[chat].flatMap { sessions[$0] }
                if update.repliedButton != nil || repliesAboveQuestion(message, in: session) {
                    // A reply to a broadcast or to an earlier message answers no question.
                    reading.answers = []
                    reading.details?.textSteps = []
                    reading.details?.isAmbiguous = false
                    reading.mayBeOffTopic = level.has(.offTopicMenuAnswers)
                } else if session?.isStepOvertaken == true, !repliesToQuestion(message, in: session)
                {
                    // Any text would be valid, including one about the later message.
                    reading.answers.removeAll { $0 == .text }
                    reading.mayBeOffTopic = level.has(.offTopicMenuAnswers)
                }
                // A text that moderation withholds is for a person.
                if message.kind == "text", update.verdict?.action != .confirm {
                    readWords(of: message, menu, in: update.project, into: &reading.details!)
                }
                return reading
            }
            return MenuReading(
                answers: Menu.Answer.allCases.filter { $0.legacyValue(in: message) != nil })
        }
        let command = Text(Array(name.utf8.dropFirst()))
        let isOwn = menu.commands.contains { $0.command == command }
        // A deep link's payload is ASCII without spaces, so the customer has typed this one.
        if level.has(.unreadMenuMessages), case .text(let payload) = message.start,
            payload.utf8.contains(where: { $0 <= 0x20 || $0 >= 0x80 })
        {
            var reading = MenuReading(command: isOwn ? command : "", answers: [.text])
            reading.details = MenuReading.Details(hasFile: false)
            return reading
        }
        guard isOwn else { return MenuReading() }
        let hasWords = message.text.withoutSurroundingSpace.utf8.contains { $0 <= 0x20 }
        return MenuReading(command: command, answers: hasWords ? [.text] : [])
    }

    /// Whether a message replies to the open question (level 6).
    private func repliesToQuestion(_ message: InboundMessage, in session: Session?) -> Bool {
        level.has(.offTopicMenuAnswers) && message.extras.replyTo != 0
            && message.extras.replyTo == session?.menuPlace?.receipt?.messageID
    }

    /// Whether a message replies to one that is older than the open question (level 6). A newer one
    /// may be the question's retry, or the next question, which the ingress does not know yet.
    private func repliesAboveQuestion(_ message: InboundMessage, in session: Session?) -> Bool {
        // Telegram's apps send a contact as a reply to whichever message brought the button.
        guard level.has(.offTopicMenuAnswers), message.extras.replyTo != 0,
            message.kind != "contact",
            let question = session?.menuPlace?.receipt?.messageID
        else { return false }
        // They also keep a comment prompt's forced reply selected, whatever has come since.
        let target = message.extras.replyTo
        return target < question && target != session?.rating.request?.promptID
    }

    /// Finds a keyword, or the label of a question's Back or Skip.
    private func readWords(
        of message: InboundMessage, _ active: Menu, in project: ProjectID,
        into details: inout MenuReading.Details
    ) {
        let chat = Chat(project: project, user: message.user)
        details.keyword = active.keyword(matching: message.text) ?? ""
        guard let menu = latest[chat].flatMap({ sessions[$0] }).flatMap(menuRun)?.menu else {
            return
        }
        let text = message.text.withoutSurroundingSpace
        func isLabel(_ label: Localized, _ builtIn: Localized) -> Bool {
            !text.isEmpty
                && (label.texts + builtIn.texts).contains { $0.withoutSurroundingSpace == text }
        }
        for step in menu.steps {
            guard let question = step.action.question else { continue }
            if question.allowsBack, isLabel(menu.back, MenuRun.backLabel) { details.isBack = true }
            if question.allowsSkip, isLabel(question.skipLabel, MenuRun.skipLabel) {
                details.skippedSteps.append(step.id)
            }
        }
    }

    private func reading(ofAnswer message: InboundMessage, _ active: Menu, in project: ProjectID)
        -> MenuReading
    {
        let typed = TypedAnswer(message)
        var reading = MenuReading(
            answers: Menu.Answer.allCases.filter { typed.value(as: $0) != nil })
        var details = MenuReading.Details(hasFile: typed.isCaption)
        if !reading.answers.contains(.number), let number = typed.number {
            let session = latest[Chat(project: project, user: message.user)].flatMap {
                sessions[$0]
            }
            let schema = customerSchema(of: project)
            details.isAmbiguous = number.readings != nil
            details.textSteps = (session.flatMap(menuRun)?.menu ?? active).steps.filter { step in
                guard let question = step.action.question else { return false }
                return question.answer == .number && schema.field(question.field)?.kind == .text
            }.map(\.id)
        }
        reading.details = details
        return reading
    }
}
