import Routing
import Wire

/// Connection tests.
extension Workload {
    /// Takes a test through all its steps. Faults may lose any of the commands.
    func testBot(_ project: ProjectID) throws {
        guard view != nil else { return }
        let passed = BotTest.StepResult(milliseconds: 5)
        let begin = BotTestCommand.begin(project, by: agents[0], linkHash: "link", passed)
        try submit(.botTest(begin)) { [self] answer in
            guard case .applied(_, .done(let test)) = answer else { return }
            let open = BotTestCommand.open(
                project, linkHash: "link", buttonHash: "button", updateID: newUpdateID())
            let reports = BotTest.Step.allCases.dropFirst().filter { !$0.awaitsUpdate }
                .map { BotTestCommand.report(project, test: test, $0, passed) }
            let press = BotTestCommand.press(project, buttonHash: "button", updateID: newUpdateID())
            submitInTurn(([open] + reports + [press])[...])
        }
    }

    private func submitInTurn(_ commands: ArraySlice<BotTestCommand>) {
        guard let first = commands.first else { return }
        try? submit(.botTest(first)) { [self] _ in submitInTurn(commands.dropFirst()) }
    }
}
