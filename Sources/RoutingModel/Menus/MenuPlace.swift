import Wire

/// Where a conversation in the state `bot` is in a menu.
public struct MenuPlace: Hashable, Sendable {
    /// What is known of the delivery of the step's message.
    public enum Delivery: UInt8, Hashable, Sendable {
        /// It is on its way or has arrived.
        case normal = 0
        /// It may not have arrived.
        case uncertain = 1
        /// It cannot be delivered.
        case failed = 2
        /// It may not have arrived, but a former leader can still confirm it (level 6).
        case interrupted = 3

        /// Whether nobody knows if it has arrived.
        package var isInDoubt: Bool { self == .uncertain || self == .interrupted }
    }

    /// The published version in which the conversation began.
    public let version: Int64
    /// The positions in `Menu.steps` from the first step to the current one, without repetitions.
    public package(set) var path: [UInt32] = []
    /// The log index at which the customer came to the step. Its buttons carry this number, so a
    /// press matches one visit only.
    public package(set) var prompt: Int64 = 0
    /// The message that the customer is to answer.
    package var message: OutboxID?
    /// Its delivery.
    public package(set) var delivery = Delivery.normal
    /// How often the step's message was repeated because its delivery was uncertain.
    package var repeats: UInt8 = 0
    /// Whether the step's question has had an invalid answer.
    package var hadInvalidAnswer = false
    /// Whether the customer has written something that a person could answer.
    public package(set) var hasAsked = false
    /// Whether Telegram still shows the contact button of a phone question.
    package var hasContactButton = false
    /// The album of the customer's last message; its other parts are not further messages.
    package var album: Text = ""
    /// When the conversation goes to a person unless the customer does something.
    public package(set) var due: LogTime?
    /// The press that led to the step.
    package var press: MenuPress?
    /// The delivery of the step's question; nil at other steps. This and the following fields exist
    /// from level 5 on.
    package var receipt: QuestionReceipt?
    /// Whether the customer has written a message that was neither a command nor a valid answer.
    /// A person must see it, so the conversation cannot end in the menu.
    package var hasUnreadMessage = false
    /// The handover that the customer reached outside business hours.
    package var requested: Menu.Destination?
    /// The answer that an edit can correct.
    package var lastAnswer: AcceptedAnswer?
    /// Whether any other message or a rating has followed the step's question (level 6). Only the
    /// ingress may read it, because the routing journal has no broadcasts.
    package var isOvertaken = false

    package init(
        version: Int64, path: [UInt32] = [], prompt: Int64 = 0, message: OutboxID? = nil,
        delivery: Delivery = Delivery.normal, repeats: UInt8 = 0, hadInvalidAnswer: Bool = false,
        hasAsked: Bool = false, hasContactButton: Bool = false, album: Text = "",
        due: LogTime? = nil, press: MenuPress? = nil
    ) {
        (self.version, self.path, self.prompt, self.message) = (version, path, prompt, message)
        (self.delivery, self.repeats, self.hadInvalidAnswer) = (delivery, repeats, hadInvalidAnswer)
        (self.hasAsked, self.hasContactButton, self.album) = (hasAsked, hasContactButton, album)
        (self.due, self.press) = (due, press)
    }

    /// Whether messages wait for the confirmation of the step's question.
    package var holdsMessages: Bool { receipt?.held.isEmpty == false }

    /// How often an uncertain message is repeated.
    package static let mostRepeats: UInt8 = 2
}

/// An accepted press, by which a double tap is recognised.
package struct MenuPress: Hashable, Sendable {
    /// `MenuPlace.prompt`, or `typed`.
    package var prompt: Int64
    /// The button's position, counted from 1; 0 is Back.
    package var choice: Int64
    package var at: LogTime

    package init(prompt: Int64, choice: Int64, at: LogTime) {
        (self.prompt, self.choice, self.at) = (prompt, choice, at)
    }

    package static let back: Int64 = 0
    /// A question's only other button.
    package static let skip: Int64 = 1
    /// The prompt of a press that arrived as a message with the button's label (level 5).
    package static let typed: Int64 = 0
    /// For how long the same press counts as a double tap, and not as an old button.
    static let doubleTapMilliseconds: Int64 = 10_000

    /// Whether a later press is the second of a double tap.
    package func isRepeated(by other: MenuPress) -> Bool {
        prompt == other.prompt && choice == other.choice && isRecent(at: other.at)
    }

    /// Whether a second tap could still follow.
    package func isRecent(at time: LogTime) -> Bool {
        time < at.adding(milliseconds: Self.doubleTapMilliseconds)
    }
}

