import Routing
import Wire

/// The routing state as the API shows it to one agent.
extension RoutingState {
    /// An agent by id and name; a deleted agent keeps the name.
    package func named(_ id: AgentID) -> API.Named {
        let agent = agent(id)
        return API.Named(
            id: "\(id)", name: agent?.name.string ?? "agent \(id)", lifecycle: agent?.lifecycle)
    }

    /// A pool by id and name.
    func named(_ id: PoolID) -> API.Named {
        API.Named(id: "\(id)", name: pool(id)?.settings.name.string ?? "pool \(id)")
    }

    /// An agent as colleagues see it.
    package func summary(_ id: AgentID, presence: Presence) -> API.AgentSummary {
        API.AgentSummary(
            id: "\(id)", name: agent(id)?.name.string ?? "agent \(id)", presence: presence.word)
    }

    /// An agent as the members of a project see them.
    func summary(_ id: AgentID, in project: ProjectID, at time: LogTime) -> API.AgentSummary {
        var view = summary(id, presence: presence(of: id, in: project, at: time))
        view.phoneUntil = phoneUntil(of: id, in: project, at: time)?.text
        return view
    }

    /// What If-Match takes for a setting, without its quotes.
    package func etag(of setting: Setting) -> String? { version(of: setting).map { "\($0)" } }

    /// An agent's account as a manager or an administrator sees it.
    package func detail(_ agent: Agent, for viewer: AgentID, at time: LogTime) -> API.AgentDetail {
        API.AgentDetail(
            id: "\(agent.id)", login: agent.login.string, name: agent.name.string,
            isAdmin: agent.isAdmin, isActive: agent.isActive, status: agent.lifecycle.word,
            hasChosenPassword: agent.hasChosenPassword,
            hasTwoFactor: self.agent(viewer)?.isAdmin == true
                ? twoFactor(of: agent.id) != nil : nil,
            isTokenManaged: agent.isTokenManaged ? true : nil, away: agent.isAway,
            presence: presence(of: agent.id, seenBy: viewer, at: time).word,
            phoneUntil: phoneUntil(of: agent.id, seenBy: viewer, at: time)?.text,
            openSessions: openCount(of: agent.id, seenBy: viewer),
            load: load(of: agent.id, seenBy: viewer),
            snoozedSessions: snoozedCount(of: agent.id, seenBy: viewer),
            openLimit: Int(agent.openLimit),
            newPerMinute: Int(agent.newPerMinute),
            lastSignIn: agent.lastSignIn?.text,
            onlineSeconds: agent.onlineMilliseconds(at: time) / 1000,
            etag: etag(of: Setting(.agent, of: agent.id)),
            sso: self.agent(viewer)?.isAdmin == true
                ? ssoIdentity(of: agent.id).map(API.SSOLink.init) : nil,
            formerSso: self.agent(viewer)?.isAdmin == true
                ? formerSSOIdentity(of: agent.id).map(API.FormerSSOLink.init) : nil)
    }

    /// Who is signed in. The caller fills in the projects, which may be many and large.
    package func me(_ id: AgentID, node: String, nodes: [String], index: String, at time: LogTime)
        -> API.Me?
    {
        guard let agent = agent(id) else { return nil }
        return API.Me(
            agent: API.Me.Own(
                id: "\(id)", login: agent.login.string, name: agent.name.string,
                isAdmin: agent.isAdmin, away: agent.isAway,
                presence: presence(of: id, at: time).word,
                phoneUntil: phoneUntil(of: id, at: time)?.text, mentions: mentionIDs(of: id),
                lostSessions: lostSessionViews(of: id, at: time)),
            projects: [], nodes: nodes, node: node,
            index: index, sso: API.OwnSSO(agent, in: self))
    }

