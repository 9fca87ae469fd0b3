import Routing
import Wire

extension API {
    /// A project's draft and published menu.
    package struct MenuState: Encodable, Sendable {
        @Null var draft: MenuBody?
        @Null var published: MenuBody?
        var version: Int64
        var enabled: Bool
        /// Whether the draft differs from the latest published version.
        var hasChanges: Bool
        var problems: [MenuProblemView]
        var etag: String?

        package init(of project: ProjectID, in state: RoutingState) {
            let menu = state.menu(of: project)
            draft = menu.draft.map(MenuBody.init)
            published = menu.published.map(MenuBody.init)
            version = menu.version
            enabled = menu.isEnabled
            hasChanges = menu.draft != menu.published
            problems =
                menu.draft.map {
                    MenuCheck(state.problems(of: $0, in: project) + $0.buttonProblems, of: $0)
                        .problems
                } ?? []
            etag = state.etag(of: Setting(.menu, of: project))
        }
    }

    /// The problems of a menu that was not saved.
    package struct MenuCheck: Encodable, Sendable {
        var problems: [MenuProblemView]

        package init(_ problems: [MenuProblem], of menu: Menu) {
            self.problems = problems.map { MenuProblemView($0, of: menu) }
        }
    }

    struct MenuProblemView: Encodable {
        var code: String
        @Null var step: String?
        @Null var stepName: String?
        var field: String
        var blocking: Bool
        var text: String

        init(_ problem: MenuProblem, of menu: Menu) {
            code = problem.code.rawValue
            step = problem.step?.string
            stepName = problem.stepName(in: menu)?.string
            field = problem.field
            blocking = problem.isBlocking
            text = problem.explanation(in: menu)
        }
    }
}

extension MenuProblem {
    fileprivate func stepName(in menu: Menu) -> Text? { step.flatMap { menu.title(of: $0) } }

    /// The sentence, followed by the name of the step.
    fileprivate func explanation(in menu: Menu) -> String {
        sentence + (stepName(in: menu).map { " See the step “\($0)”." } ?? "")
    }

    var sentence: String {
        let predicate =
            switch code {
            case .noStart: "is not set, and no command, link or keyword starts the menu."
            case .missingText: "has no default text."
            case .deadEnd: "leads nowhere."
            case .unknownStep: "names a step that does not exist."
            case .noWayOut: "is a step from which neither a person nor an end can be reached."
            case .tooDeep: "is a step at a depth of more than \(Menu.Limits.depth)."
            case .unreachable: "is a step that no customer can reach."
            case .unknownField: "must be the key of a customer field of this project."
            case .fieldType: "names a customer field whose type cannot hold the answer."
            case .unknownPool: "must be a pool of this project."
            case .unknownTag: "must list only session tags of this project."
            case .unknownLink: "names a magic link that does not exist."
            case .unknownPicture: "must be a JPEG, PNG or WebP file that is stored in this project."
            case .noHours: "has no effect, because the project has no business hours."
            case .refusedUrl:
                "is a URL that Telegram refuses. Check its host name, which needs a dot in an "
                    + "https or http URL, and its port."
            case .invisibleLabel: "has only invisible characters in one of its languages."
            case .buttonsTooLarge:
                "must have at most \(TelegramButtons.bytes) bytes of labels and URLs together."
            case .duplicateKeyword: "is also a keyword of an earlier step."
            case .commandKeyword: "must not begin with a slash. Add a command instead."
            case .unknownCustomerTag: "must be the name of a customer tag of this project."
            case .fieldValue: "must be a value that its customer field can hold."
            }
        return "The field \(field) \(predicate)"
    }
}

extension Problem {
    /// The refusal to publish a menu because of one of its problems.
    package static func menuIncomplete(_ problem: MenuProblem?, of menu: Menu) -> Problem {
        Problem(
            422, "menu_incomplete", "Menu incomplete",
            detail: problem?.explanation(in: menu)
                ?? "The project has no draft that can be published.",
            hint: "Fix the menu's blocking problems, then publish it again.", rule: .state,
            field: problem?.field)
    }

    /// The refusal of a draft whose picture is not in the project's store.
    package static func unknownPicture(_ problem: MenuProblem, of menu: Menu) -> Problem {
        .invalid(
            problem.explanation(in: menu), .reference, field: problem.field,
            hint: "Upload it again.")
    }
}