/// What a session's row has of a menu. Boxed, so that other sessions pay for one word only.
package indirect enum MenuProgress: Hashable, Sendable {
    case at(MenuPlace)
    /// The press with which the conversation left the menu.
    case left(MenuPress)
    /// The same for a conversation that had an answer (level 5).
    case answered(AcceptedAnswer, MenuPress?)

    /// What remains once a conversation has left the menu.
    package static func after(_ answer: AcceptedAnswer?, _ press: MenuPress?) -> MenuProgress? {
        answer.map { .answered($0, press) } ?? press.map { .left($0) }
    }

    package var forJournal: MenuProgress {
        if case .answered(let answer, let press) = self {
            return .answered(answer.forJournal, press)
        }
        guard case .at(var place) = self else { return self }
        place.lastAnswer = place.lastAnswer?.forJournal
        place.album = place.album.masked
        place.receipt = place.receipt?.forJournal
        place.requested = place.requested?.forJournal
        return .at(place)
    }
}

extension Session {
    /// Where the conversation is in a menu; nil outside menus.
    public var menuPlace: MenuPlace? {
        if case .at(let place) = menuProgress { place } else { nil }
    }

    package var lastMenuPress: MenuPress? {
        switch menuProgress {
        case .at(let place): place.press
        case .left(let press): press
        case .answered(_, let press): press
        case nil: nil
        }
    }
}

extension MenuProgress: Coded {
    private enum Tag: UInt8 {
        case left = 0
        case at = 1
        case atWithExtras = 2
        case answered = 3
    }

    private static let extras = ExtraFields<MenuPlace>([
        .init(1, \.receipt), .init(2, \.hasUnreadMessage, default: false), .init(3, \.requested),
        .init(4, \.lastAnswer), .init(5, \.isOvertaken, default: false),
    ])

    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .at(let place):
            let hasExtras = !Self.extras.areDefault(in: place)
            writer.put(hasExtras ? Tag.atWithExtras : Tag.at)
            writer.put(place)
            if hasExtras { Self.extras.encode(place, into: &writer) }
        case .left(let press):
            writer.put(Tag.left)
            writer.put(press)
        case .answered(let answer, let press):
            writer.put(Tag.answered)
            writer.put(answer)
            writer.put(press)
        }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        let tag: Tag = try r.takeCase()
        switch tag {
        case .left: self = .left(try r.take())
        case .answered: self = .answered(try r.take(), try r.take())
        case .at: self = .at(try r.take())
        case .atWithExtras:
            var place: MenuPlace = try r.take()
            try Self.extras.decode(into: &place, from: &r)
            self = .at(place)
        }
    }
}

extension MenuPlace: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(version)
        writer.put(path)
        writer.put(prompt)
        writer.put(message)
        writer.put(delivery)
        writer.put(repeats)
        writer.put(hadInvalidAnswer)
        writer.put(hasAsked)
        writer.put(hasContactButton)
        writer.put(album)
        writer.put(due)
        writer.put(press)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            version: try r.take(), path: try r.take(), prompt: try r.take(), message: try r.take(),
            delivery: try r.takeCase(), repeats: try r.take(), hadInvalidAnswer: try r.take(),
            hasAsked: try r.take(), hasContactButton: try r.take(), album: try r.take(),
            due: try r.take(), press: try r.take())
    }
}

extension MenuPress: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(prompt)
        writer.put(choice)
        writer.put(at)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(prompt: try r.take(), choice: try r.take(), at: try r.take())
    }
}

extension Menu {
    /// The number by which a button names a step's ID, or its own label, in every version.
    package static func key(of id: Text) -> Int64 { Int64(id.masked.string, radix: 16) ?? 0 }
}
