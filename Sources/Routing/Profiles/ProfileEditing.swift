import Wire

extension RoutingState {
    /// Stores a customer's answer in a field. `session` is their latest; the caller stores it. A
    /// long text is truncated. Returns false, and changes nothing, if the field is gone, the answer
    /// is not of its type or the profile is full. A replay has no fields, so routing must not
    /// depend on the result.
    @discardableResult
    mutating func storeAnswer(_ answer: Text, inField key: Text, of session: inout Session) -> Bool
    {
        guard let field = records.schemas[session.project]?.field(key),
            let value = field.value(
                of: field.kind == .text ? answer.prefix(bytes: ProfileLimits.valueBytes) : answer)
        else { return false }
        var profile = session.profile
        profile[field.number] = value
        guard profile.values.reduce(0, { $0 + $1.text.utf8.count }) <= ProfileLimits.profileBytes
        else { return false }
        profile.changedAt = now.time
        session.profile = profile
        return true
    }
}
