import Raft
import Routing
import Wire

/// A finding as a code with values, from which a client builds a sentence in its own language. The
/// codes are part of the API. The console's tests read them from this file.
struct CodedFinding {
    let code: String
    let values: API.FindingValues

    private init(_ code: String, _ values: API.FindingValues = .init()) {
        self.code = code
        self.values = values
    }

    static let clocksAgree = Self("clocksAgree")

    static func of(_ finding: ClockFinding, in report: ClockReport) -> Self {
        guard let node = finding.node else {
            let skew = report.logSkewMilliseconds ?? 0
            let values = API.FindingValues(seconds: abs(skew) / 1000)
            return skew > 0 ? Self("logTimeAhead", values) : Self("logTimeBehind", values)
        }
        let skew = report.clocks.first { $0.node == node }?.skewMilliseconds ?? 0
        let values = API.FindingValues(seconds: abs(skew) / 1000, node: "\(node)")
        return skew > 0 ? Self("clockAhead", values) : Self("clockBehind", values)
    }

    static func of(_ finding: Checkup.Finding, in state: RoutingState) -> Self {
        switch finding {
        case .telegram(let finding): telegram(finding)
        case .link(let finding): link(finding, in: state)
        case .roster(let finding): roster(finding)
        case .agent(let finding): agent(finding)
        case .session(let finding): session(finding)
        case .program(let finding): program(finding)
        case .chat(let finding): chat(finding)
        case .more(let others, _): Self("more", .init(count: others))
        }
    }

    private static func telegram(_ finding: Checkup.TelegramFinding) -> Self {
        switch finding {
        case .bot(let username): Self("bot", .init(username: username.string))
        case .noToken: Self("noToken")
        case .tokenRefused(let reason): Self("tokenRefused", .init(reason: reason.string))
        case .loggedOut: Self("botLoggedOut")
        case .otherBot(let username, let expected):
            Self("otherBot", .init(username: username.string, expected: [expected.string]))
        case .frozen: Self("botFrozen")
        case .silent(let reason): Self("telegramUnavailable", .init(reason: reason.string))
        case .webhook(let url, let pending):
            Self("webhook", .init(count: Int(clamping: pending), url: url.string))
        case .noWebhook: Self("noWebhook")
        case .foreignWebhook(let url): Self("foreignWebhook", .init(url: url.string))
        case .otherAddress(let url, let own):
            Self("otherAddress", .init(url: url.string, expected: own.map(\.string)))
        case .updatesWait(let pending):
            Self(
                "updatesPending",
                .init(count: Int(clamping: pending), limit: Int(Checkup.pendingUpdates)))
        case .webhookError(let reason, let at, _):
            Self("webhookError", .init(at: at.text, reason: reason.string))
        case .webhookNotAsked: Self("webhookNotChecked")
        case .polling(let pending): Self("polling", .init(count: Int(clamping: pending)))
        case .webhookBlocksPolling(let url): Self("webhookBlocksPolling", .init(url: url.string))
        case .pollingFails(let failure): Self("pollingFails", values(failure))
        case .syncFails(let failure): Self("syncFails", values(failure))
        case .webhookBroken(let fallback):
            Self(
                "webhookBroken",
                .init(
                    at: fallback.since.text,
                    reason: fallback.reason.isEmpty ? nil : fallback.reason.string))
        case .missingUpdates(let kinds, _):
            Self("missingUpdates", .init(expected: kinds.map(\.string)))
        }
    }

    private static func values(_ failure: IntakeFailure) -> API.FindingValues {
        let cause =
            switch failure.cause {
            case .unavailable: "unavailable"
            case .unauthorized: "badToken"
            case .rateLimited: "rateLimited"
            case .otherPoller: "otherPoller"
            case .webhookActive: "webhookActive"
            case .rejected: "rejected"
            case .noURL: "noURL"
            }
        return .init(cause: cause, reason: failure.reason.string)
    }

    private static func values(failed messages: Int, _ reason: Text) -> API.FindingValues {
        let words = DeliveryWords(reason: reason)
        return .init(
            count: messages, cause: words.code, failureCause: words.cause,
            reason: StoredReason.text(reason))
    }

    private static func link(_ finding: Checkup.LinkFinding, in state: RoutingState) -> Self {
        switch finding {
        case .work(let links):
            links == 0 ? Self("noLinks") : Self("linksWork", .init(count: links))
        // A new code would reach clients that reject unknown ones, as soon as a cluster upgrades.
        case .workAtOneNode(let links, let url):
            Self("linksWork", .init(count: links, url: url.string))
        case .off: Self("linkDisabled")
        case .expired(_, let at): Self("linkExpired", .init(at: at.text))
        case .toOtherBot(_, let username): Self("linkToOtherBot", .init(username: username.string))
        case .toUnready(_, let target):
            Self(
                "linkToUnreadyProject",
                .init(project: state.project(target)?.settings.name.string ?? "\(target)"))
        case .withoutPool: Self("linkWithoutPool")
        }
    }

