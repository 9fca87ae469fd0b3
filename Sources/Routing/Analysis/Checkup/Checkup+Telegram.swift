import Wire

// The checks that need what Telegram says: token, webhook, links.
extension RoutingState {
    func token(in slot: Int, _ bot: CheckupEvidence.Answer<Text>) -> [Checkup.TelegramFinding] {
        let expected = rooms[slot].project.settings.botUsername
        switch bot {
        case .noToken: return [.noToken]
        case .refused(let reason) where IntakeFailure(.unauthorized, reason).isLoggedOut:
            return [.loggedOut]
        case .refused(let reason): return [.tokenRefused(reason: reason)]
        case .silent(let reason): return [.silent(reason: reason)]
        case .told(let username) where username.lowercased == expected.lowercased:
            // Only a refused message reveals that a bot is frozen.
            let isFrozen = botProblems(of: rooms[slot].project.id).contains { $0.cause == .frozen }
            return [.bot(username: username)] + (isFrozen ? [.frozen] : [])
        case .told(let username): return [.otherBot(username: username, expected: expected)]
        }
    }

    func webhook(
        in slot: Int, _ evidence: CheckupEvidence, at time: LogTime
    ) -> [Checkup.TelegramFinding] {
        let project = rooms[slot].project
        var failures: [Checkup.TelegramFinding] = []
        // Telegram's response shows whether a webhook is still in the way.
        if let failure = project.intake.pollFailure, failure.cause != .webhookActive {
            failures.append(.pollingFails(failure))
        }
        if let failure = project.intake.syncFailure { failures.append(.syncFails(failure)) }
        if let fallback = project.intake.fallback { failures.append(.webhookBroken(fallback)) }
        switch evidence.webhook {
        case .refused(let reason) where IntakeFailure(.unauthorized, reason).isLoggedOut:
            return [.loggedOut]
        case .noToken, .refused: return failures + [.webhookNotAsked]
        case .silent(let reason): return failures + [.silent(reason: reason)]
        case .told(let told) where project.isPolled && told.url.isEmpty:
            return failures.isEmpty ? [.polling(pending: told.pending)] : failures
        case .told(let told) where project.settings.intake == .polling:
            return [.webhookBlocksPolling(url: told.url)] + failures
        case .told(let told):
            let address = address(of: told, in: slot, own: evidence.addresses)
            var findings = [address] + failures
            if !told.url.isEmpty, !told.missingUpdates.isEmpty {
                let point = webhookPoint(of: project.id)
                let isOwn = address.verdict == .ok || (point?.url == told.url && point?.by != nil)
                findings.append(.missingUpdates(told.missingUpdates, url: isOwn ? told.url : nil))
            }
            // Telegram reports no error for some stalls.
            let isStalled = botProblems(of: project.id).contains { $0.cause == .updatesFailing }
            if told.pending >= Checkup.pendingUpdates || (isStalled && told.pending > 0) {
                findings.append(.updatesWait(told.pending))
            }
            if let error = told.lastError {
                let ends = error.at.adding(milliseconds: Checkup.errorMilliseconds)
                findings.append(
                    .webhookError(reason: error.reason, at: error.at, isRecent: time < ends))
            }
            return findings
        }
    }

    private func address(
        of webhook: CheckupEvidence.Webhook, in slot: Int, own: [Text]
    ) -> Checkup.TelegramFinding {
        let url = webhook.url
        if url.isEmpty { return .noWebhook }
        let path = Array("/telegram/\(rooms[slot].project.id)".utf8)
        guard url.utf8.count > path.count, url.utf8.suffix(path.count) == path[...] else {
            return .foreignWebhook(url: url)
        }
        guard own.contains(Text(Array(url.utf8.dropLast(path.count)))) else {
            return .otherAddress(url: url, own: Set(own).sorted())
        }
        return .webhook(url: url, pending: webhook.pending)
    }

    func links(
        in slot: Int, _ evidence: CheckupEvidence, at time: LogTime
    ) -> [Checkup.LinkFinding] {
        let project = rooms[slot].project
        var findings: [Checkup.LinkFinding] = []
        var working = 0
        for link in linkList where link.settings.project == project.id && link.lifecycle == .active
        {
            let before = findings.count
            if !link.settings.isEnabled {
                findings.append(.off(link.id))
            } else if let expires = link.settings.expires, expires <= time {
                findings.append(.expired(link.id, expires))
            } else {
                if case .told(let username) = evidence.bot,
                    username.lowercased != project.settings.botUsername.lowercased
                {
                    findings.append(
                        .toOtherBot(link.id, username: project.settings.botUsername))
                }
                if let pool = link.settings.pool, poolRooms[pool] == nil {
                    findings.append(.withoutPool(link.id))
                }
                for target in Set(link.terms.rules.map(\.project)).sorted()
                where isManager(evidence.reader, of: target)
                    && self.project(target)?.settings.sealedToken.isEmpty ?? true
                {
                    findings.append(.toUnready(link.id, target))
                }
            }
            if findings.count == before { working += 1 }
        }
        if working > 0, let url = evidence.unsharedURL {
            findings.append(.workAtOneNode(working, url: url))
        } else if findings.isEmpty || working > 0 {
            findings.append(.work(working))
        }
        return findings
    }
}
