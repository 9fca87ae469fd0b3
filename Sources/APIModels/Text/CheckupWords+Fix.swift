import Routing

extension CheckupWords {
    /// What to do about a finding, in one sentence; nil where there is nothing to do.
    func fix(_ finding: Checkup.Finding) -> String? {
        switch finding {
        case .telegram(let finding): fix(finding)
        case .link(let finding): fix(finding)
        case .roster(let finding): fix(finding)
        case .agent(let finding): fix(finding)
        case .session(let finding): fix(finding)
        case .program(let finding): fix(finding)
        case .chat(let finding): fix(finding)
        case .more: nil
        }
    }

    private static let newToken =
        "Copy the bot token from BotFather into the project settings"

    private func fix(_ finding: Checkup.TelegramFinding) -> String? {
        switch finding {
        case .noToken, .tokenRefused, .webhookNotAsked: "\(Self.newToken)."
        case .loggedOut: IntakeFailure.loggedOutAdvice
        case .otherBot:
            "In the project settings, correct either the bot token or the bot username."
        case .frozen: "Contact Telegram's support, and then send the failed replies again."
        case .silent:
            "Run the checkup again in a minute, or when Telegram's rate limit has ended. If "
                + "Telegram still does not respond, ask an operator to check the connection to the "
                + "Bot API."
        case .noWebhook, .foreignWebhook:
            "Register the webhook on the project's page. Any other service that uses this bot will "
                + "stop receiving its updates."
        case .otherAddress:
            "If this URL belongs to a load balancer or proxy, set it as public.url on the nodes. "
                + "Otherwise, register the webhook again."
        case .updatesWait, .webhookError(_, _, isRecent: true):
            "Check that Telegram can reach the webhook URL over HTTPS with a valid certificate. "
                + "If the error is 401 Unauthorized, Telegram has the wrong secret: register the "
                + "webhook again."
        case .webhookBroken:
            "Check the webhook's DNS records, firewall, proxy and certificate. Roundhouse returns "
                + "to the webhook by itself."
        case .webhookBlocksPolling: IntakeFailure.Cause.webhookActive.advice
        case .pollingFails(let failure), .syncFails(let failure): failure.cause.advice
        case .missingUpdates where Checkup.Finding.telegram(finding).verdict != .ok:
            "Register the webhook again to restore allowed_updates."
        case .bot, .webhook, .webhookError, .polling, .missingUpdates: nil
        }
    }

    private func fix(_ finding: Checkup.ProgramFinding) -> String? {
        switch finding {
        case .neverConnected:
            "Set the program's Bot API base URL to Roundhouse's URL followed by /api/telegram, "
                + "and restart the program."
        case .disconnected, .unreachable:
            "Check that the program is running, and the connection between it and Roundhouse."
        case .backlog: "Check the program's log for an update that fails or takes long."
        case .dropped:
            "Dropped updates cannot be recovered. Keep the program running and fast enough to "
                + "empty its backlog."
        case .connected: nil
        }
    }

    private func fix(_ finding: Checkup.LinkFinding) -> String? {
        switch finding {
        case .off: "Enable the link, or remove it from the places where it is published."
        case .expired:
            "Extend the link's expiry time, or remove the link from the places where it is "
                + "published."
        case .toOtherBot: "Set the project's bot username to the bot that the token belongs to."
        case .toUnready: "Set a bot token for that project, or change the link's rules."
        case .withoutPool: "Choose another pool for the link, or clear its pool."
        case .workAtOneNode:
            "Ask an operator to give all nodes one public URL, behind a load balancer or DNS "
                + "failover. Then publish the links' new addresses."
        case .work: nil
        }
    }

    private func fix(_ finding: Checkup.RosterFinding) -> String? {
        switch finding {
        case .empty: "Add an active member who has the Reply permission."
        case .emptyPool:
            "Add active members with the Reply permission to the pool. Until then, its sessions "
                + "are routed to the whole project."
        case .nobodyInScope:
            "Make sure that an active member has the Reply permission, is in scope and has a seat."
        case .poolOutOfScope:
            "Mark members of the pool as in scope, or move them up the member list so that they "
                + "get a seat."
        case .unspoken:
            "Add the language tag to a member who is in scope, or change the link's language."
        case .preferredNobody: "Change the link's preferred agents, or mark them as in scope."
        case .leftOut(_, waiting: 1...):
            "Mark the agent as in scope, or set the agent scope to all agents."
        case .overSeat:
            "Increase the number of seats, or move members who need a seat up the member list."
        case .manned, .inScope, .leftOut, .seatsUnlimited, .seats: nil
        }
    }

    private func fix(_ finding: Checkup.AgentFinding) -> String? {
        switch finding {
        case .stalePage: "Ask the agent to reload the console, or to sign out and sign in again."
        case .notificationsBlocked: "Allow notifications for the console in the agent's browser."
        case .noPageOpen: "Run the checkup again when an agent has the console open."
        case .neverSignedIn, .inactive:
            "Ask the agent to sign in, or remove the agent from the project to free the seat."
        case .pagesCurrent, .mayNotify, .active: nil
        }
    }

    private func fix(_ finding: Checkup.SessionFinding) -> String? {
        switch finding {
        case .writtenAfter: "Unblock the customer if the team should reply."
        case .waitsAgain: "Claim the session, or open it to see why it is waiting."
        case .failed(_, _, let reason): DeliveryWords(reason: reason).advice
        case .uncertain:
            "Open the session and check whether the message arrived. If it did not, send it again."
        case .delayed:
            "Telegram may be limiting the bot's rate. If the queue does not shrink, ask an "
                + "operator to check the leader's connection to the Bot API."
        case .botAPIDown:
            "Ask an operator to check the connection to the Bot API. Queued messages are sent "
                + "automatically once Telegram responds."
        case .quiet, .delivered: nil
        }
    }
}
