import Assignment
import Wire

extension RoutingState {
    /// The logins in order of creation, without the first `count`.
    public func logins(droppingFirst count: Int) -> [Text] {
        desks.dropFirst(count).map(\.account.login)
    }

    /// The first administrator of a new installation.
    mutating func bootstrap(_ login: Text, _ name: Text, _ passwordHash: Text) -> Outcome {
        guard desks.isEmpty else { return .refused(.alreadyExists) }
        return createAgent(by: nil, login, name, passwordHash, isAdmin: true)
    }

    /// A new account. Only administrators, or the node itself (nil), make one.
    mutating func createAgent(
        by: AgentID?, _ login: Text, _ name: Text, _ passwordHash: Text, isAdmin: Bool,
        loginKey: UInt64? = nil
    ) -> Outcome {
        guard isAdministrator(by) else { return .refused(.forbidden) }
        guard !login.isEmpty, login.utf8.count <= FieldLimits.login else {
            return .refused(.invalid("login"))
        }
        guard name.utf8.count <= FieldLimits.name else { return .refused(.invalid("name")) }
        guard passwordHash.utf8.count <= FieldLimits.secret else {
            return .refused(.invalid("password"))
        }
        guard logins[login] == nil else { return .refused(.alreadyExists) }
        if let loginKey, desks.contains(where: { $0.account.loginKey == loginKey }) {
            return .refused(.alreadyExists)
        }
        let id = AgentID(now.index)
        logins[login] = id
        deskSlots[id] = desks.count
        draft.desks.note(desks.count)
        var account = Agent(
            id: id, login: login, name: name, passwordHash: passwordHash, isAdmin: isAdmin)
        account.loginKey = loginKey
        account.isTokenManaged = mayBeTokenHolder(by)
        desks.append(AgentDesk(account: account))
        return .done(id: id.rawValue)
    }

    /// Administrators change anything; agents their own name and password.
    mutating func updateAgent(_ id: AgentID, by: AgentID?, _ change: AgentChange) -> Outcome {
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        if !isAdministrator(by) {
            let isOwn = by == id && desks[desk].account.isActive
            guard isOwn, change.touchesOnlyNameAndPassword else { return .refused(.forbidden) }
        }
        guard !desks[desk].account.isDeleted else { return .refused(.invalid("deleted")) }
        if let why = change.refusal { return .refused(.invalid(why)) }
        if let successor = change.handOver {
            let isThere = deskSlots[successor].map { desks[$0].account.isActive } ?? false
            guard change.isActive == false, successor != id, isThere else {
                return .refused(.invalid("handOver"))
            }
        }
        let account = desks[desk].account
        let losesAdmin = change.isAdmin == false || change.isActive == false
        if losesAdmin, account.isAdmin, account.isActive,
            desks.filter({ $0.account.isAdmin && $0.account.isActive }).count == 1
        {
            return .refused(.invalid("the last administrator"))
        }
        if losesAdmin, let refusal = featureRefusal(toDemote: id) { return .refused(refusal) }
        desks[desk].account.isTokenManaged = isTokenManaged(account, after: change, by: by)
        if let name = change.name { desks[desk].account.name = name }
        if let hash = change.passwordHash {
            desks[desk].account.passwordHash = hash
            // Nobody goes on with the old password's sign-ins but who asked for the new one.
            if level.has(.passwordChangeSignsOut) { signOutEverywhere(desk, but: change.staying) }
            // A token's holder could otherwise guess codes without any delay.
            if by == id || !mayBeTokenHolder(by) { clearCodeFailures(of: id) }
        }
        if let isAdmin = change.isAdmin { desks[desk].account.isAdmin = isAdmin }
        if let limit = change.openLimit { desks[desk].account.openLimit = limit }
        if let limit = change.newPerMinute { desks[desk].account.newPerMinute = limit }
        if let isActive = change.isActive { setActive(isActive, desk, change.handOver) }
        if losesAdmin { didDemote(id) }
        draft.desks.note(desk)
        scheduleWindow(desk)
        noteDrain(ofDesk: desk)
        return .done(id: id.rawValue)
    }

    /// Deactivation signs the agent out everywhere and puts their sessions back into the queues, or
    /// hands them over.
    private mutating func setActive(_ isActive: Bool, _ desk: Int, _ successor: AgentID?) {
        didSetActive(isActive, desks[desk].account.id)
        guard desks[desk].account.isActive != isActive else { return }
        desks[desk].account.isActive = isActive
        let id = desks[desk].account.id
        for slot in desks[desk].rooms {
            rooms[slot].updateRules(desks: desks)
            noteStaffing(slot)
            noteDrain(slot)
        }
        if isActive {
            for entry in leaving where entry.agent == id {
                let slot = roomSlots[entry.project]!
                if rooms[slot].mayReply(id) { stay(id, entry.project) }
            }
        } else {
            signOutEverywhere(desk)
            for count in desks[desk].openCounts {
                leave(id, count.project, as: .left, to: successor)
            }
        }
    }

