import Wire

/// The commands of the connection test. The outcome of each is the test's ID, or 0 if the command
/// does not fit the project's test.
public enum BotTestCommand: Hashable, Sendable {
    /// Replaces the project's test with a new one, whose first step has this result.
    case begin(ProjectID, by: AgentID, linkHash: Text, BotTest.StepResult)
    /// Somebody has opened a link. `buttonHash` is what their press of the button will bring.
    case open(ProjectID, linkHash: Text, buttonHash: Text, updateID: Int64)
    /// A node has ended a step. Only an update can pass a step that waits for one.
    case report(ProjectID, test: Int64, BotTest.Step, BotTest.StepResult)
    /// Somebody has pressed a button.
    case press(ProjectID, buttonHash: Text, updateID: Int64)
}

extension Command {
    /// A command of the connection test.
    public static func botTest(_ command: BotTestCommand) -> Command { Command(command) }
}

extension BotTestCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .begin(let project, let by, _, _):
            let subject = AuditSubject.part(of: project) { state, facts in
                if let test = state.botTest(of: project) { facts.add("botTest", test.id) }
            }
            return CommandTraits(.seventh, by: by, audit: (.testedBot, subject))
        // A node that repeats these for a new leader needs the first outcome, not `duplicate`.
        case .open, .press: return CommandTraits(.seventh)
        case .report: return CommandTraits(.seventh, isIdempotent: true)
        }
    }

    var forJournal: Command { .advance }
    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        let time = state.now.time
        switch self {
        case .begin(let project, let by, let hash, let result):
            let refusal =
                state.refusalToConfigure(project, by: by)
                ?? state.lifecycle(of: .project(project))?.refusal
            if let refusal { return .refused(refusal) }
            var test = BotTest(
                id: state.now.index, startedAt: time, stepStartedAt: time, awaitedHash: hash)
            test.endStep(result, at: time)
            state.setBotTest(test, of: project)
            return .done(id: test.id)
        case .open(let project, let hash, let buttonHash, let update):
            return state.redeem(hash, in: project, during: [.start], updateID: update) { test in
                test.endStep(test.result(at: time), at: time)
                test.awaitedHash = buttonHash
            }
        case .report(let project, let id, let step, let result):
            guard var test = state.botTest(of: project), test.id == id, test.step == step,
                result.failure != nil || !step.awaitsUpdate
            else { return .done(id: 0) }
            test.endStep(result, at: time)
            state.setBotTest(test, of: project)
            return .done(id: id)
        case .press(let project, let hash, let update):
            // Rival pollers get updates in turns, so both of the test's may have come by luck.
            let rival = state.project(project)?.intake.pollFailure.flatMap {
                $0.cause == .otherPoller ? BotTest.Failure(.otherPoller, $0.reason) : nil
            }
            return state.redeem(hash, in: project, during: [.button, .press], updateID: update) {
                // A press can overtake the report that the button was sent.
                if $0.step == .button { $0.endStep($0.result(at: time), at: time) }
                $0.endStep($0.result(at: time, failure: rival), at: time)
            }
        }
    }

    enum Tag: UInt8, CaseIterable {
        case begin = 208
        case open = 209
        case report = 215
        case press = 216
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .begin(let project, let by, let hash, let result):
            put(.begin, project, by, hash, result, into: &writer)
        case .open(let project, let hash, let buttonHash, let update):
            put(.open, project, hash, buttonHash, update, into: &writer)
        case .report(let project, let id, let step, let result):
            put(.report, project, id, step, result, into: &writer)
        case .press(let project, let hash, let update):
            put(.press, project, hash, update, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .begin:
            self = .begin(try r.take(), by: try r.take(), linkHash: try r.take(), try r.take())
        case .open:
            self = .open(
                try r.take(), linkHash: try r.take(), buttonHash: try r.take(),
                updateID: try r.take())
        case .report: self = .report(try r.take(), test: try r.take(), try r.take(), try r.take())
        case .press: self = .press(try r.take(), buttonHash: try r.take(), updateID: try r.take())
        }
    }
}

extension RoutingState {
    /// Notes an update, and changes the project's test if that waits for this hash.
    fileprivate mutating func redeem(
        _ hash: Text, in project: ProjectID, during steps: [BotTest.Step], updateID: Int64,
        _ change: (inout BotTest) -> Void
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        if noteSeen(updateID, in: slot) { return .duplicate }
        guard var test = botTest(of: project), let step = test.step, steps.contains(step),
            test.awaitedHash == hash, let deadline = test.deadline, now.time < deadline
        else { return .done(id: 0) }
        change(&test)
        setBotTest(test, of: project)
        return .done(id: test.id)
    }
}
