import Routing
import Wire

/// Changes of what a project permits and where its data goes, in both directions. Only unit tests
/// use them, because the simulator's checkers rely on the receivers that they know.
extension Workload {
    private var coin: Bool { cluster.chance.happens(permille: 500) }
    private var isMostlyOn: Bool { cluster.chance.happens(permille: 750) }
    private var someSecret: [UInt8] { isMostlyOn ? [7] : [8] }
    private var someURL: Text { isMostlyOn ? "https://crm.example/h" : "https://other.example/h" }

    /// One step.
    func changeRestrictions(in project: ProjectID) throws {
        guard let view else { return }
        let state = view.state
        switch cluster.chance.number(0...11) {
        case 0, 1: try changeHook(in: project, state)
        case 2: try changeDestination(in: project, state)
        case 3:
            var settings = TranslationSettings()
            (settings.isEnabled, settings.url) = (isMostlyOn, someURL)
            try submit(.translation(.configure(project, by: nil, settings, sealedKey: someSecret)))
        case 4:
            guard var settings = state.project(project)?.settings else { return }
            (settings.pushNotifications, settings.dedicatedAgents) = (isMostlyOn, coin)
            settings.messagesPerMinute = cluster.chance.pick([0, 20, 40])
            settings.sessionRetentionMilliseconds = cluster.chance.pick([nil, 86_400_000])
            try submit(.updateProject(project, by: nil, settings))
        case 5:
            let rules = (["spam", "scam"] as [Text]).filter { _ in coin }.map {
                ModerationRule(
                    $0, .word, cluster.chance.pick(ModerationRule.Way.allCases),
                    cluster.chance.pick(ModerationRule.Action.allCases))
            }
            let wallets = WalletRule(
                action: cluster.chance.pick([nil, .flag, .block]),
                approved: (["T1", "T2"] as [Text]).filter { _ in coin })
            try submit(.moderation(.set(project, by: nil, rules, wallets)))
        case 6:
            let link = cluster.chance.pick(state.links)
            var (settings, terms) = (link.settings, link.terms)
            settings.isEnabled = isMostlyOn
            settings.expires = isMostlyOn ? nil : view.time
            terms.addresses = cluster.chance.pick(LinkTerms.Addresses.allCases)
            try submit(.editLink(link.id, by: nil, version: nil, settings, terms))
        case 7, 8:
            let user = TelegramID(cluster.chance.number(1...8))
            try submit(.bar(user, of: project, by: agents[0], coin))
        case 9:
            let chat = Chat(project: project, user: user)
            try submit(.subscription(.set(chat, by: agents[0], isUnsubscribed: isMostlyOn)))
        case 10:
            let colleague = TelegramAccount(TelegramID(201), name: "Colleague", username: "")
            try submit(
                .staff(
                    coin
                        ? .listColleague(colleague, as: nil, in: project, by: agents[0])
                        : .removeColleague(colleague.user, of: project, by: agents[0])))
        default:
            let queued = state.pendingMessages.filter { !$0.isProjectText }
            guard !queued.isEmpty else { return }
            let message = cluster.chance.pick(queued)
            let revision = coin ? Revision.deletion : .text("other words", [])
            try submit(.reviseQueued(message.id, by: message.agent, revision, nil))
        }
    }

    private func changeHook(in project: ProjectID, _ state: RoutingState) throws {
        let settings = HookSettings(
            url: someURL, events: cluster.chance.pick([.all, .all, .assigned, .completed]),
            isEnabled: isMostlyOn, includesContent: isMostlyOn)
        let hooks = state.hooks(of: project)
        guard hooks.count > 1 else {
            return try submit(.hooks(.createHook(by: nil, project, settings, sealedSecret: [7])))
        }
        let id = cluster.chance.pick(hooks).id
        try submit(
            .hooks(
                isMostlyOn
                    ? .updateHook(id, by: nil, settings, sealedSecret: someSecret)
                    : .removeHook(id, by: nil)))
    }

    private func changeDestination(in project: ProjectID, _ state: RoutingState) throws {
        let known = state.conversionDestinations(of: project).first
        let triggers: [ConversionRule.Trigger] = coin ? [.started] : [.started, .reachedPerson]
        var settings = ConversionSettings(
            name: "tracker", kind: known?.settings.kind ?? (coin ? .meta : .postback),
            events: triggers.map { ConversionRule($0, name: "lead") })
        (settings.isEnabled, settings.sendsContactDetails) = (isMostlyOn, isMostlyOn)
        if settings.kind == .meta { settings.pixelID = isMostlyOn ? "1" : "2" }
        guard let id = known?.id else {
            return try submit(.conversions(.create(project, by: nil, settings, sealedSecret: [7])))
        }
        try submit(
            .conversions(
                isMostlyOn
                    ? .update(id, by: nil, settings, sealedSecret: someSecret)
                    : .remove(id, by: nil)))
    }
}
