import Wire

/// A history item that replaces the one at its ordinal.
public struct RedactedItem: Hashable, Sendable {
    /// Its place in the history.
    public let ordinal: Int64
    /// The item without the erased person.
    public let item: HistoryItem

    /// An item for a place.
    public init(_ item: HistoryItem, at ordinal: Int64) {
        (self.ordinal, self.item) = (ordinal, item)
    }
}

extension RedactedItem: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(item)
        writer.put(ordinal)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), at: try reader.take())
    }
}

/// Removes one person from histories that they share with others: those of groups, and those of
/// the Business accounts that they own (level 5).
public struct HistoryRedaction: Sendable {
    /// What remains of the origin of a forwarded message.
    private static let erasedOrigin = Origin(
        type: "hidden_user", name: "", username: "", signature: "", sentAt: nil)

    /// Whether the person's own messages are redacted too. They must go last, because they
    /// tell a new leader more names to look for in other people's messages.
    public var includesOwnMessages = true
    private let person: Int64
    private let end: Int64
    private(set) var names: UpdateRedaction

    /// A redaction of the messages that arrived before a log index.
    public init(of person: TelegramID, before index: Int64) {
        (self.person, end) = (person.rawValue, index)
        names = UpdateRedaction(of: person, nil)
    }

    /// The redaction of an erasure under way, which starts with the names that it has kept.
    public init(for erasure: Erasure) {
        self.init(of: erasure.user ?? erasure.pseudonym, before: erasure.id.rawValue)
        names.maxNames = UpdateRedaction.maxCombinedNames
        learnNames(from: erasure)
    }

    /// Notes the names and usernames that an erasure of the person has kept.
    package mutating func learnNames(from erasure: Erasure) {
        names.learn(names: erasure.names, usernames: erasure.usernames)
    }

    /// Notes the name and username that the person had when they wrote an item.
    public mutating func learnNames(from item: HistoryItem) {
        guard let author = item.author, author.id == person else { return }
        names.learn(name: author.name, username: author.username)
    }

    /// Notes the name and username in one of the person's own sessions.
    public mutating func learnNames(from session: Session) {
        guard session.user.rawValue == person else { return }
        names.learn(name: session.name, username: session.username)
    }

    /// The item without the person; nil if it has nothing of theirs. `source` is the item at its
    /// `sourceOrdinal`.
    public func redacted(_ item: HistoryItem, source: HistoryItem? = nil) -> HistoryItem? {
        var result = item
        switch item.what {
        case .inbound(var message) where item.index < end:
            redact(&message.text, &message.fileID, &message.extras)
            result.what = .inbound(message)
        case .edited(var message) where item.index < end:
            redact(&message.text, &message.fileID, &message.extras)
            result.what = .edited(message)
        case .staff(var message) where item.index < end:
            redact(&message.text, &message.fileID, &message.extras)
            result.what = .staff(message)
        case .translation(var translation):
            guard let source, source.index < end else { return nil }
            translation.text = names.masked(translation.text)
            translation.changed = translation.changed.map(names.masked)
            result.what = .translation(
                losesContent(source) ? translation.withoutWords : translation)
        case .moderated:
            if let source, source.index == item.index, item.index < end, losesContent(source) {
                result = item.withoutWords
            }
        default: break  // The others hold what the team wrote, or no text.
        }
        return result == item ? nil : result
    }

    /// Whether a message's content is the person's, or has been removed already.
    private func losesContent(_ item: HistoryItem) -> Bool {
        guard let context = item.extras?.context else { return false }
        return context.author?.id == person || context.author?.id == 0 || isForward(context)
            || context.forwardedFrom == Self.erasedOrigin
    }

    private func isForward(_ context: MessageContext) -> Bool {
        context.forwardedAuthor == person || context.forwardedSubject == person
            || isHiddenPerson(context.forwardedFrom)
    }

    /// An origin that hides its account is recognised by the name alone.
    private func isHiddenPerson(_ origin: Origin?) -> Bool {
        origin.map { $0.type == "hidden_user" && names.fullNames.contains($0.name) } ?? false
    }

    private func redact(_ text: inout Text, _ fileID: inout Text, _ extras: inout MessageExtras) {
        guard var context = extras.context else { return }
        if let author = context.author, author.id == person {
            guard includesOwnMessages else { return }
            var rest = MessageContext()
            (rest.chatKind, rest.writtenAt) = (context.chatKind, context.writtenAt)
            rest.author = Author(id: 0, name: "", kind: author.kind)
            (text, fileID, extras) = ("", "", MessageExtras())
            extras.context = rest
            return
        }
        if isForward(context) {
            (text, fileID, extras) = ("", "", MessageExtras())
            // A shared contact has no origin.
            if context.forwardedFrom != nil { context.forwardedFrom = Self.erasedOrigin }
            (context.forwardedAuthor, context.forwardedSubject, context.fileKey) = (0, 0, 0)
        }
        if context.repliedAuthor == person || context.repliedSubject == person
            || isHiddenPerson(context.repliedOrigin)
            || names.fullNames.contains(context.repliedHiddenName)
        {
            context.forgetQuote()
        }
        text = names.masked(text)
        context.quote = names.masked(context.quote)
        context.repliedText = names.masked(context.repliedText)
        context.repliedSummary = names.masked(context.repliedSummary)
        for place in extras.entities.indices {
            extras.entities[place].value = names.masked(extras.entities[place].value)
        }
        extras.context = context
    }
}

extension HistoryItem {
    /// The place of the message that this item, at `ordinal`, translates or moderates.
    public func sourceOrdinal(at ordinal: Int64) -> Int64? {
        if case .translation(let translation) = what { return translation.of }
        if case .moderated(nil, _) = what, ordinal > 0 { return ordinal - 1 }
        return nil
    }

    /// The item as a person's export shows it, without the words that it quotes from others. Nil
    /// unless the person wrote it, or it translates their message `source`.
    public func part(of person: TelegramID, source: HistoryItem?) -> HistoryItem? {
        if case .translation = what { return source?.author?.id == person.rawValue ? self : nil }
        guard var context = extras?.context, context.author?.id == person.rawValue else {
            return nil
        }
        if context.repliedAuthor != person.rawValue { context.forgetQuote() }
        var item = HistoryItem(index: index, at: at, what: what)
        switch what {
        case .inbound(var message):
            message.extras.context = context
            item.what = .inbound(message)
        case .edited(var message):
            message.extras.context = context
            item.what = .edited(message)
        case .staff(var message):
            message.extras.context = context
            item.what = .staff(message)
        default: break  // No other item has an author.
        }
        return item
    }
}

extension MessageContext {
    fileprivate mutating func forgetQuote() {
        (quote, repliedSummary, repliedOrigin, repliedAuthor) = ("", "", nil, 0)
        (repliedText, repliedSubject, repliedHiddenName) = ("", 0, "")
    }
}
