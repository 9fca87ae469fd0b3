import APIModels
import Base
import Wire

// The parameters that the imports of customers and ad spend share.
extension APICall {
    /// The members of a parameter that is a JSON object; none if it is absent. `read` returns nil
    /// for a value that is not one of `kind`.
    func object<Value>(_ name: Text, of kind: String, _ read: (JSONValue) -> Value?)
        throws(Problem) -> [String: Value]
    {
        guard let json = parameter(name) else { return [:] }
        // Any failure of the parser has the same remedy.
        guard let values = (try? JSONValue.parse(Array(json.utf8)))?.dictionary(read) else {
            throw .invalidParameter("\(name)", .format, "must be a JSON object of \(kind).")
        }
        return values
    }
}

extension JSONValue {
    /// Nil unless this is an object whose values `read` accepts.
    func dictionary<Value>(_ read: (JSONValue) -> Value?) -> [String: Value]? {
        guard let members else { return nil }
        var values: [String: Value] = [:]
        for member in members {
            guard let value = read(member.value) else { return nil }
            values[member.name.string] = value
        }
        return values
    }
}
