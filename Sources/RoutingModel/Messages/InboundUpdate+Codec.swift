import Wire

extension InboundUpdate: Coded {
    /// A `reading` follows, and then the content's own tag.
    private static let readingTag: UInt8 = 14
    /// The same for a `reading` and its `details`.
    private static let detailedReadingTag: UInt8 = 171
    /// The same for `MenuReading.extras`, which come after their `reading`.
    private static let readingExtrasTag: UInt8 = 164
    /// The same for a `payment`, which comes after a `reading`.
    private static let paymentTag: UInt8 = 36
    /// The same for a `presser`, which comes after a `payment`.
    private static let presserTag: UInt8 = 161
    /// The same for a `repliedButton`, which comes after a `presser`.
    private static let repliedButtonTag: UInt8 = 162
    /// The same for a `stop`, which comes after a `repliedButton`.
    private static let stopTag: UInt8 = 163

    package func encode(into writer: inout ByteWriter) {
        writer.put(project)
        writer.zigzag(updateID)
        if let reading {
            writer.u8(reading.details == nil ? Self.readingTag : Self.detailedReadingTag)
            writer.put(reading)
            if let details = reading.details { writer.put(details) }
            if reading.hasExtraFields {
                writer.u8(Self.readingExtrasTag)
                MenuReading.extras.encode(reading, into: &writer)
            }
        }
        if let payment {
            writer.u8(Self.paymentTag)
            writer.put(payment)
        }
        if let presser {
            writer.u8(Self.presserTag)
            writer.put(presser)
        }
        if let repliedButton {
            writer.u8(Self.repliedButtonTag)
            writer.text(repliedButton)
        }
        if let stop {
            writer.u8(Self.stopTag)
            writer.put(stop)
        }
        var extras = MessageExtras()
        switch content {
        case .message(let message):
            extras = message.extras
            writer.u8(message.extras.tag(8, more: 10, context: 12) ?? (verdict == nil ? 1 : 6))
            writer.put(message)
        case .edit(let message):
            extras = message.extras
            writer.u8(message.extras.tag(9, more: 11, context: 13) ?? (verdict == nil ? 2 : 7))
            writer.put(message)
        case .blocked(let user, let isBlocked):
            writer.u8(3)
            writer.put(user)
            writer.bool(isBlocked)
        case .callback(let user, let data):
            writer.u8(4)
            writer.put(user)
            writer.text(data)
        case .unsupported(let kind):
            writer.u8(5)
            writer.text(kind)
        case .staff(let message, let sender, let isEdit):
            writer.u8(175)
            writer.put(message)
            writer.put(AnyExtras(message.extras))
            writer.put(sender)
            return writer.bool(isEdit)
        case .deletion(let user, let messageIDs):
            writer.u8(176)
            writer.put(user)
            return writer.put(messageIDs)
        }
        if !extras.isEmpty {
            if extras.context != nil {
                writer.put(ContextExtras(extras))
            } else if extras.hasMore {
                writer.put(WholeExtras(extras))
            } else {
                writer.put(extras)
            }
            writer.put(verdict)
        } else if let verdict {
            writer.put(verdict)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let project: ProjectID = try reader.take()
        let updateID = try reader.zigzag()
        let start = reader.offset
        var tag = try reader.u8()
        var reading: MenuReading?
        if tag == Self.readingTag || tag == Self.detailedReadingTag {
            reading = try MenuReading(from: &reader)
            if tag == Self.detailedReadingTag {
                reading?.details = try MenuReading.Details(from: &reader)
            }
            tag = try reader.u8()
            if tag == Self.readingExtrasTag {
                try MenuReading.extras.decode(into: &reading!, from: &reader)
                guard reading!.hasExtraFields else {
                    throw WireError(.badValue("reading"), offset: start)
                }
                tag = try reader.u8()
            }
        }
        var payment: TelegramPayment?
        if tag == Self.paymentTag {
            payment = try TelegramPayment(from: &reader)
            tag = try reader.u8()
        }
        var presser: Presser?
        if tag == Self.presserTag {
            presser = try Presser(from: &reader)
            tag = try reader.u8()
        }
        var repliedButton: Text?
        if tag == Self.repliedButtonTag {
            repliedButton = try reader.text()
            tag = try reader.u8()
        }
        var stop: StopRequest?
        if tag == Self.stopTag {
            stop = try reader.takeCase() as StopRequest
            tag = try reader.u8()
        }
        let content: Content
        switch tag {
        case 1, 6: content = .message(try reader.take())
        case 2, 7: content = .edit(try reader.take())
        case 8, 9:
            var message: InboundMessage = try reader.take()
            message.extras = try reader.take()
            content = tag == 8 ? .message(message) : .edit(message)
        case 10, 11:
            var message: InboundMessage = try reader.take()
            message.extras = try WholeExtras(from: &reader).extras
            guard message.extras.hasMore else {
                throw WireError(.badValue("extras"), offset: start)
            }
            content = tag == 10 ? .message(message) : .edit(message)
        case 12, 13:
            var message: InboundMessage = try reader.take()
            message.extras = try ContextExtras(from: &reader).extras
            content = tag == 12 ? .message(message) : .edit(message)
        case 3: content = .blocked(try reader.take(), try reader.bool())
        case 4: content = .callback(user: try reader.take(), data: try reader.text())
        case 5: content = .unsupported(kind: try reader.text())
        case 175:
            var message: InboundMessage = try reader.take()
            message.extras = try AnyExtras(from: &reader).extras
            content = .staff(message, try reader.take(), isEdit: try reader.bool())
        case 176: content = .deletion(try reader.take(), messageIDs: try reader.take())
        default: throw reader.unknown(tag, at: start)
        }
        self.init(project: project, updateID: updateID, content: content)
        self.reading = reading
        self.payment = payment
        self.presser = presser
        self.repliedButton = repliedButton
        self.stop = stop
        switch tag {
        case 6, 7: verdict = try Verdict(from: &reader)
        case 8...13: verdict = try reader.take()
        default: break  // Without a verdict.
        }
    }
}

extension MessageExtras {
    /// Which of three tags says what there is; nil: there is nothing.
    fileprivate func tag(_ few: UInt8, more: UInt8, context: UInt8) -> UInt8? {
        isEmpty ? nil : self.context != nil ? context : hasMore ? more : few
    }
}

extension InboundUpdate {
    /// What goes along with its message, if anything does.
    package var extras: MessageExtras? {
        switch content {
        case .message(let message), .edit(let message):
            message.extras.isEmpty ? nil : message.extras
        case .blocked, .callback, .unsupported, .staff, .deletion: nil
        }
    }

