import Wire

@testable import Routing
@testable import RoutingModel

extension ChatSighting {
    /// A group, or an account with every right.
    static func served(_ kind: ChatKind) -> ChatSighting {
        var sighting = ChatSighting(
            kind, telegramID: kind == .group ? -1_000_000_000_009 : 900, title: "Acme",
            username: "", updateID: 1)
        if kind == .business {
            sighting.connection = BusinessConnection(
                id: "c", isEnabled: true, rights: [.reply, .read, .deleteSent, .deleteAll], date: 1)
        }
        return sighting
    }
}

extension InboundMessage {
    /// A message in a connected chat.
    init(in kind: ChatKind, from user: TelegramID, by author: Author?, number: Int64, _ text: Text)
    {
        self.init(user: user, name: "Acme", messageID: number, text: text)
        var context = MessageContext()
        (context.chatKind, context.author) = (kind, author)
        extras.context = context
    }
}

extension Menu {
    /// A shop's menu with every type of step. Its questions need the fields `order` and `contact`.
    static func shop(pool: PoolID? = nil) -> Menu {
        func ask(_ id: Text, _ answer: Answer, _ field: Text, retry: Localized = "") -> Step {
            let question = Question(answer, field: field, next: "person", retry: retry)
            return Step(id: id, text: Localized(Text("Your \(id)?")), action: .question(question))
        }
        let main = [
            Button(Localized("Orders", [.init("zh", "订单")]), step: "orders"),
            Button("Hours", step: "hours"), Button("Site", url: "https://shop.example"),
            Button("Person", step: "person"),
        ]
        let orders = ["number", "phone", "name"].map { Button(Localized($0), step: $0) }
        let person = Destination(pool: pool, tags: ["vip"], whenClosed: "email")
        return Menu(
            start: "main", timeoutSeconds: 30,
            commands: [Shortcut(command: "hours", description: "Opening hours", step: "hours")],
            steps: [
                Step(
                    id: "main", text: Localized("Hello {customer}", [.init("zh", "你好")]),
                    action: .buttons(main)),
                Step(id: "orders", text: "Which?", action: .buttons(orders)),
                Step(id: "hours", text: "Nine to five", action: .end),
                Step(id: "person", text: "One moment", action: .handover(person)),
                ask("number", .number, "order", retry: "Digits, please"),
                ask("email", .email, "contact"), ask("phone", .phone, "contact"),
                ask("name", .text, "contact"),
            ])
    }

    /// Adds what level 5 offers: names, keywords, an effect, and Back and Skip at every question.
    mutating func addChoices() {
        for (place, step) in steps.enumerated() {
            if step.id == "hours" {
                (steps[place].name, steps[place].keywords) = ("Opening hours", ["open", "营业时间"])
            } else if step.id == "orders" {
                steps[place].keywords = ["my order", "42"]
            } else if step.id == "main" {
                var buttons = step.action.buttons
                buttons[0].effect = Effect(tag: "VIP", field: "plan", value: "a", language: "de")
                steps[place].action = .buttons(buttons)
            } else if var question = step.action.question {
                (question.allowsBack, question.allowsSkip) = (true, true)
                steps[place].action = .question(question)
            }
        }
    }
}

extension OutcomeTypes {
    /// One type of each kind, named after it. Telegram's payments and refunds are recorded.
    static var sample: OutcomeTypes {
        var sample = OutcomeTypes(
            OutcomeType.Kind.allCases.map {
                OutcomeType(key: Text($0.word), name: Text($0.word.uppercased()), kind: $0)
            })
        (sample.payment, sample.refund) = ("sale", "refund")
        return sample
    }
}

extension Money {
    static func usd(_ cents: Int64) -> Money { Money(units: cents, Currency("USD")!)! }
}

extension CustomerOutcome {
    static let sample = CustomerOutcome(
        id: OutcomeID(7), at: LogTime(milliseconds: 8), source: .api, type: 2, kind: .sale,
        amount: .usd(1990), transactionID: "t")
}

extension OutcomeEntry {
    static func sale(at time: LogTime, order: Text = "") -> OutcomeEntry {
        var entry = OutcomeEntry("sale", amount: .usd(100), transactionID: order)
        entry.happenedAt = time
        return entry
    }
}

extension OutcomeChange {
    static func time(_ time: LogTime) -> OutcomeChange {
        var change = OutcomeChange()
        change.happenedAt = time
        return change
    }
}

extension CustomerSchema {
    /// One choice field and one tag.
    static func sample(pool: PoolID?) -> CustomerSchema {
        CustomerSchema(
            fields: [CustomerField(key: "plan", label: "P", kind: .choice, choices: ["a"])],
            tags: [CustomerTag(name: "VIP", pool: pool)])
    }
}

extension PushRegistration {
    /// The subscription of the browser with this number.
    init(browser: Int) {
        self.init(
            endpointHash: [UInt8](repeating: UInt8(browser), count: 32), service: 1, sealed: [7, 7])
    }
}

extension SSOProvider {
    static let sample = SSOProvider(issuer: "i", clientID: "c", sealedSecret: [7], scopes: "o")
}

extension ExchangeRates {
    /// A Star is worth 0.013 USD.
    static var starsToDollars: ExchangeRates {
        ExchangeRates(to: Currency("USD")!, [try! ExchangeRate(Currency("XTR")!, decimal: "0.013")])
    }
}

extension TranslationSettings {
    static func sample(dailyCharacters: Int64 = 100) -> TranslationSettings {
        var settings = TranslationSettings()
        (settings.isEnabled, settings.url, settings.model) = (true, "https://a.example/v1", "m")
        settings.dailyCharacters = dailyCharacters
        return settings
    }
}

extension TranslationItem {
    /// A German message in another language.
    static func sample(of ordinal: Int64 = 0, language: Text = "en") -> TranslationItem {
        var item = TranslationItem(
            of: ordinal, writtenAt: LogTime(milliseconds: 4), language: language)
        (item.sourceLanguage, item.text, item.changed) = ("de", "t", ["5"])
        return item
    }
}

extension OriginalText {
    static let sample = OriginalText("o", language: "en")
}
