import Routing
import Wire

/// Thins out the edits with which programs stream their answers, so that few reach the log.
///
/// A message's first edit is recorded at once. Of those that follow closely, only the newest is
/// held, until the stream pauses or has run for `Limits.longestHold`. Times are in nanoseconds.
struct EditStreams {
    enum Limits {
        /// A stream has paused after this long without an edit.
        static let quiet: Int64 = 1_500_000_000
        /// The longest time for which a running stream records nothing.
        static let longestHold: Int64 = 10_000_000_000
        /// Streams at a time. The edits of further ones are all recorded.
        static let streams = 1_000
    }

    /// A message that is due for the history.
    typealias Record = (chat: Chat, message: BotMessage)

    private struct Stream {
        let messageID: Int64
        /// The callback data of its buttons.
        let buttons: [Text]
        var recordedAt: Int64
        var editedAt: Int64
        var held: BotMessage?
    }

    /// No list is empty.
    private var streams: [Chat: [Stream]] = [:]
    private var count = 0

    var isEmpty: Bool { count == 0 }

    /// Takes what a program has done, and returns what must be recorded now, in order.
    mutating func take(_ message: BotMessage, in chat: Chat, now: Int64) -> [Record] {
        guard message.action == .edited else { return flush(chat) + [(chat, message)] }
        let buttons = message.buttons.joined().map(\.data)
        let stream = Stream(
            messageID: message.messageID, buttons: buttons, recordedAt: now, editedAt: now)
        if let place = streams[chat]?.firstIndex(where: { $0.messageID == message.messageID }) {
            // Other buttons mean another page of a menu, which must precede the presses on it.
            guard streams[chat]?[place].buttons != buttons else {
                streams[chat]?[place].held = message
                streams[chat]?[place].editedAt = now
                return []
            }
            streams[chat]?[place] = stream
        } else if count < Limits.streams {
            streams[chat, default: []].append(stream)
            count += 1
        }
        return [(chat, message)]
    }

    /// Returns a chat's held edits, so that they precede what the program does next.
    mutating func flush(_ chat: Chat) -> [Record] {
        let ended = streams.removeValue(forKey: chat) ?? []
        count -= ended.count
        return ended.compactMap(\.held).map { (chat, $0) }
    }

    /// Returns all held edits.
    mutating func flushAll() -> [Record] { Array(streams.keys).flatMap { flush($0) } }

    /// Returns the edits that have been held long enough, and forgets the paused streams.
    mutating func due(now: Int64) -> [Record] {
        var due: [Record] = []
        for (chat, before) in streams {
            var running: [Stream] = []
            for var stream in before {
                let hasPaused = now - stream.editedAt >= Limits.quiet
                if hasPaused || now - stream.recordedAt >= Limits.longestHold,
                    let held = stream.held.take()
                {
                    due.append((chat, held))
                    stream.recordedAt = now
                }
                if !hasPaused { running.append(stream) }
            }
            count -= before.count - running.count
            streams[chat] = running.isEmpty ? nil : running
        }
        return due
    }
}
