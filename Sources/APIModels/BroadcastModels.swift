import Base
import Routing
import Wire

extension API {
    /// A new broadcast, or the changes to a draft. Absent fields stay as they are.
    package struct BroadcastBody: Sendable {
        var name, audience, segmentId, fileAs: String?
        var filter: FilterBody?
        var text, unsubscribeLabel: LocalizedText?
        var formatting: Formatting?
        var buttons: [MenuBody.Button]?
        /// Empty if the request has null, which removes the value.
        var fileId, startAt: String?
    }

    /// How a broadcast's customers are chosen.
    enum Audience: String, CaseIterable, Encodable {
        case segment, filter, all

        init(_ content: BroadcastContent) {
            self = content.filter.map { $0 == CustomerFilter() ? .all : .filter } ?? .segment
        }
    }

    /// A page of the customers behind one count of a broadcast's report.
    package struct RecipientPage: Encodable {
        var index: String
        var items: [Recipient] = []
        @Null var next: String?
        /// The customers on all pages, and those who are counted but not listed.
        var total, unlisted: Int64

        /// The page without its items.
        package init(index: String, next: String?, total: Int64, unlisted: Int64) {
            (self.index, self.next, self.total, self.unlisted) = (index, next, total, unlisted)
        }
    }

    /// A customer in a `RecipientPage`.
    package struct Recipient: Encodable, Sendable {
        package var telegramId: String
        var name, username: String
        /// Null if only their unsubscribe is left.
        @Null var session: String?

        package init(_ user: TelegramID, name: Text, username: Text, session: SessionID?) {
            (telegramId, self.name, self.username) = ("\(user)", name.string, username.string)
            self.session = session.map { "\($0)" }
        }
    }

    /// The customer who gets a trial.
    package struct TrialBody: Decodable {
        var telegramId: String

        /// The checked ID.
        package func customer() throws(Problem) -> TelegramID {
            guard let user = Int64(typed: telegramId).map({ TelegramID($0) }), user.isOfTelegram,
                !user.isOfConnectedChat
            else {
                throw .invalidField("telegramId", .format, "must be a Telegram user ID.")
            }
            return user
        }
    }

    /// A broadcast with its report.
    package struct BroadcastView: Encodable, Sendable {
        struct File: Encodable {
            var name: String
            var size: Int64
        }

        struct Revenue: Encodable {
            var currency, amount: String
        }

        struct Report: Encodable {
            var sent, uncertain, failed, walletBlocked, blocked, skipped: Int64
            var unsubscribed, answered: Int64
            var revenue: [Revenue]
        }

        var id, name, segmentId: String
        var audience: Audience
        @Null var filter: FilterBody?
        @Null var segmentName: String?
        var text: LocalizedText
        var formatting: Formatting?
        @Null var fileId: String?
        @Null var file: File?
        var fileAs: String
        var buttons: [MenuBody.Button]
        var unsubscribeLabel: LocalizedText
        @Null var startAt: String?
        var state: String
        @Null var problem: String?
        var warning: String?
        @Null var createdBy: Named?
        var createdAt: String
        @Null var startedAt: String?
        @Null var endedAt: String?
        @Null var recipients: Int64?
        var report: Report
        /// One for each button; null if its presses are not counted.
        var presses: [Int64?]
        var hasLists: Bool
        var etag: String?

        package init(_ broadcast: Broadcast, in state: RoutingState) {
            let (content, counts) = (broadcast.content, broadcast.progress.report)
            (id, name, segmentId) = ("\(broadcast.id)", content.name.string, "\(content.segment)")
            segmentName = state.segment(content.segment, of: broadcast.project)?.name.string
            audience = Audience(content)
            if audience == .filter, let own = content.filter {
                filter = FilterBody(
                    state.resolve(own, in: broadcast.project).filter,
                    state.customerSchema(of: broadcast.project))
            }
            text = LocalizedText(content.text)
            formatting = Formatting(content.text)
            fileId = content.file.map { "\($0)" }
            file = content.file.flatMap { state.storedFile($0, of: broadcast.project) }
                .map { File(name: $0.name.string, size: $0.size) }
            fileAs = content.isDocument ? "document" : "picture"
            buttons = content.buttons.map(MenuBody.Button.init)
            unsubscribeLabel = LocalizedText(content.unsubscribeLabel)
            startAt = content.startAt?.text
            self.state = broadcast.state.word
            let isOutdated =
                broadcast.state == .draft && broadcast.content.filter?.isOutdated == true
            problem = (broadcast.problem ?? (isOutdated ? .segmentOutdated : nil))?.word
            let isHeld = broadcast.problem == .backupRestored && !broadcast.state.hasEnded
            warning = isHeld ? Broadcast.restoreWarning : nil
            createdBy = broadcast.createdBy.map(state.named)
            createdAt = broadcast.createdAt.text
            startedAt = broadcast.startedAt?.text
            endedAt = broadcast.endedAt?.text
            recipients = broadcast.recipients
            report = Report(
                sent: counts.sent, uncertain: counts.uncertain, failed: counts.failed,
                walletBlocked: counts.walletBlocked, blocked: counts.blocked,
                skipped: counts.skipped,
                unsubscribed: counts.unsubscribed, answered: counts.answered,
                revenue: counts.revenue.map {
                    Revenue(currency: "\($0.currency.code)", amount: $0.currency.decimal($0.units))
                })
            presses = content.buttons.enumerated().map { place, button in
                let presses = broadcast.progress.presses
                return button.url.isEmpty && place < presses.count ? presses[place] : nil
            }
            hasLists = broadcast.progress.hasLists
            etag = state.etag(of: Setting(.broadcast, of: broadcast.id))
        }
    }