    /// A project as an agent has it who sees it.
    package func view(_ project: Project, for viewer: AgentID, at time: LogTime)
        -> API.Me.OwnProject
    {
        let isManager = permissions(of: viewer, in: project.id).contains(.manage)
        let chatRequests = isManager ? chatRequestCount(in: project) : 0
        var problems = botProblems(of: project.id).map {
            API.BotProblem($0, of: project, showsCause: isManager)
        }
        if isManager, let fallback = project.intake.fallback {
            problems.append(API.BotProblem(fallback))
        }
        return API.Me.OwnProject(
            id: "\(project.id)", name: project.settings.name.string,
            botUsername: project.settings.botUsername.string, status: project.lifecycle.word,
            mode: project.settings.mode.word,
            permissions: permissions(of: viewer, in: project.id).words,
            members: project.members.map { summary($0.agent, in: project.id, at: time) },
            tags: deskBook(of: project.id).tags.map(\.string),
            replyTargetRevision: replyTargetRevision(of: project.id),
            customerSchemaRevision: customerSchemaRevision(of: project.id),
            outcomeTypesRevision: outcomeTypesRevision(of: project.id),
            hasBot: hasBot(project.id) ? true : nil,
            hasRatings: project.settings.ratings.enabled ? true : nil,
            dedicatedAgents: project.settings.dedicatedAgents ? true : nil,
            hasChats: usesConnectedChats(project) ? true : nil,
            chatRequests: chatRequests > 0 ? chatRequests : nil,
            botProblems: problems.isEmpty ? nil : problems,
            translation: translates(project.id) ? true : nil,
            visibleFeatures: API.Me.FeatureReasons(visibleFeatures(of: project)))
    }

    /// A session as lists show it to an agent.
    package func view(_ session: Session, for viewer: AgentID, at time: LogTime) -> API.Session {
        let opening = opening(of: session)
        let key = "\(session.user)"
        let origin = session.chatKind == .bot ? nil : origin(of: session)
        let unsubscriber = unsubscribedCustomers(of: session.project)[session.user]
        return API.Session(
            id: "\(session.id)", project: "\(session.project)", state: session.state.word,
            version: Int64(clamping: session.version), owner: session.owner.map { named($0) },
            customer: API.Customer(
                id: key, kind: session.chatKind.word,
                telegramId: session.chatKind == .bot && !session.isErased
                    ? key : origin?.telegramId,
                name: session.name.string,
                username: session.username.string, language: session.language.string,
                isBlocked: session.isBlocked, unreachable: session.unreachable?.word,
                isBarred: isBarred(session.user, of: session.project),
                isUnsubscribed: unsubscriber == nil ? nil : true,
                unsubscribedBy: unsubscriber?.word,
                firstSource: session.customersFirstTouch.map { source($0) },
                lastSource: session.customersLastTouch.map { source($0) }),
            chat: origin?.chat,
            source: session.touches.last.map { source($0) },
            firstSource: session.firstTouch.map { source($0) }, openedAt: session.openedAt.text,
            waitingSince: session.waitingSince?.text,
            lastMessage: session.last.map { view($0) },
            unread: Int(session.unread), canClaim: canClaim(viewer, session.id, at: time),
            isAlerted: session.isAlerted, pool: session.pool.map { named($0) },
            headStartSeconds: API.shown(headStart: session.headStartSeconds),
            spokenLanguage: session.spokenLanguage.string,
            replyLanguage: session.replyLanguage.map {
                API.ReplyLanguageView(detected: $0.detected, chosen: $0.chosen)
            },
            tags: tags(of: session.id).map(\.string),
            snoozedUntil: session.snooze?.until.text, wokeAt: session.wokeAt?.text,
            awaitsFirstAnswer: awaitsFirstAnswer(session) ? true : nil,
            isUnopened: opening.isAwaited || session.isReminder ? true : nil,
            openDueAt: opening.due?.text,
            reassignAt: reassignmentTime(of: session)?.text,
            previous: sessionBefore(session).map { "\($0)" },
            unansweredSince: session.unansweredSince?.text,
            replyDueAt: replyDeadline(of: session)?.text, isOverdue: session.isOverdue ? true : nil,
            overdueIndex: session.overdueIndex.map { "\($0)" }, editedAt: session.editedAt?.text,
            lastOwner: session.isEditedAfterCompletion ? session.lastOwner.map { named($0) } : nil,
            botOnly: session.isBotOnly ? true : nil,
            profileRevision: session.profileRevision.map { "\($0)" },
            undelivered: session.undelivered.map {
                API.Undelivered(
                    messages: $0.messages.map { "\($0)" }, index: "\($0.index)",
                    author: named($0.author), agent: session.decidingAgent.map { named($0) })
            },
            sending: sendingView(of: session, at: time),
            updatedAt: lastChange(of: session, at: time)?.text,
            completedAt: session.completedAt?.text,
            suggestion: API.SuggestionView(of: session, in: self))
    }

