import Wire

@testable import Routing
@testable import RoutingModel

extension World {
    /// A project's sessions that are with its bot or ended there, newest first.
    func sessionsOfBot(in project: ProjectID) -> [SessionID] {
        guard let index = state.botSessions[project] else { return [] }
        return (index.open.ascending() + index.completed.ascending()).sorted(by: >)
    }
}

extension RandomWorld {
    mutating func randomBotProgram() -> BotProgramSettings {
        var settings = BotProgramSettings()
        settings.enabled = !dice.once(in: 4)
        settings.idleSeconds = dice.pick([5, 60, 3600])
        return settings
    }

    /// An update that now and then asks for a person.
    mutating func forBot(_ update: InboundUpdate) -> Command {
        let asks: HandoverCause? =
            switch update.content {
            case .message: dice.once(in: 3) ? .command : nil
            case .callback: dice.once(in: 2) ? .button : nil
            case .edit, .blocked, .unsupported, .staff, .deletion: nil
            }
        var update = update
        if case .callback = update.content, world.state.level >= .fifth {
            update.presser = .customer(name: "Presser", username: "", language: "de")
        }
        return .program(.update(update, asks: asks, programCopy(of: update)))
    }

    /// A chat is handed to a person or returned to the bot, or a bot is switched on or off.
    mutating func handingOver() -> Command {
        let project = dice.pick(projects)
        if dice.once(in: 5) { return programActs(in: project) }
        if dice.once(in: 10) {
            var settings = world.state.project(project)!.settings
            settings.botProgram = randomBotProgram()
            return .updateProject(project, by: nil, settings)
        }
        let open = world.state.sessions(in: project, limit: 6)
        if !open.isEmpty, dice.once(in: 2) {
            let id = dice.pick(open)
            let by = world.owner(id) ?? dice.pick(agents)
            return perhapsIfSeen(.bot(.returnToBot(id, by: by, version: world.version(id))))
        }
        let chat = Chat(project: project, user: TelegramID(Int64(dice.roll(1...25))))
        let request = HandoverRequest(
            dice.pick([.program, .unreachable, .undelivered]),
            pool: dice.once(in: 2) ? nil : world.state.pools(of: project).first?.id,
            tags: Array(world.state.deskBook(of: project).tags.prefix(1)),
            language: dice.pick(["", "en"]), note: "note")
        return .bot(.handOver(chat, request))
    }
}

extension Samples {
    static var handovers: [Command] {
        let chat = Chat(project: ProjectID(1), user: TelegramID(9))
        let press = InboundUpdate(
            project: chat.project, updateID: 7, content: .callback(user: chat.user, data: ""))
        let request = HandoverRequest(
            .program, pool: PoolID(3), tags: ["a"], language: "de", note: "n")
        return [
            .bot(.receive(press, asks: .button)), .bot(.handOver(chat, request)),
            .bot(.returnToBot(SessionID(40), by: AgentID(2), version: 3)),
        ]
    }
}
