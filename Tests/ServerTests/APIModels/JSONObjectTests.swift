import Testing
import Wire

@testable import APIModels
@testable import Base
@testable import Routing
@testable import RoutingModel

/// Compares the models that write their own JSON with their declarations.
@Suite struct JSONObjectTests {
    private static let named = API.Named(id: "1", name: "Zoë \"Z\"", lifecycle: .archived)
    private static let source = API.Source(link: "2", name: "ad", status: "click", linkStatus: "x")
    private static let reason = API.Reason(
        code: "atCapacity", text: "full", count: 3, limit: 4, since: "then", until: "later")
    private static let candidate = API.Candidate(agent: named, reasons: [reason], chosen: true)
    private static let decision = API.Decision(
        index: "5", at: "at", cause: "new", mode: "mode", method: "turn", pool: named, tier: 1,
        customerTag: "t",
        chosen: named, override: false, candidates: [candidate, candidate],
        fairShare: API.FairShareDetails(weight: 50, behind: 0.5, backlog: false, text: "why"))
    private static let last = API.LastMessage(
        text: "a\nb", kind: "text", at: "at", from: "customer", summary: true, forwarded: false,
        author: "Ada")
    private static let chat = API.CustomerChat(
        id: "5", title: "t", topic: .init(id: "4", name: "n"))
    private static let customer = API.Customer(
        id: "6", kind: "group", telegramId: "-6", name: "客户", username: "user", language: "zh",
        isBlocked: true,
        unreachable: "blockedBot", isBarred: false, isUnsubscribed: true, unsubscribedBy: "staff",
        firstSource: source,
        lastSource: source)

    /// Expects one key for each stored property, in order, with the property's value. A property
    /// that is nil in the sample must be listed in `absent`, so that a new one fails the test.
    private func check(_ model: some JSONObject, absent: Set<String> = []) {
        var expected = JSONWriter()
        expected.beginObject()
        for (label, value) in Mirror(reflecting: model).children {
            guard let label, let value = value as? any Encodable, !absent.contains(label) else {
                continue
            }
            #expect(JSON.encode(value) != Array("null".utf8), "the sample lacks \(label)")
            expected.key(escaping: label)
            expected.raw(JSON.encode(value))
        }
        expected.endObject()
        #expect(Text(JSON.encode(model)) == Text(expected.bytes))
    }

    @Test func `the parts of a session and a decision write every property`() {
        check(Self.named)
        check(Self.source)
        check(Self.reason)
        check(Self.candidate)
        check(Self.decision)
        check(Self.last)
        check(Self.customer)
        check(Self.chat)
    }

    @Test func `a session writes every property`() {
        let session = API.Session(
            id: "7", project: "8", state: "assigned", version: 9, owner: Self.named,
            customer: Self.customer, chat: Self.chat, source: Self.source, firstSource: Self.source,
            openedAt: "a",
            waitingSince: "b", lastMessage: Self.last, unread: 2, canClaim: false, isAlerted: true,
            pool: Self.named, headStartSeconds: 60, spokenLanguage: "en",
            replyLanguage: API.ReplyLanguageView(detected: "de", chosen: "off"),
            tags: ["x", "y"], snoozedUntil: "c",
            wokeAt: "d", awaitsFirstAnswer: true,
            isUnopened: true, openDueAt: "o", reassignAt: "r", previous: "e",
            unansweredSince: "f",
            replyDueAt: "g", isOverdue: true,
            overdueIndex: "h", editedAt: "i", lastOwner: Self.named, botOnly: true,
            profileRevision: "p",
            undelivered: API.Undelivered(
                messages: ["q"], index: "r", author: Self.named, agent: Self.named),
            sending: API.Sending(canReply: true, canDelete: false), updatedAt: "s",
            completedAt: "t",
            suggestion: API.SuggestionView(id: "1", text: "u", agent: Self.named, isOutdated: true),
            decision: Self.decision,
            blockers: [], releases: [API.Release(code: "j", text: "k")], triedAll: false)
        check(session, absent: ["waiting"])
    }

    @Test func `a history item writes every property`() {
        let item = API.Item(
            ordinal: "1", at: "a", kind: "b", from: "c", agent: Self.named, to: Self.named,
            text: "d", messageKind: "e", entities: [], number: "f", album: "g", replyTo: "h",
            replyToNumber: "i", summary: true, writtenAt: "j", topic: "k", quote: "l",
            repliedText: "L",
            unsupported: false, opening: "m", source: "n", delivery: "o",
            hold: API.Hold(.outage), failure: "p", failureCode: "q", failureCause: "Q",
            advice: "r", outbox: "s", of: "t", ofNumber: "u", changed: true,
            deleted: true, override: false, remark: "v", pool: Self.named, mentions: [Self.named],
            snooze: API.SnoozeDetails(until: "w"), handover: API.HandoverDetails(cause: "button"),
            menu: API.MenuDetails(
                MenuVisit(step: "s", kind: .end, via: .answer, text: "t", field: "f", name: "n")),
            rating: API.RatingDetails(RatingItem(step: .scored, agent: AgentID(1), score: 2)),
            broadcast: API.BroadcastDetails(id: "7", name: "Sale", event: "sent"),
            outcome: API.OutcomeDetails(
                OutcomeItem(
                    outcome: CustomerOutcome(
                        id: OutcomeID(7), at: LogTime(milliseconds: 8), source: .api, type: 2,
                        kind: .sale), key: "sale", name: "Sale", correctedBy: nil)),
            translation: API.TranslationDetails(
                TranslationItem(of: 1, writtenAt: LogTime(milliseconds: 8), language: "en")),
            original: API.Original(OriginalText("Hello", language: "en")),
            bot: API.BotDetails(messageId: "5", action: "sent", buttons: []),
            buttons: [[API.BotDetails.Button(text: "Help", data: "d")]], added: ["x"],
            removed: ["y"],
            replyTarget: API.TargetResult(since: "z", met: true),
            author: API.Author(Author(id: 7, name: "Ada")),
            staff: API.StaffDetails(role: "owner", isAnswer: true), numbers: ["3"],
            noteChange: API.NoteChangeView(
                NoteChange(by: AgentID(1), index: 2, at: .init(milliseconds: 3), isDeletion: true),
                by: Self.named),
            notice: API.NoticeDetails(agent: Self.named),
            decision: Self.decision)
        check(
            item,
            absent: ["location", "contact", "forwardedFrom", "externalReply", "file", "moderation"])
    }

    @Test func `a missing value is null or omitted, as the API reference says`() {
        var decision = Self.decision
        (decision.pool, decision.tier, decision.chosen, decision.candidates) = (nil, nil, nil, [])
        (decision.customerTag, decision.fairShare) = (nil, nil)
        #expect(
            Text(JSON.encode([decision])).string
                == #"[{"index":"5","at":"at","cause":"new","mode":"mode","method":"turn","#
                + #""chosen":null,"override":false,"candidates":[]}]"#)
    }
}