    private static func roster(_ finding: Checkup.RosterFinding) -> Self {
        switch finding {
        case .manned(let members, 0): Self("staffed", .init(count: members))
        case .manned(let members, _): Self("staffedWithPools", .init(count: members))
        case .empty: Self("noMembers")
        case .emptyPool(_, let links): Self("emptyPool", .init(count: links))
        case .inScope(let members): Self("inScope", .init(count: members))
        case .nobodyInScope: Self("nobodyInScope")
        case .poolOutOfScope(_, let links): Self("poolOutOfScope", .init(count: links))
        case .unspoken(_, let language): Self("languageUnspoken", .init(language: language.string))
        case .preferredNobody: Self("nobodyPreferred")
        case .leftOut(_, 0): Self("outOfScope")
        case .leftOut(_, let waiting): Self("outOfScopeWithQueue", .init(count: waiting))
        case .seatsUnlimited: Self("seatsUnlimited")
        case .seats(let taken, let seats): Self("seats", .init(count: taken, limit: seats))
        case .overSeat(_, let seats): Self("noSeat", .init(count: seats))
        }
    }

    private static func agent(_ finding: Checkup.AgentFinding) -> Self {
        switch finding {
        case .pagesCurrent(0): Self("noTabs")
        case .pagesCurrent(let members): Self("tabsCurrent", .init(count: members))
        case .stalePage(_, let since, _, _): Self("staleTab", .init(at: since.text))
        case .mayNotify(let members): Self("notificationsAllowed", .init(count: members))
        case .notificationsBlocked(_, let pages): Self("notificationsBlocked", .init(count: pages))
        case .noPageOpen: Self("notificationsNotChecked")
        case .active(let members): Self("active", .init(count: members))
        case .neverSignedIn: Self("neverSignedIn")
        case .inactive(_, let since): Self("inactive", .init(at: since.text))
        }
    }

    private static func program(_ finding: Checkup.ProgramFinding) -> Self {
        switch finding {
        case .connected(let pending): Self("programConnected", .init(count: pending))
        case .neverConnected: Self("programNeverConnected")
        case .disconnected(let since, let reason):
            Self("programDisconnected", .init(at: since.text, reason: reason?.string))
        case .unreachable(let since, let reason):
            Self("programUnreachable", .init(at: since.text, reason: reason?.string))
        case .backlog(let updates, let since):
            Self("programBacklog", .init(count: updates, at: since.text))
        case .dropped(let updates, let at):
            Self("programDropped", .init(count: Int(clamping: updates), at: at.text))
        }
    }

    private static func chat(_ finding: Checkup.ChatFinding) -> Self {
        switch finding {
        case .served(let chats): Self("chatsServed", .init(count: chats))
        case .requests(let chats): Self("chatRequests", .init(count: chats))
        case .businessModeOff: Self("businessModeOff")
        case .groupsNotAllowed: Self("groupsNotAllowed")
        case .privacyModeOn: Self("privacyModeOn")
        case .privacyMode: Self("privacyMode")
        case .disconnected: Self("chatDisconnected")
        case .removed: Self("botRemoved")
        case .restricted: Self("botRestricted")
        case .cannotReply: Self("cannotReply")
        case .missingRights(_, let rights):
            Self("missingRights", .init(expected: rights.checkupWords.map(\.name)))
        case .answeredByBoth(let chats): Self("programAlsoAnswers", .init(count: chats))
        }
    }

    private static func session(_ finding: Checkup.SessionFinding) -> Self {
        switch finding {
        case .quiet(let sessions): Self("completedQuiet", .init(count: sessions))
        case .writtenAfter(_, let at): Self("blockedCustomerWrote", .init(at: at.text))
        case .waitsAgain(_, let since): Self("waitingAgain", .init(at: since.text))
        case .delivered: Self("delivered")
        case .delayed(_, let messages, let since):
            Self("deliveryDelayed", .init(count: messages, at: since.text))
        case .botAPIDown(let messages, let reason):
            Self("botAPIDown", .init(count: messages, reason: reason.string))
        case .failed(_, let messages, let reason):
            Self("deliveryFailed", values(failed: messages, reason))
        case .uncertain(_, let messages, let reason):
            Self("deliveryUncertain", .init(count: messages, reason: StoredReason.text(reason)))
        }
    }
}