    /// Where a customer came from.
    private func source(_ touch: Touch) -> API.Source {
        let status =
            switch touch.via {
            case .own: touch.isPending ? "pending" : "click"
            case .shared: "shared"
            case .foreignToken: "foreignToken"
            }
        let lifecycle = touch.via == .foreignToken ? nil : lifecycle(of: .link(touch.link))
        return API.Source(
            link: "\(touch.link)", name: linkName(of: touch) ?? "",
            status: status, linkStatus: lifecycle == .active ? nil : lifecycle?.word)
    }

    /// The name of the link that a customer came by. Customers can bring any link's token, and the
    /// name of another project's link is not this project's to see.
    package func linkName(of touch: Touch) -> String? {
        touch.via == .foreignToken ? nil : link(touch.link)?.settings.name.string
    }

    /// A decision with every candidate's reasons in words.
    package func view(_ decision: Decision, index: Int64, at time: LogTime) -> API.Decision {
        API.Decision(
            index: "\(index)", at: time.text, cause: decision.cause.word,
            mode: decision.mode.word, method: decision.way.word,
            pool: decision.pool.map { named($0) },
            tier: decision.tier.map { Int($0) },
            customerTag: decision.customerTag.flatMap(name(of:))?.string,
            chosen: decision.chosen.map { named($0) },
            override: decision.isOverride,
            candidates: decision.candidates.map { view($0, chosen: decision.chosen) },
            fairShare: fairShareView(of: decision))
    }

    /// One member of a decision.
    package func view(_ candidate: Candidate, chosen: AgentID?) -> API.Candidate {
        API.Candidate(
            agent: named(candidate.agent), reasons: candidate.reasonViews,
            chosen: candidate.agent == chosen)
    }

