import Foundation
import Wire

/// Matches typed logins to accounts.
package enum Login {
    /// Equal for logins that differ only in case, surrounding whitespace, invisible characters or
    /// Unicode normalisation.
    package static func key(_ login: String) -> Text {
        if login.utf8.allSatisfy({ $0 < 0x80 }) { return Text(login.unpadded.lowercased()) }
        let visible = login.unicodeScalars.filter { !$0.properties.isDefaultIgnorableCodePoint }
        // The round trip through upper case also folds "ß" and the final sigma.
        let folded = String(String.UnicodeScalarView(visible))
            .decomposedStringWithCompatibilityMapping
            .lowercased().uppercased().lowercased()
        return Text(folded.decomposedStringWithCompatibilityMapping.unpadded)
    }

    /// The candidates that a typed login can mean. An exact match excludes all others.
    package static func matches<Candidate>(
        _ typed: String, among candidates: [Candidate], by login: (Candidate) -> String
    ) -> [Candidate] {
        for spelling in [typed, typed.unpadded] {
            let exact = candidates.filter { login($0).utf8.elementsEqual(spelling.utf8) }
            if !exact.isEmpty { return exact }
        }
        let wanted = key(typed)
        return candidates.filter { key(login($0)) == wanted }
    }
}
