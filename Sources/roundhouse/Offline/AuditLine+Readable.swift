import APIModels
import Routing
import Wire

extension AuditLine {
    /// The changed fields for an operator to read. The audit log stores a token's scopes and a
    /// webhook's events as bit masks, which become the API's names here.
    var readableChanges: [Change] {
        changes.map { change in
            var change = change
            change.before = readable(change.before, of: change.field)
            change.after = readable(change.after, of: change.field)
            return change
        }
    }

    private func readable(_ value: Text, of field: Text) -> Text {
        var words: [String]?
        if field == "scopes", [.createdToken, .revokedToken].contains(act) {
            words = UInt8(value.string).map { TokenScopes(rawValue: $0).words }
        } else if field == "events", [.createdHook, .changedHook, .removedHook].contains(act) {
            words = UInt64(value.string).map { HookEvents(rawValue: $0).words }
        }
        return words.map { Text($0.joined(separator: " ")) } ?? value
    }
}
