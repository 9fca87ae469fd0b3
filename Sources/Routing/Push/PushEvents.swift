import Wire

// Which events become notifications, and what becomes of those. Without devices, an event costs one
// test for an empty dictionary.
extension RoutingState {
    /// Queues a notification for each of an agent's devices, unless the agent is at a console.
    @inline(__always)
    mutating func notify(_ agent: AgentID, of kind: PushNotice.Kind, in session: Session) {
        if !push.ofAgent.isEmpty { queuePush(kind, for: agent, session.id, of: session.project) }
    }

    /// Notifies a project's managers that a session missed its reply target or first reply.
    mutating func notifyManagers(overdue session: Session) {
        guard sendsPush(session.project) else { return }
        for agent in push.ofAgent.keys.filter({ isManager($0, of: session.project) }).sorted() {
            notify(agent, of: .overdue, in: session)
        }
    }

    private mutating func queuePush(
        _ kind: PushNotice.Kind, for agent: AgentID, _ session: SessionID, of project: ProjectID
    ) {
        guard let ids = push.ofAgent[agent], sendsPush(project), !isAtConsole(agent) else { return }
        for id in ids { queuePush(kind, session, for: id) }
    }

    private mutating func queuePush(
        _ kind: PushNotice.Kind, _ session: SessionID?, for id: PushDeviceID
    ) {
        push.queues[id, default: PushQueue()].add(kind, session, at: now.time)
        draft.pushQueues.note(id)
    }

    private func sendsPush(_ project: ProjectID) -> Bool {
        rooms[roomSlots[project]!].project.settings.pushNotifications
    }

    /// Whether one of the agent's pages is visible and up to date, and so notifies them itself.
    private func isAtConsole(_ agent: AgentID) -> Bool {
        desks[deskSlots[agent]!].pages.current > 0
    }

    /// Applies `PushCommand.test`.
    mutating func testPushDevice(_ id: PushDeviceID, by agent: AgentID) -> Outcome {
        guard push.devices[id]?.agent == agent else { return .refused(.notFound) }
        queuePush(.test, nil, for: id)
        return .done(id: id.rawValue)
    }

    /// A device's waiting notifications, backoff and last result.
    public func pushQueue(of id: PushDeviceID) -> PushQueue { push.queues[id] ?? PushQueue() }

    /// Whether a waiting notification is still worth sending, and its agent may still receive it.
    public func isDue(_ notice: PushNotice, for agent: AgentID, at time: LogTime) -> Bool {
        guard time < notice.expiresAt else { return false }
        guard let id = notice.session else { return true }
        guard let session = sessions[id], sendsPush(session.project), canSee(agent, session),
            !isForgotten(session), !isAtConsole(agent), !mustEnrol(agent)
        else { return false }
        return switch notice.kind {
        case .assigned, .message: session.owner == agent
        case .mention: records.mentions.bySession[id]?.contains(agent) == true
        case .overdue: session.needsManager && isManager(agent, of: session.project)
        case .test: true
        }
    }

    /// Applies `PushCommand.finish`. A repeated report changes nothing.
    mutating func finishPushes(_ reports: [PushReport]) -> Outcome {
        for report in reports where push.devices[report.device] != nil {
            if report.endsDevice {
                endPushDevice(report.device)
            } else if push.queues[report.device]?.count(report, at: now.time) == true {
                draft.pushQueues.note(report.device)
            }
        }
        return .done(id: 0)
    }

    /// Writes the rows of the queues that changed, and wakes the sender.
    mutating func writePushRows() {
        for id in draft.pushQueues.all {
            let queue = push.queues[id]
            draft.applied.write(.pushQueue, id.rawValue, as: queue?.encodedAlone())
            if queue?.notices.isEmpty == false { draft.applied.events.append(.pushDue(id)) }
        }
        draft.pushQueues = Touched()
    }
}
