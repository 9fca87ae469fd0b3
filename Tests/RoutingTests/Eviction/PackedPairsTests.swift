import Testing

@testable import Routing
@testable import RoutingModel

@Suite struct PackedPairsTests {
    @Test(arguments: [1, 1_000, 1 << 40] as [Int])
    func `It agrees with a sorted list, also when it is loaded from its pages`(spread: Int) throws {
        var dice = Dice(seed: UInt64(spread))
        var (packed, rows) = (PackedPairs(), [Int64: [UInt8]]())
        var model: [Int64: Set<Int64>] = [:]
        for step in 0..<6_000 {
            let key = Int64(dice.roll(-700...700) * spread)
            let value = Int64(dice.roll(0...2) * spread)
            if dice.once(in: step < 4_000 ? 5 : 1) {
                packed.remove((key, value)) { rows[$0] = $1 }
                model[key]?.remove(value)
            } else {
                packed.insert((key, value)) { rows[$0] = $1 }
                model[key, default: []].insert(value)
            }
            #expect(packed.values(of: key) == model[key, default: []].sorted())
        }
        let keys = model.keys.sorted().flatMap { key in model[key]!.map { _ in key } }
        #expect(rows.count > 1 && packed.count == keys.count)
        for edge in [Int64.min, -1, 0, Int64(300 * spread), .max] {
            #expect(
                packed.ascending(after: edge, limit: 900)
                    == Array(keys.filter { $0 > edge }.prefix(900)))
            #expect(
                packed.descending(before: edge, limit: 900)
                    == Array(keys.filter { $0 < edge }.reversed().prefix(900)))
        }
        var loaded = PackedPairs()
        for key in rows.keys.sorted() { try loaded.load(firstKey: key, bytes: rows[key]!) }
        #expect(loaded == packed)
    }

    @Test func `Ascending keys fill their pages`() {
        var (packed, rows) = (PackedPairs(), [Int64: [UInt8]]())
        for key in 0..<Int64(5_000) { packed.insert((key * 7, 3)) { rows[$0] = $1 } }
        #expect(rows.count == 11)
    }

    @Test func `One key with many values and the extreme keys are kept`() {
        var packed = PackedPairs()
        for value in 0..<Int64(1_500) { packed.insert((5, value)) { _, _ in } }
        for key in [Int64.max, .min] { packed.insert((key, key)) { _, _ in } }
        #expect(packed.values(of: 5) == Array(0..<1_500))
        #expect(packed.values(of: .min) == [.min] && packed.values(of: .max) == [.max])
    }
}
