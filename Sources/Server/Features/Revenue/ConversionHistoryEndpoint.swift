import APIModels
import Base
import NodeRuntime
import Routing
import Wire

/// The delivery history of a conversion destination, and resending from it.
extension ConversionHandlers {
    func listConversionAttempts(_ call: APICall) throws(Problem) {
        let id = try managedDestination(call).id
        let attempts = state.conversionAttempts(of: id)
        let sessions = attempts.map { state.conversionSubject($0.sequence, of: id)?.session }
        call.borrow(listed: Set(sessions.compactMap(\.self)).sorted()) {
            call.respond(items: Array(zip(attempts, sessions).reversed()), next: nil) { pair in
                view(pair.0, in: pair.1.flatMap(state.session), of: id)
            }
        }
    }

    private func view(
        _ attempt: DeliveryHistory.Attempt, in session: Session?, of id: ConversionDestinationID
    ) -> API.AttemptView {
        var view = API.AttemptView(
            attempt, endpoint: id.rawValue,
            event: Conversion.Kind(rawValue: attempt.kind)?.word ?? "")
        if attempt.isSkipped {
            (view.outcome, view.reason) = ("skipped", view.error)
            view.error = ConversionSkip.allCases.first { $0.word == view.reason }?.explanation
        } else if attempt.result != .delivered {
            view.outcome = "failed"
        }
        let record = state.conversionRecord(attempt.sequence, of: id)
            .flatMap { $0.attempt == attempt ? $0 : nil }
        (view.canResend, view.isResent) = (false, record?.isResent ?? false)
        guard let session, !state.isForgotten(session) else { return view }
        let isEnabled = state.conversionDestination(id)?.settings.isEnabled == true
        view.canResend = isEnabled && record?.isResendable == true
        view.sessionId = "\(session.id)"
        view.customer = .init(
            id: "\(session.user)", name: session.name.string, username: session.username.string)
        return view
    }

    func resendConversion(_ call: APICall) throws(Problem) {
        let id = try managedDestination(call).id
        let (delivery, prefix) = (call.parts[2].string, "\(id)-")
        guard delivery.hasPrefix(prefix), let sequence = Int64(delivery.dropFirst(prefix.count))
        else { throw .notFound }
        call.submit(.conversions(.resend(id, sequence: sequence, by: call.caller.agent))) {
            if $0 == ConversionDestination.Limits.queueIsFull { return .conversionQueueFull }
            return $0 == .wrongState ? .notResendable : nil
        } done: { sequence in
            call.respond(API.PingView(delivery: "\(id)-\(sequence)"), status: 202)
        }
    }
}

extension Problem {
    fileprivate static let notResendable = Problem(
        409, "wrong_state", "Conversion cannot be resent",
        detail: "The conversion still waits, was delivered or resent, or must not be sent, or its "
            + "destination is disabled.",
        hint: "Read the history again, and choose an attempt with canResend.")

    fileprivate static let conversionQueueFull = Problem.invalid(
        "The destination's queue is full.", .limit,
        hint: "Try again after the waiting conversions are sent.")
}
