import Transport
import Wire

/// Customers who come, ask, answer and leave, over and over.
final class Demo {
    /// The same ID as in `state-filler`, which writes the demo's history.
    private static let firstKnownCustomer: Int64 = 4_000_000_001

    private let options: DemoOptions
    private unowned let world: World
    private var nextCustomer: Int64 = 5_000_000_001
    private var visitors: [Int64: Visitor] = [:]
    private var nextLink = 0
    private var failures = 0

    init(options: DemoOptions, world: World) {
        self.options = options
        self.world = world
    }

    /// Lets the first customer come.
    func start() {
        for number in 0..<Int64(options.known) {
            let customer = world.customer(Self.firstKnownCustomer + number)
            for bot in world.bots { bot.conversation(with: customer).isStarted = true }
        }
        wait()
    }

    /// The next customer comes after a pause around the mean that the rate gives.
    private func wait() {
        let mean = 60 / options.perMinute
        let pause = Double.random(in: 0.5...1.5, using: &world.random) * mean
        _ = world.loop.schedule(after: .milliseconds(Int64(pause * 1000))) { [weak self] in
            self?.arrive()
            self?.wait()
        }
    }

    private func arrive() {
        guard visitors.count < options.customers else { return }
        let customer = world.customer(nextCustomer)
        nextCustomer += 1
        guard !options.links.isEmpty else {
            if let bot = world.bots.randomElement(using: &world.random) {
                begin(customer, bot, payload: nil)
            }
            return
        }
        let link = options.links[nextLink % options.links.count]
        nextLink += 1
        let agent = Visitor.browsers[Int(customer.id) % Visitor.browsers.count]
        LinkClick.follow(link, userAgent: agent, world: world) { [weak self] result in
            guard let self else { return }
            switch result {
            case .success(let found):
                failures = 0
                guard let bot = world.bot(named: found.bot) else { return }
                begin(customer, bot, payload: found.payload)
            case .failure(let error):
                failures += 1
                // Nodes come up after the stand-in: one line, not one for each customer.
                if failures == 5 {
                    Program.complain("demo: cannot open links: \(error.reason)")
                }
            }
        }
    }

    private func begin(_ customer: Customer, _ bot: Bot, payload: Text?) {
        let conversation = bot.conversation(with: customer)
        let visitor = Visitor(conversation: conversation, world: world) { [weak self] in
            self?.visitors[customer.id] = nil
        }
        visitors[customer.id] = visitor
        visitor.start(payload: payload)
    }
}

/// One customer in one conversation.
final class Visitor {
    private let conversation: Conversation
    private unowned let world: World
    /// Nil once the customer has made way for the next one.
    private var onLeave: (() -> Void)?
    private var hasSaidGoodbye = false
    /// The number of messages before the farewell.
    private let length: Int
    private var turns = 0
    private var hasSeenMenu = false
    private var score = 0
    private var isWriting = false
    private var patience: LoopTimer?
    /// Makes way for the next customer after a silence. This one still answers a late reply.
    private var silence: LoopTimer?

    static let browsers = [
        "Mozilla/5.0 (iPhone; CPU iPhone OS 18_1 like Mac OS X) AppleWebKit/605.1.15 "
            + "(KHTML, like Gecko) Version/18.1 Mobile/15E148 Safari/604.1",
        "Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 (KHTML, like Gecko) "
            + "Chrome/142.0.0.0 Mobile Safari/537.36",
        "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) "
            + "Chrome/142.0.0.0 Safari/537.36",
        "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0",
    ]
    private static let questions: [Text] = [
        "Hello! Where is my order? I was told it would come on Tuesday.",
        "Hi, can I change the delivery address after I have paid?",
        "My invoice shows the wrong company name. Can you fix it?",
        "Good morning, do you ship to Portugal?",
        "The app logs me out every time I open it :(",
        "I would like to return a pair of shoes, size 42.",
        "Is there a discount for schools?", "I would like to return an item. How do I do that?",
        "Do you have this model in blue?", "About how long does the repair take?",
    ]
    private static let maxSilence: Duration = .seconds(45)
    private static let orderNumber = "4711-22"
    private static let answers: [Text] = [
        Text("Thanks. The number is \(orderNumber)."), "Yes, that is the one.",
        "Ok, how long will it take?",
        "Perfect, that helps.", "Hm, I have tried that already.", "Can I get this in writing?",
        "One more thing: may I pay by card?",
    ]
    /// One text of so many comes with a photo.
    private static let textsPerPhoto = 6
    /// The same as in `cluster/driver/colleagues.py`.
    private static let farewells: [Text] = ["Great, thank you!", "Thanks, bye!", "👍"]
    /// One of so many customers types a question instead of pressing a menu's button.
    private static let pressesPerText = 6
    /// The ratings to choose from; 0 is none.
    private static let scores = [5, 5, 5, 5, 4, 4, 4, 3, 2, 1, 0, 0]
    private static let praise: [Text] = [
        "Quick and friendly.", "Solved at once!", "Quick reply, thank you!",
    ]
    private static let complaints: [Text] = ["It took too long.", "My question is still open."]

    init(conversation: Conversation, world: World, onLeave: @escaping () -> Void) {
        self.conversation = conversation
        self.world = world
        self.onLeave = onLeave
        length = Int.random(in: 2...4, using: &world.random)
    }

