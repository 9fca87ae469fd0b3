import Wire

/// One change of configuration: by whom, what was done to what, and which fields are otherwise
/// since. The value of an audit row, whose key is the log index.
public struct AuditLine: Hashable, Sendable {
    /// What was done. Numbers are never reused.
    public enum Act: UInt8, Hashable, Sendable, CaseIterable {
        /// A new account.
        case createdAgent = 1
        /// An account was changed.
        case changedAgent = 2
        /// An agent was signed out everywhere.
        case forcedOffline = 3
        /// An account enrolled a second factor, or replaced it.
        case enabledTwoFactor = 235
        /// An account's second factor was turned off or reset.
        case removedTwoFactor = 236
        /// An account has new recovery codes.
        case replacedRecoveryCodes = 237
        /// An account used a recovery code.
        case usedRecoveryCode = 238
        /// A second factor became required, or optional.
        case changedTwoFactorPolicy = 239
        /// An account ended some of its own sign-ins.
        case endedSignIns = 240
        /// The settings of company sign-in were changed.
        case changedSSO = 170
        /// An account was linked or unlinked, or a company sign-in created or changed it.
        case changedSSOAccount = 171
        /// The sign-in provider refused an account's refresh token.
        case suspendedAgent = 172
        /// An account signed in.
        case signedIn = 173
        /// An account signed out, or somebody ended its sign-ins.
        case signedOut = 174
        /// A node refused a burst of sign-ins.
        case failedSignIns = 175
        /// A node was added, promoted, moved or removed. The subject is the change's log index.
        case changedClusterMembers = 176
        /// An operator ran `restore`. The subject is the first log index of the new history.
        case restoredCluster = 177
        /// An operator ran `recover`. The subject is the first log index of the new history.
        case recoveredCluster = 178
        /// An account added, changed or removed a device for push notifications.
        case changedPushDevices = 140
        /// An agent's Telegram account was linked or unlinked.
        case changedTelegramAccount = 164
        /// A project's colleague was listed, changed or removed.
        case changedColleagues = 165
        /// The customer tags of a Business account or group were changed.
        case changedChatTags = 166
        /// A connection test of a project's bot was started.
        case testedBot = 167
        /// A file was added to a project's store.
        case storedFile = 241
        /// A file was deleted from a project's store.
        case deletedFile = 242
        /// A broadcast was created.
        case createdBroadcast = 129
        /// The draft of a broadcast was changed.
        case changedBroadcast = 130
        /// A broadcast was deleted.
        case removedBroadcast = 131
        /// A broadcast was started or scheduled.
        case startedBroadcast = 132
        /// A broadcast was paused.
        case pausedBroadcast = 133
        /// A broadcast was resumed.
        case resumedBroadcast = 134
        /// A broadcast was cancelled.
        case cancelledBroadcast = 135
        /// A broadcast was sent to one customer as a trial.
        case sentBroadcastTrial = 136
        /// A filter of customers was saved.
        case createdSegment = 105
        /// A segment was changed.
        case changedSegment = 106
        /// A segment was deleted.
        case removedSegment = 107
        /// A list of customers was downloaded.
        case exportedCustomers = 108
        /// An import of customers began.
        case importedCustomers = 109
        /// An action on the customers of a filter was started.
        case startedCustomerAction = 143
        /// An action on the customers of a filter was cancelled.
        case cancelledCustomerAction = 144
        /// A customer was unsubscribed from broadcasts, or that was undone.
        case changedSubscription = 146
        /// A Business account or a client group was approved.
        case approvedChat = 150
        /// Its options were changed.
        case changedChat = 151
        /// Its request was declined, or its approval was revoked.
        case declinedChat = 152
        /// It was removed from the list.
        case removedChat = 153
        /// A new project.
        case createdProject = 4
        /// A project's settings were changed.
        case changedProject = 5
        /// A project's list was changed.
        case changedMembers = 6
        /// What a project's desk says and files by was changed.
        case changedDesk = 7
        /// The draft of a project's menu was changed.
        case changedMenuDraft = 110
        /// A project's menu was published.
        case publishedMenu = 111
        /// A project's menu was switched off.
        case unpublishedMenu = 112
        /// A new pool.
        case createdPool = 8
        /// A pool was changed.
        case changedPool = 9
        /// A pool is no more.
        case removedPool = 10
        /// A new link.
        case createdLink = 11
        /// A link was changed.
        case changedLink = 12
        /// A new API token.
        case createdToken = 13
        /// An API token counts no more.
        case revokedToken = 14
        /// The cluster's feature level was raised.
        case raisedLevel = 15
        /// An operator rotated the cluster key.
        case rotatedKey = 90
        /// A project's webhook points somewhere else.
        case changedWebhook = 16
        /// What a project does not want said was changed.
        case changedModeration = 17
        /// The fields and tags of a project's customers were changed.
        case changedCustomerSchema = 100
        /// A project's outcome types were changed.
        case changedOutcomeTypes = 118
        /// A project's ad spend was changed.
        case changedSpend = 121
        /// A project's translation settings were changed.
        case changedTranslation = 137
        /// An outcome was corrected.
        case correctedOutcome = 119
        /// A customer was erased.
        case erasedCustomer = 30
        /// A project was archived.
        case archivedProject = 70
        /// A project was restored.
        case restoredProject = 71
        /// A project was deleted.
        case deletedProject = 72
        /// A link was archived.
        case archivedLink = 73
        /// A link was restored.
        case restoredLink = 74
        /// A link was deleted.
        case deletedLink = 75
        /// An agent was archived.
        case archivedAgent = 76
        /// An agent was restored.
        case restoredAgent = 77
        /// An agent was deleted.
        case deletedAgent = 78
        /// A new hook.
        case createdHook = 40
        /// A hook was changed, or has a new secret.
        case changedHook = 41
        /// A hook is no more.
        case removedHook = 42
        /// A destination's conversions were downloaded.
        case exportedConversions = 122
        /// A conversion destination was created.
        case createdDestination = 124
        /// A conversion destination was changed.
        case changedDestination = 125
        /// A conversion destination was deleted.
        case removedDestination = 126
        /// A conversion was queued again.
        case resentConversion = 127
    }
    /// A field that is otherwise since.
    public struct Change: Hashable, Sendable {
        /// Its name, as the API has it.
        public var field: Text
        /// What it was; empty: nothing, or a secret.
        public var before: Text
        /// What it is; empty: nothing, or a secret.
        public var after: Text
        /// Whether its values are secrets, which are never here.
        public var isSecret: Bool

