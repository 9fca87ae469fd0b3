import Bots
import Jobs

extension Node {
    /// Every background job, in the order in which they are called. A job needs a property in
    /// `Node` only if other code calls it.
    func makeJobs() -> [any Job] {
        [
            // First, so that the handlers' caches are current when another job calls them.
            delegate,
            Joining(node: self),
            clicks,
            live,
            compaction,
            disk,
            health,
            LostMenuEndings(node: self),
            hours,
            Evictor(node: self),
            ParkedDelivery(node: self, delegate: delegate),
            SessionRebuilder(node: self),
            Forgetting(node: self),
            ProfilePurge(node: self),
            CustomerActionJob(node: self),
            ErasureWatch(node: self, snapshots: snapshots),
            PrivacySweep(node: self, compaction: compaction, snapshots: snapshots),
            ClockWatch(node: self),
            FirstAdministrator(node: self, pool: workers.passwords),
            levelRaiser,
            clusterWatch,
            offSite,
            AssignmentCounter(node: self),
            host.makeSender(to: HookDestination(node: self), of: self),
            host.makeSender(to: ProgramDestination(node: self, delegate: delegate), of: self),
            host.makeSender(to: ConversionSender(node: self), of: self),
            host.makeSender(to: WebPushDestination(node: self), of: self),
            ProgramWatch(node: self),
            BroadcastJob(node: self, audiences: audiences, delivery: bots.delivery),
            ssoChecks,
        ] + bots.jobs
    }
}
