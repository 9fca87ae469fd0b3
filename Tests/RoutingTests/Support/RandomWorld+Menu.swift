import Wire

@testable import Routing
@testable import RoutingModel

extension Menu {
    /// A shop's menu with every type of step. Its questions need the fields `order` and `contact`.
    static func shop(pool: PoolID? = nil) -> Menu {
        func ask(_ id: Text, _ answer: Answer, _ field: Text, retry: Localized = "") -> Step {
            let question = Question(answer, field: field, next: "person", retry: retry)
            return Step(id: id, text: Localized(Text("Your \(id)?")), action: .question(question))
        }
        let main = [
            Button(Localized("Orders", [.init("zh", "订单")]), step: "orders"),
            Button("Hours", step: "hours"), Button("Site", url: "https://shop.example"),
            Button("Person", step: "person"),
        ]
        let orders = ["number", "phone", "name"].map { Button(Localized($0), step: $0) }
        let person = Destination(pool: pool, tags: ["vip"], whenClosed: "email")
        return Menu(
            start: "main", timeoutSeconds: 30,
            commands: [Shortcut(command: "hours", description: "Opening hours", step: "hours")],
            steps: [
                Step(
                    id: "main", text: Localized("Hello {customer}", [.init("zh", "你好")]),
                    action: .buttons(main)),
                Step(id: "orders", text: "Which?", action: .buttons(orders)),
                Step(id: "hours", text: "Nine to five", action: .end),
                Step(id: "person", text: "One moment", action: .handover(person)),
                ask("number", .number, "order", retry: "Digits, please"),
                ask("email", .email, "contact"), ask("phone", .phone, "contact"),
                ask("name", .text, "contact"),
            ])
    }

    /// Adds what level 5 offers: names, keywords, an effect, and Back and Skip at every question.
    mutating func addChoices() {
        for (place, step) in steps.enumerated() {
            if step.id == "hours" {
                (steps[place].name, steps[place].keywords) = ("Opening hours", ["open", "营业时间"])
            } else if step.id == "orders" {
                steps[place].keywords = ["my order", "42"]
            } else if step.id == "main" {
                var buttons = step.action.buttons
                buttons[0].effect = Effect(tag: "VIP", field: "plan", value: "a", language: "de")
                steps[place].action = .buttons(buttons)
            } else if var question = step.action.question {
                (question.allowsBack, question.allowsSkip) = (true, true)
                steps[place].action = .question(question)
            }
        }
    }
}

extension RandomWorld {
    /// A manager edits a menu, a customer uses it, or its messages are sent.
    mutating func usingMenu() -> Command {
        let project = dice.pick(projects)
        guard world.state.hasMenu(project), !dice.once(in: 14) else { return editMenu(of: project) }
        let inMenu = world.sessionsOfBot(in: project).compactMap(world.state.session)
            .filter { $0.menuPlace != nil }
        // Some customers keep giving answers that a question does not accept.
        if let asked = inMenu.first(where: { $0.menuPlace?.receipt?.messageID == 4 }),
            dice.once(in: asked.menuPlace?.hadInvalidAnswer == true ? 2 : 3)
        {
            let message = world.message(
                asked.user.rawValue, dice.pick(["help", "1.000"] as [Text]))
            return readByMenu(.message(message), in: project)
        }
        let session = inMenu.isEmpty || dice.once(in: 5) ? nil : dice.pick(inMenu)
        let user = session?.user ?? TelegramID(Int64(dice.roll(1...25)))
        // Most questions arrive before the customer writes again.
        if let session, let receipt = session.menuPlace?.receipt, receipt.messageID == nil,
            !world.state.outbox(of: session.chat).isEmpty, !dice.once(in: 4)
        {
            return deliverNext(to: session.chat)
        }
        let content: InboundUpdate.Content
        switch dice.roll(1...12) {
        case 1: return handingOver()
        case 2...4 where session != nil: return deliverNext(to: session!.chat)
        case 5...9 where session != nil:
            let prompt = session!.menuPlace!.prompt - (dice.once(in: 8) ? 1 : 0)
            let press = ButtonPress(.menu, [prompt, dice.pick([0, 1, 1, 1, 2, 3, 4, 5])])
            content = .callback(user: user, data: press.data)
        case 10 where world.state.level >= .fifth:
            var steps: [Text] = ["main", dice.pick(["orders", "hours", "person", "gone"])]
            if steps[1] == "orders", world.index % 2 == 0 { steps.append("Orders") }
            let numbers = [Int64(dice.roll(1...3)), Int64(dice.roll(0...4))] + steps.map(Menu.key)
            content = .callback(user: user, data: ButtonPress(.menu, numbers).data)
        default:
            var text = dice.pick(["help", "42", "a@b.example", "/hours", "/start"] as [Text])
            if world.state.level >= .fifth, dice.once(in: 5) {
                text = dice.pick(["Skip", "‹ Back", "My order?"] as [Text])
            }
            var message = world.message(user.rawValue, text, start: text == "/start" ? .plain : nil)
            let isVaried = world.state.level >= .fifth && session != nil && message.start == nil
            if isVaried, dice.once(in: 6) { message.kind = "photo" }
            content = isVaried && dice.once(in: 4) ? .edit(message) : .message(message)
        }
        return readByMenu(content, in: project)
    }

