import CLinux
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
        let bytes = Array(text.uppercased().utf8)
        guard bytes.count >= 20, let day = day(String(decoding: bytes[..<10], as: UTF8.self)),
            "T ".utf8.contains(bytes[10]), let clock = tm(bytes[11..<19], "%H:%M:%S")
        else { return nil }
        // `strptime` reads no fraction, and an unescaped + in a query arrives as a space.
        let digits = bytes[20...].prefix { bytes[19] == UInt8(ascii: ".") && $0.isDigit }
        var zone = bytes[(digits.isEmpty ? 19 : digits.endIndex)...]
        if zone.first == UInt8(ascii: " ") { zone[zone.startIndex] = UInt8(ascii: "+") }
        guard zone.count == 1 || zone.count == 6, let offset = tm(zone, "%z")?.tm_gmtoff,
            abs(offset) < 86_400,
            let fraction = Int64((String(decoding: digits, as: UTF8.self) + "000").prefix(3))
        else { return nil }
        let seconds = Int64((clock.tm_hour * 60 + clock.tm_min) * 60 + clock.tm_sec)
        let result = (day * 86_400 + seconds - Int64(offset)) * 1000 + fraction
        return printable.contains(result) ? result : nil
    }

    /// Days since 1970 of a date such as `2026-11-21`; nil if the text is not such a date.
    package static func day(_ date: String) -> Int64? {
        guard var fields = tm(date.utf8, "%Y-%m-%d") else { return nil }
        let seconds = Int64(timegm(&fields))
        // The C library also accepts 2026-02-30 and 26-1-2.
        return text(milliseconds: seconds * 1000).prefix(10) == date ? seconds / 86_400 : nil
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
        guard var fields = tm(text.utf8, "%a, %d %b %Y %H:%M:%S GMT") else { return nil }
        return Int64(timegm(&fields)) * 1000
    }
}

extension tm {
    /// The fields of a text that has this format of `strptime`, and nothing after it.
    fileprivate init?(_ text: some Collection<UInt8>, _ format: String) {
        var fields = tm()
        let count = linux_parse_time(String(decoding: text, as: UTF8.self), format, &fields)
        guard count == text.count else { return nil }
        self = fields
    }
}
