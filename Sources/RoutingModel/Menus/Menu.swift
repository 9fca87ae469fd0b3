import Wire

/// The steps through which a project leads customers before they reach a person (level 4).
///
/// A draft may be incomplete: an empty step ID or field key means that none is chosen yet.
public struct Menu: Hashable, Sendable {
    /// One message to the customer, and what follows it.
    public struct Step: Hashable, Sendable {
        /// Unique in the menu; see `Menu.isStepID`.
        public var id: Text
        /// The message, with the placeholders of automatic messages. A handover needs none.
        public var text: Localized
        /// A stored file that has the text as its caption.
        public var picture: StoredFileID?
        /// What follows the message.
        public var action: Action
        /// What the team calls the step; may be empty. See `Menu.title` (level 5).
        public var name: Text = ""
        /// The messages that open the step, as the manager wrote them (level 5).
        public var keywords: [Text] = []

        /// A step of these parts.
        public init(id: Text, text: Localized, picture: StoredFileID? = nil, action: Action) {
            (self.id, self.text, self.picture, self.action) = (id, text, picture, action)
        }
    }

    /// What follows a step's message.
    public enum Action: Hashable, Sendable {
        /// The customer chooses.
        case buttons([Button])
        /// The customer answers.
        case question(Question)
        /// The conversation goes to a person.
        case handover(Destination)
        /// The conversation is completed.
        case end

        /// The case without its values.
        public var kind: Kind {
            switch self {
            case .buttons: .buttons
            case .question: .question
            case .handover: .handover
            case .end: .end
            }
        }

        /// Nil for the other types of steps.
        public var question: Question? {
            if case .question(let question) = self { question } else { nil }
        }

        /// Empty for the other types of steps.
        public var buttons: [Button] {
            if case .buttons(let buttons) = self { buttons } else { [] }
        }
    }

    /// The types of steps.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        /// `Action.buttons`.
        case buttons = 0
        /// `Action.question`.
        case question = 1
        /// `Action.handover`.
        case handover = 2
        /// `Action.end`.
        case end = 3

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .buttons: "buttons"
            case .question: "question"
            case .handover: "handover"
            case .end: "end"
            }
        }
    }

    /// A button that leads to a step or opens a URL, but not both.
    public struct Button: Hashable, Sendable {
        /// Its text.
        public var label: Localized
        /// The ID of the step.
        public var step: Text
        /// See `Menu.isURL`.
        public var url: Text
        /// What a press sets. Only a menu stores it, and a broadcast has none (level 5).
        public var effect = Effect()

        /// A button of these parts.
        public init(_ label: Localized, step: Text = "", url: Text = "") {
            (self.label, self.step, self.url) = (label, step, url)
        }
    }

    /// What a button sets for the customer who presses it. An empty part sets nothing.
    public struct Effect: Hashable, Sendable {
        /// The name of the customer tag to add.
        public var tag: Text
        /// The key of a customer field.
        public var field: Text
        /// The value for that field.
        public var value: Text
        /// The customer's language from now on, in lower case.
        public var language: Text

        /// An effect of these parts.
        public init(tag: Text = "", field: Text = "", value: Text = "", language: Text = "") {
            (self.tag, self.field, self.value, self.language) = (tag, field, value, language)
        }

        /// Whether it sets nothing.
        public var isEmpty: Bool { self == Effect() }
    }

    /// What a question accepts.
    public enum Answer: UInt8, Hashable, Sendable, CaseIterable {
        /// Any text message.
        case text = 0
        /// A decimal number.
        case number = 1
        /// An email address.
        case email = 2
        /// The customer's own contact, shared with Telegram's button.
        case phone = 3
        /// The same, or a typed phone number (level 5).
        case anyPhone = 4

        /// Whether the question shows Telegram's contact button.
        package var hasContactButton: Bool { self == .phone || self == .anyPhone }

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .text: "text"
            case .number: "number"
            case .email: "email"
            case .phone: "phone"
            case .anyPhone: "anyPhone"
            }
        }
    }

    /// A question whose answer goes into the customer's profile.
    public struct Question: Hashable, Sendable {
        /// What it accepts.
        public var answer: Answer
        /// The key of the profile's field.
        public var field: Text
        /// The ID of the step after a valid answer.
        public var next: Text
        /// Sent after the first invalid answer; if it is empty, the question is repeated.
        public var retry: Localized
        /// The label of the contact button; empty for the built-in one.
        public var contactLabel: Localized
        /// Whether it offers Back. This and the following fields exist from level 5 on.
        public var allowsBack = false
        /// Whether it offers Skip, which leads to `next` without an answer.
        public var allowsSkip = false
        /// The label of Skip; empty for the built-in one.
        public var skipLabel: Localized = ""

        /// A question of these parts.
        public init(
            _ answer: Answer, field: Text, next: Text, retry: Localized = "",
            contactLabel: Localized = ""
        ) {
            (self.answer, self.field, self.next) = (answer, field, next)
            (self.retry, self.contactLabel) = (retry, contactLabel)
        }
    }

    /// How a handover step routes; the fields are those of `HandoverRequest`.
    public struct Destination: Hashable, Sendable {
        /// Nil keeps the session's pool.
        public var pool: PoolID?
        /// Session tags from the project's list.
        public var tags: [Text]
        /// In lower case; empty keeps the session's language.
        public var language: Text
        /// The ID of the step that is taken instead outside business hours; may be empty.
        public var whenClosed: Text
        /// 0 keeps the session's head start (level 7).
        public var headStartSeconds: UInt32

        /// A destination of these parts.
        public init(
            pool: PoolID? = nil, tags: [Text] = [], language: Text = "", whenClosed: Text = "",
            headStartSeconds: UInt32 = 0
        ) {
            self.headStartSeconds = headStartSeconds
            (self.pool, self.tags) = (pool, tags)
            (self.language, self.whenClosed) = (language, whenClosed)
        }
    }

    /// A bot command that starts at a step.
    public struct Shortcut: Hashable, Sendable {
        /// Without the slash; see `Menu.isCommand`.
        public var command: Text
        /// Shown in Telegram's list of commands.
        public var description: Localized
        /// The ID of the step.
        public var step: Text

        /// A command of these parts.
        public init(command: Text, description: Localized, step: Text) {
            (self.command, self.description, self.step) = (command, description, step)
        }
    }

    /// A magic link that starts at a step.
    public struct LinkStart: Hashable, Sendable {
        /// The link.
        public var link: LinkID
        /// The ID of the step.
        public var step: Text

        /// A start of these parts.
        public init(link: LinkID, step: Text) { (self.link, self.step) = (link, step) }
    }

    /// The ID of a new conversation's first step. If it is empty, they go to a person.
    public var start: Text
    /// How long a customer who has written something may be silent before they reach a person.
    public var timeoutSeconds: Int
    /// The label of the Back button; empty for the built-in one.
    public var back: Localized
    /// In the order of Telegram's list.
    public var commands: [Shortcut]
    /// The links with a first step of their own.
    public var links: [LinkStart]
    /// In the editor's order.
    public var steps: [Step]

    /// A menu of these parts.
    public init(
        start: Text = "", timeoutSeconds: Int = 300, back: Localized = "",
        commands: [Shortcut] = [], links: [LinkStart] = [], steps: [Step] = []
    ) {
        (self.start, self.timeoutSeconds, self.back) = (start, timeoutSeconds, back)
        (self.commands, self.links, self.steps) = (commands, links, steps)
    }

    /// The position of a step in `steps`.
    public func index(of id: Text) -> Int? { steps.firstIndex { $0.id == id } }
}
