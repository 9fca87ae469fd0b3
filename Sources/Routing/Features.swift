import Wire

// The only file through which the core reaches the features; `make lint` checks that.
//
// Nodes compare a digest of their rows in the order of writing, also while they run different
// releases. So the order of existing calls is fixed, and a new feature's call goes last.

/// The state of every feature.
struct Features: Equatable, Sendable {
    var programs = ProgramFeature()
    var broadcasts = BroadcastFeature()
    var menus = MenuFeature()
    var push = PushFeature()
    var ratings = RatingFeature()
    var hooks = WebhookFeature()
    var revenue = RevenueFeature()
    var profiles = ProfileFeature()
    var translation = TranslationFeature()
    var moderation = ModerationFeature()
    var customerActions = CustomerActionFeature()
    var sso = SSOFeature()
    var botTests = BotTestFeature()

    static let all: [any Feature.Type] = [
        ProgramFeature.self, BroadcastFeature.self, MenuFeature.self, PushFeature.self,
        RatingFeature.self, WebhookFeature.self, RevenueFeature.self, ProfileFeature.self,
        TranslationFeature.self, ModerationFeature.self, CustomerActionFeature.self,
        SSOFeature.self, BotTestFeature.self,
    ]

    static func definition(of table: RowTable) -> TableDefinition {
        let found = all.compactMap { $0.tables[table] }
        precondition(found.count == 1, "\(found.count) features define the table \(table)")
        return found[0]
    }

    /// Some features answer an event before the core's own rows, and all the others after them.
    enum Phase { case early, late }

    fileprivate static func answering(_ phase: Phase, early: any Feature.Type...)
        -> [any Feature.Type]
    {
        all.filter { feature in early.contains { $0 == feature } == (phase == .early) }
    }
}

/// A feature's deadline.
enum FeatureTimer: Hashable, Comparable, Sendable {
    case menu(ProjectID)
    case pushDevice(PushDeviceID)
    case customerEvents(HookID)
}

// MARK: Events that every feature answers

extension RoutingState {
    mutating func announceErasure(of chat: Chat, latest: Session?, _ phase: Features.Phase) {
        for feature in Features.answering(phase, early: ProgramFeature.self) {
            feature.erase(chat, latest: latest, in: &self)
        }
    }

    mutating func announceErasure(of session: inout Session, _ phase: Features.Phase) {
        for feature in Features.answering(phase, early: RatingFeature.self, RevenueFeature.self) {
            feature.erase(&session, in: &self)
        }
    }

    mutating func announceDeletion(of session: Session, _ phase: Features.Phase) {
        for feature in Features.answering(phase, early: BroadcastFeature.self) {
            feature.delete(session, in: &self)
        }
    }

    mutating func announceDeletion(of project: ProjectID, _ phase: Features.Phase) {
        for feature in Features.answering(phase, early: BroadcastFeature.self, MenuFeature.self) {
            feature.delete(project, in: &self)
        }
    }

    mutating func announceBackupRestore(lost: Int64, _ phase: Features.Phase) {
        for feature in Features.answering(phase, early: ProgramFeature.self) {
            feature.restoreBackup(lost: lost, in: &self)
        }
    }

    mutating func announceTimeReset(_ phase: Features.Phase) {
        let features = Features.answering(
            phase, early: ProgramFeature.self, PushFeature.self, RatingFeature.self)
        for feature in features { feature.resetTime(in: &self) }
    }
}

// MARK: The steps of a log entry

extension RoutingState {
    var nextFeatureDeadline: LogTime? { nextRatingDue }

    mutating func fire(_ timer: FeatureTimer) {
        switch timer {
        case .menu(let project): noteMenuDue(in: roomSlots[project]!)
        case .pushDevice(let id): endPushDevice(id)
        case .customerEvents(let id): expireCustomerEvent(of: id)
        }
    }

    mutating func willPerformCommand() { handOverFromMenus() }
    mutating func didPerformCommand() { replayMenuDeliveries() }

    mutating func queueDueMessages(after command: Command) {
        if nextRatingDue != nil, !command.queuesBroadcast { askForRatings() }
    }

