import Routing
import Wire

/// Customer profiles and routing by customer.
extension Workload {
    /// A manager changes the schema or the preference for previous agents, or a profile changes.
    func editProfile(_ project: ProjectID) throws {
        guard let view, var settings = view.state.project(project)?.settings else { return }
        let schema = view.state.customerSchema(of: project)
        if schema.isEmpty || cluster.chance.happens(permille: 100) {
            let tags = [
                CustomerTag(name: "pooled", pool: view.state.pools(of: project).last?.id),
                CustomerTag(
                    name: cluster.chance.pick(["vip", "partner"]),
                    prefer: MemberRule(agents: [somebody])),
            ]
            let field = CustomerField(
                key: "seats", label: "Seats", kind: cluster.chance.pick([.text, .number]))
            let wanted = CustomerSchema(fields: [field], tags: tags)
            return try submit(.profile(.setSchema(project, by: agents[0], wanted)))
        }
        if cluster.chance.happens(permille: 100) {
            settings.preferPreviousAgent.toggle()
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        var change = ProfileChange()
        change.replacesTags = cluster.chance.happens(permille: 400)
        change.addTags = schema.tags.map(\.number).filter { _ in
            cluster.chance.happens(permille: 300)
        }
        change.values = schema.fields.map {
            CustomerProfile.Value(field: $0.number, text: cluster.chance.pick(["", "3", "12"]))
        }
        let customer = cluster.chance.happens(permille: 200) ? Self.forgettable : user
        let chat = Chat(project: project, user: customer)
        if !change.replacesTags,
            let id = view.state.latestSession(project: project, user: customer)
        {
            let profile = view.state.profile(of: chat)
            let shown = schema.tags(of: profile).count + schema.values(of: profile).count
            if shown < profile.tags.count + profile.values.count {
                return try submit(.profile(.purge([id])))
            }
        }
        if cluster.chance.happens(permille: 300) {
            var row = ImportedCustomer(user: customer)
            (row.name, row.language) = ("Imported", cluster.chance.pick(["", "de"]))
            (row.tags, row.values) = (change.addTags, change.values.filter { !$0.text.isEmpty })
            row.isUnsubscribed = cluster.chance.happens(permille: 200)
            if row.language.isEmpty {
                row.activeAt = LogTime(milliseconds: customer.rawValue)
                row.checkedIndex = view.state.lastErasure
            }
            try submit(.profile(.recordImport(project, by: agents[0], rows: 1)))
            return try submit(.profile(.importCustomer(project, by: agents[0], row)))
        }
        try submit(.profile(.change(chat, by: nil, change)))
    }
}
