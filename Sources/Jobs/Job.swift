import Routing

/// Background work that lives as long as its node. A job implements only the calls that it needs.
/// Loop's thread only.
package protocol Job: AnyObject {
    /// Called once, before the node applies its first entry.
    func start()
    /// `JobContext.officeEpoch` has changed: the node began or ceased to lead.
    func leadershipChanged()
    /// The kinds of events that `applied` receives. Read once.
    var subscriptions: Set<EventKind> { get }
    /// The node applied an entry with this event. The state may already include later entries.
    func applied(_ event: Event)
    /// Another node takes this one's place in the process. The job is kept until the process exits,
    /// so it must release its connections and large buffers.
    func retire()
}

extension Job {
    package func start() {}
    package func leadershipChanged() {}
    package var subscriptions: Set<EventKind> { [] }
    package func applied(_ event: Event) {}
    package func retire() {}
}

/// What an `Event` is about.
package enum EventKind: Int, CaseIterable {
    case session, assignment, history, agent, project, link, outbox, hook, botUsage, program
    case conversion, broadcast, push, deliveryFailure

    init(_ event: Event) {
        switch event {
        case .sessionChanged, .sessionDeleted, .undeliveredChanged: self = .session
        case .sessionAssigned, .handedOver: self = .assignment
        case .historyAdded: self = .history
        case .agentChanged, .signedOut: self = .agent
        case .projectChanged: self = .project
        case .linkChanged: self = .link
        case .botUsed: self = .botUsage
        case .outboxQueued, .outboxChanged: self = .outbox
        case .deliveryFailed: self = .deliveryFailure
        case .hookChanged, .hookBackoffEnded: self = .hook
        case .conversionDue: self = .conversion
        case .pushDue: self = .push
        case .programChanged: self = .program
        case .broadcastChanged: self = .broadcast
        }
    }
}
