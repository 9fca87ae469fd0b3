import Wire

extension RoutingState {
    /// Buttons name their customer tags, so they must follow a tag that gets another name. `names`
    /// has the new names by the old ones (level 5).
    mutating func renameTagsInMenus(of project: ProjectID, _ names: [Text: Text]) {
        guard !names.isEmpty, let stored = features.menus.all[project] else { return }
        for (version, menu) in stored.versions.sorted(by: { $0.key < $1.key }) {
            if let new = menu.renamingTags(names) { setMenu(new, version: version, of: project) }
        }
        guard let new = stored.draft?.renamingTags(names) else { return }
        changeMenu(of: project) { $0.draft = new }
    }
}

extension Menu {
    /// Nil if no button sets one of the tags.
    fileprivate func renamingTags(_ names: [Text: Text]) -> Menu? {
        var new = self
        for (position, step) in steps.enumerated() {
            guard case .buttons(var buttons) = step.action else { continue }
            for (place, button) in buttons.enumerated() {
                if let name = names[button.effect.tag] { buttons[place].effect.tag = name }
            }
            new.steps[position].action = .buttons(buttons)
        }
        return new == self ? nil : new
    }
}
