import Testing

@testable import Storage

@Suite struct ProcessorShortageTests {
    @Test func `It is the wait since the look before that counts`() {
        var shortage = ProcessorShortage()
        let looks: [(line: String, now: Int64)] = [
            ("100 9000 1\n", 0), ("200 9050 2\n", 1_000), ("300 9101 3\n", 2_000),
            ("400 9101 4\n", 3_000), ("", 4_000),
        ]
        let found = looks.map { shortage.look(at: $0.line, now: $0.now) }
        #expect(found == [false, false, true, false, false])
    }

    @Test func `A loop with next to nothing to do is not short, however long it waits`() {
        var shortage = ProcessorShortage()
        let looks: [(line: String, now: Int64)] = [
            ("0 0 1\n", 0), ("50 500 2\n", 1_000), ("101 1000 3\n", 2_000),
        ]
        let found = looks.map { shortage.look(at: $0.line, now: $0.now) }
        #expect(found == [false, false, true])
    }

    @Test func `A loop with little to do is contended before it is short`() {
        var shortage = ProcessorShortage()
        let looks: [(line: String, now: Int64)] = [
            ("0 0 1\n", 0), ("20 30 2\n", 1_000), ("25 500 3\n", 2_000),
        ]
        let found = looks.map { [shortage.look(at: $0.line, now: $0.now), shortage.isContended] }
        #expect(found == [[false, false], [false, true], [false, false]])
    }
}
