import Wire

extension RoutingState {
    /// The project's usable link that a start value names, and the click ID after its code. Codes
    /// and IDs may contain the separator, so the longest code wins.
    public func link(
        startValue value: Text, in project: ProjectID, at time: LogTime
    ) -> (link: Link, clickID: Text)? {
        let bytes = value.utf8
        for end in (0...min(bytes.count, FieldLimits.code)).reversed()
        where end == bytes.count || bytes[end...].starts(with: CodeStart.separator) {
            guard let link = link(code: Text(Array(bytes[..<end]))),
                link.settings.project == project
            else { continue }
            guard effectiveLifecycle(of: link) == .active, link.settings.isEnabled,
                link.settings.expires.map({ time < $0 }) ?? true
            else { return nil }
            return (link, Text(Array(bytes[end...].dropFirst(CodeStart.separator.count))))
        }
        return nil
    }

    /// The touch of a start value; nil if its link is not one of the project's. A click ID that
    /// comes again is like a token that does: the click belongs to the customer who had it first.
    func touch(of start: CodeStart, from chat: Chat) -> Touch? {
        guard link(start.link)?.settings.project == chat.project else { return nil }
        let key =
            start.clickKey ?? ClickKey(epoch: ClickKey.startValueEpoch, sequence: UInt64(now.index))
        var touch = Touch(
            link: start.link, key: key, clickedAt: now.time, startedAt: now.time, via: .own,
            isPending: false)
        guard start.clickHash != nil else { return touch }
        let first = started[key].flatMap { sessions[$0] }
        if let first, first.chat != chat || isForgotten(first) {
            touch.via = .shared
        } else if let session = first ?? latest[chat].flatMap({ sessions[$0] }),
            let earlier = session.touches.first(where: { $0.key == key })
        {
            touch.clickedAt = earlier.clickedAt
        }
        return touch
    }

    /// Whether a touch that is not attached yet is the first of its click.
    func isFirst(_ touch: Touch, in session: Session) -> Bool {
        started[touch.key] == nil
            && !session.touches.contains { $0.key == touch.key && $0.via == .own }
    }

    /// Stores and counts the click that a start value stands for.
    mutating func recordClick(of start: CodeStart, _ touch: Touch, in project: ProjectID) {
        var click = Click(
            key: touch.key, link: touch.link, at: touch.clickedAt, node: 0, flag: .human,
            query: start.query, fingerprint: start.fingerprint)
        if keepsClickIDs(of: project) {
            click.tracking = ClickTracking()
            click.tracking?[.custom] = start.clickID
        }
        record(click)
    }
}
