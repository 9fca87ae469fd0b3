import Testing

@testable import Storage

@Suite struct ProcessorShortageTests {
    @Test func `It is the wait since the look before that counts`() {
        var shortage = ProcessorShortage()
        let looks: [(line: String, now: Int64)] = [
            ("1 9000 1\n", 0), ("2 9050 2\n", 1_000), ("3 9101 3\n", 2_000), ("4 9101 4\n", 3_000),
            ("", 4_000),
        ]
        let found = looks.map { shortage.look(at: $0.line, now: $0.now) }
        #expect(found == [false, false, true, false, false])
    }
}
