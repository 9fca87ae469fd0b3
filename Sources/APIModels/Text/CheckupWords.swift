import Raft
import Routing
import Wire

/// A checkup in words: what was found, with names and figures, and what to do about it.
package struct CheckupWords {
    package let state: RoutingState
    package let project: ProjectID
    package let time: LogTime

    package init(state: RoutingState, project: ProjectID, time: LogTime) {
        self.state = state
        self.project = project
        self.time = time
    }

    /// The whole checkup.
    package func view(_ checkup: Checkup, clocks report: ClockReport, index: String)
        -> API.CheckupView
    {
        let findings = ClockFinding.all(in: report)
        let verdict = findings.map(\.verdict).max() ?? .ok
        let evidence = findings.map { API.Evidence($0.verdict, .of($0, in: report), text: $0.text) }
        let fine = API.Evidence(verdict, .clocksAgree, text: "No clock skew was detected.")
        return API.CheckupView(
            index: index, project: "\(project)", at: time.text,
            verdict: max(checkup.verdict, verdict).word, checks: checkup.ten.map(view),
            deliveries: view(checkup.deliveries), botProgram: checkup.botProgram.map(view),
            chats: checkup.chats.map(view),
            clocks: API.CheckView(
                id: "clocks", title: "Clocks", verdict: verdict.word,
                evidence: evidence.isEmpty ? [fine] : evidence, fix: findings.first?.fix),
            recommendations: checkup.recommendsReassigning ? [.reassignWhenAway] : nil)
    }

    private func view(_ result: Checkup.Result) -> API.CheckView {
        var fixes: [String] = []
        for finding in result.findings {
            if let fix = fix(finding), !fixes.contains(fix) { fixes.append(fix) }
        }
        return API.CheckView(
            id: result.check.words.id, title: result.check.words.title,
            verdict: result.verdict.word, evidence: result.findings.map(evidence),
            fix: fixes.isEmpty ? nil : fixes.joined(separator: " "),
            registerURL: result.findings.compactMap(registerURL).first)
    }

    private func registerURL(_ finding: Checkup.Finding) -> String? {
        if case .telegram(.missingUpdates(_, let url)) = finding { url?.string } else { nil }
    }

    private func evidence(_ finding: Checkup.Finding) -> API.Evidence {
        var evidence = API.Evidence(finding.verdict, .of(finding, in: state))
        switch finding {
        case .telegram(let finding): evidence.text = telegram(finding)
        case .link(let finding): tell(finding, in: &evidence)
        case .roster(let finding): tell(finding, in: &evidence)
        case .agent(let finding): tell(finding, in: &evidence)
        case .session(let finding): tell(finding, in: &evidence)
        case .program(let finding): evidence.text = program(finding)
        case .chat(let finding): tell(finding, in: &evidence)
        case .more(let others, _): evidence.text = "\(others) more not shown."
        }
        return evidence
    }

    private func telegram(_ finding: Checkup.TelegramFinding) -> String {
        switch finding {
        case .bot(let username): "The bot token belongs to @\(username)."
        case .noToken: "The project has no bot token, or this cluster cannot decrypt it."
        case .tokenRefused(let reason): "Telegram rejected the bot token: \(reason)."
        case .loggedOut: "The bot was logged out of its Bot API server, which refuses every call."
        case .otherBot(let username, let expected):
            "The bot token belongs to @\(username), but the project's bot username is @\(expected)."
        case .frozen: "Telegram has frozen the bot, and refuses its messages."
        case .silent(let reason): "The request to Telegram failed: \(reason)."
        case .webhook(let url, let pending):
            "Telegram delivers updates to \(url); \(count(Int(clamping: pending), "update")) "
                + "pending."
        case .noWebhook: "The bot has no webhook, so customer messages do not reach Roundhouse."
        case .foreignWebhook(let url):
            "Telegram delivers updates to \(url), which is not this project's webhook URL."
        case .otherAddress(let url, let own):
            "Telegram delivers updates to \(url), but the nodes' public URLs are "
                + own.map(\.string).joined(separator: ", ") + "."
        case .updatesWait(let pending):
            "\(pending) updates are pending at Telegram; the warning threshold is "
                + "\(Checkup.pendingUpdates)."
        case .webhookError(let reason, let at, _):
            "The last webhook delivery error was \(ago(at)), at \(at.text): \(reason)."
        case .webhookNotAsked: "The webhook cannot be checked without a valid bot token."
        case .polling(let pending):
            "The leader fetches updates by long polling; "
                + "\(count(Int(clamping: pending), "update")) pending."
        case .webhookBlocksPolling(let url):
            "The project uses polling, but Telegram delivers updates to the webhook \(url)."
        case .pollingFails(let failure): "Polling fails: \(failure.reason)."
        case .syncFails(let failure):
            "The webhook does not match the project's settings yet: \(failure.reason)."
        case .webhookBroken(let fallback):
            "The webhook stopped delivering at \(fallback.since.text), so the leader uses long "
                + "polling between attempts. "
                + (fallback.reason.isEmpty
                    ? "Telegram reports no error." : "The last error was: \(fallback.reason).")
        case .missingUpdates(let kinds, _):
            "The webhook's allowed_updates lacks \(kinds.map(\.string).joined(separator: ", ")), "
                + "so Telegram discards those updates."
        }
    }

    private func program(_ finding: Checkup.ProgramFinding) -> String {
        func lastSeen(_ since: LogTime, _ reason: Text?) -> String {
            "It was last seen \(ago(since))." + (reason.map { " Last error: \($0)." } ?? "")
        }
        return switch finding {
        case .connected(let pending):
            "The bot program is connected; \(count(pending, "update")) pending."
        case .neverConnected: "The bot program has never connected."
        case .disconnected(let since, let reason):
            "The bot program is not taking updates. \(lastSeen(since, reason))"
        case .unreachable(let since, let reason):
            "The bot program is unreachable, so its customers are handed to agents. "
                + lastSeen(since, reason)
        case .backlog(let updates, let since):
            "The backlog has \(count(updates, "update")); the oldest arrived \(ago(since))."
        case .dropped(let updates, let at):
            "The backlog has dropped \(count(Int(clamping: updates), "update")) in total, most "
                + "recently \(ago(at))."
        }
    }

    private func tell(_ finding: Checkup.LinkFinding, in evidence: inout API.Evidence) {
        func tell(_ link: LinkID, _ text: (String) -> String) {
            let name = state.named(link)
            evidence.link = name
            evidence.text = text(name.name)
        }
        switch finding {
        case .work(let links):
            evidence.text =
                links == 0 ? "The project has no links." : "\(count(links, "link")) working."
        case .workAtOneNode(let links, let url):
            evidence.text =
                "\(count(links, "link")) working, but only while the node at \(url) is up."
        case .off(let link): tell(link) { "The link \($0) is disabled." }
        case .expired(let link, let at):
            tell(link) { "The link \($0) expired \(ago(at)), at \(at.text)." }
        case .toOtherBot(let link, let username):
            tell(link) {
                "The link \($0) opens @\(username), but the bot token belongs to another bot."
            }
        case .toUnready(let link, let target):
            let other = state.project(target)?.settings.name.string ?? "project \(target)"
            tell(link) {
                "The link \($0) sends some clicks to the project \(other), which has no bot token."
            }
        case .withoutPool(let link):
            tell(link) { "The link \($0) uses a deleted pool, so it routes to the whole project." }
        }
    }

    private func tell(_ finding: Checkup.RosterFinding, in evidence: inout API.Evidence) {
        func tell(_ pool: PoolID, _ links: Int, _ text: String) {
            evidence.pool = state.named(pool)
            evidence.text =
                "The pool \(state.named(pool).name) \(text); it is used by \(count(links, "link"))."
        }
        func tell(_ agent: AgentID, _ text: String) {
            evidence.agent = state.named(agent)
            evidence.text = "\(state.named(agent).name) \(text)."
        }
        func tell(_ link: LinkID, _ text: String) {
            evidence.link = state.named(link)
            evidence.text = "The link \(state.named(link).name) \(text)."
        }
        switch finding {
        case .manned(let members, let pools):
            let more = pools == 0 ? "" : "; \(count(pools, "pool")) staffed"
            evidence.text = "\(count(members, "active member")) with the Reply permission\(more)."
        case .empty: evidence.text = "No active member has the Reply permission."
        case .emptyPool(let pool, let links):
            tell(pool, links, "has no active member with the Reply permission")
        case .inScope(let members):
            evidence.text = "\(count(members, "member")) can be assigned sessions."
        case .nobodyInScope: evidence.text = "No member can be assigned sessions."
        case .poolOutOfScope(let pool, let links):
            tell(pool, links, "has no member who is in scope and has a seat")
        case .unspoken(let link, let language):
            tell(link, "uses the language \(language), which no agent in scope speaks")
        case .preferredNobody(let link): tell(link, "has no preferred agent who is in scope")
        case .leftOut(let agent, 0): tell(agent, "is not in the agent scope")
        case .leftOut(let agent, let waiting):
            tell(
                agent,
                "is not in the agent scope, and \(count(waiting, "session")) "
                    + "\(waiting == 1 ? "is" : "are") waiting")
        case .seatsUnlimited: evidence.text = "Seats are not limited."
        case .seats(let taken, let seats): evidence.text = "\(taken) of \(seats) seats in use."
        case .overSeat(let agent, let seats):
            tell(
                agent,
                "has the Reply permission but no seat; the project has \(count(seats, "seat"))")
        }
    }

    private func tell(_ finding: Checkup.AgentFinding, in evidence: inout API.Evidence) {
        func tell(_ agent: AgentID, _ text: String) {
            evidence.agent = state.named(agent)
            evidence.text = "\(state.named(agent).name) \(text)."
        }
        switch finding {
        case .pagesCurrent(let pages):
            evidence.text =
                pages == 0
                ? "No member has the console open."
                : "\(count(pages, "member")) with an up-to-date console tab."
        case .stalePage(let agent, let since, let shown, let given):
            tell(
                agent,
                "was assigned a session \(ago(since)) at log index \(given), but the console has "
                    + "shown updates only up to index \(shown)")
        case .mayNotify(let members):
            evidence.text = "\(count(members, "member")) with notifications allowed in an open tab."
        case .notificationsBlocked(let agent, let pages):
            tell(
                agent,
                "has \(count(pages, "console tab")) open, but the browser does not allow "
                    + "notifications")
        case .noPageOpen:
            evidence.text = "Notifications cannot be checked because no agent has the console open."
        case .active(let members):
            evidence.text = "\(count(members, "member")) active in the last 7 days."
        case .neverSignedIn(let agent): tell(agent, "has never signed in")
        case .inactive(let agent, let since):
            tell(agent, "was last active \(ago(since)), at \(since.text)")
        }
    }

    private func tell(_ finding: Checkup.SessionFinding, in evidence: inout API.Evidence) {
        func tell(_ session: SessionID, _ text: String) {
            evidence.session = "\(session)"
            evidence.text = text
        }
        switch finding {
        case .quiet(let sessions):
            evidence.text =
                "\(count(sessions, "completed session")) checked; no customer wrote after "
                + "completion."
        case .writtenAfter(let session, let at):
            tell(
                session,
                "Session \(session) is completed, but its customer, who is blocked by the team, "
                    + "wrote \(ago(at)).")
        case .waitsAgain(let session, let since):
            tell(
                session,
                "Session \(session) had an agent before and is unassigned again; it started "
                    + "waiting \(ago(since)).")
        case .delivered: evidence.text = "No failed messages."
        case .delayed(let session, let messages, let since):
            tell(
                session,
                "\(count(messages, "message")) queued; the oldest, in session \(session), was "
                    + "written \(ago(since)).")
        case .botAPIDown(let messages, let reason):
            evidence.text =
                "\(count(messages, "message")) cannot be sent because the Bot API is unavailable: "
                + "\(reason)."
        case .failed(let session, let messages, let reason):
            tell(
                session,
                "\(count(messages, "message")) in session \(session) failed: "
                    + "\(StoredReason.text(reason)).")
        case .uncertain(let session, let messages, let reason):
            tell(
                session,
                "\(count(messages, "message")) in session \(session) may not have arrived: "
                    + "\(StoredReason.text(reason)).")
        }
    }

    /// A number with its noun.
    func count(_ number: Int, _ noun: String) -> String {
        "\(number) \(noun)\(number == 1 ? "" : "s")"
    }

    /// How long ago something was, in its largest unit.
    private func ago(_ at: LogTime) -> String {
        let seconds = Int(max(0, time.milliseconds - at.milliseconds) / 1000)
        switch seconds {
        case ..<120: return "\(count(seconds, "second")) ago"
        case ..<7200: return "\(count(seconds / 60, "minute")) ago"
        case ..<172_800: return "\(count(seconds / 3600, "hour")) ago"
        default: return "\(count(seconds / 86_400, "day")) ago"
        }
    }
}

extension RoutingState {
    /// A link by id and name.
    package func named(_ id: LinkID) -> API.Named {
        API.Named(id: "\(id)", name: link(id)?.settings.name.string ?? "link \(id)")
    }
}
