/// Finds the valid word that a misspelled one probably stands for.
package enum Spelling {
    /// Longer words get no suggestion, which bounds the work.
    private static let maxBytes = 64

    /// The nearest valid word, ignoring case and separators; nil if none is near.
    package static func nearest(to word: String, among valid: some Sequence<String>) -> String? {
        guard word.utf8.count <= maxBytes else { return nil }
        let typed = letters(of: word)
        let scored = valid.map { (distance(typed, letters(of: $0)), $0) }
        guard let best = scored.min(by: <), best.0 <= max(1, min(3, typed.count / 3)) else {
            return nil
        }
        return best.1
    }

    /// `; did you mean WORD?`, or an empty string. A valid word that contains the typed word is
    /// suggested if no other word does.
    package static func suggestion(for word: String, among valid: [String]) -> String {
        let typed = letters(of: String(word.prefix(maxBytes)))
        let longer = valid.filter { typed.count >= 3 && letters(of: $0).contains(typed) }
        let found = nearest(to: word, among: valid) ?? (longer.count == 1 ? longer[0] : nil)
        return found.map { "; did you mean \($0)?" } ?? ""
    }

    private static func letters(of word: String) -> [UInt8] {
        word.unpadded.lowercased().utf8.filter { !"-_ ".utf8.contains($0) }
    }

    /// The number of insertions, deletions, replacements and swaps of neighbours.
    private static func distance(_ a: [UInt8], _ b: [UInt8]) -> Int {
        var older: [Int] = []
        var previous = Array(0...b.count)
        for i in a.indices {
            var row = [i + 1]
            for j in b.indices {
                let replaced = previous[j] + (a[i] == b[j] ? 0 : 1)
                var cost = min(replaced, previous[j + 1] + 1, row[j] + 1)
                if i > 0, j > 0, a[i] == b[j - 1], a[i - 1] == b[j] {
                    cost = min(cost, older[j - 1] + 1)
                }
                row.append(cost)
            }
            (older, previous) = (previous, row)
        }
        return previous[b.count]
    }
}
