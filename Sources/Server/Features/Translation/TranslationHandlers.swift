import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Translators
import Wire

/// Translations for agents. The node that is asked calls the service, so that neither routing nor
/// an incoming message ever waits for it.
struct TranslationHandlers: Handlers {
    let context: APIContext
    let translator: Translator
    let quota = Quota("translation requests", each: 16)

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/translations", scope: .sessions) { call throws(Problem) in
            try HistoryTranslation(call, handlers: self).start()
        }
        routes.api(.post, "/sessions/*/translations/draft", scope: .sessions, translateDraft)
        routes.api(.get, "/sessions/*/translations/language", scope: .read, showLanguage)
        routes.api(.put, "/sessions/*/translations/language", scope: .sessions) {
            call throws(Problem) in
            let id = try call.changeableSession()
            let choice = try call.body(API.ReplyLanguageBody.self).checked()
            call.submit(
                .translation(.chooseLanguage(choice, of: id, by: call.caller.agent)), changing: id)
        }
        routes.api(.get, "/projects/*/translation", scope: .read) { call throws(Problem) in
            respondTranslationSettings(of: try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*/translation", scope: .manage, dryRun: true, configure)
        routes.api(
            .post, "/projects/*/translation/test", scope: .manage, hasBody: false, testTranslation)
    }

    /// Also works for translations that were stored before the cluster reached level 5.
    private func showLanguage(_ call: APICall) throws(Problem) {
        guard let session = state.session(try call.visibleSession()), !state.isForgotten(session)
        else { throw .notFound }
        try call.hold(quota)
        LanguageDetection.run(for: session, call) { language in
            let stored = session.replyLanguage ?? ReplyLanguage()
            call.respond(
                API.ReplyLanguageView(detected: language ?? stored.detected, chosen: stored.chosen))
        }
    }

    private func translateDraft(_ call: APICall) throws(Problem) {
        let id = try call.visibleSession()
        // The customer's latest session has the profile, whose values the draft may have.
        let latest = state.session(id).flatMap {
            state.latestSession(project: $0.project, user: $0.user)
        }
        call.borrow([latest ?? id]) { () throws(Problem) in try translateDraft(in: id, call) }
    }

    private func translateDraft(in session: SessionID, _ call: APICall) throws(Problem) {
        guard let project = state.project(of: session) else { throw .notFound }
        guard state.mayTranslateDrafts(call.caller.agent, in: project) else { throw .forbidden }
        let (text, source, language, kept) = try call.body(API.DraftBody.self).checked()
        guard state.translates(project) else { throw .translationOff }
        let filled = state.filledValues(in: text, of: session, by: call.caller.agent)
        let draft = SourceText(text, keeping: kept + filled.filter { !kept.contains($0) })
        guard Translator.needsTranslation(draft) else {
            return call.respond(
                API.DraftTranslation(text, language: language, sourceLanguage: nil, changed: []))
        }
        try call.hold(quota)
        let access = try translationAccess(of: project)
        let characters = text.billedCharacters
        try call.charge(.charge(project, by: call.caller.agent, characters: characters)) {
            outcome throws(Problem) in
            guard case .done(let day) = outcome else { throw call.translationProblem(outcome) }
            translator.translate(
                [draft], from: source?.string, to: language.string, using: access, for: .reply,
                while: { mayTranslate(session, in: project) }
            ) { results in
                guard case .failure = results[0] else {
                    return call.respond(draft: results[0], in: language, keeping: draft.kept)
                }
                guard !node.isRetired else { return call.respond(Problem.ending) }
                node.submit(.translation(.refund(project, day: day, characters: characters))) { _ in
                    call.respond(draft: results[0], in: language)
                }
            }
        }
    }

    /// Whether a session's text may still be sent to the service after it waited in the queue.
    func mayTranslate(_ id: SessionID, in project: ProjectID) -> Bool {
        // An evicted session has no row in memory.
        let isErased = state.session(id).map(state.isForgotten) ?? state.isErased(id) ?? true
        return !isErased && state.translates(project)
    }
}

extension APICall {
    /// Submits a command that charges the budget. It gets no idempotency key, because a repeated
    /// request calls the service again and has to pay again. A failure is answered here.
    func charge(
        _ command: TranslationCommand, then proceed: @escaping (Outcome) throws(Problem) -> Void
    ) throws(Problem) {
        if let refusal = node.refusalOfChanges { throw refusal }
        node.submit(.translation(command)) { answer in
            guard !node.isRetired else { return respond(Problem.ending) }
            guard case .applied(_, let outcome) = answer else { return respond(Problem(answer)) }
            do throws(Problem) { try proceed(outcome) } catch { respond(error) }
        }
    }

    /// The response to a charge that the state machine refused.
    func translationProblem(_ outcome: Outcome) -> Problem {
        switch outcome {
        case .refused(TranslationLimits.overBudget): .translationBudget(at: logTime)
        case .refused(.wrongState): .translationOff
        case .refused(let refusal): problem(refusal)
        case .done, .duplicate, .blocked: .unknownOutcome
        }
    }

    /// Responds with a translation that is not stored, or with the service's failure.
    func respond(
        draft result: Result<TranslatedText, TranslationFailure>, in language: Text,
        keeping kept: [Text] = []
    ) {
        switch result {
        case .failure(let failure): respond(Problem(failure, for: caller))
        case .success(let translated):
            var view = API.DraftTranslation(
                translated.text, language: language, sourceLanguage: translated.sourceLanguage,
                changed: translated.changed)
            view.warning = translated.warning?.rawValue
            view.kept = kept.isEmpty ? nil : kept.map(\.string)
            respond(view)
        }
    }
}

extension Text {
    /// The code points, which the services count too.
    var billedCharacters: UInt32 { UInt32(clamping: utf8.count { $0 & 0xc0 != 0x80 }) }
}
