import Wire

extension RoutingState {
    /// The level that knows timers was just reached: they begin now.
    mutating func beginTimers() {
        for slot in rooms.indices { scheduleRest(slot) }
        for desk in desks.indices where !desks[desk].isOnline { watchGone(desk) }
    }

    /// Level 7 was just reached. Sessions keep their `replyDue`, which only marks them from now on.
    mutating func endLegacyTimers() {
        for desk in desks.indices {
            for watch in desks[desk].watches {
                let key = ReplyWatch.Key(agent: desks[desk].account.id, project: watch.project)
                expiries.set(.firstReply(key), nil)
                draft.watches.note(key)
            }
            desks[desk].watches = []
        }
        for slot in rooms.indices where rooms[slot].gone != nil {
            rooms[slot].gone = nil
            expiries.set(.gone(rooms[slot].project.id), nil)
            draft.gone.note(slot)
        }
        for entry in leaving where entry.way == .gone {
            stay(entry.agent, entry.project, ifGone: true)
        }
    }
}

/// A clock that stands still at times: its reading is how long something was so, in milliseconds.
struct StoppingClock: Equatable, Sendable {
    /// The reading when it last stopped or started.
    private(set) var elapsed: Int64 = 0
    /// Since when it runs; nil while it stands.
    private(set) var since: LogTime?

    /// The reading at a moment.
    func reading(at time: LogTime) -> Int64 {
        guard let since else { return elapsed }
        return elapsed + max(0, time.milliseconds - since.milliseconds)
    }

    /// When it will show a reading if it goes on as now; nil while it stands.
    func moment(of reading: Int64) -> LogTime? { since?.adding(milliseconds: reading - elapsed) }

    /// Starts or stops it; false: it was so already.
    mutating func run(_ isRunning: Bool, at time: LogTime) -> Bool {
        guard isRunning != (since != nil) else { return false }
        elapsed = reading(at: time)
        since = isRunning ? time : nil
        return true
    }

    /// If it was started after `time`, it runs from `time` instead.
    mutating func cap(at time: LogTime) { since = since.map { min($0, time) } }

    /// It stood from a moment until another after all, and goes on; false: it does not run.
    mutating func omit(from start: LogTime, until end: LogTime) -> Bool {
        guard run(false, at: start) else { return false }
        return run(true, at: end)
    }
}

extension StoppingClock: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(elapsed)
        writer.put(since)
    }
    init(from reader: inout ByteReader) throws(WireError) {
        elapsed = try reader.take()
        since = try reader.take()
    }
}
