import Base

/// Finds the dates in a cell by their shape, without reading them.
enum DatedText {
    /// Stands for every date and time.
    static let token = "(date)"
    /// A spreadsheet's day numbers of the years 2000 to 2099.
    private static let serialDays = 36_526.0..<73_051.0
    private static let serialOf1970 = 25_569.0
    private static let separators = "-./:,+ \u{a0}\u{202f}"
    private static let timeWords: Set<String> = [
        "t", "z", "am", "pm", "at", "um", "uhr", "в", "utc", "gmt", "cet", "cest", "msk", "мск",
        "est", "edt", "cst", "pst", "pdt", "上午", "下午", "오전", "오후",
    ]

    /// The text with `token` in place of each date. Every other word stays.
    static func masked(_ text: String) -> String {
        guard text.utf8.count(where: \.isDigit) >= 4 else { return text }
        if text.utf8.allSatisfy({ $0.isDigit || "-./: TZ+".utf8.contains($0) }) {
            return isDate(text) ? token : text
        }
        let runs = runs(of: text)
        // Beside a date in numbers, "out" is a word and not the Portuguese October.
        let hasNumericMonth = text.utf8.split { !$0.isDigit && !"-./".utf8.contains($0) }
            .contains { part in part.split { !$0.isDigit }.count >= 3 }
        func belongsToDate(_ place: Int) -> Bool {
            let word = runs[place].lowercased()
            if isNumber(word) || isSeparator(word) || timeWords.contains(word) { return true }
            if WrittenDay.otherWords.contains(word) { return true }
            guard !hasNumericMonth, word.first?.isLetter == true else { return false }
            // In any language, the word between a day and a year is the month.
            let day = runs[..<place].last { !isSeparator($0) } ?? ""
            let year = runs[(place + 1)...].first { !isSeparator($0) } ?? ""
            return WrittenDay.monthWords.contains(word)
                || (isNumber(day) && day.count <= 2 && isNumber(year) && year.count == 4)
        }
        var (result, start) = ("", 0)
        while start < runs.count {
            var end = start + 1
            if !isSeparator(runs[start]), belongsToDate(start) {
                while end < runs.count, belongsToDate(end) { end += 1 }
                while end < runs.count, isSeparator(runs[end - 1]) { end -= 1 }
            }
            let span = runs[start..<end].joined()
            result += isDate(span) ? token : span
            start = end
        }
        return result
    }

    /// Milliseconds since 1970, from Unix seconds or milliseconds or a spreadsheet's day number.
    static func time(ofNumber text: String) -> Int64? {
        guard text.utf8.allSatisfy({ $0.isDigit || ".,".utf8.contains($0) }),
            let number = Double(String(text.map { $0 == "," ? "." : $0 }))
        else { return nil }
        if serialDays.contains(number) {
            return Int64(((number - serialOf1970) * 86_400).rounded()) * 1000
        }
        if (1e9..<1e10).contains(number) { return Int64(number * 1000) }
        return (1e12..<1e13).contains(number) ? Int64(number) : nil
    }

    /// Whether a cell is the first or last day of a program's calendar, which stands for no date.
    static func isPlaceholder(_ cell: String) -> Bool {
        let numbers = cell.utf8.prefix { $0 != UInt8(ascii: ":") }.split { !$0.isDigit }
        guard let digits = numbers.prefix(3).first(where: { $0.count == 4 }),
            let year = Int(String(decoding: digits, as: UTF8.self)), year <= 1970 || year == 9999
        else { return false }
        return time(ofNumber: cell) == nil && masked(cell.excerpt) == token
    }

    private static func isDate(_ span: String) -> Bool {
        guard span.utf8.count(where: \.isDigit) >= 3, !span.hasPrefix("+") else { return false }
        let numbers = span.utf8.split { !$0.isDigit }
        if numbers.count >= 3 || time(ofNumber: span) != nil { return true }
        if span.hasPrefix("20"), [8, 14].contains(numbers[0].count) { return true }
        return numbers.count == 2 && span.contains(where: \.isLetter)
    }

    /// Splits a text into words, numbers and single other characters.
    private static func runs(of text: String) -> [String] {
        var runs: [String] = []
        for next in text {
            if let last = runs.last?.last, next.isLetter || next.isNumber,
                next.isLetter ? last.isLetter : last.isNumber && !last.isLetter
            {
                runs[runs.count - 1].append(next)
            } else {
                runs.append(String(next))
            }
        }
        return runs
    }

    private static func isNumber(_ run: String) -> Bool { run.utf8.first?.isDigit == true }

    private static func isSeparator(_ run: String) -> Bool {
        run.allSatisfy { separators.contains($0) }
    }
}
