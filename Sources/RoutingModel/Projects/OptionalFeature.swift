import Wire

/// A feature whose pages the console lists only for the projects that want or use it.
public enum OptionalFeature: UInt8, SettingChoice, Coded {
    case customers = 0
    case broadcasts = 1
    case menu = 2
    case ratings = 3
    case translation = 4
    case revenue = 5
    case botProgram = 6
    case chats = 7

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .customers: "customers"
        case .broadcasts: "broadcasts"
        case .menu: "menu"
        case .ratings: "ratings"
        case .translation: "translation"
        case .revenue: "revenue"
        case .botProgram: "botProgram"
        case .chats: "chats"
        }
    }

    package func encode(into writer: inout ByteWriter) { writer.put(rawValue) }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        guard let feature = Self(rawValue: try reader.take()) else {
            throw WireError(.badValue("optional feature"), offset: start)
        }
        self = feature
    }
}

/// The reasons for which the console lists a project's optional features. One reason is enough.
public struct VisibleFeatures: Equatable, Sendable {
    /// Those that a manager turned on.
    public let turnedOn: [OptionalFeature]
    /// Those for which the project has settings or data.
    public let inUse: [OptionalFeature]
    /// Those for which a member was given a permission. Being an administrator does not count.
    public let permitted: [OptionalFeature]

    package init(of project: Project, inUse: [OptionalFeature]) {
        (turnedOn, self.inUse) = (project.settings.optionalFeatures, inUse)
        let hasSender = project.members.contains { $0.permissions.contains(.broadcast) }
        permitted = hasSender ? [.broadcasts] : []
    }
}
