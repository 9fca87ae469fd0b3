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

// The customers who get no broadcasts. Each is kept with the broadcast whose button they pressed,
// in pages that are independent of sessions and so of retention.
extension RoutingState {
    /// Whether a customer has unsubscribed from a project's broadcasts.
    public func isUnsubscribed(_ user: TelegramID, of project: ProjectID) -> Bool {
        features.broadcasts.unsubscribed[project]?.values(of: user.rawValue).isEmpty == false
    }

    /// Applies a `SubscriptionPress`. Whether it is confirmed must not depend on the set of
    /// unsubscribed customers, which a replay of the journal does not have.
    mutating func pressSubscriptionButton(_ numbers: [Int64], from user: TelegramID, in slot: Int)
        -> PressResult
    {
        guard let press = SubscriptionPress(numbers), user.rawValue > 0 else { return .outdated }
        let chat = Chat(project: rooms[slot].project.id, user: user)
        let isChange = isUnsubscribed(user, of: chat.project) != press.unsubscribes
        if isChange {
            if press.unsubscribes {
                unsubscribe(chat, by: press.broadcast)
            } else {
                resubscribe(chat)
            }
        }
        var session = latest[chat].flatMap { sessions[$0] } ?? newHolder(chat, after: nil, in: slot)
        guard session.noteBroadcastPress(press.data, at: now.time) else { return .repeated }
        guard !isFlooding(&session, MessageExtras(), in: slot) else { return .accepted }
        if isChange {
            let event: BroadcastItem.Event = press.unsubscribes ? .unsubscribed : .resubscribed
            record(
                .broadcast(BroadcastItem(event: event, broadcast: press.broadcast)), in: &session)
        }
        if !rooms[slot].barred.contains(user) { say(press.confirmation, in: &session) }
        store(session)
        return .accepted
    }

    /// Takes a customer out of the set without changing any report, as an erasure does.
    @discardableResult mutating func forgetUnsubscribed(_ chat: Chat) -> BroadcastID? {
        let sources = features.broadcasts.unsubscribed[chat.project]?.values(of: chat.user.rawValue)
        guard let source = sources?.first else { return nil }
        setUnsubscribed(chat, by: nil)
        return BroadcastID(source)
    }

    /// Deletes the set of a deleted project.
    mutating func removeUnsubscribed(of project: ProjectID) {
        for key in features.broadcasts.unsubscribed.removeValue(forKey: project)?.pageKeys ?? [] {
            draft.applied.write(.unsubscribed, project.rawValue, key, as: nil)
        }
    }

    private mutating func unsubscribe(_ chat: Chat, by id: BroadcastID) {
        // The button may be a trial's, or forged; 0 stands for no broadcast.
        let isCounted = broadcast(id).map { $0.project == chat.project && $0.startedAt != nil }
        let source = isCounted == true ? id : BroadcastID(0)
        setUnsubscribed(chat, by: source)
        changeProgress(of: source) { $0.report.unsubscribed += 1 }
        withdrawBroadcasts(to: chat)
    }

    private mutating func resubscribe(_ chat: Chat) {
        guard let source = forgetUnsubscribed(chat) else { return }
        changeProgress(of: source) { $0.report.unsubscribed -= 1 }
    }

    private mutating func setUnsubscribed(_ chat: Chat, by source: BroadcastID?) {
        let project = chat.project
        features.broadcasts.unsubscribed[project, default: PackedPairs()].set(
            chat.user.rawValue, to: source?.rawValue, rows: (.unsubscribed, project.rawValue),
            in: &draft.applied)
        if features.broadcasts.unsubscribed[project]!.isEmpty {
            features.broadcasts.unsubscribed[project] = nil
        }
    }
}
