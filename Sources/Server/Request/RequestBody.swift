import APIModels
import Base
import HTTP
import HTTPService

/// Decodes request bodies. An unknown field is refused.
extension Exchange {
    /// The body as a value.
    func body<Value: Decodable>(_ type: Value.Type) throws(Problem) -> Value {
        try JSON.decode(type, from: request.body)
    }

    /// Throws unless the body is absent, `null` or `{}`.
    func requireEmptyBody() throws(Problem) {
        if !request.body.isEmpty { _ = try body(NoFields?.self) }
    }
}

private struct NoFields: Decodable {
    /// A synthesised initialiser would not open the object, so its fields would go unnoticed.
    init(from decoder: any Decoder) throws { _ = try decoder.container(keyedBy: FieldKey.self) }
}
