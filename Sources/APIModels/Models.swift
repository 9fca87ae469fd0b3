import Base
import Foundation
import Routing
import Wire

/// The bodies of the API, as docs/openapi.yaml describes them. Identifiers are strings of digits,
/// because JavaScript's numbers are too short for them; times are RFC 3339 in UTC.
package enum API {
    /// A person or thing by id and name.
    package struct Named: JSONObject, Hashable {
        package var id: String
        package var name: String
        /// `archived` or `deleted`; absent for anything in use.
        var status: String?

        package init(id: String, name: String, lifecycle: Lifecycle? = nil) {
            self.id = id
            self.name = name
            status = lifecycle == .active ? nil : lifecycle?.word
        }

        package func writeFields(to json: inout JSONWriter) {
            json.field("id", id)
            json.field("name", name)
            json.field("status", ifAny: status)
        }
    }
    /// An agent as others see it.
    package struct AgentSummary: Encodable {
        var id: String
        var name: String
        var presence: String
        /// Absent unless the agent is available on their phone.
        var phoneUntil: String?
    }
    /// An agent as administrators see it.
    package struct AgentDetail: Encodable {
        var id: String
        var login: String
        var name: String
        var isAdmin: Bool
        var isActive: Bool
        var status: String
        var hasChosenPassword: Bool
        /// Only administrators see it.
        var hasTwoFactor: Bool?
        /// Absent unless true.
        var isTokenManaged: Bool?
        var away: Bool
        var presence: String
        var phoneUntil: String?
        var openSessions: Int
        var load: Int
        var snoozedSessions: Int
        var openLimit: Int
        var newPerMinute: Int
        /// Absent if the agent has never signed in.
        var lastSignIn: String?
        var onlineSeconds: Int64
        var etag: String?
        /// Absent unless the account is linked and an administrator asks.
        var sso: SSOLink?
        /// The same for a link to a provider that is not in use.
        var formerSso: FormerSSOLink?
    }
    /// `GET /api/v1/me`.
    package struct Me: Encodable {
        var agent: Own
        var projects: [OwnProject]
        var nodes: [String]
        var node: String
        var index: String
        /// Whether this node reads files from a local Bot API server, without the 20 MB limit.
        package var hasLocalFiles = false
        /// True if the cluster is a rehearsal, and otherwise absent.
        package var isRehearsal: Bool?
        /// The path of the manual; absent unless this node serves it.
        package var manual: String?
        /// Console preferences; absent for an API token.
        package var preferences: [String: String]?
        /// How many canned replies the account may keep.
        package var maxCannedReplies = 0
        /// Absent while company sign-in is off.
        var sso: OwnSSO?
        struct Own: Encodable {
            var id: String
            var login: String
            var name: String
            var isAdmin: Bool
            var away: Bool
            var presence: String
            var phoneUntil: String?
            /// The IDs of the unread mentions; absent if there are none.
            var mentions: [String]?
            /// Absent if there are none.
            var lostSessions: [LostSessionView]?
        }
        package struct OwnProject: Encodable {
            var id: String
            var name: String
            var botUsername: String
            var status: String
            var mode: String
            var permissions: [String]
            var members: [AgentSummary]
            /// What its sessions can be tagged with.
            var tags: [String]
            /// Absent without a reply target. When it changes, any `replyDueAt` may have changed.
            var replyTargetRevision: String?
            /// Changes with the customer schema; absent while that is empty.
            var customerSchemaRevision: String?
            /// Changes with the outcome types; absent while there are none.
            var outcomeTypesRevision: String?
            /// True while new conversations go to a bot.
            var hasBot: Bool?
            /// True while customers are asked for ratings.
            var hasRatings: Bool?
            /// True while customers have dedicated agents.
            var dedicatedAgents: Bool?
            /// True if Business accounts or groups are turned on, or the project has some.
            var hasChats: Bool?
            /// The accounts and groups that wait for approval; only for managers, and absent if 0.
            var chatRequests: Int?
            /// Absent while the bot can receive and send.
            var botProblems: [BotProblem]?
            /// True while messages can be translated.
            var translation: Bool?
            var visibleFeatures: FeatureReasons
        }
        struct FeatureReasons: Encodable {
            var turnedOn: [String]
            var inUse: [String]
            var permitted: [String]

            init(_ visible: VisibleFeatures) {
                turnedOn = visible.turnedOn.map(\.word)
                inUse = visible.inUse.map(\.word)
                permitted = visible.permitted.map(\.word)
            }
        }
    }
    /// A customer.
    struct Customer: JSONObject {
        var id: String
        /// A `ChatKind.word`.
        var kind: String
        /// Absent after an erasure.
        var telegramId: String?
        var name: String
        var username: String
        var language: String
        /// Whether they blocked the bot.
        var isBlocked: Bool
        /// Why Telegram delivers nothing to them: `blockedBot`, `deactivated`, `chatNotFound` or
        /// `notAllowed`; null: it does, as far as is known.
        var unreachable: String?
        /// Whether the desk blocked them.
        var isBarred: Bool
        /// True if they are unsubscribed from broadcasts, otherwise absent.
        var isUnsubscribed: Bool?
        /// An `Unsubscriber.word`; absent if they get broadcasts.
        var unsubscribedBy: String?
        /// The first and last links that led them to the project, over their sessions up to this.
        var firstSource: Source?
        var lastSource: Source?

        func writeFields(to json: inout JSONWriter) {
            json.field("id", id)
            json.field("kind", kind)
            json.field("telegramId", ifAny: telegramId)
            json.field("name", name)
            json.field("username", username)
            json.field("language", language)
            json.field("isBlocked", isBlocked)
            json.field("unreachable", orNull: unreachable)
            json.field("isBarred", isBarred)
            json.field("isUnsubscribed", ifAny: isUnsubscribed)
            json.field("unsubscribedBy", ifAny: unsubscribedBy)
            json.field("firstSource", orNull: firstSource)
            json.field("lastSource", orNull: lastSource)
        }
    }
    /// Where a session came from.
    struct Source: JSONObject {
        var link: String?
        var name: String
        var status: String
        /// `archived` or `deleted`; absent while the link is in use.
        var linkStatus: String?

        func writeFields(to json: inout JSONWriter) {
            json.field("link", ifAny: link)
            json.field("name", name)
            json.field("status", status)
            json.field("linkStatus", ifAny: linkStatus)
        }
    }
    /// The newest message of a session.
    struct LastMessage: JSONObject {
        var text: String
        var kind: String
        var at: String
        var from: String
        /// True if the text is a summary.
        var summary: Bool?
        /// True if the customer forwarded the message.
        var forwarded: Bool?
        /// The name of a group's client, or of staff who wrote in Telegram.
        var author: String?

        func writeFields(to json: inout JSONWriter) {
            json.field("text", text)
            json.field("kind", kind)
            json.field("at", at)
            json.field("from", from)
            json.field("summary", ifAny: summary)
            json.field("forwarded", ifAny: forwarded)
            json.field("author", ifAny: author)
        }
    }
    /// A session's replies that did not arrive and await a decision.
    struct Undelivered: JSONObject {
        var messages: [String]
        var index: String
        var author: Named
        /// The agent who decides, besides the managers.
        var agent: Named?

        func writeFields(to json: inout JSONWriter) {
            json.field("messages", texts: messages)
            json.field("index", index)
            json.field("author", object: author)
            json.field("agent", object: agent)
        }
    }
    /// A session as lists show it.
    package struct Session: JSONObject {
        var id: String
        var project: String
        var state: String
        package var version: Int64
        var owner: Named?
        var customer: Customer
        /// Only for a Business chat or a group.
        var chat: CustomerChat?
        /// The last and the first link that led to this session.
        var source: Source?
        var firstSource: Source?
        var openedAt: String
        var waitingSince: String?
        var lastMessage: LastMessage?
        var unread: Int
        var canClaim: Bool
        /// Whether managers were alerted that its customer has waited too long for an agent.
        var isAlerted: Bool
        /// The pool that it is for, by its link.
        var pool: Named?
        /// Absent unless the session is queued as if it had waited longer.
        var headStartSeconds: Int?
        /// The language to be spoken with the customer.
        var spokenLanguage: String
        /// Absent until a language for translated replies is detected or chosen.
        var replyLanguage: ReplyLanguageView?
        var tags: [String]
        /// Absent unless the session is snoozed.
        var snoozedUntil: String?
        /// Absent unless the session woke and has had no reply since.
        var wokeAt: String?
        /// True while no person has answered, so that it cannot be snoozed.
        var awaitsFirstAnswer: Bool?
        /// True while its agent has yet to open it on their phone, and the deadline for that.
        var isUnopened: Bool?
        var openDueAt: String?
        /// When it moves to a colleague unless its agent, who has been warned, returns.
        var reassignAt: String?
        /// The customer's session before this one, whose history is shown together with it.
        var previous: String?
        /// When the oldest unanswered message arrived.
        var unansweredSince: String?
        /// When the reply target runs out, while it runs.
        var replyDueAt: String?
        /// True if the customer still waits after the reply target ran out.
        var isOverdue: Bool?
        /// With `isOverdue`, the log index of the miss.
        var overdueIndex: String?
        /// When the customer last edited a message, until that is answered.
        var editedAt: String?
        /// Only for a session with an edit after its completion: the agent who had it last.
        var lastOwner: Named?
        /// True if it began with the bot and has never been handed to a person.
        var botOnly: Bool?
        /// Changes with the customer's profile; only in their latest session.
        var profileRevision: String?
        /// Absent unless replies did not arrive and await a decision.
        var undelivered: Undelivered?
        /// Only in Business accounts and groups.
        var sending: Sending?
        var updatedAt: String?
        var completedAt: String?
        var suggestion: SuggestionView?
        /// Only for one session: why its owner was chosen.
        package var decision: Decision?
        /// Only for one session that waits: what refuses each agent now.
        package var blockers: [Candidate]?
        /// Only for one session that waits: the single changes that would release it.
        package var releases: [Release]?
        /// Only with `releases`: false where not all changes were tried that might help.
        package var triedAll: Bool?
        /// Only with `blockers`: the state of the project and its queue.
        package var waiting: Waiting?

        package func writeFields(to json: inout JSONWriter) {
            json.field("id", id)
            json.field("project", project)
            json.field("state", state)
            json.field("version", Int(version))
            json.field("owner", orNull: owner)
            json.field("customer", object: customer)
            json.field("chat", object: chat)
            json.field("source", orNull: source)
            json.field("firstSource", orNull: firstSource)
            json.field("openedAt", openedAt)
            json.field("waitingSince", orNull: waitingSince)
            json.field("lastMessage", orNull: lastMessage)
            json.field("unread", unread)
            json.field("canClaim", canClaim)
            json.field("isAlerted", isAlerted)
            json.field("pool", orNull: pool)
            json.field("headStartSeconds", ifAny: headStartSeconds)
            json.field("spokenLanguage", spokenLanguage)
            json.field("replyLanguage", encoding: replyLanguage)
            json.field("tags", texts: tags)
            json.field("snoozedUntil", ifAny: snoozedUntil)
            json.field("wokeAt", ifAny: wokeAt)
            json.field("awaitsFirstAnswer", ifAny: awaitsFirstAnswer)
            json.field("isUnopened", ifAny: isUnopened)
            json.field("openDueAt", ifAny: openDueAt)
            json.field("reassignAt", ifAny: reassignAt)
            json.field("previous", orNull: previous)
            json.field("unansweredSince", orNull: unansweredSince)
            json.field("replyDueAt", ifAny: replyDueAt)
            json.field("isOverdue", ifAny: isOverdue)
            json.field("overdueIndex", ifAny: overdueIndex)
            json.field("editedAt", ifAny: editedAt)
            json.field("lastOwner", object: lastOwner)
            json.field("botOnly", ifAny: botOnly)
            json.field("profileRevision", ifAny: profileRevision)
            json.field("undelivered", object: undelivered)
            json.field("sending", encoding: sending)
            json.field("updatedAt", ifAny: updatedAt)
            json.field("completedAt", orNull: completedAt)
            json.field("suggestion", encoding: suggestion)
            json.field("decision", object: decision)
            json.field("blockers", objects: blockers)
            json.field("releases", encoding: releases)
            json.field("triedAll", ifAny: triedAll)
            json.field("waiting", encoding: waiting)
        }
    }
    /// One change that would release a waiting session.
    package struct Release: Encodable {
        var code: String
        var text: String
        var agent: Named?
        var limit: Int?
        var until: String?
    }
    /// One reason with its figures.
    package struct Reason: JSONObject {
        package var code: String
        package var text: String
        /// The values in `text`, where the reason has them.
        var count: Int?
        var limit: Int?
        var since: String?
        var until: String?

        package func writeFields(to json: inout JSONWriter) {
            json.field("code", code)
            json.field("text", text)
            json.field("count", ifAny: count)
            json.field("limit", ifAny: limit)
            json.field("since", ifAny: since)
            json.field("until", ifAny: until)
        }
    }
    /// One agent in a decision.
    package struct Candidate: JSONObject {
        var agent: Named
        var reasons: [Reason]
        var chosen: Bool

        package func writeFields(to json: inout JSONWriter) {
            json.field("agent", object: agent)
            json.field("reasons", objects: reasons)
            json.field("chosen", chosen)
        }
    }
    /// Why a session went to an agent, or to none.
    package struct Decision: JSONObject {
        var index: String
        var at: String
        var cause: String
        var mode: String
        /// How the agent was found, or why none was.
        var method: String
        /// The pool in force; absent: the project's own.
        var pool: Named?
        /// The tier that had a candidate, the most wanted being 0; absent: all were alike.
        var tier: Int?
        /// The customer tag that chose the pool or the preferred agents.
        var customerTag: String?
        var chosen: Named?
        /// Given by a person's word although load or presence spoke against it.
        var override: Bool
        var candidates: [Candidate]
        /// Absent unless the session counted as a lead.
        var fairShare: FairShareDetails?

        package func writeFields(to json: inout JSONWriter) {
            json.field("index", index)
            json.field("at", at)
            json.field("cause", cause)
            json.field("mode", mode)
            json.field("method", method)
            json.field("pool", object: pool)
            json.field("tier", ifAny: tier)
            json.field("customerTag", ifAny: customerTag)
            json.field("chosen", orNull: chosen)
            json.field("override", override)
            json.field("candidates", objects: candidates)
            json.field("fairShare", encoding: fairShare)
        }
    }
    /// Whether a wait was answered within the reply target.
    struct TargetResult: Encodable {
        var since: String
        var met: Bool
    }
    /// Why a conversation went from the bot to a person.
    struct HandoverDetails: Encodable {
        var cause: String
    }
    /// A customer's arrival at a step of a menu.
    struct MenuDetails: Encodable {
        var step: String
        var type: String
        var via: String
        var text: String?
        var field: String?
        var name: String?

        init(_ visit: MenuVisit) {
            name = visit.name.unlessEmpty
            (step, type, via) = (visit.step.string, visit.kind.word, visit.via.word)
            text = visit.text.unlessEmpty
            field = visit.field.unlessEmpty
        }
    }
    /// Something that happened in a session.
    package struct Item: JSONObject {
        var ordinal: String
        package var at: String
        package var kind: String
        package var from: String
        package var agent: Named?
        package var to: Named?
        package var text: String?
        var messageKind: String?
        /// How the text looks; absent: as it is.
        var entities: [Entity]?
        /// Telegram's number of the message in its chat; absent: it has none, or none yet.
        var number: String?
        /// Parts of one album have this in common.
        var album: String?
        /// The ordinal of the message that it answers, where that is known.
        package var replyTo: String?
        /// Telegram's number of the message that a customer's message answers.
        var replyToNumber: String?
        /// The place, or the person, that it consists of.
        var location: Location?
        var contact: Contact?
        /// True if the text is a summary of the content, not something the customer typed.
        var summary: Bool?
        /// When the customer wrote a message that Telegram delivered late.
        package var writtenAt: String?
        /// The topic of the private chat.
        var topic: String?
        var forwardedFrom: Origin?
        var externalReply: ExternalReply?
        /// The quoted part of the message that it replies to.
        var quote: String?
        /// The beginning of that message, as Telegram sent it along.
        var repliedText: String?
        /// True when it is of a kind that can't be shown.
        var unsupported: Bool?
        /// The file in it; see `GET /api/v1/sessions/{id}/messages/{ordinal}/file`.
        var file: File?
        /// `opened` or `reopened` when this message did that to the session.
        package var opening: String?
        /// The link that led here with this message.
        var source: String?
        package var delivery: String?
        var hold: Hold?
        /// Why it failed or is uncertain, in Telegram's words or ours.
        var failure: String?
        /// What a failure means, and what to do; see `DeliveryWords`.
        var failureCode: String?
        var failureCause: String?
        var advice: String?
        var outbox: String?
        /// The ordinal of the message that was changed or deleted, where that is known.
        package var of: String?
        /// Telegram's number of the message that a customer changed.
        var ofNumber: String?
        /// True when the text was changed before it went.
        var changed: Bool?
        /// True for a message that the bot program or a side of a Business chat has deleted.
        var deleted: Bool?
        /// True where a person gave or took the session although load or presence spoke against it.
        var override: Bool?
        var remark: String?
        /// The pool that the session was transferred to.
        var pool: Named?
        /// The colleagues that a team note mentions.
        var mentions: [Named]?
        var snooze: SnoozeDetails?
        var handover: HandoverDetails?
        var menu: MenuDetails?
        var rating: RatingDetails?
        var broadcast: BroadcastDetails?
        var outcome: OutcomeDetails?
        package var translation: TranslationDetails?
        /// The agent's own words, if `text` is their translation.
        var original: Original?
        var bot: BotDetails?
        /// The buttons of an automatic message, row by row.
        var buttons: [[BotDetails.Button]]?
        /// Tags that were set, and that were removed.
        var added: [String]?
        var removed: [String]?
        /// What the project's rules say of the text of the item before, or of one not taken.
        var moderation: ModerationMark?
        var replyTarget: TargetResult?
        var author: Author?
        var staff: StaffDetails?
        /// Telegram's numbers of the messages that were deleted in a Business chat.
        var numbers: [String]?
        var noteChange: NoteChangeView?
        var notice: NoticeDetails?
        package var decision: Decision?

        package func writeFields(to json: inout JSONWriter) {
            json.field("ordinal", ordinal)
            json.field("at", at)
            json.field("kind", kind)
            json.field("from", from)
            json.field("agent", object: agent)
            json.field("to", object: to)
            json.field("text", ifAny: text)
            json.field("messageKind", ifAny: messageKind)
            json.field("entities", encoding: entities)
            json.field("number", ifAny: number)
            json.field("album", ifAny: album)
            json.field("replyTo", ifAny: replyTo)
            json.field("replyToNumber", ifAny: replyToNumber)
            json.field("location", encoding: location)
            json.field("contact", encoding: contact)
            json.field("summary", ifAny: summary)
            json.field("writtenAt", ifAny: writtenAt)
            json.field("topic", ifAny: topic)
            json.field("forwardedFrom", encoding: forwardedFrom)
            json.field("externalReply", encoding: externalReply)
            json.field("quote", ifAny: quote)
            json.field("repliedText", ifAny: repliedText)
            json.field("unsupported", ifAny: unsupported)
            json.field("file", encoding: file)
            json.field("opening", ifAny: opening)
            json.field("source", ifAny: source)
            json.field("delivery", ifAny: delivery)
            json.field("hold", encoding: hold)
            json.field("failure", ifAny: failure)
            json.field("failureCode", ifAny: failureCode)
            json.field("failureCause", ifAny: failureCause)
            json.field("advice", ifAny: advice)
            json.field("outbox", ifAny: outbox)
            json.field("of", ifAny: of)
            json.field("ofNumber", ifAny: ofNumber)
            json.field("changed", ifAny: changed)
            json.field("deleted", ifAny: deleted)
            json.field("override", ifAny: override)
            json.field("remark", ifAny: remark)
            json.field("pool", object: pool)
            json.field("mentions", objects: mentions)
            json.field("snooze", encoding: snooze)
            json.field("handover", encoding: handover)
            json.field("menu", encoding: menu)
            json.field("rating", encoding: rating)
            json.field("broadcast", encoding: broadcast)
            json.field("outcome", encoding: outcome)
            json.field("translation", encoding: translation)
            json.field("original", encoding: original)
            json.field("bot", encoding: bot)
            json.field("buttons", encoding: buttons)
            json.field("added", texts: added)
            json.field("removed", texts: removed)
            json.field("moderation", encoding: moderation)
            json.field("replyTarget", encoding: replyTarget)
            json.field("author", encoding: author)
            json.field("staff", encoding: staff)
            json.field("numbers", texts: numbers)
            json.field("noteChange", encoding: noteChange)
            json.field("notice", encoding: notice)
            json.field("decision", object: decision)
        }
    }
    /// A list with the key of its next page, if there is one.
    package struct Page<Element: Encodable>: Encodable {
        package var index: String
        package var items: [Element]
        @Null package var next: String?

        package init(index: String, items: [Element], next: String?) {
            self.index = index
            self.items = items
            self.next = next
        }
    }
    /// A page of a session's history.
    package struct HistoryPage: Encodable {
        package var index: String
        package var items: [Item]
        @Null package var next: String?
        /// The customer's session before the one that was read; see `API.Session.previous`.
        @Null package var previous: String?

        package init(index: String, items: [Item], next: String?, previous: String?) {
            self.index = index
            self.items = items
            self.next = next
            self.previous = previous
        }
    }
    /// `POST /api/v1/sign-in`.
    package struct SignIn: Decodable {
        package var login: String
        package var password: String
        /// A code of the authenticator app, or a recovery code.
        package var code: String?
    }
    /// `POST .../reply`; a remark and a note have the text alone.
    package struct Reply: Decodable {
        package var text: String
        var entities: [Entity]?
        package var confirm: Bool?
        /// Of a reply alone: the ordinal of the message that it answers.
        package var replyTo: String?
        /// Of a reply or an edit: the agent's own words, if `text` is their translation.
        package var original: Original?
    }
    /// A change that carries the version it saw.
    package struct Versioned: Decodable {
        package var version: Int64?
        /// The log index that its caller has read. Only an action that would bury a customer's
        /// message checks it.
        package var seen: String?
    }
    /// `POST .../transfer`.
    package struct Transfer: Decodable {
        package var version: Int64?
        package var to: String?
        package var pool: String?
        package var passCustomer: Bool?
        package var remark: String?
        package var confirm: Bool?
    }
    /// `POST .../customers/{user}/block`.
    package struct Block: Decodable {
        package var blocked: Bool
        /// Of the open session that the caller saw, if any.
        package var version: Int64?
    }
    /// `PUT /api/v1/me/presence`.
    package struct Presence: Decodable { package var away: Bool }
}

/// An optional that is written as `null`, where a synthesized encoder would leave the key out.
@propertyWrapper
package struct Null<Value: Encodable>: Encodable {
    package var wrappedValue: Value?
    package init(wrappedValue: Value?) { self.wrappedValue = wrappedValue }
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if let wrappedValue {
            try container.encode(wrappedValue)
        } else {
            try container.encodeNil()
        }
    }
}

// Large answers are written on another thread.
extension Null: Sendable where Value: Sendable {}
extension API.Page: Sendable where Element: Sendable {}
