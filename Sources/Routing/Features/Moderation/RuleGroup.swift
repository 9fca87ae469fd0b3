import Wire

/// A moderation rule as a sequence of characters to match.
struct CompiledRule {
    /// What one position of a rule matches.
    enum Glyph: Equatable {
        case scalar(Unicode.Scalar)
        case any
        case digit
    }

    /// At most 64: folding never yields more characters than the rule has bytes.
    private(set) var glyphs: [Glyph] = []
    /// Bit `i` is set if any run of characters may follow glyph `i`.
    private(set) var gaps: UInt64 = 0
    /// Whether a match must begin and end at the edge of a word.
    let isWord: Bool

    /// The compiled form of a rule of at most `ModerationRule.maxBytes`.
    init(_ rule: ModerationRule) {
        isWord = rule.form == .word
        for scalar in RuleAlphabet.folded(rule.text) {
            switch scalar {
            case "*" where !isWord: gaps |= lastBit
            case "?" where !isWord: glyphs.append(.any)
            case "#" where !isWord: glyphs.append(.digit)
            default: glyphs.append(.scalar(scalar))
            }
        }
        // A pattern stays matched until the end of the text, which is an edge.
        if !isWord { gaps |= lastBit }
    }

    /// The bit of the last glyph; 0 without one.
    var lastBit: UInt64 { glyphs.isEmpty ? 0 : 1 << (glyphs.count - 1) }
}

/// Matches up to eight moderation rules in one pass over a text, with the bit-parallel Shift-And
/// algorithm. Each rule has a 64-bit lane, in which bit `i` is set while the text read so far ends
/// with a match of the rule's first `i + 1` glyphs.
struct RuleGroup: Sendable {
    private typealias Lanes = SIMD8<UInt64>
    /// The most rules in a group.
    static let capacity = Lanes.scalarCount

    /// For each kind of character, the glyphs that match it. Rows 0 and 1 are for non-digits and
    /// digits that no rule of the group names.
    private var masks = [Lanes.zero, Lanes.zero]
    /// The row of `masks` for each number of the alphabet.
    private var rows: [UInt16]
    private var gaps = Lanes.zero
    private var lastBits = Lanes.zero
    /// 1 in the lanes of patterns, which may begin inside a word.
    private var patterns = Lanes.zero

    /// A group of these rules.
    init(_ rules: ArraySlice<CompiledRule>, _ alphabet: RuleAlphabet) {
        rows = alphabet.isDigit.map { $0 ? 1 : 0 }
        for (lane, rule) in rules.enumerated() {
            gaps[lane] = rule.gaps
            lastBits[lane] = rule.lastBit
            patterns[lane] = rule.isWord ? 0 : 1
            for (bit, glyph) in rule.glyphs.enumerated() {
                if glyph == .any { masks[0][lane] |= 1 << bit }
                if glyph == .any || glyph == .digit { masks[1][lane] |= 1 << bit }
            }
        }
        // A named character also matches the wildcards, so its row starts as a copy of theirs.
        for (lane, rule) in rules.enumerated() {
            for case (let bit, .scalar(let scalar)) in rule.glyphs.enumerated() {
                let number = Int(alphabet.number(of: scalar))
                if rows[number] < 2 {
                    masks.append(masks[Int(rows[number])])
                    rows[number] = UInt16(masks.count - 1)
                }
                masks[Int(rows[number])][lane] |= 1 << bit
            }
        }
    }

    /// The positions in the group of the rules that match the text, ascending.
    func matches(in symbols: [RuleAlphabet.Symbol]) -> [Int] {
        var state = Lanes.zero
        var atEdges = Lanes.zero
        for symbol in symbols {
            // A mask instead of a branch, which a text could make unpredictable.
            let edge = Lanes(repeating: 0 &- (symbol.isEdge ? 1 : 0))
            atEdges |= state & edge
            let advanced = (state &+ state) | patterns | (edge & .one)
            state = (advanced & masks[Int(rows[Int(symbol.number)])]) | (state & gaps)
        }
        let found = (atEdges | state) & lastBits
        return found.indices.filter { found[$0] != 0 }
    }
}
