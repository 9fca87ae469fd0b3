/// One simulated run, whole: a seed, and the storms that follow each other.
///
/// The same scenario and the same commit give the same run, step by step.
public struct Scenario: Sendable, Codable, Hashable {
    /// Where all chance begins.
    public var seed: UInt64
    /// The storms, each followed by calm in which the cluster must converge. The first one says
    /// how many nodes there are.
    public var rounds: [Faults]
    /// Faults that don't strike, by their number in the run from 1 on: what shrinking took out.
    public var skipped: [Int] = []
    /// No more commands of clients than this.
    public var commandLimit: Int?

    /// A scenario of these storms.
    public init(seed: UInt64, rounds: [Faults]) {
        self.seed = seed
        self.rounds = rounds
    }

    /// Kinds of scenarios to draw from a seed.
    public enum Kind: String, Sendable, CaseIterable {
        /// Any mix of faults; of ten seeds, one each is of the kinds `slow`, `program`, `menus`,
        /// `broadcasts`, `conversions`, `phones`, `push` and `translation`. One seed in twenty is
        /// of the kind `chats`, and one of the kind `absences` or `leads`. One in a hundred is
        /// of the kind `untouched`.
        case swarm
        /// Leaders that die as soon as they lead.
        case offices
        /// Members that come and go, logs that are cut all the time, hand-overs.
        case members
        /// Any mix of faults while the nodes get a new release and the feature level is raised.
        case upgrade
        /// Links that close and open while nodes stand still.
        case news
        /// Slow disks and long links.
        case slow
        /// Disks that are lost, come back, or are restored from a copy.
        case disks
        /// Any mix of faults in a project with a bot program.
        case program
        /// Any mix of faults in a project with a menu.
        case menus
        /// Any mix of faults in a project that sends broadcasts.
        case broadcasts
        /// Any mix of faults in a project that reports conversions.
        case conversions
        /// Any mix of faults in a project whose agents use their phones.
        case phones
        /// Any mix of faults in a project that sends push notifications.
        case push
        /// Any mix of faults in a project that translates messages.
        case translation
        /// Any mix of faults in a project that serves Business accounts and groups.
        case chats
        /// Any mix of faults while agents leave their customers waiting.
        case absences
        /// Any mix of faults in a project that shares leads fairly and has dedicated agents.
        case leads
        /// Hours of daily work in a project with untouched settings.
        case untouched

        fileprivate func mixed(for seed: UInt64) -> Kind {
            guard self == .swarm else { return self }
            // Seeds that found something use every last digit, but none has this remainder.
            if seed % 20 == 1 { return .chats }
            if seed % 100 == 60 { return .untouched }
            if seed % 20 == 10 { return seed % 40 == 10 ? .absences : .leads }
            let kinds: [UInt64: Kind] = [
                7: .slow, 4: .program, 9: .menus, 2: .broadcasts, 6: .conversions, 8: .phones,
                5: .push, 3: .translation,
            ]
            return kinds[seed % 10] ?? self
        }
    }

    /// As many storms, drawn from the seed, as last at least so many milliseconds together.
    public static func drawn(
        _ kind: Kind, seed: UInt64, milliseconds: Int64, brief: Bool = false
    ) -> Scenario {
        var scenario = Scenario(seed: seed, rounds: [])
        var total: Int64 = 0
        repeat {
            let round = UInt64(scenario.rounds.count) << 40
            var faults =
                switch kind.mixed(for: seed) {
                case .swarm: Faults.swarm(seed: seed &+ round)
                case .offices: Faults.brokenOffices(seed: seed &+ round)
                case .members: Faults.restlessMembers(seed: seed &+ round)
                case .upgrade: Faults.upgrade(seed: seed &+ round)
                case .news: Faults.missedNews(seed: seed &+ round)
                case .disks: Faults.lostDisks(seed: seed &+ round)
                case .program: Faults.botProgram(seed: seed &+ round)
                case .menus: Faults.menu(seed: seed &+ round)
                case .broadcasts: Faults.broadcast(seed: seed &+ round)
                case .conversions: Faults.conversion(seed: seed &+ round)
                case .push: Faults.webPush(seed: seed &+ round)
                case .phones: Faults.phone(seed: seed &+ round)
                case .translation: Faults.translating(seed: seed &+ round)
                case .chats: Faults.connectedChats(seed: seed &+ round)
                case .absences: Faults.absence(seed: seed &+ round)
                case .leads: Faults.lead(seed: seed &+ round)
                case .untouched: Faults.untouched(seed: seed &+ round)
                case .slow: Faults.slowHardware(seed: seed &+ round)
                }
            if brief { faults = faults.brief }
            scenario.rounds.append(faults)
            total += faults.stormMilliseconds
        } while total < milliseconds
        return scenario
    }
}
