import Replica
import Routing
import Wire

/// A menu, its customers, and the manager who changes it. Every step starts from any node's
/// possibly stale view, so some presses are for old buttons.
extension Workload {
    /// One step.
    func actInMenu(_ project: ProjectID) throws {
        guard let state = view?.state, state.level >= .fourth else { return }
        guard state.hasMenu(project) else {
            if cluster.chance.happens(permille: 200) { try publishMenu(project) }
            return
        }
        switch cluster.chance.number(0...199) {
        case 0..<110: try useMenu(project, state)
        case 110..<130: try send()
        case 130..<134: try takeFromBot(Chat(project: project, user: user), state)
        case 134..<190: try giveChatBack(project, state)
        case 190..<194: try recordCommands(project)
        case 194..<199: try publishMenu(project)
        default: try submit(.menu(.unpublish(project, by: agents[0])))
        }
    }

    /// What the leader commits before and after its calls of `setMyCommands`.
    private func recordCommands(_ project: ProjectID) throws {
        let lists = cluster.chance.pick([
            CommandLists(), CommandLists(languages: ["", "zh"]),
            CommandLists(languages: [""], digest: "ab"),
        ])
        try submit(.commandLists(.record(project, lists)))
    }

    private func publishMenu(_ project: ProjectID) throws {
        let buttons = ["more", "order", "person", "faq"].map { Menu.Button("choice", step: $0) }
        let question = Menu.Question(.number, field: "order", next: "person")
        var steps = [
            Menu.Step(id: "main", text: "Hello", action: .buttons(buttons)),
            Menu.Step(id: "more", text: "Which?", action: .buttons(Array(buttons.dropFirst()))),
            Menu.Step(id: "order", text: "Your order?", action: .question(question)),
            Menu.Step(id: "person", text: "Wait", action: .handover(.init(language: "de"))),
            Menu.Step(id: "faq", text: "Nine to five", action: .end),
        ]
        // The same position is then another step than in the previous version.
        if cluster.chance.happens(permille: 500) { steps.reverse() }
        let menu = Menu(
            start: cluster.chance.pick(["main", "main", "main", "order", ""]),
            timeoutSeconds: cluster.chance.pick([1, 300]),
            commands: [Menu.Shortcut(command: "order", description: "Order", step: "order")],
            links: link.map { [Menu.LinkStart(link: $0, step: "more")] } ?? [], steps: steps)
        try submit(.menu(.saveDraft(project, by: agents[0], menu)))
        try submit(.menu(.publish(project, by: agents[0])))
    }

    private func useMenu(_ project: ProjectID, _ state: RoutingState) throws {
        let candidates = (0..<8).map { _ in user }
        let session = candidates.lazy
            .compactMap { state.latestSession(project: project, user: $0).flatMap(state.session) }
            .first { $0.menuPlace != nil }
        guard let session, let place = session.menuPlace, cluster.chance.happens(permille: 700)
        else {
            let text: Text = cluster.chance.pick(["/start", "/order", "42", "hello"])
            let message = InboundMessage(
                user: session?.user ?? candidates[0], name: "", messageID: nextUpdate, text: text,
                start: text == "/start" ? .plain : nil)
            return try receive(newUpdate(project, .message(message)))
        }
        let data = ButtonPress(.menu, [place.prompt, cluster.chance.number(0...4)]).data
        let press = newUpdate(project, .callback(user: session.user, data: data))
        try receive(press)
        // Telegram repeats the update, or the customer taps twice.
        if cluster.chance.happens(permille: 200) { try receive(press) }
        if cluster.chance.happens(permille: 300) { try receive(newUpdate(project, press.content)) }
    }

    /// What Telegram answers to a menu's message, if it does not accept it.
    func mishap(of message: OutboxMessage) -> DeliveryResult? {
        guard cluster.faults.menus > 0, message.keyboard != nil,
            cluster.chance.happens(permille: 300)
        else { return nil }
        return cluster.chance.pick([
            .uncertain(reason: "timeout"), .failed(reason: "400", unreachable: nil),
        ])
    }
}
