import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The bit-parallel matcher against a direct search with the semantics of the released one.
@Suite struct ModeratorEquivalenceTests {
    /// Letters in both cases, digits of two scripts, wildcards, an invisible joiner, scripts
    /// without spaces, and a capital whose lower case has two code points.
    private static let characters = Array("aaabAB 1٣7*?#.\u{200d}éÉİΣ钱ก😀".unicodeScalars)

    private func text(_ dice: inout Dice, upTo count: Int, kinds: Int) -> Text {
        let pool = Array(Self.characters.prefix(kinds))
        let scalars = (0..<dice.roll(1...count)).map { _ in dice.pick(pool) }
        return Text(String(String.UnicodeScalarView(scalars)))
    }

    @Test func `Random rules and texts get the verdicts of a direct search`() {
        var dice = Dice(seed: 19)
        var verdicts = [0, 0]
        for _ in 0..<300 {
            let kinds = dice.roll(4...Self.characters.count)
            let rules = (0..<dice.roll(1...30)).map { _ in
                ModerationRule(
                    text(&dice, upTo: 9, kinds: kinds), dice.pick(ModerationRule.Form.allCases),
                    dice.pick(ModerationRule.Way.allCases),
                    dice.pick(ModerationRule.Action.allCases))
            }.filter(Moderator.takes)
            let moderator = Moderator(Moderation(version: 1, rules: rules))
            for _ in 0..<20 {
                let text = text(&dice, upTo: 40, kinds: kinds)
                let way = dice.pick([ModerationRule.Way.inbound, .outbound])
                let expected = directVerdict(rules, text, way)
                #expect(moderator.verdict(on: text, way) == expected, "\(text) \(rules)")
                verdicts[expected == nil ? 0 : 1] += 1
            }
        }
        #expect(verdicts.allSatisfy { $0 > 1000 }, "both outcomes are common")
    }

    @Test(arguments: ModerationRule.Form.allCases)
    func `The last of 200 rules matches with all of its 64 characters`(form: ModerationRule.Form) {
        let rules = (100..<300).map { (number: Int) in
            ModerationRule(
                Text(String(repeating: "a", count: 61) + "\(number)"), form, .both, .flag)
        }
        let moderator = Moderator(Moderation(version: 1, rules: rules))
        let text = rules[199].text.string
        #expect(moderator.verdict(on: Text("x \(text) y"), .inbound)?.rule == rules[199].text)
        #expect(moderator.verdict(on: Text("x \(text.dropFirst()) y"), .inbound) == nil)
    }

    private func directVerdict(
        _ rules: [ModerationRule], _ text: Text, _ way: ModerationRule.Way
    ) -> Verdict? {
        let scalars = folded(text)
        var best: ModerationRule?
        for rule in rules where (rule.way == way || rule.way == .both) && occurs(rule, scalars) {
            if best.map({ $0.action.rawValue < rule.action.rawValue }) ?? true { best = rule }
        }
        return best.map { Verdict($0.action, version: 1, rule: $0.text) }
    }

    private func occurs(_ rule: ModerationRule, _ text: [Unicode.Scalar]) -> Bool {
        let wanted = folded(rule.text)
        guard rule.form == .pattern else {
            return text.indices.contains {
                text[$0...].starts(with: wanted) && isEdge(text, $0)
                    && isEdge(text, $0 + wanted.count)
            }
        }
        var next = 0
        for part in wanted.split(separator: "*") {
            let start = text.indices[next...].first { start in
                text[start...].starts(with: part) { scalar, glyph in
                    glyph == "#"
                        ? scalar.properties.numericType == .decimal
                        : glyph == "?" || glyph == scalar
                }
            }
            guard let start else { return false }
            next = start + part.count
        }
        return true
    }

    private func isEdge(_ text: [Unicode.Scalar], _ index: Int) -> Bool {
        func isSpaced(_ scalar: Unicode.Scalar) -> Bool {
            (scalar.properties.isAlphabetic || scalar.properties.numericType != nil)
                && scalar != "钱" && scalar != "ก"
        }
        return index == 0 || index == text.count
            || !(isSpaced(text[index - 1]) && isSpaced(text[index]))
    }

    private func folded(_ text: Text) -> [Unicode.Scalar] {
        text.string.lowercased().unicodeScalars.filter {
            !$0.properties.isDefaultIgnorableCodePoint
        }
    }
}
