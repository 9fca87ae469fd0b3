import Base

/// Encodes a JSON object with one long list, a part at a time.
package struct JSONList {
    private var bytes: [UInt8]
    private let ending: [UInt8]
    private var isEmpty = true

    /// `envelope` is the object with an empty list in `field`.
    package init(_ envelope: some Encodable, field: String = "items") {
        let whole = JSON.encode(envelope)
        // No string can contain this sequence, because quotes in strings are escaped.
        let marker = Array("\"\(field)\":[]".utf8)
        guard let start = whole.indices.first(where: { whole[$0...].starts(with: marker) }) else {
            preconditionFailure("the envelope has an empty list named \(field)")
        }
        let bracket = start + marker.count - 1
        bytes = Array(whole[..<bracket])
        ending = Array(whole[bracket...])
    }

    /// The size of the next part so far.
    package var byteCount: Int { bytes.count }

    /// Adds an element to the list.
    package mutating func append(_ element: some Encodable) {
        if !isEmpty { bytes.append(UInt8(ascii: ",")) }
        isEmpty = false
        bytes += JSON.encode(element)
    }

    /// Returns what was encoded since the last call; the last part closes the object.
    package mutating func takePart(isLast: Bool) -> [UInt8] {
        defer { bytes = [] }
        return isLast ? bytes + ending : bytes
    }
}
