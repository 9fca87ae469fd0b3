import APIModels
import Base
import HTTP
import HTTPService
import Wire

/// Decodes request bodies and reports their unknown fields.
extension Exchange {
    /// The body as a value.
    func body<Value: Decodable>(_ type: Value.Type) throws(Problem) -> Value {
        let (value, unknown) = try JSON.decodeTracking(type, from: request.body)
        try report(unknown)
        return value
    }

    /// Names the fields in the response. Throws if the client sent `Prefer: handling=strict`.
    func report(_ unknown: UnknownFields) throws(Problem) {
        guard let problem = unknown.problem else { return }
        addHeader(UnknownFields.header, unknown.headerValue)
        let preferences = request.header("Prefer")?.string.split(separator: ",") ?? []
        if preferences.contains(where: { $0.unpadded.lowercased() == Agreed.strictHandling }) {
            throw problem
        }
    }
}
