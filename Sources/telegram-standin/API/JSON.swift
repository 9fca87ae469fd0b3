import HTTP
import Wire

extension JSONValue {
    /// An object of the members that have a value, in their order.
    init(present members: KeyValuePairs<Text, JSONValue?>) {
        self = .object(members.compactMap { name, value in value.map { Member(name, $0) } })
    }
}

extension HTTPResponse {
    /// A response with a JSON body.
    static func json(_ status: Int, _ value: JSONValue) -> HTTPResponse {
        HTTPResponse(status: status, contentType: "application/json", body: value.serialized())
    }
}
