import HTTP
import Routing
import Wire

/// Shortens a click's query for storage without losing its campaign.
enum ClickQuery {
    /// The query itself if it fits. Otherwise its UTM parameters, then the other parameters that
    /// fit whole, then the start of the first one that does not.
    static func stored(_ query: [UInt8], limit: Int) -> [UInt8] {
        guard query.count > limit else { return query }
        var missing = LinkTerms.utmNames
        var utm: [ArraySlice<UInt8>] = []
        var others: [ArraySlice<UInt8>] = []
        for parameter in query.split(separator: UInt8(ascii: "&")) {
            if let index = utmIndex(of: parameter, in: missing) {
                missing.remove(at: index)
                utm.append(parameter)
            } else {
                others.append(parameter)
            }
        }
        var result: [UInt8] = []
        var free: Int { limit - result.count - (result.isEmpty ? 0 : 1) }
        func append(_ parameter: ArraySlice<UInt8>) {
            if !result.isEmpty, !parameter.isEmpty { result.append(UInt8(ascii: "&")) }
            result += parameter
        }
        // Shortest first, so that an oversized value gets only the space that the others leave.
        for (index, parameter) in utm.sorted(by: { $0.count < $1.count }).enumerated() {
            append(prefix(of: parameter, bytes: free / (utm.count - index)))
        }
        var oversized: ArraySlice<UInt8>?
        for parameter in others {
            if parameter.count <= free {
                append(parameter)
            } else if oversized == nil {
                oversized = parameter
            }
        }
        if let oversized { append(prefix(of: oversized, bytes: max(0, free))) }
        return result
    }

    private static func utmIndex(of parameter: ArraySlice<UInt8>, in names: [Text]) -> Int? {
        guard parameter.starts(with: "utm".utf8) else { return nil }
        let name = URLEncoding.decode(parameter.prefix { $0 != UInt8(ascii: "=") })
        return names.firstIndex(of: Text(name))
    }

    /// The start of a parameter, cut neither within an escape nor within a UTF-8 sequence.
    private static func prefix(of parameter: ArraySlice<UInt8>, bytes: Int) -> ArraySlice<UInt8> {
        guard parameter.count > bytes else { return parameter }
        var end = parameter.startIndex + bytes
        while end > parameter.startIndex {
            let isInEscape = parameter[..<end].suffix(2).contains(UInt8(ascii: "%"))
            let next = URLEncoding.decode(parameter[end...].prefix(3))[0]
            if !isInEscape, !UTF8.isContinuation(next) { break }
            end -= 1
        }
        return parameter[..<end]
    }
}
