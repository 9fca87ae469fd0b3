import Wire

// How devices are registered, and how they end.
extension RoutingState {
    /// The cluster's VAPID key, encrypted; empty if there is none yet.
    public var sealedPushKey: [UInt8] { features.push.sealedKey }

    /// Whether an agent has a device that receives push notifications.
    public func hasPushDevice(_ agent: AgentID) -> Bool { features.push.ofAgent[agent] != nil }

    /// The device with this ID, if it has not ended.
    public func pushDevice(_ id: PushDeviceID) -> PushDevice? { features.push.devices[id] }

    /// An agent's devices, oldest first.
    public func pushDevices(of agent: AgentID) -> [PushDevice] {
        features.push.ofAgent[agent, default: []].map { features.push.devices[$0]! }
    }

    /// All devices, oldest first.
    public var pushDevices: [PushDevice] { features.push.devices.values.sorted { $0.id < $1.id } }

    /// Whether an active project in which the agent has a permission sends push notifications.
    public func isPushAvailable(to agent: AgentID) -> Bool {
        rooms.contains {
            $0.project.settings.pushNotifications && $0.project.lifecycle == .active
                && !permissions(of: agent, in: $0.project.id).isEmpty
        }
    }

    /// Applies `PushCommand.setKey`. Of two nodes that propose a key, the first wins.
    mutating func setPushKey(_ sealed: [UInt8], replacing old: [UInt8]) -> Outcome {
        guard (1...FieldLimits.secret).contains(sealed.count) else {
            return .refused(.invalid("key"))
        }
        guard features.push.sealedKey == old else { return .done(id: 0) }
        features.push.sealedKey = sealed
        draft.applied.write(.pushKey, 0, as: Text(sealed).encodedAlone())
        return .done(id: 0)
    }

    /// Applies `PushCommand.register`.
    mutating func registerPushDevice(
        of agent: AgentID, _ tokenHash: Text, _ registration: PushRegistration,
        replacing replaced: PushDeviceID?
    ) -> Outcome {
        guard let signIn = signIns[tokenHash], signIn.agent == agent else {
            return .refused(.forbidden)
        }
        guard registration.isWithinLimits else { return .refused(.invalid("device")) }
        // A subscription belongs to at most one device.
        let known = features.push.devices.values.first {
            $0.registration.endpointHash == registration.endpointHash
        }
        let own = known?.agent == agent ? known : nil
        let replaced = pushDevices(of: agent).first { $0.id == replaced && $0.id != own?.id }
        if own == nil, replaced == nil {
            guard isPushAvailable(to: agent) else { return .refused(.wrongState) }
            guard features.push.ofAgent[agent, default: []].count < PushDevice.Limits.perAgent
            else {
                return .refused(PushDevice.Limits.tooMany)
            }
        }
        let device = PushDevice(
            id: own?.id ?? PushDeviceID(now.index), agent: agent,
            createdAt: own?.createdAt ?? now.time,
            expiresAt: now.time.adding(milliseconds: PushDevice.Limits.lifetimeMilliseconds),
            signIn: signIn.id, registration: registration)
        store(device)
        if let known, own == nil { endPushDevice(known.id) }
        if let replaced { endPushDevice(replaced.id) }
        return .done(id: device.id.rawValue)
    }

    /// Applies `PushCommand.remove`.
    mutating func removePushDevice(_ id: PushDeviceID, by agent: AgentID) -> Outcome {
        guard features.push.devices[id]?.agent == agent else { return .refused(.notFound) }
        endPushDevice(id)
        return .done(id: id.rawValue)
    }

    /// Whether a device's last registration came from this sign-in.
    func hasPushDevice(registeredBy signIn: SignIn) -> Bool {
        pushDevices(of: signIn.agent).contains { $0.signIn == signIn.id }
    }

