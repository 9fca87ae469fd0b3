import Wire

/// Something that a manager should fix before publishing a menu.
public struct MenuProblem: Hashable, Sendable {
    /// The kinds of problems. The raw values are the API's names.
    public enum Code: String, Hashable, Sendable, CaseIterable {
        /// No new conversation, command, link or keyword starts the menu.
        case noStart
        /// A text, label or description has no default text.
        case missingText
        /// A step has no buttons, or a button, question, command or link leads nowhere.
        case deadEnd
        /// Something leads to a step that does not exist.
        case unknownStep
        /// The steps from here on form a loop that reaches neither a person nor an end.
        case noWayOut
        /// The step is more than `Menu.Limits.depth` steps from every start.
        case tooDeep
        /// No start leads to the step.
        case unreachable
        /// A question or a value has no field, or the project has no such field.
        case unknownField
        /// The field's type cannot hold the answer.
        case fieldType
        /// The project has no such pool.
        case unknownPool
        /// The project has no such tag.
        case unknownTag
        /// The link does not exist or is deleted.
        case unknownLink
        /// The project has no such file, or it is not a picture that Telegram accepts.
        case unknownPicture
        /// A step branches on business hours, but the project has none.
        case noHours
        /// Telegram would refuse a button's URL.
        case refusedUrl
        /// A button's label has only invisible characters.
        case invisibleLabel
        /// The labels and URLs of one message are too long together.
        case buttonsTooLarge
        /// An earlier step has the same keyword.
        case duplicateKeyword
        /// A keyword begins with a slash, like a command.
        case commandKeyword
        /// A button sets a customer tag that the project does not have.
        case unknownCustomerTag
        /// A button sets a value that its field cannot hold, or none.
        case fieldValue
    }

    /// What is wrong.
    public var code: Code
    /// The ID of the step that has it; nil if it is about the starts.
    public var step: Text?
    /// The value's path in the API's JSON, such as `steps[2].buttons[0].step`.
    public var field: String

    /// A problem of these parts.
    public init(code: Code, step: Text? = nil, field: String) {
        (self.code, self.step, self.field) = (code, step, field)
    }

    /// Whether it prevents publishing.
    public var isBlocking: Bool { code != .unreachable && code != .noHours }
}

extension Menu {
    /// A reference to a step, and its path in the API's JSON.
    private typealias Edge = (target: Text, field: String)

    /// The problems that do not depend on the project. The menu must have no `violation`.
    public var problems: [MenuProblem] {
        var found: [MenuProblem] = []
        func check(_ edges: [Edge], of step: Text?) {
            for edge in edges where index(of: edge.target) == nil {
                let code: MenuProblem.Code = edge.target.isEmpty ? .deadEnd : .unknownStep
                found.append(MenuProblem(code: code, step: step, field: edge.field))
            }
        }
        let starts = starts
        if starts.isEmpty { found.append(MenuProblem(code: .noStart, field: "start")) }
        check(starts, of: nil)
        for (number, entry) in commands.enumerated() where entry.description.isMissing {
            found.append(MenuProblem(code: .missingText, field: "commands[\(number)].description"))
        }
        let edges = steps.indices.map(edges)
        let targets = edges.map { $0.compactMap { index(of: $0.target) } }
        let depths = depths(from: starts.compactMap { index(of: $0.target) }, targets)
        let hasWayOut = waysOut(edges, targets)
        for (number, step) in steps.enumerated() {
            func add(_ code: MenuProblem.Code, _ field: String = "") {
                found.append(
                    MenuProblem(code: code, step: step.id, field: "steps[\(number)]\(field)"))
            }
            let maySayNothing = step.action.kind == .handover && step.text.isEmpty
            if step.text.isMissing, !maySayNothing { add(.missingText, ".text") }
            if case .buttons(let buttons) = step.action {
                if buttons.isEmpty { add(.deadEnd, ".buttons") }
                for (place, button) in buttons.enumerated() where button.label.isMissing {
                    add(.missingText, ".buttons[\(place)].label")
                }
            }
            check(edges[number], of: step.id)
            guard let depth = depths[number] else {
                add(.unreachable)
                continue
            }
            if depth == Limits.depth + 1 { add(.tooDeep) }
            if !hasWayOut[number] { add(.noWayOut) }
        }
        return found
    }

    /// The problems of the keywords. They are not among `problems`, because `apply` cannot compare
    /// keywords; see `MenuKeyword`.
    package var keywordProblems: [MenuProblem] {
        var found: [MenuProblem] = []
        var taken: Set<MenuKeyword> = []
        for (number, step) in steps.enumerated() {
            for (place, keyword) in step.keywords.enumerated() {
                let isCommand = keyword.utf8.first == UInt8(ascii: "/")
                guard isCommand || taken.contains(MenuKeyword(keyword)) else { continue }
                found.append(
                    MenuProblem(
                        code: isCommand ? .commandKeyword : .duplicateKeyword, step: step.id,
                        field: "steps[\(number)].keywords[\(place)]"))
            }
            taken.formUnion(step.keywords.map(MenuKeyword.init))
        }
        return found
    }