    private mutating func readByMenu(_ content: InboundUpdate.Content, in project: ProjectID)
        -> Command
    {
        world.updateID += 1
        var update = InboundUpdate(project: project, updateID: world.updateID, content: content)
        update.reading = world.state.menuReading(of: update)
        return .update(update)
    }

    /// The leader begins or ends a change of a bot's command lists.
    private mutating func recordCommands(of project: ProjectID) -> Command {
        let lists = CommandLists(
            languages: dice.pick([[], [""], ["", "zh"]]), digest: dice.pick(["", "ab"]))
        return .commandLists(.record(project, lists))
    }

    /// Moves a chat's first message on. A menu's prompt often fails or stays uncertain.
    private mutating func deliverNext(to chat: Chat) -> Command {
        let outbox = world.state.outbox(of: chat)
        guard let message = outbox.first(where: { !$0.state.isStuck }) else { return .advance }
        if message.state == .queued { return .startSending([message.id], epoch: epoch) }
        let results: [DeliveryResult] = [
            // Customers' messages have the ID 5.
            .sent(messageID: 4), .sent(messageID: 4), .sent(messageID: 6),
            .failed(reason: "no", unreachable: nil),
            .uncertain(reason: "lost"),
        ]
        return .finishSending(message.id, epoch: epoch, dice.pick(results))
    }

    private mutating func editMenu(of project: ProjectID) -> Command {
        if world.state.hasProgram(project) {
            var settings = world.state.project(project)!.settings
            settings.botProgram.enabled = false
            return .updateProject(project, by: nil, settings)
        }
        if dice.once(in: 6) { return recordCommands(of: project) }
        if dice.once(in: 8) { return .menu(.unpublish(project, by: nil)) }
        if world.state.menu(of: project).draft != nil, !dice.once(in: 3) {
            return .menu(.publish(project, by: nil))
        }
        var menu = Menu.shop(pool: world.state.pools(of: project).first?.id)
        if world.state.level >= .fifth, world.index % 3 != 0 { menu.addChoices() }
        menu.steps.shuffle(using: &dice)
        menu.start = dice.pick(["main", "main", "main", "number", "person", "", "missing"])
        menu.timeoutSeconds = dice.pick([2, 30, 3600, 3600, 0])
        menu.links = [Menu.LinkStart(link: dice.pick(links), step: "orders")]
        menu.steps[0].picture = world.state.storedFiles(of: project).first?.id
        return .menu(.saveDraft(project, by: nil, menu))
    }
}

extension Samples {
    static var menus: [Command] {
        let (project, by) = (ProjectID(1), AgentID(2))
        let question = Menu.Question(.email, field: "f", next: "c", retry: "r", contactLabel: "l")
        let destination = Menu.Destination(
            pool: PoolID(3), tags: ["t"], language: "de", whenClosed: "d")
        let menu = Menu(
            start: "a", timeoutSeconds: 5, back: "k",
            commands: [Menu.Shortcut(command: "h", description: "i", step: "a")],
            links: [Menu.LinkStart(link: LinkID(4), step: "b")],
            steps: [
                Menu.Step(
                    id: "a", text: "x", picture: StoredFileID(5),
                    action: .buttons([Menu.Button("y", step: "b")])),
                Menu.Step(id: "b", text: "", action: .question(question)),
                Menu.Step(id: "c", text: "", action: .handover(destination)),
                Menu.Step(id: "d", text: "", action: .end),
            ])
        var update = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading(command: "h", answers: [.text, .number])
        return [
            .menu(.saveDraft(project, by: by, menu)), .menu(.publish(project, by: by)),
            .menu(.unpublish(project, by: nil)), .update(update),
        ]
    }

    /// An update with the reading of level 5.
    static var menuAnswer: Command {
        var update = InboundUpdate(
            project: ProjectID(1), updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading(answers: [.anyPhone])
        update.reading?.details = MenuReading.Details(hasFile: true)
        update.reading?.details?.textSteps = ["a"]
        update.reading?.details?.keyword = "k"
        update.reading?.details?.isBack = true
        update.reading?.details?.skippedSteps = ["b"]
        return .update(update)
    }

    /// An update with the reading of level 6.
    static var versionedReading: Command {
        var update = InboundUpdate(
            project: ProjectID(1), updateID: 7, content: .unsupported(kind: ""))
        update.reading = MenuReading()
        update.reading?.version = 3
        update.reading?.mayBeOffTopic = true
        return .update(update)
    }

    /// A draft with the parts of level 5.
    static var menuWithChoices: Command {
        var button = Menu.Button("", step: "b")
        button.effect = Menu.Effect(tag: "t", field: "f", value: "v", language: "de")
        var first = Menu.Step(id: "a", text: "", action: .buttons([button]))
        (first.name, first.keywords) = ("n", ["k"])
        var question = Menu.Question(.text, field: "", next: "")
        (question.allowsBack, question.allowsSkip, question.skipLabel) = (true, true, "s")
        let steps = [first, Menu.Step(id: "b", text: "", action: .question(question))]
        let menu = Menu(start: "a", timeoutSeconds: 5, steps: steps)
        return .menu(.saveDraft(ProjectID(1), by: AgentID(2), menu))
    }
}
