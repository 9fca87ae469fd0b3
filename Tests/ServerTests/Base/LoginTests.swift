import Testing

@testable import Base

@Suite struct LoginTests {
    @Test(arguments: [
        ("ann", ["ann"]), ("Ann", ["Ann"]), ("ann ", ["ann "]), (" Ann", ["Ann"]),
        ("ANN", ["ann", "Ann", "ann "]), ("BOB", ["bob"]), ("anne", []),
    ])
    func `an exact match wins among existing look-alikes`(typed: String, meant: [String]) {
        #expect(Login.matches(typed, among: ["ann", "Ann", "ann ", "bob"]) { $0 } == meant)
    }
}
