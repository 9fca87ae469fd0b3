import Wire

// What a menu's buttons set for a customer (level 5).
extension RoutingState {
    /// Applies a button's effect to a session of the bot, which the caller stores.
    mutating func apply(_ effect: Menu.Effect, to session: inout Session) {
        if !effect.language.isEmpty { session.choose(language: effect.language) }
        storeChoice(tag: effect.tag, value: effect.value, inField: effect.field, of: &session)
    }

    /// Buttons name their customer tags, so they must follow a tag that gets another name.
    mutating func renameTagsInMenus(of project: ProjectID, after old: CustomerSchema) {
        guard let stored = features.menus.all[project] else { return }
        let tags = customerSchema(of: project).tags
        func renamed(_ menu: Menu) -> Menu? {
            var new = menu
            for (position, step) in menu.steps.enumerated() {
                guard case .buttons(var buttons) = step.action else { continue }
                for (place, button) in buttons.enumerated() {
                    guard let number = old.tag(button.effect.tag)?.number,
                        let tag = tags.first(where: { $0.number == number })
                    else { continue }
                    buttons[place].effect.tag = tag.name
                }
                new.steps[position].action = .buttons(buttons)
            }
            return new == menu ? nil : new
        }
        for (version, menu) in stored.versions.sorted(by: { $0.key < $1.key }) {
            if let new = renamed(menu) { setMenu(new, version: version, of: project) }
        }
        if let new = stored.draft.flatMap(renamed) { changeMenu(of: project) { $0.draft = new } }
    }
}
