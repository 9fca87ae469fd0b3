import Wire

extension RoutingState {
    /// Applies `TranslationCommand.detectLanguage`.
    mutating func detectLanguage(_ language: Text, of id: SessionID) -> Outcome {
        guard let session = sessions[id], !isForgotten(session) else { return .refused(.notFound) }
        guard language.isLanguage else { return .refused(.invalid("language")) }
        return changeReplyLanguage(of: session) { $0.detected = language }
    }

    /// Applies `TranslationCommand.chooseLanguage`.
    mutating func chooseLanguage(_ choice: Text, of id: SessionID, by agent: AgentID) -> Outcome {
        guard let session = sessions[id], !isForgotten(session), canSee(agent, session) else {
            return .refused(.notFound)
        }
        guard mayTranslateDrafts(agent, in: session.project) else { return .refused(.forbidden) }
        guard choice.isEmpty || choice.isLanguage else { return .refused(.invalid("language")) }
        return changeReplyLanguage(of: session) { $0.chosen = choice }
    }

    /// Discards a detection whose evidence has changed. Nodes then derive it from the history.
    func dropDetectedLanguage(of session: inout Session) {
        guard level.has(.languageRedetection) else { return }
        session.replyLanguage?.detected = ""
        if session.replyLanguage == ReplyLanguage() { session.replyLanguage = nil }
    }

    private mutating func changeReplyLanguage(
        of old: Session, _ change: (inout ReplyLanguage) -> Void
    ) -> Outcome {
        var (session, language) = (old, old.replyLanguage ?? ReplyLanguage())
        change(&language)
        session.replyLanguage = language == ReplyLanguage() ? nil : language
        if session.replyLanguage != old.replyLanguage { store(session) }
        return .done(id: session.id.rawValue)
    }
}
