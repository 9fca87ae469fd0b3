import Base
import Routing
import Wire

extension API {
    /// A new broadcast, or the changes to a draft. Absent fields stay as they are.
    package struct BroadcastBody: Sendable {
        var name, segmentId, fileAs: String?
        var text, unsubscribeLabel: LocalizedText?
        var buttons: [MenuBody.Button]?
        /// Empty if the request has null, which removes the value.
        var fileId, startAt: String?
    }

    /// The customer who gets a trial.
    package struct TrialBody: Decodable {
        var telegramId: String

        /// The checked ID.
        package func customer() throws(Problem) -> TelegramID {
            guard let user = Int64(typed: telegramId).map(TelegramID.init), user.isOfTelegram else {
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
        @Null var segmentName: String?
        var text: LocalizedText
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
        var etag: String?

        package init(_ broadcast: Broadcast, in state: RoutingState) {
            let (content, counts) = (broadcast.content, broadcast.progress.report)
            (id, name, segmentId) = ("\(broadcast.id)", content.name.string, "\(content.segment)")
            segmentName = state.segment(content.segment, of: broadcast.project)?.name.string
            text = LocalizedText(content.text)
            fileId = content.file.map { "\($0)" }
            file = content.file.flatMap { state.storedFile($0, of: broadcast.project) }
                .map { File(name: $0.name.string, size: $0.size) }
            fileAs = content.isDocument ? "document" : "picture"
            buttons = content.buttons.map(MenuBody.Button.init)
            unsubscribeLabel = LocalizedText(content.unsubscribeLabel)
            startAt = content.startAt?.text
            self.state = broadcast.state.word
            problem = broadcast.problem?.word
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

        package init(index: String, menu: Menu?) {
            self.index = index
            menuSteps = menu?.steps.map(\.id.string) ?? []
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
        case name, segmentId, text, fileId, fileAs, buttons, unsubscribeLabel, startAt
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
        buttons = try read(.buttons)
        (fileId, startAt) = (try removable(.fileId), try removable(.startAt))
    }

    /// The content after the change, checked for its form and limits but not against a project.
    package func content(replacing old: BroadcastContent?) throws(Problem) -> BroadcastContent {
        let name = try API.checked(
            name?.unpadded ?? old?.name.string, "name", Broadcast.Limits.nameBytes)
        guard let segment = try optionalIdentifier(segmentId, "segmentId") ?? old?.segment else {
            throw .invalidField("segmentId", .required, "is missing.")
        }
        var content = old ?? BroadcastContent(name: name, segment: segment, text: "")
        (content.name, content.segment) = (name, segment)
        if text != nil { content.text = try text.checked("text") }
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
}

extension RoutingState {
    func details(of id: BroadcastID, event: String) -> API.BroadcastDetails {
        API.BroadcastDetails(id: "\(id)", name: broadcast(id)?.content.name.string, event: event)
    }
}
