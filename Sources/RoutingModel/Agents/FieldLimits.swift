import Wire

/// Lengths beyond which a field is refused, in bytes.
enum FieldLimits {
    static let login = 128
    static let name = 256
    static let secret = 4096
    static let code = 64
    static let members = 1000
    static let signInsPerAgent = 32
    static let remark = 4096
    static let tag = 64
    /// Different ones in a project, one bit each.
    static let tags = 64
    static let language = 35
    static let moves: UInt32 = 100
    static let weekSpans = 100
    static let messagesPerMinute: UInt32 = 10_000
}
