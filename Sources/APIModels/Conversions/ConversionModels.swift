import Base
import Routing
import Wire

extension API {
    /// An event that a destination is told about.
    struct ConversionRuleBody: Decodable {
        var on: String?
        var outcome: String?
        var name: String?
    }

    /// A new conversion destination, or the fields that change.
    package struct DestinationBody: Decodable {
        var name: String?
        var type: String?
        var enabled: Bool?
        var events: [ConversionRuleBody]?
        var sendContactDetails: Bool?
        var url: String?
        var pixelId: String?
        var accessToken: String?
        var testEventCode: String?
    }

    /// A conversion destination without its secret.
    package struct DestinationView: Encodable {
        struct Rule: Encodable {
            var on: String
            @Null var outcome: String?
            var name: String
        }
        var id: String
        var project: String
        var name: String
        var type: String
        var enabled: Bool
        var events: [Rule]
        var sendContactDetails: Bool
        @Null var host: String?
        @Null var pixelId: String?
        @Null var testEventCode: String?
        var hasSecret: Bool
        var createdAt: String
        var waiting: Int
        var delivered: Int64
        var skipped: Int64
        var givenUp: Int64
        var dropped: Int64
        @Null var lastDelivered: String?
        @Null var lastFailed: String?
        /// Null again after a success.
        @Null var lastError: String?
        var etag: String?

        package init(_ destination: ConversionDestination, in state: RoutingState) {
            let settings = destination.settings
            (id, project) = ("\(destination.id)", "\(destination.project)")
            (name, type, enabled) = (settings.name.string, settings.kind.word, settings.isEnabled)
            events = settings.events.map { rule in
                var view = Rule(on: rule.trigger.kind.word, outcome: nil, name: rule.name.string)
                if case .outcome(let key) = rule.trigger { view.outcome = key.string }
                return view
            }
            sendContactDetails = settings.sendsContactDetails
            hasSecret = !destination.sealedSecret.isEmpty
            createdAt = destination.createdAt.text
            waiting = state.conversionCount(for: destination.id)
            delivered = Int64(clamping: destination.delivered)
            skipped = Int64(clamping: destination.skipped)
            givenUp = Int64(clamping: destination.givenUp)
            dropped = Int64(clamping: destination.dropped)
            host = settings.host.unlessEmpty
            pixelId = settings.pixelID.unlessEmpty
            testEventCode = settings.testEventCode.unlessEmpty
            let attempts = state.history(ofDestination: destination.id).attempts
                .filter { !$0.isSkipped }
            lastDelivered = attempts.last { $0.result == .delivered }?.at.text
            lastFailed = attempts.last { $0.result != .delivered }?.at.text
            lastError = attempts.last?.result.reason.map(StoredReason.text)
            etag = state.etag(of: Setting(.conversionDestination, of: destination.id))
        }
    }
}

extension API.DestinationBody {
    private typealias Limits = ConversionDestination.Limits

