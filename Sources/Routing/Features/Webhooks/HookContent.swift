import Wire

/// The customer data of a queued event. It has a row of its own, which erasure and retention
/// delete while the event keeps its place in the queue.
public struct HookContent: Hashable, Sendable {
    /// The session whose erasure or deletion removes it.
    let session: SessionID
    /// A message's text or caption.
    public var text: Text = ""
    /// The name of a message's file.
    public var fileName: Text = ""
    /// Why a message was not delivered.
    public var failure: Text = ""
    /// The session's or the customer's tags before they changed.
    public var tagsBefore: [Text] = []
    /// The same tags afterwards.
    public var tags: [Text] = []
    /// The keys of the customer's fields that changed.
    public var changedFields: [Text] = []
    /// An outcome's transaction ID.
    public var transactionID: Text = ""
    /// An outcome's refund ID (level 5).
    public var refundID: Text = ""
    /// The author of a message in a connected chat (level 5).
    public var author: Author?

    private static let extras = ExtraFields<HookContent>([
        .init(1, \.text, default: ""), .init(2, \.fileName, default: ""),
        .init(3, \.failure, default: ""), .init(4, \.tagsBefore, default: []),
        .init(5, \.tags, default: []), .init(10, \.changedFields, default: []),
        .init(18, \.transactionID, default: ""), .init(19, \.refundID, default: ""),
        .init(20, \.author),
    ])

    /// The size that counts against `Hook.Limits.contentBytes`.
    var bytes: Int {
        ([text, fileName, failure, transactionID, refundID] + tagsBefore + tags + changedFields)
            .reduce(author.map { MemoryLayout<Int64>.size + $0.words.utf8.count } ?? 0) {
                $0 + $1.utf8.count
            }
    }

    /// The part that a webhook with these settings may receive; nil if that is empty.
    public func permitted(by settings: HookSettings) -> HookContent? {
        var content = self
        if !settings.includesContent {
            (content.text, content.fileName) = ("", "")
            content.author = author.map { Author(id: $0.id, name: "", kind: $0.kind) }
        }
        return content.bytes > 0 ? content : nil
    }
}

extension HookContent: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(session: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// The contents of one webhook's queue, by the sequence numbers of their events.
struct HookContents: Equatable, Sendable {
    private(set) var all: [Int64: HookContent] = [:]
    private(set) var bytes = 0
    private var ofSession: [SessionID: Set<Int64>] = [:]

    /// The events of a session that have content, ascending.
    func sequences(of session: SessionID) -> [Int64] { ofSession[session]?.sorted() ?? [] }

    mutating func insert(_ content: HookContent, for sequence: Int64) {
        all[sequence] = content
        bytes += content.bytes
        ofSession[content.session, default: []].insert(sequence)
    }

    /// Returns false if the event had no content.
    mutating func remove(_ sequence: Int64) -> Bool {
        guard let content = all.removeValue(forKey: sequence) else { return false }
        bytes -= content.bytes
        ofSession[content.session]?.remove(sequence)
        if ofSession[content.session]?.isEmpty == true { ofSession[content.session] = nil }
        return true
    }
}

extension RoutingState {
    /// The content of a queued event; nil from the moment that its customer's erasure begins.
    public func content(of delivery: HookDelivery, to hook: HookID) -> HookContent? {
        guard let content = features.hooks.queues[hook]?.contents.all[delivery.sequence],
            let session = sessions[content.session], !isForgotten(session)
        else { return nil }
        return content
    }

    /// Deletes the content of a session's queued events.
    mutating func removeHookContent(of session: Session) {
        for id in features.hooks.ofProject[session.project] ?? [] {
            for sequence in features.hooks.queues[id]?.contents.sequences(of: session.id) ?? [] {
                removeContent(of: sequence, from: id)
            }
        }
    }

    /// Deletes the content of the queued events about some messages of a session.
    mutating func removeHookContent(ofItems ordinals: Set<Int64>, in session: Session) {
        for id in features.hooks.ofProject[session.project] ?? [] {
            for delivery in features.hooks.queues[id]?.waiting ?? [] {
                guard case .conversation(let event) = delivery.what, event.session == session.id,
                    let message = event.message, ordinals.contains(message.ordinal)
                else { continue }
                removeContent(of: delivery.sequence, from: id)
            }
        }
    }

    /// Deletes the content of the queued events about a person's messages in connected chats.
    mutating func removeHookContent(writtenBy person: Chat) {
        for id in features.hooks.ofProject[person.project] ?? [] {
            let contents = features.hooks.queues[id]?.contents.all ?? [:]
            for sequence in contents.filter({ $1.author?.id == person.user.rawValue }).keys.sorted()
            {
                removeContent(of: sequence, from: id)
            }
        }
    }

    /// Deletes the content of one event, if it has any.
    mutating func removeContent(of sequence: Int64, from id: HookID) {
        guard features.hooks.queues[id]?.contents.remove(sequence) == true else { return }
        draft.applied.write(.hookContent, id.rawValue, sequence, as: nil)
    }

    /// An outgoing webhook reads its session's customer when it is sent.
    func sessionsWithPendingHooks(in project: ProjectID) -> Set<SessionID> {
        let deliveries = features.hooks.ofProject[project, default: []].flatMap {
            features.hooks.queues[$0]?.waiting ?? []
        }
        return Set(deliveries.compactMap(\.what.session))
    }

    /// Deletes all other tags from a project's queued `customer.updated` events.
    mutating func keepTags(_ names: Set<Text>, inQueuedEventsOf project: ProjectID) {
        for id in features.hooks.ofProject[project] ?? [] {
            for delivery in features.hooks.queues[id]?.waiting ?? []
            where delivery.what.kind == .customerUpdated {
                let sequence = delivery.sequence
                guard let known = features.hooks.queues[id]?.contents.all[sequence] else {
                    continue
                }
                var content = known
                content.tagsBefore.removeAll { !names.contains($0) }
                content.tags.removeAll { !names.contains($0) }
                guard content != known else { continue }
                _ = features.hooks.queues[id]?.contents.remove(sequence)
                features.hooks.queues[id]?.contents.insert(content, for: sequence)
                draft.applied.write(.hookContent, id.rawValue, sequence, as: content.encodedAlone())
            }
        }
    }
}
