import Wire

/// The connection test: a round trip through Telegram with a project's own bot.
struct BotTestFeature: Feature {
    var latest: [ProjectID: BotTest] = [:]

    static let commands: [any CommandFamily.Type] = [BotTestCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .botTest: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.botTests.latest[ProjectID(row.major)] = try BotTest(alone: row.value)
        }
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {
        state.setBotTest(nil, of: project)
    }
    /// Archiving has removed the test, and an archived project cannot begin one.
    static func delete(_ project: ProjectID, in state: inout RoutingState) {}
    /// The lost history may have used a code.
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {
        state.interruptBotTests()
    }
    static func resetTime(in state: inout RoutingState) { state.interruptBotTests() }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {}
    static func checkInvariants(of state: RoutingState) {
        for (project, test) in state.features.botTests.latest {
            precondition(state.lifecycle(of: .project(project)) == .active, "a test is left over")
            precondition(test.results.dropLast().allSatisfy { $0.failure == nil })
        }
    }
}

extension RoutingState {
    /// A project's latest connection test.
    public func botTest(of project: ProjectID) -> BotTest? { features.botTests.latest[project] }

    /// The projects whose test is running, ascending.
    public var projectsWithRunningBotTest: [ProjectID] {
        features.botTests.latest.filter { $0.value.step != nil }.keys.sorted()
    }

    mutating func setBotTest(_ test: BotTest?, of project: ProjectID) {
        guard botTest(of: project) != test else { return }
        features.botTests.latest[project] = test
        draft.applied.write(.botTest, project.rawValue, as: test?.encodedAlone())
    }

    fileprivate mutating func interruptBotTests() {
        for project in projectsWithRunningBotTest {
            var test = botTest(of: project)!
            test.endStep(.init(milliseconds: 0, failure: .init(.interrupted)), at: now.time)
            setBotTest(test, of: project)
        }
    }
}
