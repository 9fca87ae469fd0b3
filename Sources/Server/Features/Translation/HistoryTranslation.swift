import APIModels
import Crypto
import Routing
import Storage
import Translators
import Wire

/// One request for translations of a session's messages. It looks for stored translations, claims
/// the other messages, calls the service and stores its results. Loop's thread only.
final class HistoryTranslation: ContextUser {
    /// History rows that one step on the query thread reads.
    private static let rowsPerStep = 250
    /// How often a claim is repeated because other translations were stored first.
    private static let maxRepeatedClaims = 3

    private struct Message: Sendable {
        var ordinal: Int64
        var source: SourceText
        var isCustomers: Bool
        var item: HistoryItem
        /// Whether a moderation rule hides it.
        var isWithheld: Bool
    }

    private let call: APICall
    private let handlers: TranslationHandlers
    private let id: SessionID
    private let project: ProjectID
    /// The languages that the agent reads.
    private let languages: [Text]
    private let ordinals: [Int64]
    /// The hidden messages that may be sent to the service.
    private let revealed: [Int64]
    /// Whether stored translations are ignored, and messages to the customer are translated too.
    private let isForced: Bool
    /// The messages' language; nil if the service is to detect it.
    private let source: Text?
    private let token = SecureRandom.uint64()
    private var results: [Int64: API.MessageTranslation] = [:]
    /// The messages without a result.
    private var missing: [Message] = []
    /// The history before this ordinal has no translation of them.
    private var searchedThrough: Int64 = 0
    private var repeatedClaims = 0

    var context: APIContext { call.context }
    private var target: Text { languages[0] }

    init(_ call: APICall, handlers: TranslationHandlers) throws(Problem) {
        (self.call, self.handlers) = (call, handlers)
        id = try call.readableSession().id
        guard let session = call.state.session(id) else { throw .notFound }
        project = session.project
        let body = try call.body(API.TranslationsBody.self)
        (languages, ordinals, revealed) = try body.checked(count: session.historyCount)
        (isForced, source) = (body.force == true, try body.checkedSource())
    }

    func start() throws(Problem) {
        guard state.translates(project) else { throw .translationOff }
        try call.hold(handlers.quota)
        call.read { [id, ordinals, isForced] reader throws(StorageError) in
            var messages: [Message] = []
            for ordinal in ordinals {
                guard let item = try reader.item(ordinal, of: id) else { continue }
                let customerText = item.customerText
                guard let source = customerText ?? (isForced ? item.sentText : nil),
                    Translator.needsTranslation(source)
                else { continue }
                // A rule's verdict is the item after the message.
                let isWithheld = try reader.item(ordinal + 1, of: id)?.hidesItemBefore
                messages.append(
                    Message(
                        ordinal: ordinal, source: source, isCustomers: customerText != nil,
                        item: item, isWithheld: isWithheld == true))
            }
            return messages
        } completion: { [self] messages in
            let session = keptSession
            for message in messages {
                let isHidden = message.isWithheld || session?.isDeleted(message.item) == true
                if isHidden, !revealed.contains(message.ordinal) {
                    results[message.ordinal] = .hidden(message.ordinal, target)
                } else {
                    missing.append(message)
                }
            }
            searchedThrough = messages.map(\.ordinal).min() ?? 0
            findStored()
        }
    }

    /// The session, unless it was deleted or its customer is being erased.
    private var keptSession: Session? {
        state.session(id).flatMap { state.isForgotten($0) ? nil : $0 }
    }

    private func findStored() {
        guard !missing.isEmpty, let seen = keptSession?.translatedThrough else { return respond() }
        // The search goes on to the end, because a later translation replaces an earlier one.
        guard !isForced, searchedThrough < seen else {
            missing.removeAll { results[$0.ordinal] != nil }
            return missing.isEmpty ? storeLanguage() : claim(seen: seen)
        }
        let range = searchedThrough...min(seen, searchedThrough + Int64(Self.rowsPerStep)) - 1
        let wanted = Set(missing.map(\.ordinal))
        call.read { [id] reader throws(StorageError) in
            try reader.rows(.history, major: id.rawValue, minorIn: range, limit: range.count)
                .compactMap { row -> TranslationItem? in
                    guard case .translation(let item)? = (try? HistoryItem(value: row.value))?.what,
                        wanted.contains(item.of)
                    else { return nil }
                    return item
                }
        } completion: { [self] stored in
            for item in stored
            where languages.contains(item.language) || item.hasSource(among: languages) {
                guard results[item.of] == nil || item.language == target else { continue }
                results[item.of] = API.MessageTranslation(item, for: languages)
            }
            searchedThrough = range.upperBound + 1
            findStored()
        }
    }