    /// The last chance to change a session.
    mutating func willWriteRows() { convertReachedPersons() }

    mutating func writeFeatureRows() {
        writeHookRows()
        writeConversionRows()
        writePushRows()
        writeUnsubscribedRows()
    }
}

// MARK: What customers send

extension Command {
    /// The chat of a customer's update.
    public var updatedChat: Chat? {
        if case .update(let update) = self { return update.chat }
        if case .update(let update, _, _)? = of(ProgramCommand.self) { return update.chat }
        return nil
    }
}

extension RoutingState {
    /// The cluster has reached a new feature level.
    mutating func didRaiseLevel() {
        if level.introduces(.widgetUpdates) { extendDefaultUpdateKinds() }
    }

    /// The ingress did not know yet of the project's program or latest menu. It repeats the update.
    @inline(__always)
    func refusal(ofPlain update: InboundUpdate) -> Refusal? {
        (hasProgram(update.project) || hasOutdatedReading(update))
            && lifecycle(of: .project(update.project)) == .active ? .wrongState : nil
    }

    /// Whether a message beyond the flood limit is taken, because it brings a person.
    func floodLimitSpares(_ arrival: Arrival, after session: Session) -> Bool {
        level.has(.requestsBeyondFloodLimit) && session.chatKind == .bot
            && !isWithPerson(session.chat)
            && leadsToPerson(arrival, after: session)
    }

    /// The flood limit has kept a message from a program, which therefore cannot obey a `/stop`.
    mutating func didLimitMessage(_ update: InboundUpdate, in chat: Chat) {
        if level.has(.requestsBeyondFloodLimit), let request = update.stop {
            _ = unsubscribe(chat, on: request)
        }
    }

    /// Whether an update has an effect although it opens no session and its customer has none.
    func worksWithoutSession(_ update: InboundUpdate) -> Bool { isWorkingMenuPress(update) }

    func evictedFeatureSessions(neededBy update: InboundUpdate, besides known: [SessionID])
        -> [SessionID]
    {
        var ids = evictedRatedSession(neededBy: update).map { [$0] } ?? []
        guard let payment = update.payment else { return ids }
        for id in sessions(withTransaction: payment.chargeID, in: update.project)
        where isEvicted(id) && !known.contains(id) { ids.note(id) }
        return ids
    }

    /// Nil unless a feature takes the message in place of the conversation.
    mutating func featureTakes(_ message: InboundMessage, of update: InboundUpdate, in slot: Int)
        -> Outcome?
    {
        guard !message.extras.isEmpty, isRatingComment(update, at: now.time) else { return nil }
        return takeComment(message, update.verdict, in: slot)
    }

    /// A message begins with `/stop`. Below level 8, nil if a program gets the command instead.
    mutating func didRequestStop(_ update: InboundUpdate) -> StopReceipt? {
        guard let chat = update.chat, let request = update.stop,
            level.has(.stopWithProgram) || !hasProgram(chat.project) || isWithPerson(chat)
                || isBarred(chat.user, of: chat.project) || update.verdict?.action == .block
        else { return nil }
        return unsubscribe(chat, on: request)
    }

    /// Nil unless a feature takes the `/stop` in place of the conversation.
    mutating func featureTakes(
        _ stop: StopReceipt, _ message: InboundMessage, of update: InboundUpdate, in slot: Int
    ) -> Outcome? {
        hasProgram(update.project) ? nil : takeStop(stop, message, of: update, in: slot)
    }

    /// A message that begins with `/stop` has joined a session.
    mutating func didRecord(_ stop: StopReceipt, in session: inout Session) {
        confirm(stop, in: &session)
    }

    mutating func receivePayment(_ payment: TelegramPayment, _ arrival: inout Arrival, in slot: Int)
        -> SessionID
    {
        recordPayment(payment, &arrival, in: slot)
    }

