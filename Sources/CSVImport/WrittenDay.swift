import Base
import Wire

/// A date in a cell of a table. A time of day after it is ignored.
package struct WrittenDay: Sendable {
    /// The order of day, month and year in a date that has only numbers.
    package enum Order: String, CaseIterable, Sendable { case dmy, mdy, ymd }

    /// In English, Russian, Ukrainian, German, Spanish, Portuguese, French, Italian and Turkish.
    private static let months = [
        "january января січня januar enero janeiro janvier gennaio ocak",
        "february февраля лютого febrero fevereiro février febbraio şubat",
        "march марта березня märz mrz marzo março mars mart",
        "april апреля квітня abril avril aprile nisan",
        "may мая май травня mayo maio maggio mayıs",
        "june июня июнь червня junio junho juin giugno haziran",
        "july июля июль липня julio julho juillet luglio temmuz",
        "august августа серпня agosto août ağustos",
        "september сентября вересня septiembre setembro septembre settembre eylül",
        "october октября жовтня oktober octubre outubro octobre ottobre ekim",
        "november ноября листопада noviembre novembro novembre kasım",
        "december декабря грудня dezember diciembre dezembro décembre dicembre aralık",
    ].map { (names: String) in names.split(separator: " ").map(String.init) }
    private static let weekdays = [
        "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
    ]
    /// The words around the numbers in "1st", and in the dates of other languages.
    private static let fillers = [
        "st", "nd", "rd", "th", "年", "月", "日", "년", "월", "일", "г", "р", "de",
    ]
    /// The words that a date can have, with their abbreviations.
    static let monthWords = abbreviations(of: months.flatMap { $0 })
    static let otherWords = abbreviations(of: weekdays).union(fillers)

    /// Days since 1970, for each order in which the text is a date.
    private var readings: [Order: Int64] = [:]

    /// Nil if the text is no date, or none in the `given` order. Years of two digits are from 2000,
    /// and come last unless that order says otherwise.
    package init?(_ text: String, order given: Order? = nil) {
        let date = Self.withoutTime(text.plain.lowercased())
        var numbers = date.split { !$0.isASCII || !$0.isNumber }
        var month: Int64?
        for word in date.split(whereSeparator: { !$0.isLetter }) {
            let abbreviates = { (name: String) in word.count >= 3 && name.hasPrefix(word) }
            let places = Self.months.indices.filter { Self.months[$0].contains(where: abbreviates) }
            if month == nil, places.count == 1 {
                month = Int64(places[0] + 1)
            } else if !Self.weekdays.contains(where: abbreviates),
                !Self.fillers.contains(String(word))
            {
                return nil
            }
        }
        if numbers.count == 1, numbers[0].count == 8, month == nil {
            let digits = numbers[0]
            numbers = [digits.prefix(4), digits.dropFirst(4).prefix(2), digits.suffix(2)]
        }
        if let month { numbers.insert("\(month)", at: min(1, numbers.count)) }
        guard numbers.count == 3 else { return nil }
        var fixed: Order?
        if numbers[0].count == 4 || date.contains("年") || date.contains("년") {
            fixed = .ymd
        } else if month != nil || (given == nil && date.contains(".")) {
            // No country writes the month first with dots.
            fixed = .dmy
        }
        for order in given.map({ [$0] }) ?? [.dmy, .mdy] {
            readings[order] = Self.day(numbers, fixed ?? order)
        }
        if readings.isEmpty { return nil }
    }

    /// The orders in which the text is a date. A column's dates share one.
    package var orders: Set<Order> { Set(readings.keys) }

    /// The earliest day that the text can mean.
    var earliest: Int64? { readings.values.min() }

    /// Days since 1970; nil if that depends on the order and `column` does not settle it.
    package func day(inColumnOf column: Set<Order>) -> Int64? {
        let possible = Set(readings.filter { column.contains($0.key) }.values)
        return possible.count == 1 ? possible.first : nil
    }

    private static func abbreviations(of names: [String]) -> Set<String> {
        Set(names.flatMap { name in (3...name.count).map { String(name.prefix($0)) } })
    }

    private static func withoutTime(_ text: String) -> Substring {
        guard let colon = text.firstIndex(of: ":") else { return text[...] }
        var date = text[..<colon]
        while date.last?.isNumber == true { date.removeLast() }
        let isISO = date.last == "t" && date.dropLast().last?.isNumber == true
        return isISO ? date.dropLast() : date
    }

    private static func day(_ numbers: [Substring], _ order: Order) -> Int64? {
        let (y, m, d) =
            switch order {
            case .dmy: (numbers[2], numbers[1], numbers[0])
            case .mdy: (numbers[2], numbers[0], numbers[1])
            case .ymd: (numbers[0], numbers[1], numbers[2])
            }
        guard y.count == 2 || y.count == 4, m.count <= 2, d.count <= 2,
            let year = Int64(y.count == 2 ? "20" + y : y), let month = Int64(m), let day = Int64(d),
            Gregorian.exists(year: year, month: month, day: day)
        else { return nil }
        return Gregorian.days(year: year, month: month, day: day)
    }
}