    /// A browser signed in; the same hash again counts as use.
    mutating func signIn(
        _ id: AgentID, _ tokenHash: Text, idle: Int64, absolute: Int64, details: SignInDetails?
    ) -> Outcome {
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        guard desks[desk].account.isActive, acceptsPassword(of: id) else {
            return .refused(.forbidden)
        }
        guard twoFactor(of: id) == nil || details?.hasSecondFactor == true else {
            return .refused(.wrongState)
        }
        let spans = 1...ProjectSettings.longestSpan
        guard tokenHash.utf8.count == 32, spans.contains(idle), spans.contains(absolute) else {
            return .refused(.invalid("sign-in"))
        }
        if var known = signIns[tokenHash] {
            guard known.agent == id else { return .refused(.alreadyExists) }
            known.lastUsed = now.time
            keep(known)
            return .done(id: known.id)
        }
        if let details { desks[desk].account.networks.add(details.network) }
        addSignIn(desk, tokenHash, idle: idle, absolute: absolute, client: details?.client)
        let isEmergency = isEmergencyAdmin(id)
        auditSignIn(tokenHash, method: details?.method ?? .password) { facts in
            facts.add("twoFactor", details?.hasSecondFactor == true)
            if isEmergency { facts.add("emergencyAdmin", true) }
        }
        return .done(id: now.index)
    }

    /// Adds a sign-in that has passed all checks. Its ID is the entry's index.
    mutating func addSignIn(
        _ desk: Int, _ tokenHash: Text, idle: Int64, absolute: Int64, client: SignInClient?
    ) {
        let id = desks[desk].account.id
        while desks[desk].signIns.count >= FieldLimits.signInsPerAgent {
            removeSignIn(desks[desk].signIns[0])
        }
        desks[desk].account.lastSignIn = now.time
        noteActivity(of: id)
        draft.desks.note(desk)
        keep(
            SignIn(
                id: now.index, agent: id, tokenHash: tokenHash.utf8, at: now.time,
                lastUsed: now.time, idleMilliseconds: idle,
                endsAt: now.time.adding(milliseconds: absolute), client: client))
        changePresence(of: desk) { $0.desks[desk].signIns.append(tokenHash) }
    }

    /// A browser goes on at another address, where it can't show its old cookie. The sign-in is
    /// the same, with the same end; whoever shows the old cookie, or moves it again, is refused.
    mutating func moveSignIn(from old: Text, to new: Text) -> Outcome {
        guard let known = signIns[old], let desk = deskSlots[known.agent] else {
            return .refused(.notFound)
        }
        guard desks[desk].account.isActive else { return .refused(.forbidden) }
        guard new.utf8.count == 32, signIns[new] == nil else {
            return .refused(.invalid("sign-in"))
        }
        signIns[old] = nil
        keep(
            SignIn(
                id: known.id, agent: known.agent, tokenHash: new.utf8, at: known.at,
                lastUsed: now.time, idleMilliseconds: known.idleMilliseconds,
                endsAt: known.endsAt, client: known.client))
        desks[desk].signIns = desks[desk].signIns.map { $0 == old ? new : $0 }
        draft.applied.events.append(.signedOut(known.agent, tokenHash: known.tokenHash))
        return .done(id: known.agent.rawValue)
    }

    /// A browser signed out.
    mutating func signOut(_ id: AgentID, _ tokenHash: Text) -> Outcome {
        guard let signIn = signIns[tokenHash], signIn.agent == id else {
            return .refused(.notFound)
        }
        removeSignIn(tokenHash)
        didEndSignIns(of: id) { $0 == signIn.id }
        return .done(id: id.rawValue)
    }

    /// The owner or an administrator ends one sign-in.
    mutating func signOut(_ id: AgentID, _ tokenHash: Text, by: AgentID) -> Outcome {
        guard by == id || isAdministrator(by) else { return .refused(.forbidden) }
        return auditSignOuts(of: id, by: by) { $0.signOut(id, tokenHash) }
    }

