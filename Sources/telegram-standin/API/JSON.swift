import HTTP
import Wire

extension JSONValue {
    /// An object of the members that have a value, in their order.
    init(present members: KeyValuePairs<Text, JSONValue?>) {
        self = .object(members.compactMap { name, value in value.map { Member(name, $0) } })
    }

    /// This object with another value for one of its members.
    func replacing(_ name: Text, with value: JSONValue) -> JSONValue {
        .object((members ?? []).map { $0.name == name ? Member(name, value) : $0 })
    }
}

extension HTTPResponse {
    /// A response with a JSON body.
    static func json(_ status: Int, _ value: JSONValue) -> HTTPResponse {
        HTTPResponse(status: status, contentType: "application/json", body: value.serialized())
    }
}
