import Routing
import Wire

// The outside services that get customers' data.
//
// A receiver whose address has changed returns disabled. The old address may no longer be the
// operator's, and the new one may be the mistake that the restore is to undo.
extension RestrictionCarrier {
    private static let deleted = "deleted, so it returns disabled"
    private static let moved = "given another address, so it returns disabled with the old one"

    func replaceBot(of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .bot(let lastToken, let lastSecret, let botID) = value,
            let old = history.state.project(id)?.settings
        else { return nil }
        guard let token = secret(lastToken, for: old.sealedToken, .botToken),
            let webhookSecret = secret(lastSecret, for: old.sealedSecret, .webhookSecret)
        else { return Change(grant: .bot(id), result: .lacksKey) }
        var new = old
        (new.sealedToken, new.sealedSecret) = (token, webhookSecret)
        guard new != old else { return nil }
        new.botID = botID
        // This is refused if another project has the bot at the target.
        return issue(.updateProject(id, by: nil, new), for: .bot(id), &history)
    }

    func limitSharing(of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .sharing(let program, let pushes) = value,
            let old = history.state.project(id)?.settings
        else { return nil }
        var new = Narrowing(old)
        new.turnOff(\.botProgram.enabled, unless: program.enabled, "turned its bot program off")
        if program.duringHandover == .refuse {
            new.set(\.botProgram.duringHandover, to: .refuse, "silenced its program in handovers")
        }
        new.turnOff(\.pushNotifications, unless: pushes, "turned push notifications off")
        guard !new.details.isEmpty else { return nil }
        return issue(
            .updateProject(id, by: nil, new.settings), for: .sharing(id), &history,
            details: new.details)
    }

    func limitHook(_ id: HookID, _ value: Grant.Value?, _ history: inout Continuation) -> Change? {
        guard let old = history.state.hook(id) else { return nil }
        var new = Narrowing((hook: old.settings, secret: old.sealedSecret))
        var lacksKey = false
        if case .hook(let last, let sealed) = value {
            let events = old.settings.events.intersection(last.events)
            let isMoved = last.url != old.settings.url
            new.turnOff(\.hook.isEnabled, unless: last.isEnabled, "disabled")
            new.turnOff(\.hook.isEnabled, unless: !isMoved, Self.moved)
            new.turnOff(\.hook.isEnabled, unless: !events.isEmpty, "left with none of its events")
            if !events.isEmpty { new.set(\.hook.events, to: events, "given fewer events") }
            new.turnOff(\.hook.includesContent, unless: last.includesContent, "denied content")
            if !isMoved {
                let sealed = secret(sealed, for: old.sealedSecret, .hookSecret)
                new.set(\.secret, to: sealed ?? old.sealedSecret, "given a new secret")
                lacksKey = sealed == nil
            }
        } else {
            new.turnOff(\.hook.isEnabled, unless: false, Self.deleted)
        }
        let (settings, sealed) = new.settings
        return finish(
            .hook(id), new.details, lacksKey: lacksKey, &history,
            .hooks(.updateHook(id, by: nil, settings, sealedSecret: sealed)))
    }

    func limitDestination(
        _ id: ConversionDestinationID, _ value: Grant.Value?, _ history: inout Continuation
    ) -> Change? {
        guard let old = history.state.conversionDestination(id) else { return nil }
        var new = Narrowing((place: old.settings, secret: old.sealedSecret))
        var lacksKey = false
        if case .destination(let last, let sealed) = value {
            let sealed = secret(sealed, for: old.sealedSecret, .conversionSecret)
            let events = old.settings.events.filter { last.name(of: $0.trigger) != nil }
            // A postback's secret is its URL.
            let isMoved =
                last.pixelID != old.settings.pixelID
                || (last.kind == .postback && sealed != old.sealedSecret)
            new.turnOff(\.place.isEnabled, unless: last.isEnabled, "disabled")
            new.turnOff(\.place.isEnabled, unless: !isMoved, Self.moved)
            new.turnOff(\.place.isEnabled, unless: !events.isEmpty, "left with none of its events")
            if !events.isEmpty { new.set(\.place.events, to: events, "given fewer events") }
            new.turnOff(
                \.place.sendsContactDetails, unless: last.sendsContactDetails,
                "denied contact details")
            if !isMoved {
                new.set(\.secret, to: sealed ?? old.sealedSecret, "given a new secret")
                lacksKey = sealed == nil
            }
        } else {
            new.turnOff(\.place.isEnabled, unless: false, Self.deleted)
        }
        let (settings, sealed) = new.settings
        return finish(
            .destination(id), new.details, lacksKey: lacksKey, &history,
            .conversions(.update(id, by: nil, settings, sealedSecret: sealed)))
    }

    func limitTranslation(of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        let old = history.state.translation(of: id)
        guard case .translation(let last, let key) = value,
            old.settings.isEnabled || !old.sealedKey.isEmpty
        else { return nil }
        var new = Narrowing((service: old.settings, key: old.sealedKey))
        var lacksKey = false
        let isMoved = last.service != old.settings.service || last.url != old.settings.url
        new.turnOff(\.service.isEnabled, unless: last.isEnabled, "disabled")
        new.turnOff(\.service.isEnabled, unless: !isMoved, Self.moved)
        let budget = min(old.settings.dailyCharacters, last.dailyCharacters)
        new.set(\.service.dailyCharacters, to: budget, "given a smaller budget")
        if !isMoved {
            let sealed = secret(key, for: old.sealedKey, .translationKey)
            let detail = key.isEmpty ? "left without a key" : "given a new key"
            new.set(\.key, to: sealed ?? old.sealedKey, detail)
            lacksKey = sealed == nil
        }
        let (settings, sealed) = new.settings
        return finish(
            .translation(id), new.details, lacksKey: lacksKey, &history,
            .translation(.configure(id, by: nil, settings, sealedKey: sealed)))
    }

    /// The program chooses its own address, and does not set it again unless it restarts.
    func replaceProgramWebhook(
        of id: ProjectID, _ value: Grant.Value?, _ history: inout Continuation
    ) -> Change? {
        let old = history.state.program(of: id).webhook
        var new: ProgramWebhook?
        if case .programWebhook(var last) = value,
            let sealed = secret(last.sealed, for: old?.sealed ?? [], .programWebhook)
        {
            last.sealed = sealed
            new = last
        }
        guard new?.sealed != old?.sealed else { return nil }
        history.state.replaceWebhook(of: id, with: new)
        return Change(grant: .programWebhook(id), details: [new == nil ? "removed" : "replaced"])
    }

    func withdraw(_ withdrawal: Withdrawal, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .commands(let commands) = value else { return nil }
        // What is newer than the target is not found.
        var isDone = false
        for command in commands { isDone = history.issue(command).isDone }
        // The author may not see the session yet, and the old text must not be sent.
        if !isDone, case .message(let id) = withdrawal { isDone = history.state.withdrawAgain(id) }
        return isDone ? Change(grant: .withdrawal(withdrawal)) : nil
    }

    /// Issues the command if it changes anything. A secret that lacks its key stays as it was.
    private func finish(
        _ grant: Grant, _ details: [String], lacksKey: Bool, _ history: inout Continuation,
        _ command: Command
    ) -> Change? {
        let change = details.isEmpty ? nil : issue(command, for: grant, &history, details: details)
        guard lacksKey else { return change }
        if let change { history.restrictions.append(change) }
        return Change(grant: grant, details: ["given a new secret"], result: .lacksKey)
    }
}
