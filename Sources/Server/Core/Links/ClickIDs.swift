import APIModels
import HTTP
import Routing
import Wire

/// Reads the click IDs from the query of a magic link.
enum ClickIDs {
    private static let parameters = ClickTracking.Kind.allCases.filter { $0 != .custom }
        .map { (name: Array($0.word.utf8), kind: $0) }
    /// The ad platforms' parameters.
    static let names: [Text] = parameters.map { Text($0.name) }

    /// The first usable value of each parameter. A name in another letter case counts unless the
    /// exact name has such a value. `custom` is the project's own parameter, or empty.
    static func tracking(of query: [UInt8], custom: Text) -> ClickTracking {
        var tracking = ClickTracking()
        // One bit for each kind whose ID came from the exact name.
        var settled: UInt8 = 0
        for parameter in query.split(separator: UInt8(ascii: "&")) {
            let name = parameter.prefix { $0 != UInt8(ascii: "=") }
            func keep(ifNamed wanted: [UInt8], as kind: ClickTracking.Kind) {
                let bit: UInt8 = 1 << kind.rawValue
                guard wanted.count == name.count, settled & bit == 0,
                    wanted.elementsEqual(name, by: { lowercased($0) == lowercased($1) })
                else { return }
                let isExact = wanted.elementsEqual(name)
                guard isExact || tracking[kind].isEmpty,
                    let id = usableID(parameter.dropFirst(name.count + 1))
                else { return }
                tracking[kind] = id
                if isExact { settled |= bit }
            }
            for known in parameters { keep(ifNamed: known.name, as: known.kind) }
            if !custom.isEmpty { keep(ifNamed: custom.utf8, as: .custom) }
        }
        return tracking
    }

    private static func usableID(_ value: ArraySlice<UInt8>) -> Text? {
        // An ID is opaque, so a plus sign stays one.
        let id = URLEncoding.decode(value)
        guard !id.isEmpty, id.count <= ClickTracking.maxBytes, UTF8Form.isValid(id),
            id.allSatisfy({ $0 >= 0x20 && $0 != 0x7f }), !ClickTracking.isPlaceholder(id)
        else { return nil }
        return Text(id)
    }

    private static func lowercased(_ byte: UInt8) -> UInt8 {
        byte &- UInt8(ascii: "A") < 26 ? byte | 0x20 : byte
    }
}
