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

    /// Writes one value directly, from an `encode(to:)` that `encode` has called.
    package static func write(to encoder: any Encoder, _ body: (inout JSONWriter) -> Void) {
        guard let encoder = encoder as? DirectEncoder else {
            preconditionFailure("API models are encoded with JSON.encode")
        }
        body(&encoder.writer)
    }
}
