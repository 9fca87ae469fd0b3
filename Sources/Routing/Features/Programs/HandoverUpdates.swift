import Wire

/// What an update of the kind `ProgramUpdate.handoverKind` reports (level 5).
enum HandoverNews {
    /// Why a person no longer has a chat.
    enum End: String { case returned, completed, takenBack }

    case started(HandoverCause)
    case ended(End)
}

extension ProgramUpdate {
    /// The kind of Roundhouse's own updates about handovers. A program gets them only if its
    /// `allowed_updates` name this kind.
    public static let handoverKind: Text = "roundhouse_handover"

    fileprivate init(_ news: HandoverNews, of session: Session, at time: LogTime) {
        var json = JSONWriter()
        json.beginObject()
        json.key(text: Self.handoverKind)
        json.beginObject()
        json.key("chat")
        json.beginObject()
        json.field("id", session.user.rawValue)
        json.field("type", "private" as Text)
        json.endObject()
        json.field("date", time.milliseconds / 1000)
        json.field("session_id", session.id.rawValue)
        let (status, cause) =
            switch news {
            case .started(let cause): ("started", cause.word)
            case .ended(let end): ("ended", end.rawValue)
            }
        json.field("status", status)
        json.field("cause", cause)
        json.endObject()
        json.endObject()
        self.init(
            kind: Self.handoverKind, role: .other, lane: session.user.rawValue, user: session.user,
            fields: Array(json.bytes.dropFirst().dropLast()))
    }
}

extension RoutingState {
    /// Queues an update about a handover, if the project's program has asked for those.
    mutating func tellProgram(_ news: HandoverNews, of session: Session) {
        let project = session.project
        guard level.has(.handoverUpdates), !features.programs.all.isEmpty, session.chatKind == .bot,
            programSlot(project) != nil,
            program(of: project).allowedUpdates.contains(ProgramUpdate.handoverKind)
        else { return }
        let update = ProgramUpdate(news, of: session, at: now.time)
        let id = program(of: project).lastID + 1
        enqueue(QueuedUpdate(id: id, at: now.time, awaitsAnswer: false, update: update), project)
    }

    /// An erasure has completed the customer's session, and that update would name the customer.
    mutating func eraseHandoverUpdates(of chat: Chat) {
        removeUpdates(of: chat.project) {
            $0.kind == ProgramUpdate.handoverKind && $0.user == chat.user
        }
    }
}