    /// Passes a press to its feature, which records in the history whatever it accepts.
    mutating func receive(
        _ press: ButtonPress, from user: TelegramID, _ presser: Presser?, in slot: Int
    ) -> PressResult {
        guard press.feature == .subscription || !rooms[slot].barred.contains(user) else {
            return .outdated
        }
        switch press.feature {
        case .menu: return pressMenuButton(press.numbers, from: user, presser, in: slot)
        case .rating:
            let result = rate(press.numbers, from: user, in: slot)
            if result == .accepted { overtakeQuestion(of: user, in: slot) }
            return result
        case .broadcast: return pressBroadcastButton(press, from: user, presser, in: slot)
        case .subscription:
            return pressSubscriptionButton(press.numbers, from: user, presser, in: slot)
        }
    }

    mutating func willRecord(_ arrival: Arrival, in session: inout Session, _ slot: Int) {
        if !arrival.isEdit { noteDeletable(arrival.message, in: &session, slot) }
        if session.hasBroadcastMark || arrival.choice != nil || arrival.repliedButton != nil {
            noteBroadcastAnswer(arrival, in: &session)
        }
        tellHooks(received: arrival.message, arrival.verdict, in: session)
    }

    mutating func willRecord(_ message: StaffMessage, in session: Session) {
        tellHooks(fromStaff: message, in: session)
    }

    mutating func didEditMessage(_ edit: Arrival, in slot: Int) {
        if level.has(.editedMenuAnswers) { followEditInMenu(edit, in: slot) }
    }

    mutating func didSetBarred(_ isBarred: Bool, _ chat: Chat) {
        if isBarred { withdrawBroadcasts(to: chat) }
        tellHooks(isBarred ? .customerBlocked : .customerUnblocked, of: chat, by: .staff)
    }

    /// A customer whose session is evicted turns out to have blocked the bot.
    mutating func didFindBlock(byEvicted chat: Chat) {
        tellHooks(.customerBlocked, of: chat, by: .customer)
    }

    mutating func didSetSubscribed(_ isSubscribed: Bool, _ chat: Chat, by actor: Unsubscriber) {
        let cause: CustomerEvent.Cause =
            switch actor {
            case .customer: .customer
            case .staff: .staff
            case .import: .import
            }
        tellHooks(isSubscribed ? .customerSubscribed : .customerUnsubscribed, of: chat, by: cause)
    }

    /// A row of a customer list was applied. Returns whether a listener changed anything.
    mutating func didImport(_ customer: ImportedCustomer, as chat: Chat) -> Bool {
        customer.isUnsubscribed && unsubscribe(chat, onBehalf: .import)
    }

    mutating func didCount(_ click: Click, on link: Link) { tellHooks(of: click, on: link) }

    /// A click's token came back for the first time.
    mutating func didStart(_ session: Session, by touch: Touch) {
        if !draft.isReissued { convert(start: touch, in: session) }
    }
}

// MARK: The life of a session

extension RoutingState {
    /// A customer's new session follows their previous one.
    mutating func carryOver(from previous: Session, to session: inout Session) {
        session.broadcastBox = previous.broadcastBox
        if previous.hasRating { session.rating.request = previous.rating.request }
        carryProfile(from: previous, to: &session)
    }

    mutating func willStore(_ session: Session) { tellHooks(ofBlockIn: session) }

    mutating func didOpen(_ session: Session, by touch: Touch?) {
        tellHooks(opened: session, by: touch)
    }

    mutating func willReopen(_ session: Session, by agent: AgentID? = nil) {
        tellHooks(reopening: session, by: agent)
    }

    /// A chat waits for an agent or has one from now on.
    mutating func didReachAgents(_ chat: Chat) { withholdBacklog(chat) }
    func willRoute(_ session: inout Session) { followTags(&session) }

    /// The agent who gets the sessions of a customer, given their latest.
    func dedicatedAgent(of session: Session) -> AgentID? { session.profile.dedicatedAgent }

    /// Only a customer's latest session knows their dedicated agent, so `earlier` stands for it.
    func dedicatedAgent(of session: Session, ifSuperseded earlier: AgentID?) -> AgentID? {
        session.hasProfile ? session.profile.dedicatedAgent : earlier
    }

    func dedicatedAgent(of session: Session, at time: LogTime) -> AgentID? {
        session.profile.dedicatedAgent(at: time)
    }

