import Wire

/// The declaration of a project setting: its name in the API, its type, its range, and for a
/// setting from level 4 on, its field number. Its default is the initial value of its property.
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
        /// At most `maxBytes` of text. The journal keeps only whether it is empty.
        case text(Path<Text>, maxBytes: Int)
        /// `ProjectSettings.assignOffline`.
        case assignOffline
        /// `ProjectSettings.hours`.
        case hours
        /// `ProjectSettings.botProgram`.
        case botProgram
        /// `ProjectSettings.ratings`.
        case ratings
        /// `ProjectSettings.optionalFeatures`.
        case optionalFeatures
        /// `ProjectSettings.chats`.
        case chats

        /// One of the cases of an enum.
        package static func choice<Choice: SettingChoice>(_ path: Path<Choice>) -> Kind {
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
    /// Whether a what-if can change the setting.
    public let inWhatIf: Bool
    /// The first feature level that has the setting.
    package let since: FeatureLevel
    /// The number among `ProjectSettings.extras`; nil if levels 1 to 3 gave it a fixed place.
    package let number: Int?

    /// A numbered setting. Once released, it keeps its number, kind, range and default.
    init(_ name: String, _ kind: Kind, number: Int, since: FeatureLevel, inWhatIf: Bool = false) {
        (self.name, self.kind, self.number, self.since) = (name, kind, number, since)
        (omitsNull, self.inWhatIf) = (false, inWhatIf)
    }

    /// A setting of levels 1 to 3. Its encoding and the range that `apply` checks are frozen, and
    /// do not follow from this declaration.
    init(
        _ name: String, _ kind: Kind, fixedSince since: FeatureLevel, omitsNull: Bool = false,
        inWhatIf: Bool = false
    ) {
        (self.name, self.kind, number, self.since) = (name, kind, nil, since)
        (self.omitsNull, self.inWhatIf) = (omitsNull, inWhatIf)
    }
}

extension SettingField {
    private static let defaults = ProjectSettings(name: "", botUsername: "")

    /// The setting as a numbered field. Without a number, only `isDefault` is of use.
    var coding: ExtraFields<ProjectSettings>.Field {
        func coded<Value: Coded & Equatable & Sendable>(
            _ path: Path<Value>
        ) -> ExtraFields<ProjectSettings>.Field {
            .init(number ?? 0, path, default: Self.defaults[keyPath: path])
        }
        switch kind {
        case .flag(let path): return coded(path)
        case .count(let path, _, _): return coded(path)
        case .optionalCount(let path, _): return coded(path)
        case .seconds(let path, _): return coded(path)
        case .timeout(let path, _, _): return coded(path)
        case .text(let path, _): return coded(path)
        case .assignOffline: return coded(\.assignOffline)
        case .hours: return coded(\.hours)
        case .botProgram: return coded(\.botProgram)
        case .ratings: return coded(\.ratings)
        case .optionalFeatures: return coded(\.optionalFeatures)
        case .chats: return coded(\.chats)
        case .word(let words, let get, let set):
            // Stored as the word, so that the order of the cases can change.
            let standard = words.firstIndex(of: get(Self.defaults))!
            return .init(
                number: number ?? 0, isDefault: { get($0) == words[standard] },
                reset: { set(standard, &$0) }, write: { $1.text(Text(get($0))) },
                read: { settings, reader throws(WireError) in
                    let (start, word) = (reader.offset, try reader.text())
                    guard let index = words.firstIndex(where: { Text($0) == word }) else {
                        throw WireError(.badValue("choice of a setting"), offset: start)
                    }
                    set(index, &settings)
                })
        }
    }

    /// Whether the value is within the declared range.
    package func isInRange(in settings: ProjectSettings) -> Bool {
        switch kind {
        case .flag, .word, .assignOffline, .hours, .chats: true
        case .botProgram: settings.botProgram.isInRange
        case .ratings: settings.ratings.isInRange
        case .optionalFeatures:
            settings.optionalFeatures
                == OptionalFeature.allCases.filter(settings.optionalFeatures.contains)
        case .count(let path, let max, _): settings[keyPath: path] <= max
        case .optionalCount(let path, let max):
            settings[keyPath: path].map { (1...max).contains($0) } ?? true
        case .seconds(let path, let max): (0...Int64(max) * 1000).contains(settings[keyPath: path])
        case .timeout(let path, let max, let never):
            settings[keyPath: path].map { $0 >= 0 && $0 > never && $0 <= Int64(max) * 1000 } ?? true
        case .text(let path, let maxBytes): settings[keyPath: path].utf8.count <= maxBytes
        }
    }

    /// Removes what the routing journal must not keep: text, but no number, flag or choice.
    package func redact(_ settings: inout ProjectSettings) {
        switch kind {
        case .text(let path, _): settings[keyPath: path] = settings[keyPath: path].presence
        case .botProgram: settings.botProgram.handoverCommands = []
        case .ratings: settings.ratings = settings.ratings.forJournal
        case .flag, .word, .count, .optionalCount, .seconds, .timeout, .assignOffline, .hours,
            .optionalFeatures, .chats:
            break
        }
    }
}

/// An enum that is the type of a project setting.
public protocol SettingChoice: Hashable, Sendable, CaseIterable {
    /// The API's name of the case. It never changes.
    var word: String { get }
}
