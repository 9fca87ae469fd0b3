import Base
import Wire

/// Refuses the fields of a request body that would have no effect.
extension Problem {
    /// The most fields that one response names.
    private static let maxUnknownFields = 10
    private static let maxPathBytes = 80

    /// The refusal of the fields that no type has read; nil if there are none.
    static func unknownFields(in log: FieldLog) -> Problem? {
        var all: [Problem] = []
        for object in log.objects where all.count < maxUnknownFields {
            for name in object.unknown.prefix(maxUnknownFields - all.count) {
                all.append(unknownField(name, in: object))
            }
        }
        guard var problem = all.first else { return nil }
        problem.detail = all.map(\.detail).joined(separator: " ")
        return problem
    }

    /// A field that the resource has, but that this operation does not set.
    package static func unsettableField(_ path: String) -> Problem {
        invalidField(path, .unknown, "cannot be set by this operation.", hint: "Remove the field.")
    }

    /// The refusal of a query parameter that an operation does not have.
    package static func unknownParameter(_ name: Text, among valid: [String]) -> Problem {
        let typed = name.prefix(bytes: maxPathBytes).string
        let suggestion = Spelling.suggestion(for: typed, among: valid)
        return invalidParameter(
            typed, .unknown, "is unknown" + (suggestion.isEmpty ? "." : suggestion),
            hint: "Use one of: \(valid.joined(separator: ", ")).")
    }

    private static func unknownField(_ name: String, in object: FieldLog.Object) -> Problem {
        let whole = Text(object.path.isEmpty ? name : "\(object.path).\(name)")
        let path = whole.prefix(bytes: maxPathBytes).string
        if object.readOnly.contains(name) { return unsettableField(path) }
        let valid = object.asked.sorted()
        let suggestion = Spelling.suggestion(for: name, among: valid)
        guard suggestion.isEmpty else {
            return invalidField(
                path, .unknown, "is unknown\(suggestion)", hint: "Correct the name.")
        }
        let hint =
            valid.isEmpty
            ? "This operation takes no fields." : "Use one of: \(valid.joined(separator: ", "))."
        return invalidField(path, .unknown, "is unknown.", hint: hint)
    }
}

extension FieldLog.Object {
    fileprivate var readOnly: Set<String> {
        (type as? any HasReadOnlyFields.Type)?.readOnlyFields ?? []
    }

    /// The fields that were not read, except those that came back from a response.
    fileprivate var unknown: [String] {
        let unread = present.filter { !asked.contains($0) }
        guard !unread.isEmpty else { return [] }
        let readOnly = self.readOnly
        // Without `id` or `etag`, a field such as `status` is an attempt to set it.
        let marks = readOnly.intersection(["id", "etag"])
        let isResponse = marks.isEmpty || !marks.isDisjoint(with: present)
        return unread.filter { !isResponse || !readOnly.contains($0) }.sorted()
    }
}
