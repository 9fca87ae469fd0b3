import Wire

/// The numbers that `restore` and `recover` skip, because the lost history may have used them.
///
/// They grow with the wall clock, so that two restores of one backup use different numbers too.
public enum NewHistory {
    /// No new history begins below this log index, and no other history gets this far in practice.
    public static let lowestIndex: Int64 = 1 << 34

    /// 2026-01-01T00:00Z.
    private static let origin: Int64 = 1_767_225_600_000
    /// A start token has 40 bits for the ID of a pool. The clock reaches this in 2060.
    private static let indexLimit: Int64 = 1 << 40
    /// The indexes that are skipped if the clock is of no use.
    private static let indexesWithoutClock: Int64 = 1 << 32

    /// Telegram starts a bot's update IDs below this.
    private static let telegramStartLimit: Int64 = 1_000_000_000
    private static let updateMargin = 1_000_000.0
    private static let updatesPerMillisecond = 0.1

    /// The log index at which a new history begins: one for each millisecond since `origin`.
    public static func index(after last: Int64, at wall: LogTime) -> Int64 {
        let (floor, byClock) = (max(last, lowestIndex), wall.milliseconds - origin)
        return byClock > floor && byClock < indexLimit ? byClock : floor + indexesWithoutClock
    }

    /// The update ID after which a program's IDs continue, `lost` milliseconds after `last`.
    ///
    /// Some bot libraries keep an update ID in 32 bits. So the gap grows ever more slowly, and
    /// never takes more than half of the IDs that are left.
    static func updateID(after last: Int64, lost: Int64) -> Int64 {
        let base = max(last, telegramStartLimit)
        let left = Double(Int64(Int32.max) - base)
        let available = left > 2 * updateMargin ? left / 2 : Double(Int32.max)
        let wanted = updateMargin + updatesPerMillisecond * Double(max(0, lost))
        return base + Int64(available * wanted / (available + wanted))
    }
}

extension RoutingState {
    /// Prepares the state of a backup or a survivor to continue at `NewHistory.index`, and returns
    /// the changed rows. `time` is its log time.
    ///
    /// This is not a command: it runs offline on the only member, and every other node gets the
    /// result in a snapshot. It writes only what the state's feature level can already express.
    public mutating func beginNewHistory(at index: Int64, time: LogTime, wall: LogTime)
        -> [RowChange]
    {
        now = Moment(index: index, time: time)
        announceBackupRestore(lost: wall.milliseconds - time.milliseconds, .early)
        skipVersions()
        announceBackupRestore(lost: wall.milliseconds - time.milliseconds, .late)
        writeRows()
        defer { draft.applied = Applied() }
        return draft.applied.rows
    }

    /// Applies a command that the lost history had accepted, offline and after `beginNewHistory`.
    /// `applied` also gets the rows of the direct changes since the previous command. A customer's
    /// message goes to a person rather than the bot, and gets no automatic reply.
    package mutating func reissue(
        _ command: Command, at index: Int64, time: LogTime, into applied: inout Applied
    ) -> Outcome {
        writeRows()
        applied.rows += draft.applied.rows
        (draft.applied, draft.isReissued) = (Applied(), true)
        defer { draft.isReissued = false }
        return apply(command, at: index, time: time, into: &applied)
    }

    /// No agent can answer in the lost time, so none may be given a session in it, or miss one.
    package mutating func disconnectAgents() {
        for key in connections.keys.sorted() { drop(key) }
        for agent in phones.keys.sorted() where phones[agent]!.until > now.time {
            endPhoneAvailability(of: deskSlots[agent]!)
        }
    }

    /// The messages that are being sent, and then those that are queued.
    package var pendingMessages: [OutboxMessage] {
        (outgoing.sending.ascending() + outgoing.queuedIDs).map { outgoing[$0]! }
    }

    /// Marks a message as being sent, whether or not it is its turn, so that it can take the result
    /// of a call in the lost history. False if it has a result already.
    package mutating func assumeCall(for id: OutboxID) -> Bool {
        guard var message = outgoing[id], !message.state.isStuck else { return false }
        guard message.state == .queued else { return true }
        beginCall(&message)
        return true
    }

    /// The lost history has told these sessions' customers that they wait.
    package mutating func assumeTold(_ ids: [SessionID]) {
        for var session in ids.compactMap({ sessions[$0] }) {
            forgetUntold(&session)
            store(session)
        }
    }

    /// Ends a sign-in that the lost history has ended. Its push devices end separately.
    package mutating func endAgain(signIn id: Int64, of agent: AgentID) {
        for signIn in signIns(of: agent) where signIn.id == id {
            removeSignIn(Text(signIn.tokenHash))
        }
    }

    /// Gives an account the restriction that came with its password in the lost history.
    package mutating func setTokenManaged(_ isTokenManaged: Bool, _ id: AgentID) {
        guard let desk = deskSlots[id], level.has(.tokenManagedAccounts) else { return }
        desks[desk].account.isTokenManaged = isTokenManaged
        draft.desks.note(desk)
    }

    /// Gives an account the second factor that it had in the lost history, or (nil) none.
    package mutating func replaceTwoFactor(
        of id: AgentID, with factor: TwoFactor?, sealedSecret: [UInt8]
    ) {
        guard var factor else { return deleteTwoFactor(of: id) }
        factor.sealedSecret = sealedSecret
        store(factor, of: id)
    }

    /// Requires a second factor, as the lost history did.
    package mutating func requireTwoFactorAgain() {
        twoFactors.isRequired = true
        draft.scalars.note(.twoFactorRequired)
    }

    /// Withdraws a message that has not been sent. False if there is none.
    package mutating func withdrawAgain(_ id: OutboxID) -> Bool {
        guard let message = outgoing[id], message.state == .queued, !isOnItsWay(message) else {
            return false
        }
        settle(id, .withdrawn)
        return true
    }

    /// The people and places that a project's team has blocked, ascending.
    package func blockedCustomers(of project: ProjectID) -> [TelegramID] {
        roomSlots[project].map { rooms[$0].barred.ascending() } ?? []
    }

    /// Whether the team has blocked this very customer, and not only their group.
    package func hasOwnBlock(_ chat: Chat) -> Bool {
        roomSlots[chat.project].map { rooms[$0].barred.contains(chat.user) } ?? false
    }

    /// Adds or removes a customer's own block, and leaves that of their group as it is.
    package mutating func setOwnBlock(_ isBlocked: Bool, of chat: Chat) {
        guard let slot = roomSlots[chat.project], hasOwnBlock(chat) != isBlocked else { return }
        setBlock(isBlocked, of: chat.user, in: slot)
        if !isBlocked { releaseCustomer(chat) }
    }

    /// A version from the lost history must not pass a later compare-and-set. The other versions
    /// that clients send are log indexes.
    private mutating func skipVersions() {
        for id in sessions.sortedKeys where sessions.standing(of: id)?.state != .completed {
            var session = sessions[id]!
            session.version = UInt64(now.index)
            sessions.put(session)
            // Not `store`, whose search for duplicates would take quadratic time.
            draft.sessions.append(id)
        }
        guard level.has(.linkVersions) else { return }
        for slot in linkList.indices {
            linkList[slot].version = UInt64(now.index)
            draft.links.append(slot)
        }
    }
}
