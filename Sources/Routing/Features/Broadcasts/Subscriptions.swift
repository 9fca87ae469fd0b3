import Wire

/// The button that unsubscribes from a project's broadcasts, or subscribes again. Its data has all
/// that a press needs, because the broadcast and the customer's sessions may be deleted by then.
struct SubscriptionPress {
    var broadcast: BroadcastID
    var unsubscribes: Bool
    /// A position in `SubscriptionTexts.all`.
    private var language: Int

    init(_ broadcast: BroadcastID, unsubscribes: Bool, language: Text) {
        (self.broadcast, self.unsubscribes) = (broadcast, unsubscribes)
        self.language = SubscriptionTexts.position(of: language)
    }

    init?(_ numbers: [Int64]) {
        guard numbers.count == 3, numbers[1] <= 1, numbers[2] < SubscriptionTexts.all.count else {
            return nil
        }
        broadcast = BroadcastID(numbers[0])
        (unsubscribes, language) = (numbers[1] == 1, Int(numbers[2]))
    }

    var data: Text {
        ButtonPress(.subscription, [broadcast.rawValue, unsubscribes ? 1 : 0, Int64(language)]).data
    }

    var texts: SubscriptionTexts { SubscriptionTexts.all[language] }

    /// The message that confirms the press, with the button that takes it back.
    var confirmation: Prompt {
        var opposite = self
        opposite.unsubscribes.toggle()
        let button = BotMessage.Button(
            text: unsubscribes ? texts.resubscribe : texts.unsubscribe, data: opposite.data)
        return Prompt(
            text: unsubscribes ? texts.unsubscribed : texts.resubscribed,
            keyboard: .inline([[button]]))
    }
}

// How customers unsubscribe and subscribe again. Whether that is confirmed must not depend on the
// set of unsubscribed customers, which a replay of the journal does not have.
extension RoutingState {
    private static let stopCommand: Text = "/stop"

    /// Applies a `SubscriptionPress`.
    mutating func pressSubscriptionButton(
        _ numbers: [Int64], from user: TelegramID, _ presser: Presser?, in slot: Int
    ) -> PressResult {
        guard let press = SubscriptionPress(numbers), user.rawValue > 0 else { return .outdated }
        let chat = Chat(project: rooms[slot].project.id, user: user)
        let isChange =
            press.unsubscribes ? unsubscribe(chat, by: press.broadcast) : resubscribe(chat)
        var session = latest[chat].flatMap { sessions[$0] } ?? newHolder(chat, after: nil, in: slot)
        if session.isHolder { presser?.describe(&session) }
        guard session.noteBroadcastPress(press.data, at: now.time) else { return .repeated }
        guard !isFlooding(&session, MessageExtras(), in: slot) else { return .accepted }
        confirm(press, recording: isChange ? press.broadcast : nil, in: &session)
        store(session)
        return .accepted
    }

    /// The value for `InboundUpdate.stop`.
    public func stopRequest(in message: InboundMessage, to project: ProjectID) -> StopRequest? {
        guard level.has(.unsubscribing), let settings = self.project(project)?.settings,
            settings.command(in: message) == Self.stopCommand
        else { return nil }
        let rest = message.text.withoutSurroundingSpace.utf8.dropFirst(Self.stopCommand.utf8.count)
        let address = rest.first == UInt8(ascii: "@") ? 1 + settings.botUsername.utf8.count : 0
        let isAlone = Text(Array(rest.dropFirst(address))).string.unicodeScalars.allSatisfy(
            " .!。！".unicodeScalars.contains)
        return isAlone ? .alone : .withWords
    }

    /// Unsubscribes the sender of `/stop`, whatever becomes of the message.
    mutating func unsubscribe(_ chat: Chat, on request: StopRequest) -> StopReceipt {
        var source = BroadcastID(0)
        if let last = lastBroadcast(of: chat),
            now.time < last.at.adding(milliseconds: Broadcast.Limits.answerMilliseconds)
        {
            source = last.id
        }
        return StopReceipt(request, source: unsubscribe(chat, by: source) ? source : nil)
    }

    /// Takes a bare `/stop` like a press of the button, so that it opens no session and answers no
    /// question. Returns nil if it is also a message, for a person or for a menu's own command.
    mutating func takeStop(
        _ stop: StopReceipt, _ message: InboundMessage, of update: InboundUpdate, in slot: Int
    ) -> Outcome? {
        let chat = Chat(project: update.project, user: message.user)
        guard stop.request == .alone, update.reading?.command.isEmpty != false,
            !isWithPerson(chat), !isBarred(chat.user, of: chat.project)
        else { return nil }
        var session = latest[chat].flatMap { sessions[$0] } ?? newHolder(chat, after: nil, in: slot)
        guard !isFlooding(&session, message.extras, in: slot) else {
            return .done(id: session.id.rawValue)
        }
        Presser.customer(name: message.name, username: message.username, language: message.language)
            .describe(&session)
        (session.lastUpdate, session.topic) = (update.updateID, message.extras.topic)
        session.unreachable = nil
        confirm(stop, in: &session)
        store(session)
        return .done(id: session.id.rawValue)
    }

    /// Confirms a `/stop`; the caller stores the session.
    mutating func confirm(_ stop: StopReceipt, in session: inout Session) {
        let press = SubscriptionPress(
            BroadcastID(0), unsubscribes: true, language: session.spokenLanguage)
        // The next press of "Subscribe again" is then no double tap of an earlier one.
        _ = session.noteBroadcastPress(press.data, at: now.time)
        confirm(press, recording: stop.source, in: &session)
    }

    /// `source` is the broadcast for the history item, or nil if nothing has changed.
    private mutating func confirm(
        _ press: SubscriptionPress, recording source: BroadcastID?, in session: inout Session
    ) {
        if let source {
            let event: BroadcastItem.Event = press.unsubscribes ? .unsubscribed : .resubscribed
            record(.broadcast(BroadcastItem(event: event, broadcast: source)), in: &session)
        }
        if !isBarred(session.user, of: session.project) { say(press.confirmation, in: &session) }
    }

    /// Records a customer's own choice, in place of staff's or an import's. Returns whether it is
    /// new.
    private mutating func unsubscribe(_ chat: Chat, by id: BroadcastID) -> Bool {
        guard unsubscriber(of: chat) != .customer else { return false }
        // The button may be a trial's, or forged; 0 stands for no broadcast.
        let isCounted = broadcast(id).map { $0.project == chat.project && $0.startedAt != nil }
        let source = isCounted == true ? id : BroadcastID(0)
        setUnsubscribed(chat, to: source.rawValue)
        didSetSubscribed(false, chat, by: .customer)
        changeProgress(of: source) { $0.report.unsubscribed += 1 }
        withdrawBroadcasts(to: chat)
        return true
    }

    /// Returns whether the customer was unsubscribed.
    private mutating func resubscribe(_ chat: Chat) -> Bool {
        guard unsubscriber(of: chat) != nil else { return false }
        didSetSubscribed(true, chat, by: .customer)
        if let source = forgetUnsubscribed(chat) {
            changeProgress(of: source) { $0.report.unsubscribed -= 1 }
        }
        return true
    }
}
