import Replica
import Routing
import Wire

/// A menu, its customers, and the manager who changes it. Every step starts from any node's
/// possibly stale view.
extension Workload {
    /// What each of the menu's questions asks for, by its text.
    static let questions: [Text: Menu.Answer] = [
        "Your order?": .number, "Your name?": .text, "Your address?": .email,
        "Your phone?": .anyPhone,
    ]
    /// The step that hands over. Every button has the ID of its step as its label.
    static let personStep: Text = "person"
    /// A message that is one of the menu's keywords, and a request that only contains it.
    static let keyword: Text = "Opening hours?"
    static let requestWithKeyword: Text = "the opening hours are wrong"
    /// The built-in labels, which a phone question's keyboard sends as messages.
    static let skipLabel: Text = "Skip"
    static let backLabel: Text = "‹ Back"

    /// One step.
    func actInMenu(_ project: ProjectID) throws {
        guard let state = view?.state else { return }
        guard state.hasMenu(project) else {
            if cluster.chance.happens(permille: 200) { try publishMenu(project) }
            return
        }
        switch cluster.chance.number(0...199) {
        case 0..<40: try useMenu(project, state)
        // Only a leader's view can send. Most customers react at once.
        case 40..<90: for _ in 0..<quorum { try send() }
        case 90..<96: try actForRatings(project)
        case 96..<110: try solve(project, state)
        case 110..<114: try beginNight(project, state)
        case 114:
            // What the leader commits when the wallet rule blocks a step.
            let chat = Chat(project: project, user: user)
            try submit(.bot(.handOver(chat, HandoverRequest(.undelivered))))
        case 114..<118: try takeFromBot(Chat(project: project, user: user), state)
        case 118..<190: try giveChatBack(project, state)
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
        let hasChoices = cluster.chance.happens(permille: 800)
        var buttons = ["more", "order", Self.personStep, "faq"].map {
            Menu.Button(Localized($0), step: $0)
        }
        if hasChoices {
            buttons[0].effect = Menu.Effect(
                tag: "pooled", field: "seats", value: "2", language: "fr")
        }
        func question(_ id: Text, _ text: Text, next: Text) -> Menu.Step {
            // Only an answer that a field has stored can be corrected.
            let field: Text = id == "order" ? "seats" : id
            var question = Menu.Question(Self.questions[text]!, field: field, next: next)
            if hasChoices, id != "name" {
                (question.allowsBack, question.allowsSkip) = (true, true)
            }
            return Menu.Step(id: id, text: Localized(text), action: .question(question))
        }
        let person = Menu.Destination(language: "de", whenClosed: "email")
        let asksForPhone = hasChoices && nextMessageID.isMultiple(of: 2)
        var steps = [
            Menu.Step(id: "main", text: "Hello", action: .buttons(buttons)),
            Menu.Step(id: "more", text: "Which?", action: .buttons(Array(buttons.dropFirst()))),
            question("order", "Your order?", next: "name"),
            question("name", "Your name?", next: asksForPhone ? "phone" : "faq"),
            Menu.Step(id: Self.personStep, text: "Wait", action: .handover(person)),
            question("email", "Your address?", next: "faq"),
            Menu.Step(id: "faq", text: "Nine to five", action: .end),
        ]
        if hasChoices { (steps[6].name, steps[6].keywords) = ("Hours", ["opening hours"]) }
        if asksForPhone { steps.append(question("phone", "Your phone?", next: "faq")) }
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

    /// An agent answers a customer and completes the session, so that the customer can rate it.
    private func solve(_ project: ProjectID, _ state: RoutingState) throws {
        guard var settings = state.project(project)?.settings, settings.ratings.enabled else {
            return try actForRatings(project)
        }
        // The workload's short retention would close every rating before its comment.
        if settings.sessionRetentionMilliseconds != nil {
            settings.sessionRetentionMilliseconds = nil
            try submit(.updateProject(project, by: agents[0], settings))
        }
        let open =
            state.waiting(in: project, limit: 20) + agents.flatMap { state.openSessions(of: $0) }
        guard !open.isEmpty else { return }
        let id = cluster.chance.pick(open)
        try submit(.reply(id, by: agents[0], text: "solved")) { [self] _ in
            guard let version = view?.state.session(id)?.version else { return }
            try? submit(.complete(id, by: agents[0], version: version))
        }
    }

    /// Closes the project for a second or two.
    private func beginNight(_ project: ProjectID, _ state: RoutingState) throws {
        guard var settings = state.project(project)?.settings else { return }
        let hours = settings.hours ?? Hours(zone: "UTC", week: [])
        if settings.hours == nil {
            settings.hours = hours
            try submit(.updateProject(project, by: agents[0], settings))
        }
        let end = state.entryTime.adding(milliseconds: cluster.chance.pick([500, 2_000]))
        try submit(.resolveHours(project, hours, OpenTimes(spans: [], end: end)))
    }

    /// A customer goes on in the menu, or comes back to it.
    private func useMenu(_ project: ProjectID, _ state: RoutingState) throws {
        let candidates = (0..<4).map { _ in user }
        let inMenu = candidates.first {
            state.latestSession(project: project, user: $0).flatMap(state.session)?.menuPlace != nil
        }
        let chat = Chat(project: project, user: inMenu ?? candidates[0])
        guard inMenu == nil, cluster.chance.happens(permille: 700) else {
            return try react(in: chat)
        }
        let texts = ["/start", "/order", "/start", "/order", Self.keyword, Self.requestWithKeyword]
        try write(cluster.chance.pick(texts), in: chat)
    }

    /// What the sender hears of a menu's message, if that is not Telegram's confirmation.
    func mishap(of message: OutboxMessage) -> DeliveryResult? {
        guard cluster.faults.menus > 0,
            message.keyboard != nil || Self.questions[message.text] != nil,
            cluster.chance.happens(permille: 150)
        else { return nil }
        guard cluster.chance.happens(permille: 600) else {
            return .failed(reason: "400", unreachable: nil)
        }
        if cluster.chance.happens(permille: 500) { show(message) }
        return .uncertain(reason: "timeout")
    }
}
