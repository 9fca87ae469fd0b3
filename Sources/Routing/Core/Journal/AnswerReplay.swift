/// A session became unanswered because its answer was lost, or answered because it was restored.
struct AnswerTurn: Sendable {
    var chat: Chat
    var isAnswered: Bool
}

extension RoutingState {
    /// Repeats an entry's recorded turns, at the point where `followReplies` made them.
    mutating func replayAnswers() {
        for turn in draft.replayedAnswers {
            guard var session = latest[turn.chat].flatMap({ sessions[$0] }),
                session.isAnswered != turn.isAnswered
            else { continue }
            session.answer = nil
            if turn.isAnswered {
                restoreAnswer(in: &session)
            } else {
                loseAnswer(in: &session, unread: 1)
            }
            store(session)
        }
        draft.replayedAnswers = []
    }
}
