import Wire

// A customer's score and comments. Neither opens a session or reaches a bot. Both are decided from
// the customer's latest session alone, because a replay may lack the rated one.
extension RoutingState {
    /// Applies a press of a rating button, whose numbers are the session, question and score.
    mutating func rate(_ numbers: [Int64], from user: TelegramID, in slot: Int) -> PressResult {
        let settings = rooms[slot].project.settings.ratings
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard settings.enabled, numbers.count == 3, let score = UInt8(exactly: numbers[2]),
            RatingLimits.scores.contains(score), var (holder, request) = openRating(of: chat),
            numbers[0] == request.session.rawValue, numbers[1] == request.number
        else { return .outdated }
        guard request.score != score else { return .repeated }
        guard request.changes < RatingLimits.changes else { return .outdated }
        let item = RatingItem(
            step: .scored, agent: request.agent, score: score, isPoor: score <= settings.poorAtMost)
        let isNewlyPoor = item.isPoor && !request.isReported
        changeRated(request.session, beside: &holder) { state, rated in
            state.tellHooks(.rated, of: item, in: rated)
            if isNewlyPoor { state.reportPoor(item, in: rated) }
            state.record(.rating(item), in: &rated)
        }
        if request.score == nil { followScore(&request, in: &holder, settings) }
        request.score = score
        request.changes += 1
        request.isReported = request.isReported || item.isPoor
        holder.rating.request = request
        store(holder)
        return .accepted
    }

    /// Asks for a comment, or thanks the customer. A prompt in an open conversation would make
    /// Telegram send the customer's next message as a comment.
    private mutating func followScore(
        _ request: inout RatingRequest, in holder: inout Session, _ settings: RatingSettings
    ) {
        guard settings.askComment, holder.state == .completed else { return thank(in: &holder) }
        let text = ratingText(\.commentPrompt, for: holder)
        request.prompt = say(
            Prompt(text: text, keyboard: .forceReply, feature: .rating), in: &holder)
        if level.has(.ratingCommentWindow) {
            request.promptedAt = now.time
        } else if holder.id == request.session {
            request.promptVersion = holder.version
        }
    }

    private mutating func thank(in session: inout Session) {
        say(Prompt(text: ratingText(\.thanks, for: session)), in: &session)
    }

    /// Notifies the project's managers of the item that is about to be recorded.
    private mutating func reportPoor(_ item: RatingItem, in session: Session) {
        tellHooks(.ratedPoor, of: item, in: session)
        for agent in viewers(of: session.id) where isManager(agent, of: session.project) {
            addMention(of: agent, in: session)
            notify(agent, of: .ratedPoor, in: session)
        }
    }

    /// Whether an update is a comment on a rating at a time.
    func isRatingComment(_ update: InboundUpdate, at time: LogTime) -> Bool {
        guard case .message(let message) = update.content, let target = message.commentTarget,
            update.stop == nil,
            let (holder, request) = openRating(
                of: Chat(project: update.project, user: message.user), at: time),
            request.prompt != nil, request.comments < RatingLimits.comments,
            !isBarred(message.user, of: update.project)
        else { return false }
        // Telegram keeps the forced reply selected, so a message for a menu or a person has it too.
        if level.has(.ratingCommentWindow),
            holder.state != .completed || !request.awaitsComment(at: time)
        {
            return false
        }
        guard request.promptID == 0 else { return target == request.promptID }
        // The prompt's delivery is uncertain or not yet recorded. While the session has stayed
        // completed, the prompt is the only message after the question.
        return request.questionID != 0 && target > request.questionID
            && holder.id == request.session && holder.version == request.promptVersion
    }

    /// How many comments the latest question to an update's customer has.
    func commentCount(ofSender update: InboundUpdate) -> UInt8 {
        update.chat.flatMap { latest[$0] }.flatMap { sessions[$0] }?.rating.request?.comments ?? 0
    }

    /// Applies a message for which `isRatingComment` holds.
    mutating func takeComment(_ message: InboundMessage, _ verdict: Verdict?, in slot: Int)
        -> Outcome
    {
        let chat = Chat(project: rooms[slot].project.id, user: message.user)
        var (holder, request) = openRating(of: chat)!
        let poorAtMost = rooms[slot].project.settings.ratings.poorAtMost
        let item = RatingItem(
            step: .commented, agent: request.agent, score: request.score,
            isPoor: request.score.map { $0 <= poorAtMost } ?? false, comment: message.text,
            isWithheld: verdict?.action == .confirm)
        changeRated(request.session, beside: &holder) { state, rated in
            state.tellHooks(.rated, of: item, in: rated)
            state.record(.rating(item), in: &rated)
            state.record(verdict: verdict, in: &rated)
        }
        if request.comments == 0 { thank(in: &holder) }
        request.comments += 1
        holder.rating.request = request
        // A bot program must not get an edit of the comment either.
        if holder.withheldThrough != 0 || rooms[slot].project.settings.botProgram.enabled {
            holder.withhold(through: message.messageID)
        }
        store(holder)
        return .done(id: request.session.rawValue)
    }

    /// The rated session, if an update may need it and it is evicted.
    func evictedRatedSession(neededBy update: InboundUpdate) -> SessionID? {
        switch update.content {
        case .message(let message): guard message.commentTarget != nil else { return nil }
        case .callback(_, let data):
            guard ButtonPress(data: data)?.feature == .rating else { return nil }
        case .edit, .blocked, .unsupported, .staff, .deletion: return nil
        }
        guard let chat = update.chat, let rated = openRating(of: chat)?.request.session else {
            return nil
        }
        return isEvicted(rated) ? rated : nil
    }

    /// A customer's latest session and their question, while that accepts answers. It stops doing
    /// so when retention may have deleted the rated session.
    private func openRating(of chat: Chat, at time: LogTime? = nil)
        -> (holder: Session, request: RatingRequest)?
    {
        let time = time ?? now.time
        guard let holder = latest[chat].flatMap({ sessions[$0] }),
            let request = holder.rating.request, request.isOpen(at: time),
            project(chat.project)?.settings.sessionsKeptSince(at: time) ?? request.askedAt
                <= request.askedAt
        else { return nil }
        return (holder, request)
    }

    /// Changes the rated session, which is the customer's latest or an earlier one.
    private mutating func changeRated(
        _ id: SessionID, beside holder: inout Session,
        _ change: (inout RoutingState, inout Session) -> Void
    ) {
        guard id != holder.id else { return change(&self, &holder) }
        guard var rated = sessions[id] else { return }
        change(&self, &rated)
        store(rated)
    }

    private mutating func tellHooks(
        _ kind: HookDelivery.Kind, of item: RatingItem, in session: Session
    ) {
        tellHooks(kind, in: session) { event, content in
            (event.agent, event.rating) = (item.agent, item.withoutWords)
            if !item.isWithheld { content.text = item.comment }
        }
    }
}
