import APIModels
import Base
import Foundation
import HTTP
import NodeRuntime
import Raft
import Routing
import Wire

// Conditions of requests (RFC 9110, section 13) on what is configured. An ETag is
// `"VERSION-DIGEST"`: the version of the setting, which is the same at every node, and a digest of
// this answer, which has names and figures beside the setting. `If-None-Match` compares all of it,
// `If-Match` the version alone.
extension APICall {
    /// Answers with a view of a setting and its ETag; without a body (304) where the client has it.
    func respond(_ value: some Encodable, setting: Setting, status: Int = 200) {
        respond(json: JSON.encode(value), version: state.version(of: setting), status: status)
    }

    /// The same for a view that takes too long to encode on the loop. The response to a change must
    /// not be refused, so the loop does encode it when the query thread's queue is full.
    func respond(large value: some Encodable & Sendable, setting: Setting) {
        let version = state.version(of: setting)
        let started = workers.queries.submit(on: loop) {
            JSON.encode(value)
        } completion: { body in
            guard !node.isRetired else { return respond(Problem.unknownOutcome) }
            respond(json: body, version: version, status: 200)
        }
        if !started { respond(value, setting: setting) }
    }

    private func respond(json body: [UInt8], version: UInt64?, status: Int) {
        guard let version else {
            return send(HTTPResponse(status: status, contentType: "application/json", body: body))
        }
        var digest = Digest64()
        digest.absorb(body)
        let tag = "\"\(version)-\(String(digest.value, radix: 16))\""
        let isKnown = exchange.request.method == .get && clientHas(tag)
        var response =
            isKnown
            ? HTTPResponse(status: 304)
            : HTTPResponse(status: status, contentType: "application/json", body: body)
        response.headers.append("ETag", tag)
        send(response)
    }

    /// Whether `If-None-Match` names the tag, or any.
    private func clientHas(_ tag: String) -> Bool {
        guard let known = exchange.request.header("If-None-Match") else { return false }
        return known.string.split(separator: ",").contains { part in
            let each = part.trimmingCharacters(in: .whitespaces)
            return each == "*" || each == tag || each == "W/" + tag
        }
    }

    /// The command under the condition that `If-Match` makes, if it makes one. The cluster judges
    /// where it applies it, also when this node could already say that it does not hold: under an
    /// idempotency key it may be the repetition of what changed it.
    func conditional(_ command: Command) throws(Problem) -> Command {
        if let answered = command.answered { return try conditional(answered.session, command) }
        guard let setting = command.setting, let seen = try matching,
            state.version(of: setting) != nil
        else { return command }
        // Absent fields of a body were taken from what this node knows. If that is older than what
        // the client saw, the condition would hold and old values would come back.
        if LogIndex(seen) > appliedIndex { throw .behind }
        return .ifUnchanged(since: seen, command)
    }

    /// An answer that may claim a session is to find it as its writer saw it: as `If-Match` says,
    /// and without one as this node knows it.
    private func conditional(
        _ session: SessionID, _ command: Command
    ) throws(Problem) -> Command {
        let seen = try matching ?? context.read { $0.session(session)?.version }
        guard let seen else { return command }
        return .ifUnchanged(since: seen, command)
    }

    /// The version in `If-Match`; nil: there is none, or any will do. A tag that is none of ours
    /// fits nothing.
    private var matching: UInt64? {
        get throws(Problem) {
            guard let header = exchange.request.header("If-Match") else { return nil }
            let tag = header.string.trimmingCharacters(in: .whitespaces)
            if tag == "*" { return nil }
            if tag.hasPrefix("W/\"") { return 0 }
            guard tag.utf8.count > 2, tag.hasPrefix("\""), tag.hasSuffix("\""),
                !tag.dropFirst().dropLast().contains("\"")
            else {
                throw .invalid("If-Match must be a single ETag or *.", .format, field: "If-Match")
            }
            let version = tag.dropFirst().dropLast().prefix { $0 != "-" }
            return UInt64(version) ?? 0
        }
    }

    /// Whether this node already knows that `If-Match` names an earlier version of the setting.
    func hasOutdatedTag(of setting: Setting) -> Bool {
        // `submit` reports a malformed header.
        guard let seen = try? matching, let version = state.version(of: setting) else {
            return false
        }
        return seen < version
    }

    /// Somebody changed a setting since the client looked: who, if the audit log knows.
    func changed(_ setting: Setting) -> Problem {
        let last = state.lastChange(of: setting)
        let who = last.map { last in
            last.by.map { state.named($0).name } ?? "An operator or the cluster"
        }
        var problem = Problem(
            412, "version_conflict", "Version conflict",
            detail: "\(who ?? "Someone") changed this resource after you loaded it. Your change "
                + "was not applied.",
            hint: "Reload it and try again.")
        problem.version = state.version(of: setting).map { Int64(clamping: $0) }
        problem.changedBy = last?.by.map(state.named)
        problem.changedAt = last?.at.text
        return problem
    }
}