    func refusalToPassCustomer(of session: Session, by agent: AgentID) -> Refusal? {
        refusalToPassDedication(of: session, by: agent)
    }

    /// A transfer has passed the customer on to the session's new agent.
    mutating func didPassCustomer(of session: inout Session, by agent: AgentID) {
        dedicate(&session, to: session.owner, by: agent)
    }

    mutating func didEnqueue(_ session: Session, because cause: Decision.Cause) {
        tellHooks(unassigned: session, because: cause)
    }

    func willAssign(_ session: inout Session, to agent: AgentID) {
        endServingPeriod(in: &session, before: agent)
    }

    mutating func didAssign(_ session: Session, to agent: AgentID) {
        tellHooks(assigned: session, to: agent)
        noteAgentOrLink(of: session)
    }

    mutating func didTag(_ session: Session, by agent: AgentID?, before: [Text]) {
        tellHooks(tagged: session, by: agent, before: before)
    }

    mutating func didMissReplyTarget(_ session: Session) {
        tellHooks(overdue: session)
        pushToManagers(overdue: session)
    }

    /// An outcome was recorded (`old` is nil) or corrected.
    mutating func didChangeCustomerOutcome(from old: CustomerOutcome?, to new: CustomerOutcome) {
        countBroadcastRevenue(from: old, to: new)
    }

    /// The broadcast that may have led to a past outcome. `chain` has sessions of its customer.
    func broadcastPreceding(_ outcome: CustomerOutcome, since: LogTime, in chain: [Session])
        -> BroadcastID?
    {
        lastBroadcast(
            to: chain[0].chat, within: since...outcome.happenedAt,
            receipts: chain.compactMap(\.broadcastMark.receipt), known: outcome.credit.broadcast)
    }

    /// The conversation has moved on since a comment was asked for.
    func willClose(_ session: inout Session) {
        if level.has(.ratingCommentWindow), session.hasRating {
            session.rating.request?.prompt = nil
        }
        session.forgetHandover()
    }

    mutating func didClose(_ session: Session, wasWithBot: Bool) {
        if wasWithBot {
            tellHooks(.botCompleted, in: session) { event, _ in event.isWithBot = true }
        }
        if !session.isBotOnly { tellHooks(completed: session) }
        if !wasWithBot { tellProgram(.ended(.completed), of: session) }
    }

    /// An erasure has redacted some items of a session that stays.
    mutating func didRedact(_ ordinals: Set<Int64>, in session: inout Session) {
        removeHookContent(ofItems: ordinals, in: session)
        dropTranslationClaims(on: ordinals, in: session)
        dropDetectedLanguage(of: &session)
    }

    func willChangeLanguage(of session: inout Session) { dropDetectedLanguage(of: &session) }

    /// The fields of the Telegram updates that features have held since before an erasure.
    func heldUpdates(before erasure: Erasure) -> [[UInt8]] {
        updatesQueued(before: erasure).map(\.update.fields)
    }

    /// The leader has found more names of a person who is being erased.
    mutating func didFindNames(_ redaction: UpdateRedaction, for erasure: Erasure) {
        redactQueued(updatesQueued(before: erasure), of: erasure.project, with: redaction)
    }

    mutating func didCompleteForErasure(_ chat: Chat) { eraseHandoverUpdates(of: chat) }

    /// From now on, the press that brought a person is a new request and no double tap.
    func didEndWithAgents(_ session: inout Session) {
        if level.has(.oldMenuButtons) { session.menuProgress = nil }
    }

    /// A session was completed, or the last undelivered reply of a completed one is on its way.
    mutating func didFinish(_ session: inout Session, in slot: Int) {
        scheduleRating(of: &session, in: slot)
    }
}

// MARK: Messages to customers

extension RoutingState {
    mutating func didReply(in session: inout Session, by agent: AgentID, _ slot: Int) {
        noteReplyToRate(in: &session, by: agent, slot)
        if rooms[slot].project.settings.dedicatedAgents { dedicateOnAnswer(&session, by: agent) }
    }

