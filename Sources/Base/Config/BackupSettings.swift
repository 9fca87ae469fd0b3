/// The `backup` section of a node's configuration: scheduled backups.
public struct BackupSettings: Sendable {
    /// Where the backups are written.
    public var directory: String
    /// The time between two backups.
    public var intervalMinutes = 1_440
    /// How many of its own backups the node keeps.
    public var keep = 7

    /// Reads the section; nil if backups are not scheduled.
    static func read(
        _ top: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) -> BackupSettings? {
        guard var section = try top.object("backup") else { return nil }
        let directory = try section.text("directory")
        let interval = try section.number("intervalMinutes", in: 1...525_600)
        let keep = try section.number("keep", in: 1...10_000)
        try section.finish()
        guard let directory else {
            if interval == nil, keep == nil { return nil }
            throw section.missing("directory", advice: "scheduled backups need a directory")
        }
        var settings = BackupSettings(directory: absolute(directory))
        settings.intervalMinutes = interval ?? settings.intervalMinutes
        settings.keep = keep ?? settings.keep
        return settings
    }
}