    /// Ends an account's sign-ins except the given one, which must still exist.
    mutating func signOutOthers(_ id: AgentID, _ tokenHash: Text) -> Outcome {
        guard signIns[tokenHash]?.agent == id, let desk = deskSlots[id] else {
            return .refused(.notFound)
        }
        signOutEverywhere(desk, but: tokenHash.utf8)
        return .done(id: id.rawValue)
    }

    /// An administrator takes an agent offline: no browser of theirs is signed in any more.
    mutating func forceOffline(_ id: AgentID, by: AgentID?) -> Outcome {
        guard isAdministrator(by) else { return .refused(.forbidden) }
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        return auditSignOuts(of: id, by: by) { state in
            state.signOutEverywhere(desk)
            return .done(id: id.rawValue)
        }
    }

    /// Ends an agent's sign-ins, all but one where it is named. Their pages are gone with the last;
    /// those of the others are closed by the nodes that have them.
    mutating func signOutEverywhere(_ desk: Int, but staying: [UInt8]? = nil) {
        let staying = staying.map { Text($0) }
        for hash in desks[desk].signIns where hash != staying { removeSignIn(hash) }
        let kept = staying.flatMap { signIns[$0]?.id }
        didEndSignIns(of: desks[desk].account.id) { $0 != kept }
        guard desks[desk].signIns.isEmpty else { return }
        for key in desks[desk].connections { drop(key) }
    }

    /// A sign-in reached its idle or absolute end. An open console counts as use, and from level 6
    /// so does availability on the phone.
    mutating func endSignIn(_ agent: AgentID, _ id: Int64) {
        let desk = deskSlots[agent]!
        let hash = desks[desk].signIns.first { signIns[$0]!.id == id }!
        let signIn = signIns[hash]!
        let isInUse =
            desks[desk].connections.isEmpty
            ? level.has(.ownSignInRenewal) && phoneUntil(of: agent, at: now.time) != nil
                && canNotify(signIn)
            : consoleSignIns(of: desk).contains(hash)
        if isInUse, now.time < signIn.endsAt {
            noteUse(of: [hash])
        } else {
            removeSignIn(hash)
        }
    }

    /// The sign-ins that an agent's leases keep alive. From level 6, these are the console's own,
    /// and those of push devices, where a notification must open without a password.
    ///
    /// A lease names no sign-in, but nodes report those of their consoles, so it is the one used
    /// last. If that was long before a `closed` console's lease, the console has signed out.
    func consoleSignIns(of desk: Int, closed: Connection? = nil) -> [Text] {
        let all = desks[desk].signIns
        guard level.has(.ownSignInRenewal) else { return all }
        let earliest = closed?.expires.adding(milliseconds: -2 * SignIn.reportMilliseconds)
        let own = all.filter { hash in earliest.map { $0 <= signIns[hash]!.lastUsed } ?? true }
            .max { signIns[$0]!.lastUsed < signIns[$1]!.lastUsed }
        return all.filter { $0 == own || canNotify(signIns[$0]!) }
    }

    /// Restarts the idle time of those of these sign-ins that still exist.
    @discardableResult mutating func noteUse(of hashes: [Text]) -> Outcome {
        for hash in hashes {
            guard var signIn = signIns[hash] else { continue }
            signIn.lastUsed = now.time
            keep(signIn)
        }
        return .done(id: 0)
    }

    mutating func keep(_ signIn: SignIn) {
        signIns[Text(signIn.tokenHash)] = signIn
        expiries.set(.signIn(signIn.agent, signIn.id), signIn.expires)
        draft.applied.write(.signIn, signIn.agent.rawValue, signIn.id, as: signIn.encoded())
    }

    mutating func removeSignIn(_ hash: Text) {
        let signIn = signIns.removeValue(forKey: hash)!
        expiries.set(.signIn(signIn.agent, signIn.id), nil)
        draft.applied.write(.signIn, signIn.agent.rawValue, signIn.id, as: nil)
        draft.applied.events.append(.signedOut(signIn.agent, tokenHash: signIn.tokenHash))
        let desk = deskSlots[signIn.agent]!
        changePresence(of: desk) { $0.desks[desk].signIns.removeAll { $0 == hash } }
    }
}

extension AgentChange {
    fileprivate var touchesOnlyNameAndPassword: Bool {
        isAdmin == nil && isActive == nil && openLimit == nil && newPerMinute == nil
            && handOver == nil
    }

    /// What can't be as it is.
    fileprivate var refusal: Text? {
        if let name, name.utf8.count > FieldLimits.name { return "name" }
        if let passwordHash, passwordHash.utf8.count > FieldLimits.secret { return "password" }
        if let newPerMinute, newPerMinute > RecentAssignments.maxEntries { return "newPerMinute" }
        return nil
    }
}