    private var starts: [Edge] {
        var edges: [Edge] = start.isEmpty ? [] : [(start, "start")]
        edges += commands.enumerated().map { ($1.step, "commands[\($0)].step") }
        edges += links.enumerated().map { ($1.step, "links[\($0)].step") }
        for (number, step) in steps.enumerated() where !step.keywords.isEmpty {
            edges.append((step.id, "steps[\(number)].keywords"))
        }
        return edges
    }

    private func edges(of number: Int) -> [Edge] {
        let path = "steps[\(number)]"
        switch steps[number].action {
        case .buttons(let buttons):
            return buttons.enumerated().filter { $1.url.isEmpty }.map {
                ($1.step, "\(path).buttons[\($0)].step")
            }
        case .question(let question): return [(question.next, "\(path).next")]
        case .handover(let to):
            return to.whenClosed.isEmpty ? [] : [(to.whenClosed, "\(path).whenClosed")]
        case .end: return []
        }
    }

    /// For each step, the number of steps on the shortest way to it; nil if there is no way.
    private func depths(from starts: [Int], _ targets: [[Int]]) -> [Int?] {
        var depths = [Int?](repeating: nil, count: steps.count)
        var queue = starts.map { (step: $0, depth: 1) }[...]
        while let (step, depth) = queue.popFirst() {
            guard depths[step] == nil else { continue }
            depths[step] = depth
            queue += targets[step].map { ($0, depth + 1) }
        }
        return depths
    }

    /// For each step, whether a person, an end or a URL can be reached from it. A dead end counts
    /// too, so that it is reported once and not for every step before it.
    private func waysOut(_ edges: [[Edge]], _ targets: [[Int]]) -> [Bool] {
        var hasWayOut = steps.indices.map { number in
            if targets[number].count < edges[number].count { return true }
            return switch steps[number].action {
            case .buttons(let buttons): buttons.isEmpty || buttons.contains { !$0.url.isEmpty }
            case .question: false
            case .handover, .end: true
            }
        }
        while let next = steps.indices.first(where: { number in
            !hasWayOut[number] && targets[number].contains { hasWayOut[$0] }
        }) {
            hasWayOut[next] = true
        }
        return hasWayOut
    }
}

extension Localized {
    /// Whether the default text has nothing that Telegram would show.
    var isMissing: Bool { standard.messageParts.isEmpty }
}

extension RoutingState {
    /// All problems of a menu without a `violation`, including its references to the project.
    ///
    /// The API checks these before it publishes, and `apply` only `Menu.problems`: the routing
    /// journal has no tags, fields or files. A conversation skips a reference that has gone since.
    public func problems(of menu: Menu, in project: ProjectID) -> [MenuProblem] {
        var found = menu.problems + menu.keywordProblems
        for (number, entry) in menu.links.enumerated()
        where lifecycle(of: .link(entry.link)) ?? .deleted == .deleted {
            found.append(MenuProblem(code: .unknownLink, field: "links[\(number)].linkId"))
        }
        for (number, step) in menu.steps.enumerated() {
            func add(_ code: MenuProblem.Code, _ field: String) {
                found.append(
                    MenuProblem(code: code, step: step.id, field: "steps[\(number)].\(field)"))
            }
            if let picture = step.picture, !isPicture(picture, in: project) {
                add(.unknownPicture, "picture")
            }
            switch step.action {
            case .question(let question):
                if let code = fieldProblem(of: question, in: project) { add(code, "field") }
            case .handover(let to):
                if let pool = to.pool, poolRooms[pool] != roomSlots[project] {
                    add(.unknownPool, "poolId")
                }
                if !to.tags.allSatisfy(deskBook(of: project).tags.contains) {
                    add(.unknownTag, "tags")
                }
                if !to.whenClosed.isEmpty, self.project(project)?.settings.hours == nil {
                    add(.noHours, "whenClosed")
                }
            case .buttons(let buttons):
                for (place, button) in buttons.enumerated() {
                    for (code, part) in customerSchema(of: project).problems(of: button.effect) {
                        add(code, "buttons[\(place)].sets.\(part)")
                    }
                }
            case .end: break
            }
        }
        return found
    }

    /// Whether a stored file can be a step's picture.
    public func isPicture(_ id: StoredFileID, in project: ProjectID) -> Bool {
        let types: [Text] = ["image/jpeg", "image/png", "image/webp"]
        return storedFile(id, of: project).map { $0.isComplete && types.contains($0.mimeType) }
            ?? false
    }

    private func fieldProblem(of question: Menu.Question, in project: ProjectID)
        -> MenuProblem.Code?
    {
        guard let kind = customerSchema(of: project).field(question.field)?.kind else {
            return .unknownField
        }
        return kind == .text || (kind == .number && question.answer == .number) ? nil : .fieldType
    }
}

extension CustomerSchema {
    /// What is wrong with a button's effect, and in which of its parts.
    fileprivate func problems(of effect: Menu.Effect) -> [(MenuProblem.Code, part: String)] {
        var found: [(MenuProblem.Code, part: String)] = []
        if !effect.tag.isEmpty, tag(effect.tag) == nil {
            found.append((.unknownCustomerTag, "tag"))
        }
        if let field = field(effect.field) {
            if field.value(of: effect.value) == nil { found.append((.fieldValue, "value")) }
        } else if !effect.field.isEmpty || !effect.value.isEmpty {
            found.append((.unknownField, "field"))
        }
        return found
    }
}
