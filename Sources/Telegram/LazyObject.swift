import Wire

/// A JSON object whose members are parsed on demand. Each has an item limit of its own, so a large
/// member cannot hide the ones after it.
struct LazyObject {
    /// Each scanner stands at its member's value.
    private var members: [Text: JSONScanner] = [:]

    /// Empty if the scanner is nil, or does not stand at a well-formed object.
    init(_ start: JSONScanner?) {
        guard var json = start else { return }
        do throws(WireError) {
            guard try json.beginObjectOrSkip() else { return }
            while try json.nextKey() {
                let name = json.boundedKey()
                members[name] = members[name] ?? json
                try json.skipValue()
            }
        } catch {
            // `Update.decode` reports what is wrong with such a body.
            members = [:]
        }
    }

    func has(_ name: Text) -> Bool { members[name] != nil }

    /// A scanner at a member's value.
    func scanner(at name: Text) -> JSONScanner? { members[name] }

    /// A member's value; null if it is missing.
    subscript(name: Text) -> JSONValue {
        guard var json = members[name] else { return .null }
        // The initializer has checked the syntax.
        return (try? json.value()) ?? .null
    }
}
