import Base
import Routing
import Wire

extension API {
    /// One line of the audit log.
    package struct AuditView: Encodable {
        struct Change: Encodable {
            var field: String
            @Null var before: String?
            @Null var after: String?
            /// A secret's values are never shown.
            var secret: Bool
        }
        struct Subject: Encodable {
            var kind: String
            var id: String
            var name: String
            /// `archived` or `deleted`; absent for anything in use.
            var status: String?
        }
        var index: String
        var at: String
        /// Null: an operator at a machine, or the cluster by itself.
        @Null var actor: Named?
        /// The API token that was shown.
        @Null var token: Named?
        var act: String
        var subject: Subject
        @Null var project: Named?
        var changes: [Change]
        /// How many more fields were changed.
        var more: Int

        package init(_ index: Int64, _ line: AuditLine, in state: RoutingState, zone: Zone) {
            self.index = "\(index)"
            at = line.at.text(in: zone)
            actor = line.actor.map(state.named)
            token = line.token.map(state.named)
            // The names of the cases are part of the API. A test compares them with openapi.yaml.
            act = String(describing: line.act)
            subject = Subject(line, in: state)
            project = line.project.map { id in
                Named(
                    id: "\(id)", name: state.project(id)?.settings.name.string ?? "project \(id)",
                    lifecycle: state.lifecycle(of: .project(id)))
            }
            changes = line.changes.map { change in
                Change(
                    field: change.field.string,
                    before: change.before.unlessEmpty,
                    after: change.after.unlessEmpty,
                    secret: change.isSecret)
            }
            more = Int(line.more)
        }

        /// The line with only the hosts of an outgoing webhook's URLs.
        package var withoutURLSecrets: AuditView {
            var view = self
            if subject.kind == "hook" { view.subject.name = subject.name.withoutURLSecrets }
            for place in changes.indices where changes[place].field == "url" {
                view.changes[place].before = changes[place].before?.withoutURLSecrets
                view.changes[place].after = changes[place].after?.withoutURLSecrets
            }
            return view
        }

        /// The header of the CSV export.
        package static let columns = [
            "index", "at", "actorId", "actor", "tokenId", "token", "act", "subjectId", "subject",
            "projectId", "project", "field", "before", "after", "secret",
        ]

        /// The line in the CSV export: one row for each changed field.
        package var rows: [[String]] {
            let start: [String] = [
                index, at, actor?.id ?? "", actor?.name ?? "", token?.id ?? "", token?.name ?? "",
                act, subject.id, subject.name, project?.id ?? "", project?.name ?? "",
            ]
            return changes.map { change in
                start + [change.field, change.before ?? "", change.after ?? "", "\(change.secret)"]
            }
        }
    }
}

extension API.AuditView.Subject {
    /// What a line is about, by the name that it has now, else by the one in the line.
    init(_ line: AuditLine, in state: RoutingState) {
        let number = line.act.isAboutMembership ? 0 : line.subject
        var known: String?
        var lifecycle: Lifecycle?
        switch line.act {
        case .createdAgent, .changedAgent, .forcedOffline, .archivedAgent, .restoredAgent,
            .deletedAgent, .changedSSOAccount, .suspendedAgent, .signedIn, .signedOut:
            kind = "agent"
            lifecycle = state.lifecycle(of: .agent(AgentID(number)))
            known = state.agent(AgentID(number))?.name.string
        case .enabledTwoFactor, .removedTwoFactor, .replacedRecoveryCodes, .usedRecoveryCode,
            .endedSignIns, .changedPushDevices, .changedTelegramAccount:
            kind = "agent"
            known = state.agent(AgentID(number))?.name.string
        case .changedTwoFactorPolicy, .changedSSO: kind = "cluster"
        case .createdProject, .changedProject, .changedMembers, .changedDesk, .changedWebhook,
            .changedMenuDraft, .publishedMenu, .unpublishedMenu,
            .changedCustomerSchema, .changedOutcomeTypes, .changedSpend, .changedTranslation,
            .createdSegment, .changedSegment, .removedSegment, .exportedCustomers,
            .importedCustomers, .changedColleagues, .testedBot,
            .startedCustomerAction, .cancelledCustomerAction, .changedSubscription,
            .changedModeration, .storedFile, .deletedFile, .archivedProject, .restoredProject,
            .deletedProject:
            kind = "project"
            lifecycle = state.lifecycle(of: .project(ProjectID(number)))
            known = state.project(ProjectID(number))?.settings.name.string
        case .correctedOutcome: kind = "session"
        case .changedChatTags:
            kind = "chat"
            known = state.connectedChat(ConnectedChatID(number))?.title.string
        case .createdBroadcast, .changedBroadcast, .removedBroadcast, .startedBroadcast,
            .pausedBroadcast, .resumedBroadcast, .cancelledBroadcast, .sentBroadcastTrial:
            kind = "broadcast"
            known = state.broadcast(BroadcastID(number))?.content.name.string
        case .createdPool, .changedPool, .removedPool:
            kind = "pool"
            known = state.pool(PoolID(number))?.settings.name.string
        case .createdLink, .changedLink, .archivedLink, .restoredLink, .deletedLink:
            kind = "link"
            lifecycle = state.lifecycle(of: .link(LinkID(number)))
            known = state.link(LinkID(number))?.settings.name.string
        case .createdToken, .revokedToken:
            kind = "token"
            known = state.apiToken(APITokenID(number))?.name.string
        case .createdHook, .changedHook, .removedHook:
            kind = "hook"
            known = state.hook(HookID(number))?.settings.url.string
        case .createdDestination, .changedDestination, .removedDestination, .exportedConversions,
            .resentConversion:
            kind = "conversionDestination"
            known =
                state.conversionDestination(ConversionDestinationID(number))?.settings.name.string
        case .approvedChat, .changedChat, .declinedChat, .removedChat:
            kind = "chat"
            known = state.connectedChat(ConnectedChatID(number))?.title.unlessEmpty
        case .erasedCustomer: kind = "erasure"
        case .raisedLevel, .rotatedKey, .failedSignIns, .changedClusterMembers, .restoredCluster,
            .recoveredCluster:
            kind = "cluster"
        }
        let change = line.changes.first { $0.field == "name" || $0.field == "url" }
        let said = change.map { $0.after.isEmpty ? $0.before.string : $0.after.string }
        id = "\(number)"
        status = lifecycle == .active ? nil : lifecycle?.word
        name = known ?? said ?? "\(kind) \(number)"
    }
}

extension RoutingState {
    /// A token by id; one that was revoked has no name any more.
    func named(_ id: APITokenID) -> API.Named {
        API.Named(id: "\(id)", name: apiToken(id)?.name.string ?? "token \(id)")
    }
}
