import HTTP
import Routing
import Wire

/// Reads the click IDs from the query of a magic link.
enum ClickIDs {
    private static let parameters = ClickTracking.Kind.allCases.filter { $0 != .custom }
        .map { (name: Array($0.word.utf8), kind: $0) }
    /// The ad platforms' parameters.
    static let names: [Text] = parameters.map { Text($0.name) }

    /// The first usable value of each parameter. `custom` is the project's own parameter, or empty.
    static func tracking(of query: [UInt8], custom: Text) -> ClickTracking {
        var tracking = ClickTracking()
        func keep(_ value: ArraySlice<UInt8>, as kind: ClickTracking.Kind) {
            guard tracking[kind].isEmpty else { return }
            // An ID is opaque, so a plus sign stays one.
            let id = URLEncoding.decode(value)
            guard id.count <= ClickTracking.maxBytes, UTF8Form.isValid(id),
                id.allSatisfy({ $0 >= 0x20 && $0 != 0x7f })
            else { return }
            tracking[kind] = Text(id)
        }
        for parameter in query.split(separator: UInt8(ascii: "&")) {
            let name = parameter.prefix { $0 != UInt8(ascii: "=") }
            let value = parameter.dropFirst(name.count + 1)
            if let known = parameters.first(where: { $0.name.elementsEqual(name) }) {
                keep(value, as: known.kind)
            }
            if !custom.isEmpty, custom.utf8.elementsEqual(name) { keep(value, as: .custom) }
        }
        return tracking
    }
}
