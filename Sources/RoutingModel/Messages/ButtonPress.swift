import Wire

/// The callback data of a menu, rating or broadcast button, such as `roundhouse:r:812:1:5`.
///
/// A modified Telegram client can send any data, so a handler must check every number, including
/// that a session belongs to the customer who pressed.
public struct ButtonPress: Hashable, Sendable {
    /// The feature that made the button.
    public enum Feature: UInt8, Hashable, Sendable, CaseIterable {
        /// `m`.
        case menu = 0x6d
        /// `r`.
        case rating = 0x72
        /// `b`.
        case broadcast = 0x62
        /// `u`: unsubscribing from broadcasts, or subscribing again.
        case subscription = 0x75
    }

    /// The feature that handles the press.
    public var feature: Feature
    /// What the feature needs to know; none is negative.
    public var numbers: [Int64]

    /// The size of callback data that Telegram accepts.
    public static let maxBytes = 64
    private static let prefix: Text = "roundhouse:"
    private static let separator = UInt8(ascii: ":")

    /// The press of a button with these numbers.
    public init(_ feature: Feature, _ numbers: [Int64]) {
        (self.feature, self.numbers) = (feature, numbers)
    }

    /// Nil unless `data` is exactly what a press encodes to.
    public init?(data: Text) {
        guard data.utf8.count <= Self.maxBytes, data.utf8.starts(with: Self.prefix.utf8) else {
            return nil
        }
        let parts = data.utf8.dropFirst(Self.prefix.utf8.count).split(separator: Self.separator)
        guard let feature = parts.first?.first.flatMap(Feature.init) else { return nil }
        let numbers = parts.dropFirst().compactMap { Int64(Text(Array($0)).string) }
        self.init(feature, numbers)
        guard numbers.allSatisfy({ $0 >= 0 }), self.data == data else { return nil }
    }

    /// The button's callback data.
    public var data: Text {
        var bytes = Self.prefix.utf8 + [feature.rawValue]
        for number in numbers { bytes += [Self.separator] + Array(String(number).utf8) }
        return Text(bytes)
    }
}

/// What a `ButtonPress` did. The raw value is the ID in the update's `Outcome.done`.
public enum PressResult: Int64, Hashable, Sendable {
    /// The button is no longer valid, which the customer is told. An update that was discarded
    /// because its customer has no session has the same outcome.
    case outdated = 0
    /// The press took effect.
    case accepted = 1
    /// The same press took effect before, as with a double tap.
    case repeated = 2
    /// The customer has exceeded `messagesPerMinute` (level 5).
    case limited = 3
}
