import Wire

/// Why a program cannot take a chat back.
public enum TakeBackObjection: Hashable, Sendable {
    /// An agent has the chat, or has answered since the handover.
    case withAgent
    /// The chat has a request that the program has not received.
    case unseenRequest
}

// A program takes back a chat that waits for an agent (level 5).
extension RoutingState {
    /// How long a node may take to record that a poll has returned an update.
    private static let pollReportMilliseconds: Int64 = 2_000

    /// Why the program cannot have a session that is queued or assigned; nil if it can.
    ///
    /// Ask this before submitting `ProgramCommand.takeBack` with the session's version. The command
    /// checks again everything that can change during a wait.
    public func objection(toTakingBack session: Session) -> TakeBackObjection? {
        changingObjection(toTakingBack: session)
            ?? (session.hasMessageUnseenByProgram ? .unseenRequest : nil)
    }

    /// It depends only on what the journal has, so that a replay decides alike.
    private func changingObjection(toTakingBack session: Session) -> TakeBackObjection? {
        guard session.state == .unassigned, !session.isAnswered else { return .withAgent }
        return session.isSilentSinceHandover ? nil : .unseenRequest
    }

    /// Applies `ProgramCommand.takeBack`.
    mutating func takeBack(_ chat: Chat, version: UInt64) -> Outcome {
        guard let slot = programSlot(chat.project), rooms[slot].project.lifecycle == .active,
            var session = latest[chat].flatMap({ sessions[$0] })
        else { return .refused(.notFound) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        guard changingObjection(toTakingBack: session) == nil, !session.isOutOfReach else {
            return .refused(.wrongState)
        }
        returnToBot(&session, by: nil, in: slot)
        return .done(id: session.id.rawValue)
    }

    /// Notes whether the program may take back the handover that is about to begin. Call it while
    /// the backlog still has the customer's messages.
    func prepareTakeBack(of session: inout Session, _ cause: HandoverCause) {
        guard level.has(.takeBackChat) else { return }
        session.isSilentSinceHandover =
            hasProgram(session.project) && [.program, .command, .button].contains(cause)
        session.hasMessageUnseenByProgram = false
        guard session.isSilentSinceHandover else { return }
        let program = program(of: session.project)
        let messages = program.backlog.updates(in: session.user.rawValue)
            .filter(\.update.isConversation)
        // A program asks for a person before it confirms the message that made it ask.
        if cause == .program, messages.count == 1, mayBeHandling(messages[0], program) { return }
        session.hasMessageUnseenByProgram = messages.contains {
            $0.isLapsed || $0.id > program.takenThrough
        }
    }

    /// Whether a program can have received an update without the cluster knowing that yet.
    private func mayBeHandling(_ queued: QueuedUpdate, _ program: Program) -> Bool {
        guard !queued.isLapsed else { return false }
        guard program.webhook == nil else { return queued.failingSince == nil }
        return program.isPolling
            && now.time < queued.at.adding(milliseconds: Self.pollReportMilliseconds)
    }

    /// The program never gets a handover command, nor the words or file that come with it.
    mutating func noteHandoverCommand(in update: InboundUpdate) {
        switch update.content {
        case .message(let message), .edit(let message):
            guard message.hasMoreThanCommand else { return }
        case .callback, .blocked, .unsupported, .staff, .deletion: return
        }
        guard level.has(.takeBackChat),
            var session = update.chat.flatMap({ latest[$0] }).flatMap({ sessions[$0] }),
            session.isSilentSinceHandover
        else { return }
        session.hasMessageUnseenByProgram = true
        store(session)
    }
}
