import Base
import Wire

/// A model that writes its own JSON, which is several times faster than synthesized `Encodable`.
/// Use it only for models that are encoded for every message. `JSONObjectTests` checks that a model
/// writes each of its properties.
package protocol JSONObject: Encodable {
    /// Writes the keys and values, without the braces.
    func writeFields(to json: inout JSONWriter)
}

extension JSONObject {
    /// Lets other models contain this one. Only `JSON.encode` is supported.
    package func encode(to encoder: any Encoder) {
        JSON.write(to: encoder) { $0.object(self) }
    }
}

/// Fields of a `JSONObject`. A nil value is omitted, unless its label is `orNull`.
extension JSONWriter {
    /// Writes a model with its braces.
    mutating func object(_ value: some JSONObject) {
        beginObject()
        value.writeFields(to: &self)
        endObject()
    }

    /// Writes an optional text.
    mutating func field(_ name: StaticString, ifAny value: String?) {
        if let value { field(name, value) }
    }

    /// Writes an optional integer.
    mutating func field(_ name: StaticString, ifAny value: Int?) {
        if let value { field(name, value) }
    }

    /// Writes an optional boolean.
    mutating func field(_ name: StaticString, ifAny value: Bool?) {
        if let value { field(name, value) }
    }

    /// Writes a text or null.
    mutating func field(_ name: StaticString, orNull value: String?) {
        key(name)
        if let value { text(value) } else { null() }
    }

    /// Writes a list of texts.
    mutating func field(_ name: StaticString, texts: [String]?) {
        guard let texts else { return }
        key(name)
        beginArray()
        for each in texts { text(each) }
        endArray()
    }

    /// Writes a nested model.
    mutating func field(_ name: StaticString, object value: (some JSONObject)?) {
        guard let value else { return }
        key(name)
        object(value)
    }

    /// Writes a nested model or null.
    mutating func field(_ name: StaticString, orNull value: (some JSONObject)?) {
        key(name)
        if let value { object(value) } else { null() }
    }

    /// Writes a list of models.
    mutating func field(_ name: StaticString, objects: [some JSONObject]?) {
        guard let objects else { return }
        key(name)
        beginArray()
        for each in objects { object(each) }
        endArray()
    }

    /// Writes a rarely present value through `Encodable`.
    mutating func field(_ name: StaticString, encoding value: (some Encodable)?) {
        guard let value else { return }
        key(name)
        raw(JSON.encode(value))
    }
}