    /// How many customers a broadcast would reach, and how long that would take.
    package struct Estimate: Encodable {
        var recipients, excluded, seconds: Int64

        package init(recipients: Int64, excluded: Int64, seconds: Int64) {
            (self.recipients, self.excluded, self.seconds) = (recipients, excluded, seconds)
        }
    }

    /// The list of a project's broadcasts, whose `items` are filled in while it is sent.
    package struct BroadcastList: Encodable {
        var index: String
        var items: [String] = []
        @Null var next: String?
        /// The steps that a button can open, for members who may not read the menu.
        var menuSteps: [String]
        /// Their titles, by ID.
        var menuStepNames: [String: String] = [:]

        package init(index: String, menu: Menu?) {
            self.index = index
            menuSteps = menu?.steps.map(\.id.string) ?? []
            guard let menu else { return }
            for step in menu.steps { menuStepNames[step.id.string] = menu.title(of: step).string }
        }
    }

    /// The broadcast that a history item is about.
    package struct BroadcastDetails: Encodable, Sendable {
        var id: String
        /// Null once the broadcast is deleted.
        @Null var name: String?
        var event: String
    }
}

extension API.BroadcastBody: Decodable {
    private enum CodingKeys: CodingKey {
        case name, audience, segmentId, filter, text, fileId, fileAs, buttons, unsubscribeLabel,
            startAt, formatting
    }

    package init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        func read<Value: Decodable>(_ key: CodingKeys) throws -> Value? {
            try fields.decodeIfPresent(Value.self, forKey: key)
        }
        func removable(_ key: CodingKeys) throws -> String? {
            try read(key) ?? (fields.contains(key) ? "" : nil)
        }
        (name, segmentId, fileAs) = (try read(.name), try read(.segmentId), try read(.fileAs))
        (text, unsubscribeLabel) = (try read(.text), try read(.unsubscribeLabel))
        (buttons, formatting) = (try read(.buttons), try read(.formatting))
        (audience, filter) = (try read(.audience), try read(.filter))
        (fileId, startAt) = (try removable(.fileId), try removable(.startAt))
    }

    /// The content after the change, checked for its form and limits but not against a project.
    package func content(replacing old: BroadcastContent?) throws(Problem) -> BroadcastContent {
        let name = try API.checked(
            name?.unpadded ?? old?.name.string, "name", Broadcast.Limits.nameBytes)
        let (segment, filter) = try checkedAudience(replacing: old)
        var content = old ?? BroadcastContent(name: name, segment: segment, text: "")
        (content.name, content.segment, content.filter) = (name, segment, filter)
        let formatting = formatting ?? API.Formatting(content.text)
        if text != nil { content.text = try text.checked("text") }
        content.text = try content.text.with(formatting, "formatting")
        if let fileId { content.file = try optionalIdentifier(fileId, "fileId") }
        if let fileAs {
            content.isDocument = try API.choice(fileAs, "fileAs", [false, true]) {
                $0 ? "document" : "picture"
            }
        }
        if let buttons {
            content.buttons = []
            for (place, button) in buttons.enumerated() {
                content.buttons.append(try button.checked("buttons[\(place)]"))
            }
        }
        if unsubscribeLabel != nil {
            content.unsubscribeLabel = try unsubscribeLabel.checked("unsubscribeLabel")
        }
        if let startAt {
            content.startAt = RFC3339.milliseconds(startAt).map { LogTime(milliseconds: $0) }
            guard startAt.isEmpty || content.startAt != nil else {
                throw .invalidField(
                    "startAt", .format, "must be a time such as 2026-12-31T09:00:00Z.")
            }
        }
        if let violation = content.violation { throw Problem(violation) }
        return content
    }

    /// Only `audience: all` selects everybody. Anything missing or contradictory is refused.
    private func checkedAudience(replacing old: BroadcastContent?) throws(Problem)
        -> (SegmentID, CustomerFilter?)
    {
        let none = BroadcastContent.noSegment
        let segment: SegmentID? =
            segmentId == "\(none)" ? nil : try optionalIdentifier(segmentId, "segmentId")
        var kind = segment != nil ? .segment : filter != nil ? .filter : old.map(API.Audience.init)
        if let audience {
            kind = try API.choice(audience, "audience", API.Audience.allCases, \.rawValue)
        }
        guard segment == nil || kind == .segment, filter == nil || kind == .filter else {
            throw .invalid(
                "The fields audience, segmentId and filter choose different customers.", .conflict,
                field: "audience", hint: "Send only one of them.")
        }
        switch kind {
        case .all: return (none, CustomerFilter())
        case .segment, nil:
            guard let chosen = segment ?? (old?.filter == nil ? old?.segment : nil) else {
                throw .invalidField("segmentId", .required, "is missing.")
            }
            return (chosen, nil)
        case .filter:
            guard let chosen = try API.within("filter", filter?.checked()) ?? old?.filter,
                chosen != CustomerFilter()
            else {
                throw .invalidField(
                    "filter", .required, "must have a condition.",
                    hint: "To send to every customer, set audience to all.")
            }
            return (none, chosen)
        }
    }
}

extension RoutingState {
    func details(of id: BroadcastID, event: String) -> API.BroadcastDetails {
        API.BroadcastDetails(id: "\(id)", name: broadcast(id)?.content.name.string, event: event)
    }
}
