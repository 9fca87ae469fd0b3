import Base
import HTTP
import Wire

/// The fields of a request body that had no effect.
package struct UnknownFields: Sendable {
    /// The response header that names them.
    package static let header = "Roundhouse-Unknown-Fields"
    private static let maxNames = 10
    private static let maxNameBytes = 80

    /// The paths of the first fields, shortened.
    private var names: [Text] = []
    private var hasMore = false
    /// The refusal for a client that asked for strict handling; nil if every field is known.
    package private(set) var problem: Problem?

    init(_ log: FieldLog) {
        for object in log.objects {
            let unknown = object.present.filter { !object.asked.contains($0) }
            hasMore = hasMore || names.count + unknown.count > Self.maxNames
            guard names.count < Self.maxNames else { continue }
            for name in unknown.sorted().prefix(Self.maxNames - names.count) {
                let path = Text(object.path.isEmpty ? name : "\(object.path).\(name)")
                names.append(path.prefix(bytes: Self.maxNameBytes))
                guard problem == nil else { continue }
                let valid = object.asked.sorted()
                let suggestion = Spelling.suggestion(for: name, among: valid)
                problem = .invalidField(
                    "\(names[0])", .unknown, "is unknown\(suggestion.isEmpty ? "." : suggestion)",
                    hint: suggestion.isEmpty
                        ? "Use one of: \(valid.joined(separator: ", "))." : "Correct the name.")
            }
        }
    }

    /// Fields that the body's type has but this operation ignores.
    package init(ignored fields: [String]) {
        names = fields.map { Text($0) }
        problem = fields.first.map {
            Problem.invalidField(
                $0, .unknown, "cannot be set by this operation.", hint: "Remove the field.")
        }
    }

    /// Comma-separated, percent-encoded paths. A final `...` stands for further fields.
    package var headerValue: String {
        (names.map(Self.encoded) + (hasMore ? ["..."] : [])).joined(separator: ", ")
    }

    private static func encoded(_ name: Text) -> String {
        guard !name.isEmpty else { return "\"\"" }
        let bytes = URLEncoding.encode(name.utf8) { $0.isURLSafe || ".[]".utf8.contains($0) }
        return Text(bytes).string
    }
}
