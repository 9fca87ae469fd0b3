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

    package static let allCases =
        ReportableClick.Reason.allCases.map(withheld)
        + [.noClickID, .corrected, .notChosen, .tooOld, .noAmount]

    /// The API's name of the case, which histories store.
    package var word: String {
        switch self {
        case .withheld(let reason): reason.word
        case .noClickID: "noClickId"
        case .corrected: "corrected"
        case .notChosen: "notChosen"
        case .tooOld: "tooOld"
        case .noAmount: "noAmount"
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
        case .noClickID: "the click has no click ID that this destination uses"
        case .corrected: "the outcome was voided or changed to another type"
        case .notChosen: "the event was removed from the destination"
        case .tooOld: "Meta accepts no event older than 7 days"
        case .noAmount: "Meta accepts a Purchase only with an amount in an ISO 4217 currency"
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
}

extension ConversionFacts {
    /// Collects the facts from the current state and the click's stored row. Returns nil while the
    /// click has not arrived.
    package init?(
        _ conversion: Conversion, to destination: ConversionDestination, click stored: Click?,
        in state: RoutingState, at now: LogTime
    ) throws(ConversionSkip) {
        self.init(
            name: "test", eventID: conversion.eventID, at: conversion.at, clickedAt: conversion.at)
        guard let subject = conversion.subject else {
            isTest = true
            for kind in ClickTracking.Kind.allCases { tracking[kind] = "test" }
            return
        }
        let click: Click
        switch state.reportableClick(
            of: subject.touch, in: subject.session, stored: stored, at: now)
        {
        case .click(let found): click = found
        case .pending: return nil
        case .withheld(let reason): throw .withheld(reason)
        }
        guard let session = state.session(subject.session) else { throw .withheld(.expired) }
        guard let name = destination.settings.name(of: subject.trigger) else { throw .notChosen }
        if let id = subject.outcome {
            guard let outcome = session.outcome(id), !outcome.isVoided,
                let type = state.outcomeTypes(of: session.project).type(number: outcome.type),
                subject.trigger == .outcome(type.key)
            else { throw .corrected }
            (at, amount, transactionID) = (outcome.at, outcome.amount, outcome.transactionID)
            eventID = outcome.transactionEventID(in: session.project) ?? eventID
        }
        // A click is dated by the clock of the node that answered it.
        (self.name, at, clickedAt) = (name, max(at, click.at), click.at)
        (address, userAgent) = (click.address, click.userAgent)
        tracking = click.tracking ?? tracking
        linkCode = state.link(click.link)?.settings.code ?? ""
        if destination.settings.sendsContactDetails { contact = Contact(of: session, in: state) }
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
