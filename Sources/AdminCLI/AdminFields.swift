import Base
import Wire

/// Words such as `name=Help` and `seats:=3`: the fields of a document, texts after `=`, JSON after
/// `:=`.
enum AdminFields {
    /// The document that words say. Null means absent, which is a mistake in a change.
    static func document(
        _ words: some Sequence<String>, isChange: Bool = true
    ) throws(Arguments.Problem) -> [JSONValue.Member] {
        var members: [JSONValue.Member] = []
        for word in words {
            guard let sign = word.firstIndex(of: "="), sign != word.startIndex else {
                throw Arguments.Problem(
                    description: "\(word) is not a field assignment; use name=TEXT, or name:=JSON "
                        + "for numbers, true, false and lists")
            }
            var name = word[..<sign]
            let text = Array(word[word.index(after: sign)...].utf8)
            let isJSON = name.hasSuffix(":")
            if isJSON { name.removeLast() }
            name = Substring(name.unpadded)
            if let advice = secrets[name.lowercased()] {
                throw Arguments.Problem(
                    description: "\(name) on the command line is visible to every user of this "
                        + "machine; use \(advice)")
            }
            guard !members.contains(where: { $0.name.string == name }) else {
                throw Arguments.Problem(description: "the field \(name) is given twice")
            }
            guard isJSON else {
                members.append(.init(Text(String(name)), .text(Text(text))))
                continue
            }
            do {
                // Only a number is normalised: strings in JSON stay as they are.
                let plain = Text(text).string.plain
                let json = Double(plain) == nil ? text : Array(plain.utf8)
                members.append(.init(Text(String(name)), try JSONValue.parse(json)))
            } catch {
                throw Arguments.Problem(
                    description: "\(word): the value after := is not valid JSON")
            }
            guard !isChange || members.last?.value.isNull == false else {
                throw Arguments.Problem(
                    description: "\(word) would change nothing; to clear a field, use its empty "
                        + "value, such as \(name):=0 or \(name)=")
            }
        }
        return members
    }

    /// Whether a word sets a field. A link such as `t.me/shop_bot?start=x` does not.
    static func isAssignment(_ word: String) -> Bool {
        word.firstIndex(of: "=").map { !word[..<$0].contains("?") } ?? false
    }

    /// How to set each secret, by the field's name in lower case.
    private static let secrets = [
        "token": "--bot-token-file FILE", "webhooksecret": "--secret-file FILE",
        "password": "`roundhouse password reset LOGIN --new-password-file FILE`",
    ]
}
