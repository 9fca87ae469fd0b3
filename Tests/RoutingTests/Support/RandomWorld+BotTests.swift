import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// A command of a connection test, usually the one that its step waits for.
    mutating func testingBot() -> Command {
        let project = dice.pick(projects)
        let failure = dice.once(in: 12) ? BotTest.Failure(.refused, "no") : nil
        let result = BotTest.StepResult(milliseconds: 5, failure: failure)
        guard let test = world.state.botTest(of: project), let running = test.step else {
            return .botTest(.begin(project, by: dice.pick(agents), linkHash: "l", result))
        }
        let step = dice.once(in: 4) ? dice.pick(BotTest.Step.allCases) : running
        guard step.awaitsUpdate, failure == nil else {
            return .botTest(.report(project, test: test.id, step, result))
        }
        world.updateID += 1
        return .botTest(
            step == .start
                ? .open(project, linkHash: "l", buttonHash: "b", updateID: world.updateID)
                : .press(project, buttonHash: "b", updateID: world.updateID))
    }
}
