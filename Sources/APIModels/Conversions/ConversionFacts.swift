import Base
import Routing
import Wire

/// Why a conversion is not sent.
package enum ConversionSkip: Error, Hashable, CaseIterable {
    case withheld(ReportableClick.Reason)
    case noClickID
    case corrected
    case notChosen
    case tooOld
    case noAmount
    case noRate
    case alreadySent

    package static let allCases =
        ReportableClick.Reason.allCases.map(withheld)
        + [.noClickID, .corrected, .notChosen, .tooOld, .noAmount, .noRate, .alreadySent]

    /// The API's name of the case, which histories store.
    package var word: String {
        switch self {
        case .withheld(let reason): reason.word
        case .noClickID: "noClickId"
        case .corrected: "corrected"
        case .notChosen: "notChosen"
        case .tooOld: "tooOld"
        case .noAmount: "noAmount"
        case .noRate: "noRate"
        case .alreadySent: "alreadySent"
        }
    }

    /// The reason for people.
    package var explanation: String {
        switch self {
        case .withheld(.noClick): "no click within the attribution window led to the customer"
        case .withheld(.shared): "another customer used the start link first"
        case .withheld(.gpc): "the visitor sent Sec-GPC"
        case .withheld(.erased): "the customer was erased"
        case .withheld(.expired): "retention has removed the click or the session"
        case .withheld(.notKept): "the click was stored without its click IDs"
        case .noClickID: "no click has a click ID that this destination uses"
        case .corrected: "the outcome was voided or changed to another type"
        case .notChosen: "the event was removed from the destination"
        case .tooOld: "Meta accepts no event older than 7 days"
        case .noAmount: "a Purchase needs an amount in an ISO 4217 currency, or a rate to one"
        case .noRate: "the net amount needs an exchange rate to the reporting currency"
        case .alreadySent: "the destination already has this event for the outcome or its order"
        }
    }
}

/// Everything about one conversion that may leave the cluster.
package struct ConversionFacts {
    /// What identifies the customer outside Roundhouse.
    package struct Contact {
        package var telegramID: TelegramID
        /// The profile fields `email` and `phone`; empty if the customer has none.
        package var email: Text = ""
        package var phone: Text = ""
    }

    package var isTest = false
    /// The platform's name for the event.
    package var name: Text
    package var eventID: String
    package var at: LogTime
    package var clickedAt: LogTime
    package var tracking = ClickTracking()
    package var address: Text = ""
    package var userAgent: Text = ""
    package var linkCode: Text = ""
    package var amount: Money?
    package var transactionID: Text = ""
    /// Nil unless the destination sends contact details.
    package var contact: Contact?
    /// The same for all outcomes of an order. Other events have their event ID.
    package var orderID: String?
    /// Nil for a test, and unless the destination gets net amounts.
    package var orderNet: NetRevenue?
    package var clickNet: NetRevenue?
    /// The status of a net amount that has none of its own.
    package var fallbackStatus: Text?
    /// Whether the platform may have an amount that this conversion must replace.
    package var isRepeat = false
}

extension ConversionFacts {
    /// The rows that the leader has read from state.db for a conversion.
    package struct Stored: Sendable {
        /// The customer's sessions, and those of others that have the outcome's transaction ID.
        package let sessions: [Session]
        package let clicks: [Click]
        /// Whether a missing click may still be in a node's spool, however old it is.
        let awaitsSpools: Bool

        package init(sessions: [Session], clicks: [Click], awaitsSpools: Bool = false) {
            (self.sessions, self.clicks) = (sessions, clicks.map(\.withoutPlaceholders))
            self.awaitsSpools = awaitsSpools
        }

        /// Chooses among the clicks of a session's customer, whose `sessions` are up to date.
        fileprivate func chooser(
            for session: Session, among sessions: [Session], kinds: [ClickTracking.Kind],
            in state: RoutingState, at now: LogTime
        ) -> ConversionClicks {
            let journey = CustomerJourney(
                sessions.filter { $0.user == session.user && !state.isForgotten($0) },
                state.outcomeTypes(of: session.project))
            return ConversionClicks(in: journey, kinds: kinds) { touch in
                let row = clicks.first { $0.key == touch.key }
                return state.reportableClick(
                    of: touch, in: session.id, stored: row, at: now, awaitsSpools: awaitsSpools)
            }
        }
    }

