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
        routes.api(.get, "/projects/*/translation", scope: .read) { call throws(Problem) in
            respondTranslationSettings(of: try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*/translation", scope: .manage, dryRun: true, configure)
        routes.api(.post, "/projects/*/translation/test", scope: .manage, testTranslation)
    }

    private func translateDraft(_ call: APICall) throws(Problem) {
        let session = try call.visibleSession()
        guard let project = state.project(of: session) else { throw .notFound }
        guard state.mayTranslateDrafts(call.caller.agent, in: project) else { throw .forbidden }
        let (text, language) = try call.body(API.DraftBody.self).checked()
        guard state.translates(project) else { throw .translationOff }
        guard Translator.needsTranslation(text) else {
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
                [text], to: language.string, using: access, for: .reply,
                while: { mayTranslate(session, in: project) }
            ) { results in
                guard case .failure = results[0] else {
                    return call.respond(draft: results[0], in: language)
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
    func respond(draft result: Result<TranslatedText, TranslationFailure>, in language: Text) {
        switch result {
        case .failure(let failure): respond(Problem(failure, for: caller))
        case .success(let translated):
            respond(
                API.DraftTranslation(
                    translated.text, language: language, sourceLanguage: translated.sourceLanguage,
                    changed: translated.changed))
        }
    }
}

extension Text {
    /// The code points, which the services count too.
    var billedCharacters: UInt32 { UInt32(clamping: utf8.count { $0 & 0xc0 != 0x80 }) }
}
