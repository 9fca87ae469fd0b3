import APIModels
import Base
import Routing
import Wire

/// Reads the cells of a customer file that mean the same in every file.
enum CustomerCells {
    private static let yes: Set<String> = [
        "true", "yes", "y", "t", "1", "1.0", "x", "✓", "✔", "是", "真", "да", "истина", "ja", "wahr",
        "oui", "vrai", "sí", "si", "verdadero", "sim", "verdadeiro", "vero", "waar", "prawda",
        "doğru", "істина", "так", "sant", "sann", "sand", "tosi", "igaz", "pravda", "benar", "evet",
        "はい", "참",
    ]
    private static let no: Set<String> = [
        "false", "no", "n", "f", "0", "0.0", "否", "不是", "假", "нет", "ложь", "nein", "falsch", "non",
        "faux", "falso", "não", "onwaar", "fałsz", "yanlış", "yanliş", "хибність", "ні", "falskt",
        "usann", "falsk", "epätosi", "hamis", "nepravda", "salah", "hayır", "いいえ", "거짓",
    ]
    private static let missing: Set<String> = [
        "", "null", "\\n", "#n/a", "n/a", "-", "--", "–", "—", "none", "nan", "nat", "<na>",
    ]

    /// A cell without what keeps it from being calculated: the apostrophe of `'=1`, or the formula
    /// around `="0049"`.
    static func content(_ cell: String) -> String {
        let bytes = cell.utf8
        guard bytes.starts(with: "=\"".utf8), bytes.count > 2, bytes.last == UInt8(ascii: "\"")
        else { return CSV.unguarded(cell) }
        let parts = String(decoding: bytes.dropFirst(2).dropLast(), as: UTF8.self)
            .split(separator: "\"\"", omittingEmptySubsequences: false)
        return parts.contains { $0.contains("\"") } ? cell : parts.joined(separator: "\"").unpadded
    }

    /// Whether a cell that should have a date or a yes or no has a program's word for no value.
    static func isMissing(_ cell: String) -> Bool {
        if cell.utf8.count <= 4 { return missing.contains(cell.lowercased()) }
        return cell.utf8.allSatisfy("0-./: ".utf8.contains) || DatedText.isPlaceholder(cell)
    }

    /// Whether a spreadsheet has saved an error such as `#REF!` in place of a formula's result.
    static func isFormulaError(_ cell: String) -> Bool {
        cell.utf8.first == UInt8(ascii: "#") && (cell.hasSuffix("!") || cell.hasSuffix("?"))
            && !cell.contains(where: \.isLowercase)
    }

    /// Accepts the forms that spreadsheets give a whole number, unless they have lost digits.
    static func telegramID(_ cell: String) throws(RowFault) -> TelegramID {
        var number = cell.utf8.first == UInt8(ascii: "+") ? nil : Int64(cell)
        if number == nil {
            guard !isScientific(cell) else { throw .roundedID }
            // People write ="123" or '123 to keep a number as text.
            let text = cell.plain.filter { !"=\"'".contains($0) }
            if let amount = WrittenAmount(text), amount.unit.isEmpty {
                let wholes = amount.marks.compactMap { mark in
                    amount.decimal(inColumnOf: [mark])
                        .flatMap { CustomerField.decimal(Text($0)) }.flatMap { Int64($0.string) }
                }
                if Set(wholes).count == 1 { number = wholes[0] }
            }
        }
        guard let number else { throw .invalidID }
        guard number >= 0 else { throw .groupID }
        let user = TelegramID(number)
        guard user.isOfTelegram, !user.isOfConnectedChat else { throw .invalidID }
        return user
    }

    /// The number of a connected chat's customer, as an export writes it.
    static func customerNumber(_ cell: String) throws(RowFault) -> TelegramID {
        guard cell.hasPrefix("#"), let number = Int64(cell.dropFirst()),
            TelegramID(number).isOfConnectedChat
        else { throw .unknownCustomer }
        return TelegramID(number)
    }

    /// Whether a cell is a large number as a spreadsheet shortens it, such as `5.84E+08`.
    static func isScientific(_ cell: String) -> Bool {
        guard cell.utf8.first?.isDigit == true else { return false }
        let rest = cell.utf8.drop { $0.isDigit || ".,".utf8.contains($0) }
        return (rest.starts(with: "E+".utf8) || rest.starts(with: "e+".utf8)) && rest.count > 2
            && rest.dropFirst(2).allSatisfy(\.isDigit)
    }

    /// Whether saving in a legacy code page has replaced every letter by a question mark.
    static func hasLostCharacters(_ cell: String) -> Bool {
        cell.utf8.starts(with: "??".utf8) && cell.utf8.allSatisfy("? ".utf8.contains)
    }

    /// Also accepts `@name` and a link to the account.
    static func username(_ cell: String) throws(RowFault) -> Text {
        var name = Text(cell).utf8[...]
        for prefix in ["https://", "http://", "t.me/", "@"] where name.starts(with: prefix.utf8) {
            name.removeFirst(prefix.utf8.count)
        }
        guard name.count <= ImportedCustomer.usernameBytes,
            name.allSatisfy({ $0.isAlphanumeric || $0 == UInt8(ascii: "_") })
        else { throw .invalidUsername }
        return Text(Array(name))
    }

    /// A code in lower case, from a code or the name of a common language.
    static func language(_ cell: String) throws(RowFault) -> Text {
        let (name, dash) = (cell.lowercased(), UInt8(ascii: "-"))
        if let code = LanguageCodes.bySynonym[name] { return code }
        let code = name.utf8.map { $0 == UInt8(ascii: "_") ? dash : $0 }
        let main = code.prefix { $0 != dash }
        guard (2...3).contains(main.count), !main.contains(where: \.isDigit), Text(code).isLanguage
        else { throw .invalidLanguage }
        return Text(code)
    }

    /// Yes or no, also as a spreadsheet in another language writes it.
    static func boolean(_ cell: String) throws(RowFault) -> Bool {
        let word = cell.lowercased()
        if yes.contains(word) { return true }
        guard no.contains(word) else { throw .invalidBoolean }
        return false
    }
}
