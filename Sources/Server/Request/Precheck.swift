import APIModels
import NodeRuntime
import Routing

/// Checks before a proposal, for rules that `apply` cannot enforce because they need a decrypted
/// secret.
extension APICall {
    /// Returns the reason to refuse a request, if there is one.
    typealias Precheck = () -> Problem?

    /// Submits a command unless `precheck` objects once this node has applied every committed
    /// entry. A retry skips the check, which the effect of the first attempt could fail.
    func submit(
        _ command: Command, unless precheck: Precheck?,
        refused: @escaping (Refusal) -> Problem? = { _ in nil }, done: @escaping (Int64) -> Void
    ) {
        guard let precheck else { return submit(command, refused: refused, done: done) }
        let proceed = {
            // `submit` reports a malformed key.
            let isRetry = (try? requestKey).map(node.hasAnswered) ?? false
            if !isRetry, let problem = precheck() { return respond(problem) }
            submit(command, refused: refused, done: done)
        }
        guard dryRun == nil else { return proceed() }
        if let refusal = node.refusalOfChanges { return respond(refusal) }
        context.catchUp(exchange, then: proceed)
    }
}
