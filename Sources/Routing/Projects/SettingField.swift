import Wire

/// The declaration of a project setting: its name in the API, its type and its range.
public struct SettingField: Sendable {
    /// Where `ProjectSettings` stores a value.
    public typealias Path<Value> = any WritableKeyPath<ProjectSettings, Value> & Sendable

    /// A setting's type and range.
    public enum Kind: Sendable {
        /// True or false.
        case flag(Path<Bool>)
        /// One of some words. `set` takes an index into `words`.
        case word(
            of: [String], get: @Sendable (ProjectSettings) -> String,
            set: @Sendable (Int, inout ProjectSettings) -> Void)
        /// 0 to `max`. With `zeroIsNull`, responses show 0 as null.
        case count(Path<UInt32>, max: UInt32, zeroIsNull: Bool = false)
        /// 0 to `max`, where 0 is stored as nil.
        case optionalCount(Path<UInt32?>, max: UInt32)
        /// 0 to `max` seconds, stored as milliseconds.
        case seconds(Path<Int64>, max: Int)
        /// At most `max` seconds, stored as milliseconds. `never` and less are stored as nil.
        case timeout(Path<Int64?>, max: Int, never: Int)
        /// `ProjectSettings.assignOffline`.
        case assignOffline
        /// `ProjectSettings.hours`.
        case hours

        /// One of the cases of an enum.
        static func choice<Choice: SettingChoice>(_ path: Path<Choice>) -> Kind {
            let all = Array(Choice.allCases)
            return .word(
                of: all.map(\.word), get: { $0[keyPath: path].word },
                set: { $1[keyPath: path] = all[$0] })
        }
    }

    /// The name in the API, the audit log and exported documents.
    public let name: String
    /// The type and range.
    public let kind: Kind
    /// Whether responses leave the setting out instead of showing null.
    public let omitsNull: Bool
    /// The first feature level whose audit lines, which are replicated, show the setting.
    let since: FeatureLevel

    init(_ name: String, _ kind: Kind, omitsNull: Bool = false, since: FeatureLevel = .second) {
        self.since = since
        self.name = name
        self.kind = kind
        self.omitsNull = omitsNull
    }
}

/// An enum that is the type of a project setting.
public protocol SettingChoice: Hashable, Sendable, CaseIterable {
    /// The API's name of the case. It never changes.
    var word: String { get }
}