    /// Presses Start and, a little later, asks, unless a menu comes first.
    func start(payload: Text?) {
        _ = conversation.customerStarts(payload ?? "")
        // The conversation keeps the visitor until `forget`, so that it can still give a rating.
        conversation.onBotMessage = { self.read($0) }
        after(2...6) { if !$0.hasSeenMenu { $0.write(Self.questions, after: 0...0) } }
        patience = world.loop.schedule(after: .seconds(1800)) { [weak self] in self?.forget() }
        silence = world.loop.schedule(after: Self.maxSilence) { [weak self] in self?.leave() }
    }

    /// The bot wrote: answer after a while, a few times, then say goodbye.
    private func read(_ message: ChatMessage) {
        patience?.reschedule(after: .seconds(1800))
        silence?.reschedule(after: Self.maxSilence)
        let prompt = DemoPrompt(message)
        if case .rating(let scores) = prompt { return rate(scores, under: message.id) }
        if hasSaidGoodbye { return after(3...6) { $0.commentIfAsked(in: message.id) } }
        guard !isWriting else { return }
        switch prompt {
        case .menu(let buttons):
            hasSeenMenu = true
            if Int.random(in: 0..<Self.pressesPerText, using: &world.random) == 0 {
                return write(Self.questions, after: 2...4)
            }
            press(buttons.randomElement(using: &world.random), under: message.id)
        case .question(let isEmail) where turns == 0:
            hasSeenMenu = true
            after(2...4) { $0.answerQuestion(isEmail: isEmail) }
        case .end where turns == 0 && hasSeenMenu: forget()
        case .buttons(let buttons) where (1..<length).contains(turns):
            press(buttons.randomElement(using: &world.random), under: message.id)
        case .rating, .buttons, .question, .end, .text:
            if turns > 0 {
                write(turns < length ? Self.answers : Self.farewells, after: 3...12)
            } else if hasSeenMenu {
                write(Self.questions, after: 2...4)
            }
        }
    }

    private func answerQuestion(isEmail: Bool) {
        let customer = conversation.customer
        let number = customer.id % 10_000
        if conversation.keyboard != nil {
            let contact: JSONValue = [
                "phone_number": .text(Text("+12025550\(100 + number % 100)")),
                "first_name": .text(customer.firstName), "user_id": .int(customer.id),
            ]
            _ = conversation.customerSends(.other(kind: "contact", contact))
        } else {
            let email = "\(customer.firstName.string.lowercased())\(number)@example.com"
            _ = conversation.customerSends(
                .text, text: Text(isEmail ? email : "\(47_000 + number)"))
        }
    }

    private func rate(_ buttons: [Text], under message: Int64) {
        score = Self.scores.randomElement(using: &world.random) ?? 0
        if (1...buttons.count).contains(score) { press(buttons[score - 1], under: message) }
    }

    private func commentIfAsked(in message: Int64) {
        guard conversation.forcedReply == message else { return }
        let text = choose(from: score > 3 ? Self.praise : Self.complaints)
        _ = conversation.customerSends(.text, text: text, replyTo: message)
        forget()
    }

    private func press(_ data: Text?, under message: Int64) {
        guard let data else { return }
        after(2...4) { _ = $0.conversation.customerPresses(message, data: data) }
    }

    private func write(_ phrases: [Text], after seconds: ClosedRange<Double>) {
        isWriting = true
        after(seconds) { $0.send(oneOf: phrases) }
    }

    private func send(oneOf phrases: [Text]) {
        isWriting = false
        turns += 1
        let phrase = choose(from: phrases)
        let hasPhoto = Int.random(in: 0..<Self.textsPerPhoto, using: &world.random) == 0
        _ = conversation.customerSends(hasPhoto ? photo() : .text, text: phrase)
        hasSaidGoodbye = turns > length
        if hasSaidGoodbye { leave() }
    }

    /// Every second customer writes in their app's language, if `Phrases` has it.
    private func choose(from phrases: [Text]) -> Text {
        let customer = conversation.customer
        let language = String(customer.languageCode.string.prefix(2))
        let writesEnglish =
            customer.id % 2 == 0 || language == "en"
            || Phrases.lookUp(Self.questions[0].string, in: language) == nil
        let own = phrases.compactMap { phrase in
            Phrases.lookUp(phrase.string.replacing(Self.orderNumber, with: "[1]"), in: language)
                .map { Text($0.replacing("[1]", with: Self.orderNumber)) }
        }
        return (writesEnglish ? phrases : own).randomElement(using: &world.random) ?? "👍"
    }

    private func after(_ seconds: ClosedRange<Double>, _ act: @escaping (Visitor) -> Void) {
        let pause = Double.random(in: seconds, using: &world.random)
        _ = world.loop.schedule(after: .milliseconds(Int64(pause * 1000))) { [weak self] in
            if let self { act(self) }
        }
    }

    /// A photo in two sizes.
    private func photo() -> ChatMessage.Content {
        let bot = conversation.bot
        let colour = UInt8(truncatingIfNeeded: conversation.customer.id)
        let sizes = [90, 480].map { side in
            bot.files.add(
                kind: "photo", bytes: Picture.png(side: side, colour: colour),
                name: "photo.png", mimeType: "image/png", bot: bot.id)
        }
        return .files(kind: "photo", sizes)
    }

    /// Makes way for the next customer.
    private func leave() { onLeave.take()?() }

    private func forget() {
        patience?.cancel()
        silence?.cancel()
        conversation.onBotMessage = nil
        leave()
    }
}