    /// An agent has answered in Telegram, so the customer has that answer.
    mutating func didAnswer(in session: inout Session, by agent: AgentID, _ slot: Int) {
        guard rooms[slot].project.settings.dedicatedAgents else { return }
        dedicateOnAnswer(&session, by: agent)
        if session.lead.firstAnswer?.agent == agent { session.lead.firstAnswer = nil }
    }

    /// A message was queued or resent, or has arrived although it was in doubt.
    mutating func didSendReply(_ message: borrowing OutboxMessage, in session: inout Session) {
        if session.hasLead { addToFirstAnswer(message, in: &session) }
    }

    /// A message has failed or was deleted.
    mutating func didLoseReply(_ ordinal: Int64, in session: inout Session) {
        if session.hasLead { removeFromFirstAnswer(ordinal, in: &session) }
    }

    func featurePlaceholders(for session: Session) -> [Placeholder] {
        profilePlaceholders(for: session)
    }

    func copyFeaturePlaceholders(_ names: [Text], from session: Session, to other: inout Session) {
        other.profile = profilePart(of: session, shownBy: names)
    }

    /// The customer has got a message that their next one may answer, from no agent.
    func didSendLaterMessage(in session: inout Session) { overtakeCommentPrompt(in: &session) }

    /// A message to the customer, from any sender, has been queued and recorded.
    func didRecordOutbound(in session: inout Session) { overtakeQuestion(in: &session) }

    /// Returns true if the message is a feature's, which has applied the result of its call.
    mutating func featureFinishes(_ message: OutboxMessage, _ result: DeliveryResult) -> Bool {
        guard message.origin != nil else { return false }
        finishSending(ofBroadcast: message, result)
        return true
    }

    /// Whether an undelivered message must stay in the outbox, although nobody can resend it.
    func featureKeeps(_ message: OutboxMessage) -> Bool { isLastWordOfMenu(message) }

    /// A message became `sent`, `failed`, `uncertain` or `withdrawn`. An uncertain one can still
    /// become `sent`.
    mutating func didSettle(_ message: OutboxMessage) {
        if let broadcast = message.broadcast { broadcastSettled(message, of: broadcast) }
        if let id = noteDisclosure(ofSettled: message), isEvicted(message.session) {
            setEvictedResult(.sharedID, of: message.session, to: id)
        }
        if message.origin == nil {
            // The lost history has announced a message that a restore records as sent.
            if !draft.isReissued || message.state.isStuck { tellHooks(settled: message) }
        }
    }

    /// Follows `didSettle` for the last message of a prompt.
    mutating func didSettlePrompt(_ message: OutboxMessage, of feature: ButtonPress.Feature) {
        switch feature {
        case .menu: menuPromptSettled(message)
        case .rating: ratingPromptSettled(message)
        case .broadcast, .subscription: break
        }
    }

    mutating func didFailReply(in session: Session) { withdrawRatingQuestion(of: session) }

    /// An erasure takes a message out of the outbox.
    mutating func willDiscard(_ message: OutboxMessage) { countDiscarded(message) }
}

// MARK: A project's bot, which is a program or a menu

extension RoutingState {
    /// Whether a project has a bot.
    public func hasBot(_ project: ProjectID) -> Bool { hasProgram(project) || hasMenu(project) }

    /// Whether the bot takes the place of the welcome message.
    func botGreets(_ project: ProjectID) -> Bool { hasMenu(project) }

    /// Whether the bot reads a chat's edits even without a conversation.
    func botGetsEdits(in chat: Chat) -> Bool {
        hasProgram(chat.project) && !chat.user.isOfConnectedChat
    }

    /// After how long a silent conversation with the bot ends; 0 without a bot.
    func botIdleSeconds(in slot: Int) -> Int64 {
        if rooms[slot].project.settings.botProgram.enabled {
            return Int64(rooms[slot].project.settings.botProgram.idleSeconds)
        }
        return hasMenu(rooms[slot].project.id) ? Int64(Menu.Limits.idleSeconds) : 0
    }

    mutating func receiveWithBot(_ update: InboundUpdate, asks: HandoverCause?) -> Outcome {
        receiveForBot(update, asks: asks).outcome
    }