    /// Something that happened in a session.
    package func view(_ item: HistoryItem, ordinal: Int64) -> API.Item {
        var view = API.Item(
            ordinal: "\(ordinal)", at: item.at.text, kind: "", from: "system",
            decision: item.decision.map { self.view($0, index: item.index, at: item.at) })
        if item.decision?.isOverride == true { view.override = true }
        switch item.what {
        case .inbound(let message): show(message, in: &view)
        case .outbound(let message): show(message, in: &view)
        case .revised(let message, let ordinal, let isDeletion):
            show(message, in: &view)
            view.kind = isDeletion ? "deleted" : "revised"
            view.of = "\(ordinal)"
            view.messageKind = nil
            if isDeletion { view.text = nil }
        case .rewritten(let agent, let ordinal, let text, let entities, let original):
            (view.kind, view.from, view.agent) = ("revised", "agent", named(agent))
            (view.text, view.of) = (text.string, "\(ordinal)")
            view.entities = Array(shown: entities)
            view.original = original.map(API.Original.init)
        case .edited(let edited): show(edited, in: &view)
        case .bot(let message): show(message, in: &view)
        case .staff(let message): show(message, in: &view)
        case .messagesDeleted(let numbers):
            (view.kind, view.numbers) = ("messagesDeleted", numbers.compactMap(number))
        case .callback(let data):
            (view.kind, view.from, view.text) = ("callback", "customer", data.string)
        case .blocked(let isBlocked):
            view.kind = isBlocked ? "blocked" : "unblocked"
            view.from = "customer"
        case .unreachable(let why): (view.kind, view.text) = ("unreachable", why.word)
        case .assigned:
            view.kind = "assigned"
            view.to = item.decision?.chosen.map { named($0) }
        case .transferred(_, let to, let by, let remark):
            view.kind = "transferred"
            view.agent = named(by)
            view.to = named(to)
            view.remark = remark.unlessEmpty
        case .transferredToPool(_, let pool, let by, let remark):
            (view.kind, view.agent, view.pool) = ("transferredToPool", named(by), named(pool))
            view.to = item.decision?.chosen.map { named($0) }
            view.remark = remark.unlessEmpty
        case .claimed(let agent, let isOverride):
            (view.kind, view.agent) = ("claimed", named(agent))
            if isOverride { view.override = true }
        case .rerouted(let agent, let why):
            (view.kind, view.agent) = ("rerouted", named(agent))
            view.text = why.word
            view.to = item.decision?.chosen.map { named($0) }
        case .alerted(let agent):
            (view.kind, view.agent) = ("alerted", agent == .automatic ? nil : named(agent))
        case .replyTarget(let result):
            (view.kind, view.agent) = ("replyTarget", result.agent.map { named($0) })
            view.replyTarget = API.TargetResult(since: result.since.text, met: result.isMet)
        case .autoCompleted: view.kind = "autoCompleted"
        case .tookOver(let from, let by):
            (view.kind, view.agent) = ("tookOver", named(by))
            view.to = named(by)
            view.text = from.map { named($0).name }
        case .handedOver(let from, let to):
            (view.kind, view.agent) = ("handedOver", named(from))
            view.to = named(to)
        case .barred(let by, let isBarred):
            (view.kind, view.agent) = (isBarred ? "barred" : "unbarred", named(by))
        case .flooded:
            view.kind = "flooded"
            view.from = "customer"
        case .gaveBack(let agent):
            (view.kind, view.agent) = ("gaveBack", named(agent))
            view.to = item.decision?.chosen.map { named($0) }
        case .requeued(let agent):
            (view.kind, view.agent) = ("requeued", named(agent))
            view.to = item.decision?.chosen.map { named($0) }
        case .completed(let agent): (view.kind, view.agent) = ("completed", named(agent))
        case .reopened(let agent): (view.kind, view.agent) = ("reopened", named(agent))
        // The text is added for its author, where it is read.
        case .noted(let agent, let change):
            (view.kind, view.agent) = ("noted", named(agent))
            view.noteChange = change.map { API.NoteChangeView($0, by: named($0.agent)) }
        case .remarked(let agent, let text, let mentions, let change):
            view.noteChange = change.map { API.NoteChangeView($0, by: named($0.agent)) }
            (view.kind, view.agent, view.text) = ("remarked", named(agent), text.string)
            view.mentions = mentions.isEmpty ? nil : mentions.map { named($0) }
        case .snoozed(let agent, let until):
            (view.kind, view.agent) = ("snoozed", named(agent))
            view.snooze = API.SnoozeDetails(until: until.text)
        case .woke(let waker): show(waker, in: &view)
        case .handover(let handover):
            (view.kind, view.agent) = ("handover", handover.by.map { named($0) })
            view.handover = API.HandoverDetails(cause: handover.cause.word)
            view.to = item.decision?.chosen.map { named($0) }
            view.text = handover.note.unlessEmpty
            view.added = handover.tags.isEmpty ? nil : handover.tags.map(\.string)
        case .menu(let visit):
            view.kind = "menu"
            view.menu = API.MenuDetails(visit)
        case .broadcast(let item):
            (view.kind, view.text) = ("broadcast", item.text.unlessEmpty)
            view.entities = Array(shown: item.entities)
            view.broadcast = details(of: item.broadcast, event: item.event.word)
            view.agent = item.agent.map { named($0) }
        case .returnedToBot(let agent):
            (view.kind, view.agent) = ("returnedToBot", agent == .automatic ? nil : named(agent))
        case .botEnded(let agent): (view.kind, view.agent) = ("botEnded", agent.map { named($0) })
        case .rating(let rating):
            (view.kind, view.agent) = ("rating", named(rating.agent))
            view.rating = API.RatingDetails(rating, comment: rating.comment)
        case .outcome(let outcome):
            let agent = outcome.correctedBy ?? outcome.outcome.recordedBy
            (view.kind, view.agent) = ("outcome", agent.map { named($0) })
            view.outcome = API.OutcomeDetails(outcome)
        case .translation(let translation):
            (view.kind, view.translation) = ("translation", API.TranslationDetails(translation))
        case .tagged(let agent, let added, let removed):
            (view.kind, view.agent) = ("tagged", named(agent))
            (view.added, view.removed) = (added.map(\.string), removed.map(\.string))
        case .moderated(let agent, let verdict):
            (view.kind, view.agent) = ("moderated", agent.map { named($0) })
            view.moderation = API.ModerationMark(verdict)
        }
        return view
    }
}
