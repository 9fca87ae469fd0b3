import Assignment
import Wire

extension RoutingState {
    /// A new project without members. Only administrators, or the node itself, make one.
    mutating func createProject(by: AgentID?, _ settings: ProjectSettings) -> Outcome {
        guard isAdministrator(by) else { return .refused(.forbidden) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        guard isBotFree(settings, for: nil) else { return .refused(.alreadyExists) }
        let id = ProjectID(now.index)
        roomSlots[id] = rooms.count
        draft.rooms.note(rooms.count)
        noteStaffing(rooms.count)
        rooms.append(
            ProjectRoom(
                project: Project(
                    id: id, createdAt: now.time, settings: settings, members: [],
                    rosterVersion: 1)))
        updateFairShare(in: rooms.count - 1)
        return .done(id: id.rawValue)
    }

    /// Mode, scope and every other rule, in one command; new decisions follow them.
    mutating func updateProject(
        _ id: ProjectID, by: AgentID?, _ settings: ProjectSettings
    ) -> Outcome {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        guard isManager(by, of: id) else { return .refused(.forbidden) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        if let refusal = featureRefusal(of: settings, in: id) { return .refused(refusal) }
        let before = rooms[slot].project.settings
        if rooms[slot].project.lifecycle == .deleted {
            // Its history remains, so the retention periods must stay adjustable.
            guard settings.name == before.name, settings.botUsername == before.botUsername,
                !settings.needsSync(after: before)
            else { return .refused(.invalid("deleted")) }
        } else if !isBotFree(settings, for: id) {
            return .refused(.alreadyExists)
        }
        let wasHeld = heldUntil(slot, at: now.time) != nil
        let startsTarget =
            before.replyTargetMilliseconds == nil && settings.replyTargetMilliseconds != nil
        if startsTarget || before.hours != settings.hours {
            storeBusinessTime(slot, startsTarget: startsTarget)
        }
        rooms[slot].project.settings = settings
        noteIntakeChange(slot, from: before)
        if level.has(.connectedChats) { noteChatSettingsChange(in: slot, from: before) }
        didChangeSettings(in: slot, from: before)
        if before.hours != settings.hours {
            forgetHours(slot, wasHeld: wasHeld)
            recordHours(slot)
        }
        scheduleOpening(slot)
        changed(slot)
        for place in rooms[slot].team.members {
            scheduleWindow(place.agentIndex)
            scheduleGrace(place.agentIndex)
            notePresence(of: place.agentIndex)
        }
        updateTimers(in: slot, after: before)
        if before.timers.goneMilliseconds == nil { beginGone(slot) }
        schedulePatience(slot)
        scheduleRest(slot)
        scheduleTarget(slot)
        scheduleBot(slot)
        updatePhones()
        return .done(id: id.rawValue)
    }

    /// The ordered list as a whole. Who is removed or loses *reply* leaves their sessions to the
    /// queue, or to a successor; the turn stays with whose it was.
    mutating func setMembers(
        _ id: ProjectID, by: AgentID?, _ members: [Member], handOver: AgentID?
    ) -> Outcome {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        guard isManager(by, of: id) else { return .refused(.forbidden) }
        guard members.count <= FieldLimits.members,
            Set(members.map(\.agent)).count == members.count
        else { return .refused(.invalid("members")) }
        guard members.areTagged else { return .refused(.invalid("tags")) }
        guard members.allSatisfy({ Member.weights.contains($0.weight) }) else {
            return .refused(.invalid("weight"))
        }
        guard members.allSatisfy({ deskSlots[$0.agent] != nil }) else {
            return .refused(.notFound)
        }
        guard !members.contains(where: { desks[deskSlots[$0.agent]!].account.isDeleted }) else {
            return .refused(.invalid("deleted"))
        }
        let before = rooms[slot].team.members
        if let handOver {
            let permissions = members.first { $0.agent == handOver }?.permissions ?? []
            guard permissions.contains(.reply) else { return .refused(.invalid("handOver")) }
        }
        let moved = rooms[slot].rotation.keepTurns(
            from: before.map(\.agent), to: members.map(\.agent))
        for key in moved { draft.note(key, in: slot) }
        let earlier = rooms[slot].project.members
        rooms[slot].project.members = members
        changed(slot)
        if by != nil { didEditMembers(of: id, before: earlier) }
        for place in before where rooms[slot].team.positions[place.agent] == nil {
            desks[place.agentIndex].rooms.removeAll { $0 == slot }
            leave(place.agent, id, as: .left, to: handOver)
            updateAttendance(of: place.agentIndex, in: slot)
            scheduleWindow(place.agentIndex)
            scheduleGrace(place.agentIndex)
        }
        for place in rooms[slot].team.members {
            let index = desks[place.agentIndex].rooms.firstIndex { $0 >= slot }
            if index == nil || desks[place.agentIndex].rooms[index!] != slot {
                desks[place.agentIndex].rooms.insert(
                    slot, at: index ?? desks[place.agentIndex].rooms.count)
            }
            scheduleWindow(place.agentIndex)
            scheduleGrace(place.agentIndex)
            updateAttendance(of: place.agentIndex, in: slot)
            if rooms[slot].mayReply(place.agent) {
                stay(place.agent, id)
            } else {
                leave(place.agent, id, as: .left, to: handOver)
            }
        }
        updatePhones()
        return .done(id: id.rawValue)
    }

    /// Settings or members are others now.
    mutating func changed(_ slot: Int) {
        rooms[slot].project.rosterVersion += 1
        rooms[slot].seat(desks: desks, slots: deskSlots)
        updateFairShare(in: slot)
        draft.rooms.note(slot)
        noteDrain(slot)
        noteStaffing(slot)
    }
}

extension [Member] {
    /// Whether their tags are some, and not too many.
    fileprivate var areTagged: Bool {
        var bits: [Text: UInt64] = [:]
        for member in self {
            var own: UInt64 = 0
            for tag in member.tags {
                var bit = bits[tag] ?? 0
                if bit == 0 {
                    guard bits.count < FieldLimits.tags, tag.isTag else { return false }
                    bit = 1 << bits.count
                    bits[tag] = bit
                }
                guard own & bit == 0 else { return false }
                own |= bit
            }
        }
        return true
    }
}