    private func claim(seen: Int64) {
        let messages = missing.map {
            TranslationRequest.Message($0.ordinal, characters: $0.source.text.billedCharacters)
        }
        let request = TranslationRequest(id, language: target, messages, seen: seen, token: token)
        do throws(Problem) {
            let access = try handlers.translationAccess(of: project)
            try call.charge(.claim(request, by: call.caller.agent)) {
                [self] outcome throws(Problem) in
                switch outcome {
                case .done(let grants): translate(take(grants), using: access)
                case .refused(.versionConflict) where repeatedClaims < Self.maxRepeatedClaims:
                    repeatedClaims += 1
                    findStored()
                case .refused(.versionConflict):
                    for each in missing { results[each.ordinal] = .pending(each.ordinal, target) }
                    respond()
                case .refused, .duplicate, .blocked: throw call.translationProblem(outcome)
                }
            }
        } catch {
            call.respond(error)
        }
    }

    /// Notes the results of the messages that were not granted, and returns the others.
    private func take(_ grants: Int64) -> [Message] {
        var granted: [Message] = []
        for (place, message) in missing.enumerated() {
            switch TranslationGrant(at: place, in: grants) {
            case .granted: granted.append(message)
            case .pending: results[message.ordinal] = .pending(message.ordinal, target)
            case .overBudget: fail(message, .translationBudget(at: logTime))
            case .busy: fail(message, .translationBusy)
            }
        }
        return granted
    }

    private func fail(_ message: Message, _ problem: Problem) {
        results[message.ordinal] = .failed(message.ordinal, target, problem)
    }

    private func translate(_ messages: [Message], using access: TranslationAccess) {
        guard !messages.isEmpty else { return respond() }
        handlers.translator.translate(
            messages.map(\.source), from: source?.string, to: target.string, using: access,
            for: .messages, while: { [self] in handlers.mayTranslate(id, in: project) }
        ) { [self] translations in
            var commands: [TranslationCommand] = []
            var failed: [Int64] = []
            for (message, result) in zip(messages, translations) {
                switch result {
                case .success(let translated) where translated.warning == .unrelated:
                    fail(message, .translationFailed(TranslationWarning.unrelated.explanation))
                    failed.append(message.ordinal)
                case .success(let translated):
                    var item = item(translated, of: message)
                    results[message.ordinal] = API.MessageTranslation(
                        item, for: isForced ? [target] : languages)
                    // A reply can still change in place, so only the end of its claim is stored.
                    if !message.isCustomers { item = item.withoutWords }
                    // After an erasure, the customer's words must not enter the log again.
                    if keptSession != nil { commands.append(.store(item, in: id)) }
                case .failure(let failure):
                    fail(message, Problem(failure, for: call.caller))
                    failed.append(message.ordinal)
                }
            }
            if !failed.isEmpty { commands.append(.release(failed, in: project, token: token)) }
            respond(after: commands)
        }
    }

    private func item(_ translated: TranslatedText, of message: Message) -> TranslationItem {
        var item = TranslationItem(
            of: message.ordinal, writtenAt: message.item.at, language: target)
        item.sourceLanguage = Text(translated.sourceLanguage ?? "")
        // An impossible detection must not pass the message off as one that the agent can read.
        if source == nil, item.hasSource(among: languages),
            !ConversationLanguage.isPlausible(item.sourceLanguage, for: message.source.text)
        {
            item.sourceLanguage = ""
        }
        guard !item.hasSource(among: [target]) else { return item }
        (item.text, item.changed) = (translated.text, translated.changed)
        return item
    }

    /// The agent gets the translations even if they cannot be stored. Their claims then expire.
    private func respond(after commands: [TranslationCommand]) {
        guard !commands.isEmpty else { return respond() }
        var unanswered = commands.count
        for command in commands {
            node.submit(.translation(command)) { [self] _ in
                unanswered -= 1
                if unanswered == 0 { storeLanguage() }
            }
        }
    }

    /// Brings the session's language up to date. If that is not stored, the next request does it.
    private func storeLanguage() {
        guard !node.isRetired, let session = keptSession else { return respond() }
        LanguageDetection.run(for: session, call) { [self] language in
            // A request that has stored a later translation decides with more evidence.
            guard let language, let now = keptSession, language != now.replyLanguage?.detected,
                now.translatedThrough == session.translatedThrough, !node.isRetired
            else { return respond() }
            node.submit(.translation(.detectLanguage(language, of: id))) { [self] _ in respond() }
        }
    }

    /// The session may have changed hands or been erased while the service worked.
    private func respond() {
        struct Response: Encodable { var translations: [API.MessageTranslation] }
        guard !node.isRetired else { return call.respond(Problem.ending) }
        do throws(Problem) { _ = try call.readableSession() } catch {
            return call.respond(error)
        }
        if keptSession == nil { results = [:] }
        call.respond(Response(translations: ordinals.map { results[$0] ?? .readable($0, target) }))
    }
}

extension HistoryItem {
    /// Whether it is the verdict of a rule that hides a customer's text until it is revealed.
    fileprivate var hidesItemBefore: Bool {
        guard case .moderated(let agent, let verdict) = what else { return false }
        return agent == nil && verdict.action == .confirm
    }
}
