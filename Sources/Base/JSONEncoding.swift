import Wire

/// JSON of the API: written by `DirectEncoder`, read by Foundation.
package enum JSON {
    /// The bytes of a value; the same ones for the same value.
    package static func encode(_ value: some Encodable) -> [UInt8] {
        let encoder = DirectEncoder()
        guard (try? encoder.write(value)) != nil else {
            preconditionFailure("API models hold nothing that JSON can't carry")
        }
        return encoder.writer.bytes
    }
}