    /// Ends those of an agent's devices whose last registration came from certain sign-ins.
    mutating func endPushDevices(of agent: AgentID, whereSignIn isEnded: (Int64) -> Bool) {
        for device in pushDevices(of: agent) where isEnded(device.signIn) {
            endPushDevice(device.id)
        }
    }

    /// Ends a device that a lost history has ended.
    package mutating func endAgain(device id: PushDeviceID) {
        if features.push.devices[id] != nil { endPushDevice(id) }
    }

    /// Deletes a device with its waiting notifications.
    mutating func endPushDevice(_ id: PushDeviceID) {
        let agent = features.push.devices.removeValue(forKey: id)!.agent
        expiries.set(.feature(.pushDevice(id)), nil)
        draft.applied.write(.pushDevice, id.rawValue, as: nil)
        if features.push.queues.removeValue(forKey: id) != nil { features.push.changed.note(id) }
        features.push.ofAgent[agent]!.removeAll { $0 == id }
        guard features.push.ofAgent[agent]!.isEmpty else { return }
        features.push.ofAgent[agent] = nil
        keep([HeldNotice](), of: agent)
        lastPushDeviceEnded(of: deskSlots[agent]!)
    }

    /// The agent can no longer be reached with the console closed.
    mutating func lastPushDeviceEnded(of desk: Int) {
        endPhoneAvailability(of: desk)
        draft.applied.events.append(.agentChanged(desks[desk].account.id))
    }

    /// Adds or replaces a device and its row.
    mutating func store(_ device: PushDevice) {
        load(device)
        draft.applied.write(.pushDevice, device.id.rawValue, as: device.encoded())
    }

    /// Adds or replaces a device in memory. New devices come in ascending order.
    mutating func load(_ device: PushDevice) {
        if features.push.devices.updateValue(device, forKey: device.id) == nil {
            features.push.ofAgent[device.agent, default: []].append(device.id)
        }
        expiries.set(.feature(.pushDevice(device.id)), device.expiresAt)
    }

    /// After log time was set back, limits each device's lifetime and ends its backoff.
    mutating func resetPushTimes() {
        let latest = now.time.adding(milliseconds: PushDevice.Limits.lifetimeMilliseconds)
        for var device in pushDevices {
            if device.expiresAt > latest {
                device.expiresAt = latest
                store(device)
            }
            guard features.push.queues[device.id] != nil else { continue }
            features.push.queues[device.id]!.resetTimes(to: now.time)
            features.push.changed.note(device.id)
        }
        for agent in features.push.held.keys.sorted() {
            var held = features.push.held[agent]!
            for place in held.indices { held[place].entry.at = min(held[place].entry.at, now.time) }
            keep(held, of: agent)
        }
    }

    /// Traps if the devices, their index and their queues disagree. For tests.
    func checkPush() {
        precondition(level.has(.pushNotifications) || features.push == PushFeature())
        precondition(
            features.push.devices.count == features.push.ofAgent.values.reduce(0) { $0 + $1.count })
        precondition(
            Set(features.push.devices.values.map(\.registration.endpointHash)).count
                == features.push.devices.count)
        for (agent, ids) in features.push.ofAgent {
            precondition(desks[deskSlots[agent]!].account.isActive && ids == ids.sorted())
            precondition((1...PushDevice.Limits.perAgent).contains(ids.count))
            precondition(ids.allSatisfy { features.push.devices[$0]!.agent == agent })
        }
        for (id, queue) in features.push.queues {
            precondition(
                features.push.devices[id] != nil && queue.notices.count <= PushQueue.Limits.notices)
            for notice in queue.notices {
                precondition(notice.kind.level <= level)
                precondition(
                    queue.notices.count { $0.isReplaced(by: notice.kind, notice.session) } == 1)
            }
        }
        for (agent, held) in features.push.held {
            precondition(level.has(.heldPushes) && (1...HeldNotice.limit).contains(held.count))
            precondition(hasPushDevice(agent) && !desks[deskSlots[agent]!].connections.isEmpty)
        }
    }
}
