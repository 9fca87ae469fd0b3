import Testing

@testable import Routing

@Suite struct FeatureListTests {
    @Test func `Every feature that has state hears of the core's events`() {
        let stored = Mirror(reflecting: Features()).children.map { "\(type(of: $0.value))" }
        #expect(stored.sorted() == Features.all.map { "\($0)" }.sorted())
    }
}
