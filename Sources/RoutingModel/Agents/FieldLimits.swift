/// Lengths beyond which a field is refused, in bytes.
package enum FieldLimits {
    package static let login = 128
    package static let name = 256
    package static let secret = 4096
    package static let code = 64
    package static let members = 1000
    package static let signInsPerAgent = 32
    package static let remark = 4096
    package static let tag = 64
    /// Different ones in a project, one bit each.
    package static let tags = 64
    package static let language = 35
    package static let moves: UInt32 = 100
    static let weekSpans = 100
    package static let messagesPerMinute: UInt32 = 10_000
}
