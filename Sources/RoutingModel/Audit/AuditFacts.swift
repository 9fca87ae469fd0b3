import Wire

/// A field of something configured, with its value as text. A secret's value is compared and never
/// written anywhere.
struct AuditFact: Equatable {
    var field: Text
    var value: Text
    var isSecret = false
}
