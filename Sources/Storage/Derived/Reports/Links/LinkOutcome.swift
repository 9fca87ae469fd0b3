import Routing

/// What became of the clicks on a link.
package struct LinkOutcome: Hashable, Sendable {
    package var funnel = LinkFunnel()
    package var attribution = LinkAttribution()

    /// The outcome of a link that led nowhere.
    package init() {}

    init(_ sums: LinkCounters.Sums) {
        func sum(_ measure: LinkMeasure) -> Int { Int(sums[measure.place]) }
        funnel = LinkFunnel(
            starts: sum(.starts), assigned: sum(.assigned), firstReplies: sum(.firstReplies),
            completed: sum(.completed),
            bot: BotOutcomes(alone: sum(.botAlone), reachedPerson: sum(.botReachedPerson)))
        attribution = LinkAttribution(
            sessionsFirst: sum(.sessionsFirst), sessionsLast: sum(.sessionsLast),
            customersFirst: sum(.customersFirst), customersLast: sum(.customersLast))
    }
}
