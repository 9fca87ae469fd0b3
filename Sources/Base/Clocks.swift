import Glibc
import Wire

/// The wall clock: only for log time's target, log lines, expiry of certificates, and what a person
/// at the command line means by an hour ago.
package enum WallClock {
    /// Milliseconds since 1970.
    package static func now() -> Int64 {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
    }
}

/// Times as RFC 3339 writes them.
package enum RFC3339 {
    /// The years 0000 to 9999, in milliseconds since 1970.
    private static let printable: Range<Int64> = -62_167_219_200_000..<253_402_300_800_000

    /// `2026-11-21T15:45:00.123+05:45` for milliseconds since 1970 and an offset from UTC.
    static func text(milliseconds: Int64, offsetMinutes: Int64) -> String {
        let local = milliseconds + offsetMinutes * 60_000
        guard offsetMinutes != 0, printable.contains(local) else {
            return text(milliseconds: milliseconds)
        }
        let offset = pad(abs(offsetMinutes) / 60, 2) + ":" + pad(abs(offsetMinutes) % 60, 2)
        return "\(text(milliseconds: local).dropLast())\(offsetMinutes < 0 ? "-" : "+")\(offset)"
    }

    /// `2026-11-21T10:00:00.123Z` for milliseconds since 1970.
    package static func text(milliseconds: Int64) -> String {
        var days = milliseconds / 86_400_000
        var rest = milliseconds % 86_400_000
        if rest < 0 {
            rest += 86_400_000
            days -= 1
        }
        let (year, month, day) = Gregorian.date(days: days)
        let seconds = rest / 1000
        // Every view has several times, so the text is built without intermediate strings.
        let start = pad(year, 4)
        return String(unsafeUninitializedCapacity: start.utf8.count + 20) { buffer in
            // Safe: the 20 bytes after the year are all written below.
            var end = buffer.initialize(fromContentsOf: start.utf8)
            func put(_ separator: Unicode.Scalar, _ value: Int64 = 0, digits: Int) {
                buffer[end] = UInt8(ascii: separator)
                var value = value
                for place in (0..<digits).reversed() {
                    buffer[end + 1 + place] = UInt8(ascii: "0") + UInt8(value % 10)
                    value /= 10
                }
                end += 1 + digits
            }
            put("-", month, digits: 2)
            put("-", day, digits: 2)
            put("T", seconds / 3600, digits: 2)
            put(":", seconds / 60 % 60, digits: 2)
            put(":", seconds % 60, digits: 2)
            put(".", rest % 1000, digits: 3)
            put("Z", digits: 0)
            return end
        }
    }

    /// Milliseconds since 1970 of a time such as `2026-11-21T10:00:00Z` or
    /// `2026-11-21t15:45:00.123456+05:45`; nil if the text is not such a time.
    package static func milliseconds(_ text: String) -> Int64? {
        let bytes = Array(text.utf8)
        guard bytes.count >= 20, let day = day(String(decoding: bytes[..<10], as: UTF8.self)),
            "Tt ".utf8.contains(bytes[10]), let minutes = minutes(bytes[11..<16]),
            bytes[16] == UInt8(ascii: ":"), let second = number(bytes[17..<19]), second <= 60
        else { return nil }
        var rest = bytes[19...]
        var fraction: Int64 = 0
        if rest.first == UInt8(ascii: ".") {
            let digits = rest.dropFirst().prefix(while: \.isDigit)
            guard let leading = number(digits.prefix(3)) else { return nil }
            fraction = leading * [100, 10, 1][min(digits.count, 3) - 1]
            rest = rest[digits.endIndex...]
        }
        guard let offset = offsetMinutes(rest) else { return nil }
        let seconds = (day * 1440 + minutes - offset) * 60 + second
        let result = seconds * 1000 + fraction
        return printable.contains(result) ? result : nil
    }

    /// Days since 1970 of a date such as `2026-11-21`; nil if the text is not such a date.
    package static func day(_ text: String) -> Int64? {
        let bytes = Array(text.utf8)
        guard bytes.count == 10, bytes[4] == UInt8(ascii: "-"), bytes[7] == UInt8(ascii: "-"),
            let year = number(bytes[..<4]), let month = number(bytes[5..<7]),
            let day = number(bytes[8...]), Gregorian.exists(year: year, month: month, day: day)
        else { return nil }
        return Gregorian.days(year: year, month: month, day: day)
    }

    private static func offsetMinutes(_ bytes: ArraySlice<UInt8>) -> Int64? {
        guard let sign = bytes.first else { return nil }
        if "Zz".utf8.contains(sign) { return bytes.count == 1 ? 0 : nil }
        // An unescaped + in a query arrives as a space.
        guard "+ -".utf8.contains(sign), let minutes = minutes(bytes.dropFirst()) else {
            return nil
        }
        return sign == UInt8(ascii: "-") ? -minutes : minutes
    }

    /// The minutes of `05:45`.
    private static func minutes(_ bytes: ArraySlice<UInt8>) -> Int64? {
        guard bytes.count == 5, bytes[bytes.startIndex + 2] == UInt8(ascii: ":"),
            let hour = number(bytes.prefix(2)), let minute = number(bytes.suffix(2)), hour < 24,
            minute < 60
        else { return nil }
        return hour * 60 + minute
    }

    private static func number(_ digits: ArraySlice<UInt8>) -> Int64? {
        guard !digits.isEmpty, digits.allSatisfy(\.isDigit) else { return nil }
        return digits.reduce(0) { $0 * 10 + Int64($1 - 48) }
    }

    private static func pad(_ value: Int64, _ width: Int) -> String {
        let digits = String(value)
        let missing = width - digits.utf8.count
        return missing > 0 ? String(repeating: "0", count: missing) + digits : digits
    }
}

/// Times of HTTP's `Date` header (RFC 9110, section 5.6.7).
package enum HTTPDate {
    private static let weekdays = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"]
    private static let months = [
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ]
    /// `Sat, 21 Nov 2026 10:00:00 GMT` for milliseconds since 1970.
    package static func text(milliseconds: Int64) -> String {
        let days = milliseconds / 86_400_000
        let (year, month, day) = Gregorian.date(days: days)
        let seconds = milliseconds / 1000 % 86_400
        func two(_ value: Int64) -> String { value < 10 ? "0\(value)" : "\(value)" }
        return "\(weekdays[Int(days % 7)]), \(two(day)) \(months[Int(month - 1)]) \(year) "
            + "\(two(seconds / 3600)):\(two(seconds / 60 % 60)):\(two(seconds % 60)) GMT"
    }

    /// Reads the form that `text` writes; nil for anything else.
    package static func milliseconds(_ text: String) -> Int64? {
        let parts = text.split(separator: " ")
        guard parts.count == 6, parts[5] == "GMT",
            let month = months.firstIndex(of: String(parts[2])).map({ $0 + 1 })
        else { return nil }
        return RFC3339.milliseconds(
            "\(parts[3])-\(month < 10 ? "0" : "")\(month)-\(parts[1])T\(parts[4])Z")
    }
}
