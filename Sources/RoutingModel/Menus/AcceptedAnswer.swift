import Wire

/// A customer's last answer in a menu, which an edit of its message can correct (level 5).
package struct AcceptedAnswer: Hashable, Sendable {
    /// Telegram's ID of the message.
    package var messageID: Int64
    /// The ID of the question's step.
    package var step: Text
    package var type: Menu.Answer
    /// The key of the profile's field.
    package var field: Text
    /// The digest of the field's value after the answer, which shows a later change by the team.
    package var digest: Text

    package init(messageID: Int64, step: Text, type: Menu.Answer, field: Text, digest: Text) {
        (self.messageID, self.step, self.type) = (messageID, step, type)
        (self.field, self.digest) = (field, digest)
    }

    var forJournal: AcceptedAnswer {
        AcceptedAnswer(messageID: messageID, step: step.masked, type: type, field: "", digest: "")
    }
}

extension AcceptedAnswer: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(step)
        type.encode(into: &writer)
        writer.put(field)
        writer.put(digest)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            messageID: try r.take(), step: try r.take(), type: try r.takeCase(),
            field: try r.take(), digest: try r.take())
    }
}

extension Session {
    /// The last answer, in the menu and after it. Setting it has no effect without a menu.
    package var lastMenuAnswer: AcceptedAnswer? {
        get {
            switch menuProgress {
            case .at(let place): place.lastAnswer
            case .answered(let answer, _): answer
            case .left, nil: nil
            }
        }
        set {
            switch menuProgress {
            case .at(var place):
                place.lastAnswer = newValue
                menuProgress = .at(place)
            case .answered, .left: menuProgress = .after(newValue, lastMenuPress)
            case nil: break
            }
        }
    }
}
