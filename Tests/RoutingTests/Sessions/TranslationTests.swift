import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct TranslationTests {
    /// A project with a budget of 100 characters, and Ana's session with three messages.
    private struct Shop {
        var world = World.newest
        let (chief, ana): (AgentID, AgentID)
        let project: ProjectID
        let session: SessionID

        init() {
            (chief, ana) = (world.agent("chief", isAdmin: true), world.agent("ana"))
            project = world.project([ana])
            world.show(ana)
            world.done(.beginEpoch(1))
            world.done(.translation(.configure(project, by: chief, .sample(), sealedKey: [7])))
            session = world.write(project, user: 1)
            for _ in 0..<2 { _ = world.write(project, user: 1) }
        }

        var stored: ProjectTranslation { world.state.translation(of: project) }
        var used: Int64 { stored.usage.characters(at: world.time) }

        /// The command that claims messages of these lengths, from ordinal 0 on.
        func request(_ lengths: [UInt32], _ language: Text = "en", token: UInt64 = 1) -> Command {
            let request = TranslationRequest(
                session, language: language,
                lengths.enumerated().map { .init(Int64($0), characters: $1) },
                seen: world.state.session(session)?.translatedThrough ?? 0, token: token)
            return .translation(.claim(request, by: ana))
        }

        @discardableResult
        mutating func claim(_ lengths: [UInt32], _ language: Text = "en", token: UInt64 = 1)
            -> [TranslationGrant]
        {
            let grants = world.done(request(lengths, language, token: token))
            return lengths.indices.map { TranslationGrant(at: $0, in: grants) }
        }

        @discardableResult mutating func store(_ item: TranslationItem = .sample()) -> Outcome {
            world.apply(.translation(.store(item, in: session)))
        }

        mutating func release(token: UInt64) {
            world.done(.translation(.release([0], in: project, token: token)))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `A message has one claim per language, and only that is charged`() throws {
        var shop = Shop()
        #expect(shop.claim([10]) == [.granted])
        #expect(shop.claim([10, 20], token: 2) == [.pending, .granted])
        #expect(shop.claim([10], "zh") == [.granted])
        #expect(shop.used == 40)
        try shop.check()
    }

    @Test func `A claim is refused if a translation was stored after its node looked`() {
        var shop = Shop()
        let late = shop.request([10], token: 2)
        shop.claim([10])
        #expect(shop.store().isDone)
        guard case .refused(.versionConflict) = shop.world.apply(late) else {
            Issue.record("the message was claimed twice")
            return
        }
        #expect(shop.store() == .refused(.wrongState))
        #expect(shop.used == 10)
    }

    @Test func `The budget skips what does not fit, and restarts with the UTC day`() {
        var shop = Shop()
        #expect(shop.claim([60, 41, 40]) == [.granted, .overBudget, .granted])
        let draft = Command.translation(.charge(shop.project, by: shop.ana, characters: 1))
        #expect(shop.world.apply(draft) == .refused(TranslationLimits.overBudget))
        shop.world.time = TranslationUsage.reset(after: shop.world.time)
        #expect(shop.world.apply(draft) == .done(id: 1))
        // Yesterday's failures give nothing to today's budget.
        shop.release(token: 1)
        shop.world.done(.translation(.refund(shop.project, day: 0, characters: 1)))
        #expect(shop.used == 1)
        shop.world.done(.translation(.refund(shop.project, day: 1, characters: 1)))
        #expect(shop.used == 0)
    }

    @Test func `An expired claim stays charged, and its holder cannot release the next one`() {
        var shop = Shop()
        shop.claim([10])
        shop.world.pass(milliseconds: TranslationLimits.leaseMilliseconds - 1)
        #expect(shop.claim([10], token: 2) == [.pending])
        shop.world.pass(milliseconds: 1)
        #expect(shop.claim([10], token: 2) == [.granted])
        shop.release(token: 1)
        #expect(shop.used == 20)
        shop.release(token: 2)
        shop.release(token: 2)
        #expect(shop.used == 10 && shop.stored.claims.isEmpty)
    }

    @Test func `A claim from the future ends when time is reset`() {
        var shop = Shop()
        shop.claim([10])
        shop.world.time = shop.world.time.adding(milliseconds: -1)
        shop.world.done(.resetTime)
        #expect(shop.claim([10], token: 2) == [.granted])
    }

    @Test func `A project has a limited number of claims`() {
        var shop = Shop()
        for number in 0..<TranslationLimits.claims / 2 { shop.claim([0, 0], Text("x-\(number)")) }
        #expect(shop.claim([10]) == [.busy])
        #expect(shop.used == 0)
    }

    @Test func `A translation changes nothing in its session but the history`() {
        var shop = Shop()
        var expected = shop.world.state.session(shop.session)!
        shop.world.pass(milliseconds: 1_000)
        shop.claim([10])
        shop.store()
        expected.historyCount += 1
        expected.translatedThrough = expected.historyCount
        expected.changedAt = shop.world.time
        #expect(shop.world.state.session(shop.session) == expected)
        #expect(shop.world.history(shop.session).last?.what == .translation(.sample()))
        #expect(
            Set(shop.world.applied.rows.map(\.table)) == [.translationClaim, .history, .session])
    }

    @Test func `A detection does not replace an agent's choice, and erasure removes both`() throws {
        var shop = Shop()
        let id = shop.session
        func languages() -> [Text]? {
            shop.world.state.session(id)?.replyLanguage.map { [$0.detected, $0.chosen] }
        }
        let version = shop.world.version(id)
        shop.world.done(.translation(.chooseLanguage("es", of: id, by: shop.ana)))
        shop.world.done(.translation(.detectLanguage("de", of: id)))
        #expect(languages() == ["de", "es"] && shop.world.version(id) == version)
        shop.world.done(.translation(.chooseLanguage("", of: id, by: shop.ana)))
        #expect(languages() == ["de", ""])
        let stranger = shop.world.agent("bo")
        let choice = Command.translation(.chooseLanguage("fr", of: id, by: stranger))
        #expect(shop.world.apply(choice) == .refused(.notFound))
        #expect(choice.level == .fifth)
        try shop.check()
        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.chief)))
        #expect(
            shop.world.apply(.translation(.detectLanguage("de", of: id))) == .refused(.notFound))
        var session = try #require(shop.world.state.session(id))
        session.forget(TelegramID(-1))
        #expect(session.replyLanguage == nil)
    }

    @Test func `An evicted session is restored for its translation`() throws {
        var shop = Shop()
        shop.claim([10])
        let version = shop.world.version(shop.session)
        shop.world.done(.complete(shop.session, by: shop.ana, version: version))
        shop.world.done(.eviction(.evict([shop.session])))
        #expect(shop.world.apply(shop.request([10], "zh")) == .refused(.evicted))
        #expect(shop.store() == .refused(.evicted))
        let rows = [shop.world.evicted(shop.session)]
        shop.world.done(.eviction(.restore(rows, readAt: shop.world.index)))
        #expect(shop.store().isDone)
        try shop.check()
    }

    @Test func `Nothing is claimed or stored once the customer is erased`() {
        var shop = Shop()
        shop.claim([10])
        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.chief)))
        #expect(shop.store() == .refused(.notFound))
        #expect(shop.world.apply(shop.request([10], "zh")) == .refused(.notFound))
    }

    @Test func `Translation that is turned off takes no claim, but keeps a paid result`() {
        var shop = Shop()
        shop.claim([10])
        var settings = shop.stored.settings
        settings.isEnabled = false
        shop.world.done(.translation(.configure(shop.project, by: nil, settings, sealedKey: nil)))
        #expect(shop.world.apply(shop.request([10], "zh")) == .refused(.wrongState))
        #expect(shop.store().isDone)
    }

    @Test(arguments: [
        ("https://a.example/v2", TranslationService.openAI, true),
        ("https://a.example/v1", .deepL, false), ("http://a.example/v1", .openAI, false),
        ("https://a.example:8443/v1", .openAI, false), ("https://b.example/v1", .openAI, false),
        ("", .openAI, false),
    ])
    func `The key stays only with its service and server`(
        url: String, service: TranslationService, isKept: Bool
    ) {
        var shop = Shop()
        var settings = shop.stored.settings
        (settings.url, settings.service) = (Text(url), service)
        let byAgent = Command.translation(
            .configure(shop.project, by: shop.ana, settings, sealedKey: nil))
        #expect(shop.world.apply(byAgent) == .refused(.forbidden))
        shop.world.done(.translation(.configure(shop.project, by: nil, settings, sealedKey: nil)))
        #expect(shop.stored.sealedKey == (isKept ? [7] : []))
    }

    @Test func `An edit replaces the original, and erasure removes every one`() throws {
        var shop = Shop()
        let ordinal = shop.world.state.session(shop.session)!.historyCount
        var reply = OutgoingMessage(shop.session, by: shop.ana, text: "Hallo")
        reply.original = OriginalText("Hello", language: "en")
        let id = OutboxID(shop.world.done(.send(reply)))
        func originals(_ items: [HistoryItem]) -> [Text?] {
            items.dropFirst(Int(ordinal)).map { item in
                switch item.what {
                case .outbound(let message), .revised(let message, _, _): message.original?.text
                case .rewritten(_, _, _, _, let original): original?.text
                default: nil
                }
            }
        }
        #expect(originals(shop.world.history(shop.session)) == ["Hello"])
        shop.world.done(.reviseQueued(id, by: shop.ana, .text("Tag", []), nil))
        #expect(originals(shop.world.history(shop.session)) == [nil, nil])
        let translated = Revision.text("Moin", [], original: .sample)
        #expect(Command.reviseQueued(id, by: shop.ana, translated, nil).level == .fourth)
        shop.world.done(.reviseQueued(id, by: shop.ana, translated, nil))
        try shop.check()
        shop.world.done(.startSending([id], epoch: 1))
        shop.world.done(.finishSending(id, epoch: 1, .sent(messageID: 44)))
        let sent = SentMessage(ordinal: ordinal, messageID: 44, at: shop.world.time)
        shop.world.done(.revise(shop.session, by: shop.ana, sent, translated, nil))
        shop.world.done(.revise(shop.session, by: shop.ana, sent, .text("Tag", []), nil))
        let history = shop.world.history(shop.session)
        #expect(originals(history) == ["o", nil, "o", "o", nil])
        #expect(originals(history.map(\.withoutWords)).allSatisfy { $0 == nil })
        try shop.check()
    }
}