    /// The valid settings after the request, and the new secret with its template if it has any.
    /// `outcomes` has the keys that a new rule may name; nil accepts every key.
    package func checked(over old: ConversionDestination?, outcomes: [Text]?) throws(Problem)
        -> (settings: ConversionSettings, secret: Text?, template: PostbackTemplate?)
    {
        var settings = try checkedSettings(over: old?.settings, outcomes: outcomes)
        var (secret, template): (Text?, PostbackTemplate?)
        if let text = url?.unquoted {
            secret = try API.checked(text, "url", 1...Limits.secret)
            let parsed = try PostbackTemplate(text)
            guard parsed.url.service.authority.utf8.count <= Limits.detail else {
                throw .invalidField("url", .length, "has a host name that is too long.")
            }
            guard settings.sendsContactDetails || !parsed.usesContactDetails else {
                throw .invalidField(
                    "url", .conflict, "has a placeholder for contact details, which are not sent.",
                    hint: "Set sendContactDetails, or remove {email}, {phone} and {telegram_id}.")
            }
            settings.sendsNetAmounts = parsed.usesNetAmounts
            (template, settings.host) = (parsed, Text(parsed.url.service.authority))
        }
        if let text = accessToken?.unquoted {
            secret = try API.checked(text, "accessToken", 1...Limits.secret)
            guard text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }) else {
                throw .invalidField("accessToken", .format, "must be ASCII without spaces.")
            }
        }
        if settings.isEnabled, settings.kind != .google, secret == nil,
            old?.sealedSecret.isEmpty ?? true
        {
            throw .invalidField(
                settings.kind == .meta ? "accessToken" : "url", .required,
                "is required for an enabled destination.")
        }
        return (settings, secret, template)
    }

    private func checkedSettings(over old: ConversionSettings?, outcomes: [Text]?) throws(Problem)
        -> ConversionSettings
    {
        let kind = try API.choice(
            type ?? old?.kind.word ?? "", "type", ConversionSettings.Kind.allCases, \.word)
        guard kind == old?.kind ?? kind else {
            throw .invalidField(
                "type", .state, "cannot be changed.", hint: "Create another destination.")
        }
        let misplaced = [
            ("url", url != nil && kind != .postback), ("pixelId", pixelId != nil && kind != .meta),
            ("accessToken", accessToken != nil && kind != .meta),
            ("testEventCode", testEventCode != nil && kind != .meta),
            ("sendContactDetails", sendContactDetails == true && kind == .google),
        ]
        if let (field, _) = misplaced.first(where: \.1) {
            throw .invalidField(field, .conflict, "does not apply to the type \(kind.word).")
        }
        var settings = old ?? ConversionSettings(name: "", kind: kind, events: [])
        settings.name = try API.checked(name?.unpadded ?? old?.name.string, "name", Limits.name)
        settings.isEnabled = enabled ?? settings.isEnabled
        settings.sendsContactDetails = sendContactDetails ?? settings.sendsContactDetails
        settings.events = try checkedEvents(over: settings.events, outcomes: outcomes)
        guard kind == .meta else { return settings }
        settings.pixelID = try API.checked(
            pixelId?.unquoted ?? old?.pixelID.string, "pixelId", 1...32)
        guard settings.pixelID.string.allSatisfy({ $0.isASCII && $0.isNumber }) else {
            throw .invalidField("pixelId", .format, "must contain only digits.")
        }
        if let code = testEventCode?.unquoted {
            settings.testEventCode = try API.checked(code, "testEventCode", 0...64)
        }
        return settings
    }

    private func checkedEvents(over old: [ConversionRule], outcomes: [Text]?) throws(Problem)
        -> [ConversionRule]
    {
        guard Limits.events.contains(events?.count ?? old.count) else {
            throw .invalidField(
                "events", events == nil ? .required : .count,
                "must have 1 to \(Limits.events.upperBound) events.")
        }
        guard let events else { return old }
        var seen: Set<ConversionRule.Trigger> = []
        return try API.checkEach(of: events, "events") { event throws(Problem) in
            let key = Text(event.outcome ?? "")
            let trigger = try API.choice(
                event.on ?? "", "on",
                [ConversionRule.Trigger.started, .reachedPerson, .outcome(key)], \.kind.word)
            if trigger.kind == .outcome {
                // A rule may outlive its outcome type.
                let isKnown = outcomes?.contains(key) ?? CustomerField.isKey(key)
                guard isKnown || old.contains(where: { $0.trigger == trigger }) else {
                    throw .invalidField(
                        "outcome", event.outcome == nil ? .required : .reference,
                        "must be the key of one of the project's outcome types.")
                }
            } else if event.outcome != nil {
                throw .invalidField("outcome", .conflict, "applies only when on is outcome.")
            }
            guard seen.insert(trigger).inserted else {
                throw .invalidField(
                    trigger.kind == .outcome ? "outcome" : "on", .unique,
                    "repeats an earlier event.")
            }
            return ConversionRule(
                trigger, name: try API.checked(event.name?.unpadded, "name", Limits.name))
        }
    }
}
