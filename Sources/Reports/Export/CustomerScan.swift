import APIModels
import Base
import Routing
import Storage

/// Reads what is kept of a project's customer, as much as one answer holds, in steps on the query
/// thread, so that consoles get their turn between them.
package final class CustomerScan: @unchecked Sendable {
    // One thread has it at a time: the loop hands it to the query thread and takes it back.

    /// Bounds of one step.
    enum Limits {
        /// Rows read in one step.
        static let rows = 1000
    }

    /// Where an answer begins: a session, and an item of its history.
    package struct Place: Hashable, Sendable {
        package var session: SessionID
        package var ordinal: Int64

        package init(session: SessionID, ordinal: Int64) {
            self.session = session
            self.ordinal = ordinal
        }
    }

    /// What a step read of a session.
    struct Piece {
        var session: Session
        /// Whether the session is another customer's, in which the person has written.
        var isPartial = false
        var items: [(ordinal: Int64, item: HistoryItem)] = []
        /// The links in `items` that the session does not list: it keeps only a few.
        var unlisted: [Touch] = []
        /// The clicks that led to it and are known here.
        var clicks: [ClickKey: Click] = [:]
    }

    /// Whose customer it is.
    package let project: ProjectID
    /// Who.
    package let user: TelegramID
    /// What was read so far, oldest first, as it is shown.
    private(set) var sessions: [API.CustomerData.OneSession] = []
    /// Where the next answer begins; nil: everything is read.
    private(set) var next: Place?
    private let start: Place
    let zone: Zone
    private var size: AnswerSize
    private var lastSession: Int64?
    /// The numbers of the person's Business chats.
    private let businessChats: Set<TelegramID>
    /// Whether other customers' sessions are searched for the person's messages.
    private let readsSharedHistories: Bool
    /// The sessions that are not read to their end.
    private var found: ArraySlice<SessionID> = []
    /// The sessions that the customer's own name as their predecessors.
    private var predecessors: [SessionID] = []
    /// The next item of the first of them.
    private var ordinal: Int64 = 0
    private var piece: Piece?
    private let latest: SessionID?
    /// The sessions with a corrupt row, whoever their customer is.
    private var corrupt: [SessionID: StorageError] = [:]

    /// Reads from a place on; nil: from the beginning. `latest` is the customer's latest session.
    package init(
        _ user: TelegramID, of project: ProjectID, from start: Place? = nil,
        latest: SessionID? = nil, businessChats: [TelegramID] = [],
        readsSharedHistories: Bool = false,
        zone: Zone = .utc, size: AnswerSize = AnswerSize()
    ) {
        self.user = user
        self.project = project
        self.start = start ?? Place(session: SessionID(1), ordinal: 0)
        self.latest = latest
        self.businessChats = Set(businessChats)
        self.readsSharedHistories = readsSharedHistories
        self.size = size
        self.zone = zone
        lastSession = self.start.session.rawValue - 1
    }

    /// Reads on; false when everything was read, or as much as an answer holds. What it read is to
    /// be shown before the next step.
    package func step(_ reader: StateReader) throws(StorageError) -> Bool {
        if let lastSession {
            try findSessions(after: lastSession, reader)
        } else {
            var budget = Limits.rows
            while piece == nil, budget > 0, let id = found.first {
                budget -= try takeItems(of: id, reader) + 1
            }
        }
        return lastSession != nil || !found.isEmpty
    }

    /// Whether it continues an earlier response. The remaining histories may have no message of
    /// the person.
    var isContinued: Bool { readsSharedHistories && start.session != SessionID(1) }

    /// The session that `show` needs, and its predecessor, whose row may have been lost.
    package var sessionsToShow: [SessionID] {
        [piece?.session.id, piece?.session.previous].compactMap(\.self)
    }

    /// Shows what the last step read; on the loop, whose state has the names.
    package func show(in state: RoutingState) {
        guard let piece else { return }
        self.piece = nil
        let items = piece.items.map { read in
            var view = state.view(read.item, ordinal: read.ordinal)
            // Whom the router could have chosen is the desk's and not the customer's.
            view.decision = nil
            view.at = read.item.at.text(in: zone)
            view.writtenAt = view.writtenAt.flatMap(RFC3339.milliseconds).map { zone.text($0) }
            return view
        }
        if sessions.last?.id != "\(piece.session.id)" {
            sessions.append(API.CustomerData.OneSession(piece, in: state, zone: zone))
        }
        sessions[sessions.count - 1].add(piece, items, in: state, zone: zone)
    }

    private func findSessions(after: Int64, _ reader: StateReader) throws(StorageError) {
        let rows = try sessionRows(after: after, reader)
        for row in rows {
            // The row's checksum held: what can't be read is of a release that is newer.
            guard let session = try? Session(id: SessionID(row.major), value: row.value),
                session.project == project
            else { continue }
            if isOwn(session) {
                found.append(session.id)
                if let previous = session.previous { predecessors.append(previous) }
            } else if readsSharedHistories, session.chatKind != .bot, !session.isErased {
                found.append(session.id)
            }
        }
        lastSession = rows.count < Limits.rows ? nil : rows.last?.major
        guard lastSession == nil else { return }
        for id in predecessors + (latest.map { [$0] } ?? []) {
            if let error = corrupt[id] { throw error }
        }
        if found.first == start.session { ordinal = start.ordinal }
    }

    private func isOwn(_ session: Session) -> Bool {
        session.user == user || businessChats.contains(session.user)
    }

    /// A corrupt row is empty, because it must fail only its own customer's export.
    private func sessionRows(
        after: Int64, _ reader: StateReader
    ) throws(StorageError) -> [(major: Int64, minor: Int64, value: [UInt8])] {
        do throws(StorageError) {
            return try reader.scan(.session, after: (after, 0), limit: Limits.rows)
        } catch {
            guard error.kind == .corrupt else { throw error }
            let rows = try reader.toleratingDamage { (reader) throws(StorageError) in
                try reader.scan(.session, after: (after, 0), limit: Limits.rows)
            }
            for row in rows where row.value.isEmpty { corrupt[SessionID(row.major)] = error }
            return rows
        }
    }

    /// Returns the number of rows that it read.
    private func takeItems(of id: SessionID, _ reader: StateReader) throws(StorageError) -> Int {
        // Retention or an erasure may have reached the session since it was found.
        guard let row = try reader.row(.session, major: id.rawValue),
            let session = try? Session(id: id, value: row), !session.isErased
        else {
            (found, ordinal) = (found.dropFirst(), 0)
            return 0
        }
        let rows = try reader.history(of: session.id, in: ordinal ... .max, limit: Limits.rows)
        var piece = Piece(session: session, isPartial: !isOwn(session))
        for row in rows where !size.isFull {
            ordinal = row.minor + 1
            guard var item = try? HistoryItem(value: row.value) else { continue }
            if piece.isPartial {
                let source = try reader.source(of: item, at: row.minor, in: id)
                guard let part = item.part(of: user, source: source) else { continue }
                item = part
            }
            size.add(row.value)
            item.decision?.candidates = []
            piece.items.append((row.minor, item))
            if case .inbound(let message) = item.what, let touch = message.touch,
                !session.touches.contains(where: { $0.key == touch.key })
            {
                piece.unlisted.append(touch)
                try readClick(of: touch, into: &piece, reader)
            }
        }
        if sessions.last?.id != "\(session.id)", !piece.isPartial {
            for touch in session.touches { try readClick(of: touch, into: &piece, reader) }
        }
        if !piece.isPartial || !piece.items.isEmpty { self.piece = piece }
        if rows.count < Limits.rows, rows.last.map({ $0.minor < ordinal }) ?? true {
            found = found.dropFirst()
            ordinal = 0
        }
        if size.isFull, let session = found.first {
            next = Place(session: session, ordinal: ordinal)
            found = []
        }
        return rows.count
    }

    private func readClick(
        of touch: Touch, into piece: inout Piece, _ reader: StateReader
    ) throws(StorageError) {
        guard touch.via == .own else { return }
        let key = touch.key
        let row = try reader.row(
            .click, major: Int64(bitPattern: key.epoch), minor: Int64(bitPattern: key.sequence))
        guard let row, let click = try? Click(value: row) else { return }
        size.add(row)
        piece.clicks[key] = click
    }
}
