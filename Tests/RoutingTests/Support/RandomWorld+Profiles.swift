import Wire

@testable import Routing
@testable import RoutingModel

extension CustomerSchema {
    /// One choice field and one tag.
    static func sample(pool: PoolID?) -> CustomerSchema {
        CustomerSchema(
            fields: [CustomerField(key: "plan", label: "P", kind: .choice, choices: ["a"])],
            tags: [CustomerTag(name: "VIP", pool: pool)])
    }
}

extension RandomWorld {
    /// A project's customer schema or one customer's profile changes.
    mutating func profiling() -> Command {
        let project = dice.pick(projects)
        let schema = world.state.customerSchema(of: project)
        if schema.isEmpty || dice.once(in: 8) {
            var wanted = CustomerSchema.sample(pool: world.state.pools(of: project).first?.id)
            let prefer = MemberRule(agents: [dice.pick(agents)])
            wanted.tags.append(CustomerTag(name: dice.pick(["new", "late"]), prefer: prefer))
            return .profile(.setSchema(project, by: nil, wanted))
        }
        if world.state.level >= .fifth, world.index % 4 == 1 {
            return actingOnCustomers(of: project)
        }
        var change = ProfileChange()
        change.replacesTags = dice.once(in: 3)
        if !dice.once(in: 4) { change.addTags = [dice.pick(schema.tags).number] }
        change.values = [.init(field: schema.fields[0].number, text: dice.pick(["", "a"]))]
        let chat = Chat(project: project, user: TelegramID(Int64(dice.roll(1...25))))
        if world.state.level >= .fifth, world.index % 2 == 0,
            let id = world.state.latestSession(project: project, user: chat.user),
            case let profile = world.state.profile(of: chat), schema.purged(profile) != profile
        {
            return .profile(.purge([id]))
        }
        if world.state.level >= .fifth, world.index % 3 == 0 {
            guard world.index % 5 != 0 else {
                return .profile(.recordImport(project, by: agents[0], rows: 1))
            }
            var customer = ImportedCustomer(user: chat.user)
            (customer.name, customer.language) = (dice.pick(["", "Ida"]), dice.pick(["", "de"]))
            customer.tags = change.addTags
            customer.values = change.values.filter { !$0.text.isEmpty }
            customer.isUnsubscribed = dice.once(in: 4)
            if world.state.level >= .sixth, customer.name.isEmpty {
                customer.activeAt = LogTime(milliseconds: Int64(world.index))
                customer.checkedIndex = Int64(world.index) / 2
            }
            return .profile(.importCustomer(project, by: agents[0], customer))
        }
        return .profile(.change(chat, by: nil, change))
    }
}

extension Samples {
    static var customerImport: [Command] {
        var customer = ImportedCustomer(user: TelegramID(9))
        (customer.name, customer.username, customer.language) = ("n", "u", "de")
        (customer.tags, customer.values) = ([1], [.init(field: 3, text: "a")])
        customer.isUnsubscribed = true
        var active = ImportedCustomer(user: TelegramID(9))
        active.activeAt = LogTime(milliseconds: 4)
        active.checkedIndex = 5
        return [
            .profile(.importCustomer(ProjectID(1), by: AgentID(2), customer)),
            .profile(.recordImport(ProjectID(1), by: AgentID(2), rows: 3)),
            .profile(.importCustomer(ProjectID(1), by: AgentID(2), active)),
        ]
    }

    static var profiles: [Command] {
        var change = ProfileChange()
        (change.replacesTags, change.addTags, change.removeTags) = (true, [1], [2])
        change.values = [.init(field: 3, text: "a")]
        let chat = Chat(project: ProjectID(1), user: TelegramID(9))
        return [
            .profile(.setSchema(chat.project, by: AgentID(2), .sample(pool: PoolID(3)))),
            .profile(.change(chat, by: AgentID(2), change)), .profile(.detach(SessionID(40))),
        ]
    }
}