        package init(field: Text, before: Text, after: Text, isSecret: Bool) {
            (self.field, self.before, self.after, self.isSecret) = (field, before, after, isSecret)
        }
    }
    /// Bounds of a line.
    public enum Limits {
        /// Changes of one line; the others are counted.
        public static let changes = 64
        /// Bytes of a value that are kept.
        public static let value = 400
    }

    /// When, in log time.
    public var at: LogTime
    /// Whose account; nil: an operator at a machine, or the cluster by itself.
    public var actor: AgentID?
    /// The API token that was shown; nil: a browser's sign-in, or an operator.
    public var token: APITokenID?
    /// What was done.
    public var act: Act
    /// The agent, project, pool, link, token, hook or erasure that it was done to; 0: the cluster.
    public var subject: Int64
    /// The project that it belongs to; nil: to the whole cluster.
    public var project: ProjectID?
    /// The first fields that are otherwise since.
    public var changes: [Change]
    /// How many more there are.
    public var more: UInt32

    package init(
        at: LogTime, actor: AgentID? = nil, token: APITokenID? = nil, act: Act, subject: Int64,
        project: ProjectID? = nil, changes: [Change], more: UInt32
    ) {
        (self.at, self.actor, self.token, self.act, self.subject) = (at, actor, token, act, subject)
        (self.project, self.changes, self.more) = (project, changes, more)
    }
}

extension AuditLine {
    /// The row's value.
    public func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 128)
        writer.put(at)
        writer.put(actor)
        writer.put(token)
        writer.put(act)
        writer.zigzag(subject)
        writer.put(project)
        writer.put(changes)
        writer.put(more)
        return writer.bytes
    }

    /// The line of a row.
    public init(value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            at: try reader.take(), actor: try reader.take(), token: try reader.take(),
            act: try reader.takeCase(), subject: try reader.zigzag(), project: try reader.take(),
            changes: try reader.take(), more: try reader.take())
        try reader.expectEnd()
    }
}

extension AuditLine.Change: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(field)
        writer.text(before)
        writer.text(after)
        writer.bool(isSecret)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            field: try reader.text(), before: try reader.text(), after: try reader.text(),
            isSecret: try reader.bool())
    }
}

extension AuditLine.Act {
    /// Whether it changes the cluster's membership, so that its subject is a log index.
    package var isAboutMembership: Bool {
        [.changedClusterMembers, .restoredCluster, .recoveredCluster].contains(self)
    }

    /// Whether a `SecurityCommand` did it.
    package var isAboutSignIn: Bool {
        [
            .enabledTwoFactor, .removedTwoFactor, .replacedRecoveryCodes, .usedRecoveryCode,
            .changedTwoFactorPolicy, .endedSignIns,
        ].contains(self)
    }
}