    /// Nil unless the bot takes a message of a customer without an open session. `isNew` is false
    /// if the message would reopen the previous one.
    mutating func offerToBot(
        _ arrival: Arrival, _ chat: Chat, after previous: Session?, isNew: Bool, in slot: Int
    ) -> SessionID? {
        guard arrival.message.extras.chatKind == .bot, !draft.isReissued else { return nil }
        if rooms[slot].project.settings.botProgram.enabled {
            return openForBot(arrival, chat, after: previous, in: slot)
        }
        guard !arrival.isEdit, let start = menuStart(for: arrival, in: chat.project, isNew: isNew)
        else {
            return nil
        }
        return openInMenu(arrival, at: start, chat, after: previous, in: slot)
    }

    /// A message has joined a session in the state `bot`.
    mutating func continueWithBot(_ arrival: Arrival, _ session: inout Session, in slot: Int) {
        if draft.isReissued {
            leaveBot(&session, hasMenu(session.project) ? .freeText : .unreachable)
        } else if hasMenu(session.project) {
            continueMenu(arrival, &session, in: slot)
        } else if hasProgram(session.project) {
            setMenuPlace(nil, of: &session)
        } else {
            route(&session, Handover(.disabled), in: slot)
        }
    }

    /// Hands over a session that the bot did not lead to a person itself.
    mutating func leaveBot(_ session: inout Session, _ cause: HandoverCause) {
        handOverFromMenu(&session, cause)
    }

    /// Returns true if the bot hands an idle session over, so that it must not be completed.
    mutating func handsOverWhenIdle(_ session: inout Session, in slot: Int) -> Bool {
        makeDueInMenu(&session, in: slot)
    }

    mutating func didListWithBot(_ session: Session) { listInMenu(session) }
    mutating func willUnlistWithBot(_ session: inout Session) { setMenuPlace(nil, of: &session) }
    mutating func didResetIdleTime(of session: inout Session) { resetMenuTime(of: &session) }
    mutating func didReopenWithBot(_ session: Session) { tellHooks(.reopened, in: session) }

    mutating func willRecord(_ message: BotMessage, in session: Session) {
        tellHooks(fromBot: message, in: session)
    }

    func didRecord(_ message: BotMessage, in session: inout Session) {
        noteRecorded(message, in: &session)
    }

    func willHandOver(_ session: inout Session, _ cause: HandoverCause) {
        prepareTakeBack(of: &session, cause)
    }

    /// An agent reopens a session that people have had before.
    mutating func didResumeHandover(_ session: Session) {
        tellProgram(.started(.agent), of: session)
    }

    mutating func didHandOver(_ session: Session, _ cause: HandoverCause, by agent: AgentID?) {
        tellHooks(.handover, in: session) { event, _ in
            (event.handoverCause, event.agent, event.isWithBot) = (cause, agent, false)
        }
        tellProgram(.started(cause), of: session)
    }

    mutating func didReturnToBot(_ session: inout Session, by agent: AgentID?, in slot: Int) {
        tellHooks(.returnedToBot, in: session) { event, _ in event.agent = agent }
        resumeMenu(&session, in: slot)
        tellProgram(.ended(agent == nil ? .takenBack : .returned), of: session)
    }
}

// MARK: Reaching agents whose consoles are closed

extension RoutingState {
    func canNotify(_ agent: AgentID) -> Bool { hasPushDevice(agent) }

    func canNotify(_ signIn: SignIn) -> Bool { hasPushDevice(registeredBy: signIn) }

    mutating func notify(_ agent: AgentID, of notice: Notice, in session: Session) {
        push(notice, to: agent, in: session)
    }

    mutating func notify(_ agent: AgentID, of notice: Notice, about session: SessionID?) {
        push(notice, to: agent, about: session)
    }

    mutating func notifyManagers(overdue session: Session) { pushToManagers(overdue: session) }

    /// Whether a notification waits for a page to confirm it.
    var holdsNotices: Bool { hasHeldNotices }

