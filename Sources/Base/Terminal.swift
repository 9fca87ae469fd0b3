import Foundation

/// Output that may reach a terminal. Customers and agents choose names, and a terminal obeys the
/// control characters in them.
public enum Terminal {
    /// The text with control characters, line separators and bidirectional controls written as
    /// `\u001b`. That is JSON's notation, so a JSON document keeps its meaning.
    public static func escaped(_ text: String, keepingLineFeeds: Bool = false) -> String {
        var shown = String.UnicodeScalarView()
        for scalar in text.unicodeScalars {
            guard isControl(scalar), !(keepingLineFeeds && scalar == "\n") else {
                shown.append(scalar)
                continue
            }
            let digits = String(scalar.value, radix: 16)
            let zeros = String(repeating: "0", count: 4 - digits.count)
            shown.append(contentsOf: "\\u\(zeros)\(digits)".unicodeScalars)
        }
        return String(shown)
    }

    /// Writes an error message to standard error, as one line.
    package static func complain(_ text: String) {
        let line = "roundhouse: \(escaped(text))\n"
        // Nothing can be done when standard error is closed.
        try? FileHandle.standardError.write(contentsOf: Data(line.utf8))
    }

    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0...0x1f, 0x7f...0x9f, 0x61c, 0x200e, 0x200f, 0x2028...0x202e, 0x2066...0x2069: true
        default: false
        }
    }
}

/// Hides `Swift.print` in this module, so that no command prints a control character by mistake.
package func print(_ text: String) { Swift.print(Terminal.escaped(text, keepingLineFeeds: true)) }
