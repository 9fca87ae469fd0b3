import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// The bot program's copy of an update.
    mutating func programCopy(of update: InboundUpdate) -> ProgramUpdate {
        let role: ProgramUpdate.Role =
            switch update.content {
            case .message: dice.once(in: 8) ? .payment : .message
            case .edit: .change
            case .callback: .press
            case .blocked, .unsupported, .staff, .deletion: .other
            }
        let user = update.chat?.user
        let kind: Text = role == .press ? "callback_query" : "message"
        return ProgramUpdate(
            kind: kind, role: role, lane: user?.rawValue ?? 0, user: user, fields: [0x78])
    }

    /// A bot program confirms an update or changes its webhook, or old updates expire.
    mutating func programActs(in project: ProjectID) -> Command {
        let oldest = world.state.program(of: project).backlog.first?.id ?? 0
        let webhook = ProgramWebhook(sealed: [1], origin: "o", maxConnections: 40)
        var report = PollReport()
        (report.confirmed, report.taken) = (oldest, oldest + 2)
        if world.state.level >= .fifth, oldest % 3 == 0 { report.skipped = oldest }
        if oldest % 2 == 1 { report.allowedUpdates = AllowedUpdates([ProgramUpdate.handoverKind]) }
        let commands: [ProgramCommand] = [
            .polled(project, report), .expire(project),
            .setWebhook(
                project, dice.once(in: 2) ? webhook : nil, allowed: nil,
                dropsPending: dice.once(in: 5)),
            .finishDeliveries(project, delivered: [oldest], failure: dice.pick([nil, "down"])),
        ]
        if world.state.level >= .fifth, dice.once(in: 4) {
            let chat = Chat(project: project, user: TelegramID(Int64(dice.roll(1...25))))
            let refusal = BotMessage(.refused, messageID: 0, kind: "text", text: "goods")
            let waiting = world.state.waiting(in: project, limit: 1).first
                .flatMap(world.state.session)
            return dice.pick([
                .program(.failDeliveries(project, [oldest])), .botCall(.record(chat, refusal)),
                .program(.takeBack(waiting?.chat ?? chat, version: waiting?.version ?? 1)),
            ])
        }
        return .program(dice.pick(commands))
    }
}

extension Samples {
    static var programUpdates: [Command] {
        let (project, user) = (ProjectID(1), TelegramID(9))
        let press = InboundUpdate(
            project: project, updateID: 7, content: .callback(user: user, data: ""))
        var described = press
        described.presser = .customer(name: "n", username: "u", language: "de")
        let update = ProgramUpdate(kind: "k", role: .press, lane: 9, user: user, fields: [0x78])
        var report = PollReport()
        (report.confirmed, report.taken, report.ticket, report.replacing) = (3, 4, 5, 6)
        report.allowedUpdates = AllowedUpdates(["poll"])
        let webhook = ProgramWebhook(sealed: [1], origin: "o", maxConnections: 40)
        let commands: [ProgramCommand] = [
            .update(press, asks: nil, update), .polled(project, report),
            .setWebhook(project, webhook, allowed: nil, dropsPending: true),
            .finishDeliveries(project, delivered: [3], failure: "e"), .expire(project),
            .failDeliveries(project, [3]), .update(described, asks: nil, nil),
        ]
        let refusal = BotMessage(.refused, messageID: 0, kind: "k", text: "t")
        var edit = BotMessage(.edited, messageID: 0, kind: "k", text: "t")
        edit.editedAt = LogTime(milliseconds: 4)
        let chat = Chat(project: project, user: user)
        return commands.map { .program($0) } + [
            .botCall(.record(chat, refusal)), .botCall(.record(chat, edit)),
            .program(.takeBack(chat, version: 3)),
        ]
    }
}