    func holdsNotices(for agent: AgentID, in progress: PageProgress) -> Bool {
        hasHeldNotices(for: agent, in: progress)
    }

    mutating func didShow(_ progress: PageProgress, to agent: AgentID) {
        forgetHeldNotices(of: agent, shown: progress)
    }

    mutating func didLoseLastPage(of agent: AgentID) { pushHeldNotices(of: agent) }

    mutating func didEndSignIns(of agent: AgentID, where isEnded: (Int64) -> Bool) {
        endPushDevices(of: agent, whereSignIn: isEnded)
    }
}

// MARK: Accounts

extension RoutingState {
    func acceptsPassword(of agent: AgentID) -> Bool { mayUsePassword(agent) }

    func isEmergencyAdmin(_ agent: AgentID) -> Bool { ssoSettings.emergencyAdmins.contains(agent) }

    /// A manager changed a project's members, which were `before`.
    mutating func didEditMembers(of project: ProjectID, before: [Member]) {
        releaseGrants(in: project, editedFrom: before)
    }

    /// Whether somebody may be able to sign in to an account without its password.
    func hasExternalIdentity(_ agent: AgentID) -> Bool { isLinkedToAnyIssuer(agent) }

    /// Whether a provider authenticated a sign-in, or (nil) can do so for the account.
    func isExternal(signIn: Int64?, of agent: AgentID) -> Bool {
        guard let identity = ssoIdentity(of: agent) else { return false }
        return signIn.map(identity.signIns.contains) ?? true
    }

    func featureRefusal(toDemote agent: AgentID) -> Refusal? {
        refusal(toRemoveEmergencyAdmin: agent)
    }

    /// An account was demoted or deactivated.
    mutating func didDemote(_ agent: AgentID) { removeEmergencyAdmin(agent) }

    /// An account was activated or deactivated, which it may have been already.
    mutating func didSetActive(_ isActive: Bool, _ agent: AgentID) {
        endSuspension(of: agent, isActive: isActive)
    }

    mutating func didDeleteAccount(_ agent: AgentID) { storeSSO(nil, of: agent) }
}

// MARK: Configuration

extension RoutingState {
    mutating func didRenameCustomerTags(of project: ProjectID, _ names: [Text: Text]) {
        if level.has(.menuTagRenames) { renameTagsInMenus(of: project, names) }
    }

    mutating func didChangeCustomerSchema(of project: ProjectID, from old: CustomerSchema) {
        if level.has(.outdatedBroadcasts) { markOutdatedBroadcasts(of: project, after: old) }
        guard level.has(.outdatedFilters) else { return }
        let removals = old.removals(by: customerSchema(of: project))
        interruptCustomerAction(of: project) { $0.outdated(by: removals, from: old) != nil }
    }

    /// A connected chat is deleted.
    mutating func didRemoveChat(_ id: ConnectedChatID) { setChatTags([], of: id) }

    func featureRefusal(of settings: ProjectSettings, in project: ProjectID) -> Refusal? {
        settings.botProgram.enabled && hasMenu(project) ? .invalid(MenuCommand.conflict) : nil
    }

    mutating func didChangeSettings(in slot: Int, from before: ProjectSettings) {
        noteProgramChange(slot, from: before)
    }

    /// What the audit log compares of a project, besides the core's part.
    func addFeatureFacts(of project: ProjectID, to facts: inout AuditFacts) {
        addModerationFacts(of: project, to: &facts)
        facts.add("programWebhook", program(of: project).webhook?.origin ?? "")
    }

    /// A link was deleted, or moved to another project.
    mutating func didRemove(_ link: LinkID, from project: ProjectID) {
        removeCampaigns(of: link, in: project)
    }

    /// Whether a feature's object that had a version is gone.
    func isRemoved(_ setting: Setting) -> Bool {
        switch setting.kind {
        case .hook: hook(HookID(setting.number)) == nil
        case .conversionDestination: conversionDestination(.init(setting.number)) == nil
        case .segment: !hasSegment(SegmentID(setting.number))
        case .broadcast: broadcast(BroadcastID(setting.number)) == nil
        default: false  // Nothing else is ever removed.
        }
    }