    /// Collects the facts from the current state and the stored rows. `kinds` are the click IDs
    /// that the destination uses. `others` has the rows of each other customer with the same click
    /// ID. Returns nil while a click has not arrived.
    package init?(
        _ conversion: Conversion, to destination: ConversionDestination,
        kinds: [ClickTracking.Kind], _ stored: Stored, others: [Stored], in state: RoutingState,
        at now: LogTime
    ) throws(ConversionSkip) {
        self.init(
            name: "test", eventID: conversion.eventID, at: conversion.datedAt ?? conversion.at,
            clickedAt: conversion.at)
        guard let subject = conversion.subject else {
            isTest = true
            for kind in ClickTracking.Kind.allCases { tracking[kind] = "test" }
            return
        }
        guard let session = state.session(subject.session) else { throw .withheld(.expired) }
        guard !state.isForgotten(session) else { throw .withheld(.erased) }
        let (settings, types) = (destination.settings, state.outcomeTypes(of: session.project))
        let sessions = stored.sessions.map { state.session($0.id) ?? $0 }
        let clicks = stored.chooser(for: session, among: sessions, kinds: kinds, in: state, at: now)
        let outcome = subject.outcome.flatMap(session.outcome)
        let order = outcome.map {
            settings.sendsNetAmounts ? clicks.order(of: $0) : clicks.journey.order(of: $0)
        }
        let found =
            order.flatMap { settings.sendsNetAmounts ? clicks.click(of: $0) : nil }
            ?? outcome.map { clicks.click(of: $0) } ?? clicks.click(of: conversion)
        let click: Click
        switch found {
        case .click(let chosen): click = chosen
        case .pending: return nil
        case .withheld(let reason): throw .withheld(reason)
        }
        if let outcome, let order {
            try take(outcome, of: order, subject.trigger, destination, types)
            if settings.kind == .meta {
                try adjustForMeta(outcome, conversion, destination.id, among: sessions, at: now)
                amount = amount.flatMap(types.inISOCurrency)
            } else if conversion.isRepeat, !settings.sendsNetAmounts,
                outcome.isReported(as: name, to: destination.id)
            {
                throw .alreadySent
            }
        } else {
            guard subject.outcome == nil else { throw .corrected }
            guard let name = settings.name(of: subject.trigger) else { throw .notChosen }
            (self.name, eventID) = (name, subject.eventID(for: click.key))
        }
        if settings.sendsNetAmounts {
            orderNet = NetRevenue(of: order.map { [$0] } ?? [], settings, types)
            let theirs = others.flatMap { other -> [CustomerJourney.Order] in
                let sessions = other.sessions.map { state.session($0.id) ?? $0 }
                guard let latest = sessions.first else { return [] }
                return other.chooser(for: latest, among: sessions, kinds: kinds, in: state, at: now)
                    .orders(of: click)
            }
            clickNet = NetRevenue(of: theirs + clicks.orders(of: click), settings, types)
            isRepeat = conversion.isRepeat && outcome != nil
        }
        // A click is dated by the clock of the node that answered it.
        (at, clickedAt) = (max(at, click.at), click.at)
        (address, userAgent) = (click.address, click.userAgent)
        tracking = click.tracking ?? tracking
        linkCode = state.link(click.link)?.settings.code ?? ""
        if settings.sendsContactDetails { contact = Contact(of: session, in: state) }
    }

    private mutating func take(
        _ outcome: CustomerOutcome, of order: CustomerJourney.Order,
        _ trigger: ConversionRule.Trigger, _ destination: ConversionDestination,
        _ types: OutcomeTypes
    ) throws(ConversionSkip) {
        let (settings, project) = (destination.settings, destination.project)
        let current = outcome.isVoided ? nil : settings.name(of: outcome, types)
        if settings.sendsNetAmounts {
            guard settings.name(of: trigger) != nil || settings.follows(refundOf: order, types)
            else { throw .notChosen }
            name = current ?? NetRevenue(of: [order], settings, types).status ?? NetRevenue.rejected
            fallbackStatus = outcome.kind == .lead && current != nil ? nil : NetRevenue.rejected
        } else {
            guard settings.name(of: trigger) != nil else { throw .notChosen }
            guard let current, let type = types.type(number: outcome.type),
                trigger == .outcome(type.key)
            else { throw .corrected }
            name = current
        }
        (at, transactionID) = (outcome.happenedAt, outcome.transactionID)
        amount = outcome.isVoided ? nil : outcome.amount
        eventID = outcome.transactionEventID(in: project) ?? eventID
        orderID = order.id(in: project)
    }

    /// Meta gets an event once for an order, even if its sale was voided and recorded again.
    private mutating func adjustForMeta(
        _ outcome: CustomerOutcome, _ conversion: Conversion, _ id: ConversionDestinationID,
        among sessions: [Session], at now: LogTime
    ) throws(ConversionSkip) {
        let hasOrder = !outcome.transactionID.isEmpty && outcome.kind != .refund
        let versions = sessions.flatMap(\.outcomes).filter {
            $0.id == outcome.id || (hasOrder && $0.transactionID == outcome.transactionID)
        }
        if versions.contains(where: { [name] in $0.isReported(as: name, to: id) }) {
            throw .alreadySent
        }
        if outcome.asRecorded.kind == .sale { eventID = orderID ?? eventID }
        if MetaEvent.isTooOld(at, at: now) { at = conversion.datedAt ?? at }
    }
}

extension ConversionFacts.Contact {
    fileprivate init(of session: Session, in state: RoutingState) {
        let profile = state.profile(of: Chat(project: session.project, user: session.user))
        let fields = state.customerSchema(of: session.project).fields
        func value(_ key: Text) -> Text {
            fields.first { $0.key.lowercased == key }.flatMap { profile[$0.number] } ?? ""
        }
        self.init(telegramID: session.user, email: value("email"), phone: value("phone"))
    }
}
