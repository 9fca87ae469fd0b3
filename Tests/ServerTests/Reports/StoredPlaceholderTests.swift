import Routing
import Testing
import Wire

@testable import APIModels
@testable import Reports

/// Releases before 0.5.0 stored an ad network's unfilled placeholder as a click ID.
@Suite struct StoredPlaceholderTests {
    @Test func `Neither a tracker nor the Google file gets a stored placeholder`() {
        var real = Click(
            key: ClickKey(epoch: 1, sequence: 1), link: LinkID(1), at: LogTime(milliseconds: 1),
            node: 1, flag: .human)
        real.tracking = ClickTracking()
        real.tracking?[.wbraid] = "W1"
        var stored = real
        stored.tracking?[.custom] = "{subid}"
        stored.tracking?[.gclid] = "__GCLID__"
        #expect(ConversionFacts.Stored(sessions: [], clicks: [stored]).clicks == [real])
        #expect(GoogleConversions.cells(of: stored) == Array(",,W1,".utf8))
    }
}
