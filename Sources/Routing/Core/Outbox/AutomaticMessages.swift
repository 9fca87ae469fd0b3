import Wire

// What a project says by itself. It goes through the outbox as an answer does and counts as none:
// the session stays unanswered, its place and its preview stay what they are.
extension RoutingState {
    /// A customer's message opened a session or opened one again: a new one is welcomed, and who
    /// has to wait is told so, for an agent or for theirs, who is not there. Both come once per
    /// wait, for a wait begins with such a message.
    ///
    /// Who is behind others in a drain that goes on will hardly wait; should they be left when it
    /// ends, or go to somebody who is not there, they are told then.
    mutating func greet(_ session: inout Session, isNew: Bool, _ decision: Decision) {
        guard let book = records.books[session.project], !draft.isReissued else { return }
        var texts: [FormattedText] = []
        if isNew { texts += [.welcome, .privacyNotice].map { book.text($0, for: session) } }
        if decision.way == .behindQueue {
            noteUntold(&session)
        } else if decision.chosen == nil || decision.way == .offline {
            texts.append(waitingText(of: book, for: &session))
        }
        say(texts.flatMap { automatic($0, for: session) }, in: &session)
    }

    /// A new session begins in a menu, which takes the place of the welcome.
    mutating func sayPrivacyNotice(in session: inout Session) {
        guard let book = records.books[session.project] else { return }
        say(automatic(book.text(.privacyNotice, for: session), for: session), in: &session)
    }

    /// The backlog is gone: who came during it and still waits is told so, the oldest sessions
    /// first. What is more than one entry's messages is for the next.
    mutating func tellUntold() {
        for id in untold.ascending(limit: Int(OutboxMessage.partsPerReply)) {
            var session = sessions[id]!
            // Who has it may be there by now; and what can't arrive is not said.
            let slot = roomSlots[session.project]!
            let isServed = session.owner.map { isReceiving(deskSlots[$0]!, in: slot) } ?? false
            let book = isServed || session.isOutOfReach ? nil : records.books[session.project]
            let text = book.map { waitingText(of: $0, for: &session) } ?? FormattedText("")
            let parts = automatic(text, for: session)
            guard usedParts == 0 || parts.count <= freeParts else { return }
            forgetUntold(&session)
            say(parts, in: &session)
            store(session)
        }
    }

    /// The customer waits and does not know it yet.
    mutating func noteUntold(_ session: inout Session) {
        session.isUntold = true
        untold.insert(session.id)
    }

    /// The session waits no more, or its customer knows that it does.
    mutating func forgetUntold(_ session: inout Session) {
        guard session.isUntold else { return }
        session.isUntold = false
        untold.remove(session.id)
    }

    /// A customer wrote in an open session. After closing time they get the out-of-hours message.
    mutating func tellIfClosed(_ session: inout Session) {
        guard level.has(.outOfHoursInOpenSessions), !draft.isReissued,
            openTimes(of: session.project)?.isOpen(at: now.time) == false,
            let book = records.books[session.project],
            !book.text(.outOfHours, for: session).text.isEmpty
        else { return }
        let text = waitingText(of: book, for: &session)
        if !text.text.isEmpty { say(automatic(text, for: session), in: &session) }
    }

    /// What is said to who has to wait; may be empty. From level 4 on, a customer gets the
    /// out-of-hours message once per closed period.
    private func waitingText(of book: DeskBook, for session: inout Session) -> FormattedText {
        let opens = openTimes(of: session.project)?.opens(after: now.time)
        let outOfHours = book.text(.outOfHours, for: session)
        guard opens != nil, !outOfHours.text.isEmpty else {
            return book.text(.nobodyAvailable, for: session)
        }
        guard level.has(.outOfHoursInOpenSessions) else { return outOfHours }
        let period = rooms[roomSlots[session.project]!].businessTime(at: now.time)
        defer { session.toldClosedAt = period }
        return session.toldClosedAt == period ? FormattedText("") : outOfHours
    }

    /// Queues parts of texts, of which an entry has `partsPerReply` at most. A connected chat gets
    /// them only if its options say so.
    private mutating func say(_ parts: [FormattedText], in session: inout Session) {
        let chat = Chat(project: session.project, user: session.user)
        guard session.chatKind == .bot || connectedChat(of: chat)?.options.automaticMessages == true
        else { return }
        for part in parts.prefix(freeParts) {
            guard !isOutboxFull(for: session) else { return }
            queue(part.text, part.entities, number: usedParts, by: .automatic, in: &session)
        }
    }

    /// Copies the values of the named placeholders from one session to another.
    func copyPlaceholders(_ names: [Text], from session: Session, to other: inout Session) {
        if names.contains("customer") {
            other.name = session.name.characterPrefix(bytes: Placeholder.maxAddedBytes)
        }
        copyFeaturePlaceholders(names, from: session, to: &other)
    }

    /// The messages of an automatic text with its placeholders filled in: `{customer}`,
    /// `{project}`, and `{minutes}` for the expected wait. While that is unknown, the lines that
    /// name it without a fallback are left out.
    func automatic(_ text: FormattedText, for session: Session) -> [FormattedText] {
        if level.has(.automaticMessageLimit) { return filled(text, for: session).messageParts }
        // Level 2 has no limit, and its log may hold a name of a megabyte.
        let (lines, placeholders) = template(text, for: session)
        return Text.leadingMessageParts(of: lines.text.pieces(placeholders, at: level))
            .map { FormattedText($0) }
    }

    /// The same text before it is split into messages.
    func filled(_ text: FormattedText, for session: Session) -> FormattedText {
        let (text, placeholders) = template(text, for: session)
        return text.filled(placeholders, at: level)
    }

    private func template(_ text: FormattedText, for session: Session)
        -> (FormattedText, [Placeholder])
    {
        var text = text
        var placeholders = [
            Placeholder("customer", session.name),
            Placeholder("project", project(session.project)!.settings.name),
        ]
        placeholders += featurePlaceholders(for: session)
        if let wait = expectedWaitMilliseconds(in: session.project) {
            let minutes = max(1, (wait + 59_999) / 60_000)
            placeholders.append(Placeholder("minutes", Text("\(minutes)")))
        } else {
            text = text.withoutLines(of: "minutes")
            if level.has(.placeholderFallbacks) { placeholders.append(Placeholder("minutes", "")) }
        }
        return (text, placeholders)
    }

    /// Whether an agent could answer. A stale page stops no clock: what its agent does not see is
    /// to go to somebody else.
    func isReceiving(_ desk: Int, in slot: Int) -> Bool {
        if hasPhonePeriod(desks[desk].account.id, in: slot) { return true }
        let grace = rooms[slot].project.settings.hiddenGraceMilliseconds
        let reasons = desks[desk].absence(at: now.time, graceMilliseconds: grace).reasons
        let isStale = desks[desk].pages.staleSince(at: now.time) != nil
        return reasons.isEmpty || isStale && reasons == .notReceiving
    }
}
