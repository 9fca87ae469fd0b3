import RoutingModel
import Wire

/// Decides which language a customer writes. Detectors often misjudge a short text, so each message
/// only casts a vote, and the language of the customer's app has a head start.
package enum ConversationLanguage {
    /// One message's vote.
    package struct Vote: Sendable {
        fileprivate let language: String
        fileprivate let script: Script
        /// The length of its words in characters of an alphabet, or less if they are few.
        fileprivate let weight: Double

        package init(_ text: Text, detected: Text) {
            language = LanguageTag(detected.string).primary
            let masked = MaskedText(text.prefix(bytes: sampleBytes))
            let points = CodePoint.safe(masked.rendered(placeholder: { _ in "" }, words: { $0 }))
            let scripts = points.filter(\.isLetter).map { Script($0.scalar) }
            let foreign = scripts.filter { $0 != .latin }
            // Latin brand names occur in every language.
            script = 3 * foreign.count > scripts.count ? foreign[0] : .latin
            // A row of emoji or exclamation marks makes a detection no more reliable.
            let length = Double(min(points.count, 2 * scripts.count) * (script == .han ? 3 : 1))
            weight = min(length * min(1, length / reliableLength), maxWeight)
        }
    }

    /// The writing systems that several languages share.
    fileprivate enum Script {
        case latin, cyrillic, arabic, devanagari, han, other

        init(_ letter: Unicode.Scalar) {
            self =
                switch letter.value {
                case ..<0x370, 0x1e00...0x1eff: .latin
                case 0x400...0x52f: .cyrillic
                case 0x600...0x77f: .arabic
                case 0x900...0x97f: .devanagari
                case 0x3040...0x9fff, 0xac00...0xd7af: .han
                default: .other
                }
        }
    }

    private static let sampleBytes = 400
    private static let maxWeight = 40.0
    /// Shorter messages are often misjudged. Only a longer one outweighs the app's language.
    private static let reliableLength = 20.0
    /// A vote counts this much if it is probably mistaken, or for a text that was pasted.
    private static let doubtfulShare = 0.25
    /// Each later character takes this share from the earlier votes, so a customer can switch.
    private static let fading = 1.0 / 256

    private static let languagesByScript: [Script: Set<String>] = [
        .cyrillic: ["ru", "uk", "be", "bg", "mk", "sr", "kk", "ky", "tg", "mn"],
        .arabic: ["ar", "fa", "ur", "ps"], .devanagari: ["hi", "mr", "ne"],
        .han: ["zh", "ja", "ko"],
    ]
    private static let lookalikes: [Set<String>] =
        Array(languagesByScript.values) + [
            ["es", "pt", "ca", "gl", "it"], ["id", "ms", "tl"], ["nb", "no", "da", "sv"],
            ["de", "nl", "af"], ["cs", "sk"], ["hr", "bs", "sl", "sr"], ["tr", "az"],
        ]

    private static let inOtherScripts: Set<String> = [
        "am", "bn", "el", "gu", "he", "hy", "ka", "km", "kn", "lo", "ml", "my", "pa", "si", "ta",
        "te", "th",
    ]
    private static let inSeveralScripts: Set<String> = ["kk", "ku", "sr", "uz"]

    /// Whether a text's script allows for the language that a service has detected.
    package static func isPlausible(_ detected: Text, for text: Text) -> Bool {
        let vote = Vote(text, detected: detected)
        guard !inSeveralScripts.contains(vote.language) else { return true }
        let shared = languagesByScript.first { $0.value.contains(vote.language) }?.key
        guard let script = inOtherScripts.contains(vote.language) ? .other : shared else {
            return vote.script == .latin
        }
        return CodePoint.safe(text.string).contains { $0.isLetter && Script($0.scalar) == script }
    }

    /// A message's vote. Without a detection, only a script other than Latin is evidence, which
    /// counts as it does when a detector falls back on English.
    package static func vote(of text: Text, detected: Text) -> Vote? {
        let vote = Vote(text, detected: detected.isEmpty ? "en" : detected)
        return detected.isEmpty && vote.script == .latin ? nil : vote
    }

    /// The language of a conversation with these votes, oldest first; nil if there is no evidence.
    /// It has the app's script and region if it is the app's language.
    package static func decide(_ votes: [Vote], app tag: Text) -> Text? {
        let app = LanguageTag.detected(tag.string)
        let isInAppScript = { (vote: Vote) -> Bool in
            guard let app, app != "en" else { return false }
            // Few of the other scripts are shared, so detectors get their languages right.
            if vote.script == .other { return vote.language == app }
            return languagesByScript[vote.script]?.contains(app) == true
        }
        let usesAppScript = votes.contains(where: isInAppScript)
        var (scores, headStart) = ([String: Double](), reliableLength + 0.5)
        for vote in votes {
            var (language, weight) = (vote.language, vote.weight)
            // English is what a detector answers when it has no model for a text.
            if language == "en", vote.script != .latin {
                guard let app, isInAppScript(vote) else { continue }
                language = app
            }
            if let app, app != language {
                let isLookalike = lookalikes.contains { $0.contains(app) && $0.contains(language) }
                // Error messages and product names are in Latin letters in every language.
                if isLookalike || (usesAppScript && vote.script == .latin) {
                    weight *= doubtfulShare
                }
            }
            if !scores.isEmpty { headStart *= 1 - weight * fading }
            scores = scores.mapValues { $0 * (1 - weight * fading) }
            scores[language, default: 0] += weight
        }
        guard !scores.isEmpty else { return nil }
        // Even one word in another script shows that the customer does not use the app's language.
        if let app, votes.allSatisfy({ $0.script == .latin || isInAppScript($0) }) {
            // A sum would let one misjudged message bring the app's language back.
            scores[app] = max(scores[app] ?? 0, headStart)
        }
        guard let winner = scores.max(by: { ($0.value, $0.key) < ($1.value, $1.key) })?.key
        else { return nil }
        return winner == app && tag.isLanguage ? tag : Text(winner)
    }
}
