import Routing
import Telegram
import Wire

extension TextEntity {
    /// An entity that Telegram sent; nil when it looks like the text around it, or is out of
    /// bounds.
    package init?(_ entity: MessageEntity) {
        guard let kind = Kind(word: entity.type), let offset = UInt32(exactly: entity.offset),
            let length = UInt32(exactly: entity.length)
        else { return nil }
        if kind == .textLink, !entity.value.isWebAddress { return nil }
        let hasValue = kind == .textLink || kind == .pre
        self.init(kind, offset, length, value: hasValue ? entity.value : "")
    }
}

extension MessageEntity {
    /// An entity as it is sent.
    init(_ entity: TextEntity) {
        self.init(
            type: entity.kind.word, offset: Int64(entity.offset), length: Int64(entity.length),
            value: entity.value)
    }
}

extension Enclosure {
    /// The place or the person that a message consists of; nil: it is none of these, or not told.
    package init?(_ message: borrowing Message) {
        if let place = message.location {
            self = .location(
                Location(
                    latitude: place.latitude, longitude: place.longitude,
                    isLive: place.livePeriod > 0,
                    title: place.title.shortened(toBytes: Location.maxTextBytes),
                    address: place.address.shortened(toBytes: Location.maxTextBytes)))
        } else if let person = message.contact {
            self = .contact(
                ContactCard(
                    phoneNumber: person.phoneNumber,
                    firstName: person.firstName.shortened(toBytes: ContactCard.maxTextBytes),
                    lastName: person.lastName.shortened(toBytes: ContactCard.maxTextBytes)))
        } else {
            return nil
        }
    }
}

extension Attachment {
    /// What Telegram tells of a file.
    package init(_ file: FileFacts) {
        self.init(
            thumbnailID: file.thumbnailID, name: file.name, mimeType: file.mimeType,
            size: file.size)
    }
}
