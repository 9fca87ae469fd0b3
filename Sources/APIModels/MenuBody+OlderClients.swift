import Routing
import Wire

extension API.MenuBody.Step {
    /// Takes from the saved step what a client that predates names cannot have meant to remove.
    mutating func keepOmitted(of saved: Menu.Step) {
        guard !knowsNames else { return }
        let old = Self(saved)
        name = old.name
        keywords = keywords ?? old.keywords
        (allowBack, allowSkip) = (allowBack ?? old.allowBack, allowSkip ?? old.allowSkip)
        skipLabel = skipLabel ?? old.skipLabel
        formatting = formatting ?? old.formatting
        retryFormatting = retryFormatting ?? old.retryFormatting
        guard var new = buttons else { return }
        let before = saved.action.buttons
        let labels = new.map { (try? $0.label.checked(""))?.standard }
        for place in new.indices where new[place].sets == nil && (new[place].url ?? "").isEmpty {
            let same = before.first { $0.label.standard == labels[place] }
            // A button with a new label is the one that had its position and its target.
            let renamed = before.dropFirst(place).prefix(1).first {
                $0.step.string == new[place].step && !labels.contains($0.label.standard)
            }
            new[place].sets = (same ?? renamed).flatMap { API.MenuBody.StepButton($0).sets }
        }
        buttons = new
    }
}
