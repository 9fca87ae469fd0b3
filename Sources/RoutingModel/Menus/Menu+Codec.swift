import Wire

extension Menu: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(start)
        writer.put(Int64(timeoutSeconds))
        writer.put(back)
        writer.put(commands)
        writer.put(links)
        writer.put(steps)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            start: try r.take(), timeoutSeconds: Int(try r.zigzag()), back: try r.take(),
            commands: try r.take(), links: try r.take(), steps: try r.take())
    }
}

extension Menu.Shortcut: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(command)
        writer.put(description)
        writer.put(step)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(command: try r.take(), description: try r.take(), step: try r.take())
    }
}

extension Menu.LinkStart: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(link)
        writer.put(step)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(link: try r.take(), step: try r.take())
    }
}

extension Menu.Step: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(text)
        writer.put(picture)
        writer.put(action)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(id: try r.take(), text: try r.take(), picture: try r.take(), action: try r.take())
    }
}

extension Menu.Action: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(kind)
        switch self {
        case .buttons(let buttons): writer.put(buttons)
        case .question(let question):
            question.answer.encode(into: &writer)
            writer.put(question.field)
            writer.put(question.next)
            writer.put(question.retry)
            writer.put(question.contactLabel)
        case .handover(let destination): writer.put(destination)
        case .end: break
        }
    }

    package init(from r: inout ByteReader) throws(WireError) {
        let kind: Menu.Kind = try r.takeCase()
        switch kind {
        case .buttons: self = .buttons(try r.take())
        case .question:
            self = .question(
                Menu.Question(
                    try r.takeCase(), field: try r.take(), next: try r.take(), retry: try r.take(),
                    contactLabel: try r.take()))
        case .handover: self = .handover(try r.take())
        case .end: self = .end
        }
    }
}

extension Menu.Destination: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(pool)
        writer.put(tags)
        writer.put(language)
        writer.put(whenClosed)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            pool: try r.take(), tags: try r.take(), language: try r.take(), whenClosed: try r.take()
        )
    }
}

extension Menu.Button: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(label)
        writer.put(step)
        writer.put(url)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(try r.take(), step: try r.take(), url: try r.take())
    }
}