    /// What its `/start` has if that names a link by its code, which needs level 4.
    var codeStart: CodeStart? {
        switch content {
        case .message(let message), .edit(let message):
            if case .code(let start) = message.start { start } else { nil }
        case .blocked, .callback, .unsupported, .staff, .deletion: nil
        }
    }

    /// Whether its `/start` carries the head start of a link's rule.
    var hasHeadStart: Bool {
        switch content {
        case .message(let message), .edit(let message):
            if case .click(_, _, _, _, _, _, 1...) = message.start { true } else { false }
        case .blocked, .callback, .unsupported, .staff, .deletion: false
        }
    }

    /// Whether its `/start` carries what held at the click, which the first level does not know.
    var tellsOfClick: Bool {
        switch content {
        case .message(let message), .edit(let message):
            guard case .click(_, _, _, let language, let pool, let project, _) = message.start
            else {
                return false
            }
            return !language.isEmpty || pool != nil || project != nil
        case .blocked, .callback, .unsupported, .staff, .deletion: return false
        }
    }
}

extension InboundMessage: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(user)
        writer.text(name)
        writer.text(username)
        writer.text(language)
        writer.zigzag(messageID)
        writer.text(kind)
        writer.text(text)
        writer.text(fileID)
        writer.put(start)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        user = try reader.take()
        name = try reader.text()
        username = try reader.text()
        language = try reader.text()
        messageID = try reader.zigzag()
        kind = try reader.text(usually: Self.usualKind)
        text = try reader.text()
        fileID = try reader.text()
        start = try reader.take()
    }

    private static let usualKind: Text = "text"
}

extension Start: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .plain: writer.u8(1)
        case .click(
            let link, let key, let clickedAt, let language, let pool, let project, let ahead):
            writer.u8(project != nil ? 6 : pool != nil ? 5 : language.isEmpty ? 2 : 4)
            writer.put(link)
            writer.put(key)
            writer.put(clickedAt)
            if let project {
                writer.text(language)
                writer.put(addition: ahead, default: 0)
                writer.put(pool)
                writer.put(project)
                return
            }
            if pool != nil || !language.isEmpty { writer.text(language) }
            if let pool { writer.put(pool) }
        case .code(let start):
            writer.u8(start.clickHash == nil ? 7 : 8)
            writer.put(start)
            if let hash = start.clickHash { writer.u64(hash) }
        case .text(let text):
            writer.u8(3)
            writer.text(text)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 1: self = .plain
        case 2:
            self = .click(
                link: try reader.take(), key: try reader.take(), clickedAt: try reader.take())
        case 3: self = .text(try reader.text())
        case 4:
            self = .click(
                link: try reader.take(), key: try reader.take(), clickedAt: try reader.take(),
                language: try reader.text())
            guard case .click(_, _, _, let language, _, _, _) = self, !language.isEmpty else {
                throw WireError(.badValue("language"), offset: start)
            }
        case 5:
            self = .click(
                link: try reader.take(), key: try reader.take(), clickedAt: try reader.take(),
                language: try reader.text(), pool: try PoolID(from: &reader))
        case 6:
            let (link, key): (LinkID, ClickKey) = (try reader.take(), try reader.take())
            let (time, language): (LogTime, Text) = (try reader.take(), try reader.text())
            let headStart: UInt32 = try reader.takeAddition(default: 0)
            self = .click(
                link: link, key: key, clickedAt: time, language: language, pool: try reader.take(),
                project: try ProjectID(from: &reader), headStartSeconds: headStart)
        case 7: self = .code(try reader.take())
        case 8:
            var code = try CodeStart(from: &reader)
            code.clickHash = try reader.u64()
            self = .code(code)
        default: throw reader.unknown(tag, at: start)
        }
    }
}