    /// Adds a placeholder for a dry run.
    mutating func assumeHook(named name: Text, in project: ProjectID) {
        // Every feature level that has outgoing webhooks has this event.
        let settings = HookSettings(url: Text("https://\(name).invalid"), events: .assigned)
        _ = createHook(by: nil, project, settings, [0])
    }

    func featureFiles(of project: ProjectID) -> [StoredFileID] {
        menu(of: project).pictures
            + broadcasts(of: project).compactMap { $0.state.hasEnded ? nil : $0.content.file }
    }

    func mayStoreFiles(_ agent: AgentID?, in project: ProjectID) -> Bool {
        isManager(agent, of: project) || mayBroadcast(agent, in: project)
    }

    /// Whether a deleted project has queues that `removeQueues` has not reached.
    func hasQueuesLeft(in project: ProjectID) -> Bool {
        !hooks(of: project).isEmpty || hasDestinations(project) || !adSpend(of: project).isEmpty
    }

    mutating func removeQueues(of project: ProjectID, _ budget: inout Int) {
        removeHooks(of: project, &budget)
        removeDestinations(of: project, &budget)
        removeSpend(of: project, &budget)
    }
}

// MARK: Eviction and retention

extension RoutingState {
    mutating func didLoad(_ session: Session) {
        if session.hasRating { listRatingDue(of: session) }
    }
    mutating func willUnload(_ session: Session) { unlistRatingDue(of: session) }
    mutating func didRebuild(_ session: Session) { unindexLostTransactions(of: session) }
    mutating func willRestore(_ session: inout Session) { takeEvictedResults(into: &session) }

    func hasFeatureTimer(_ session: Session) -> Bool {
        session.rating.dueAt != nil || hasOpenCommentPrompt(session)
    }

    /// The part of `Feature.sessionsInUse` that can grow while an eviction is being committed.
    func sessionsNewlyInUse(in project: ProjectID) -> Set<SessionID> {
        sessionsWithPendingConversions(in: project)
    }

    /// The stored pages that deleting a customer's last session can rewrite.
    func pagesPerDeletedCustomer(in project: ProjectID) -> Int {
        listedBroadcasts(of: project).count
    }

    /// Whether a project needs the IDs that ad platforms give to clicks.
    func reportsClicks(of project: ProjectID) -> Bool { hasDestinations(project) }

    func attributionMilliseconds(in project: ProjectID) -> Int64 {
        outcomeTypes(of: project).attributionMilliseconds
    }

    /// Whether a project still has all the tags and fields of a profile.
    func isInSchema(_ profile: CustomerProfile, of project: ProjectID) -> Bool {
        customerSchema(of: project).purged(profile) == profile
    }
}

// MARK: The console's navigation

extension RoutingState {
    /// It reads no sessions.
    public func visibleFeatures(of project: Project) -> VisibleFeatures {
        VisibleFeatures(
            of: project, inUse: OptionalFeature.allCases.filter { isUsed($0, by: project) })
    }

    private func isUsed(_ feature: OptionalFeature, by project: Project) -> Bool {
        let id = project.id
        return switch feature {
        case .customers: !customerSchema(of: id).isEmpty || hasSegments(id)
        case .broadcasts: hasBroadcasts(id)
        case .menu: menu(of: id).draft != nil
        case .ratings: project.settings.ratings != RatingSettings()
        case .translation: translation(of: id).settings != TranslationSettings()
        case .revenue:
            outcomeTypes(of: id) != OutcomeTypes() || hasDestinations(id)
                || !adSpend(of: id).isEmpty
        case .botProgram: ![BotProgramSettings(), .standard].contains(project.settings.botProgram)
        case .chats: usesConnectedChats(project)
        }
    }

    /// A new feature level lets outgoing events overtake each other.
    mutating func didChangeEventOrder() { wakeHooks() }

    /// Tells consoles that `visibleFeatures` may have changed.
    mutating func didChangeFeatureUse(in project: ProjectID) {
        if level.has(.featureSwitches) { draft.applied.events.append(.projectChanged(project)) }
    }
}
