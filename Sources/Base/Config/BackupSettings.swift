import Foundation

/// The `backup` section of a node's configuration: scheduled backups.
public struct BackupSettings: Sendable {
    /// The default of `keep` in the default directory, which shares the data's disk.
    package static let keptBesideData = 4

    /// Where the backups are written.
    public var directory: String
    /// The time between two backups.
    public var intervalMinutes = 1_440
    /// How many of its own backups the node keeps.
    public var keep = 7
    /// The program and arguments to run after each backup; nil: none.
    public var command: [String]?
    /// How long the command may run.
    public var commandTimeoutSeconds = 3_600
    /// Whether the node also archives its log.
    public var archive = true
    /// The longest time between two segments of the archive.
    public var archiveIntervalSeconds = 20
    /// The age at which a segment is deleted even if its backup is still kept.
    public var archiveMaxAgeMinutes: Int { maxAge ?? (keep + 1) * intervalMinutes }
    /// The program and arguments to run after each segment; nil: none.
    public var archiveCommand: [String]?
    /// How long that command may run.
    public var archiveCommandTimeoutSeconds = 600
    /// The settings of `roundhouse-offsite`, which then provides both commands; nil: none.
    public var offSiteFile: String?
    var maxAge: Int?

    /// Reads the section; nil if backups are turned off.
    static func read(
        _ top: inout SettingsReader, dataDirectory: String, _ absolute: (String) -> String
    ) throws(ConfigurationError) -> BackupSettings? {
        guard var section = try top.object("backup") else { return defaults(for: dataDirectory) }
        let isEnabled = try section.flag("enabled") ?? true
        let directory = try section.text("directory")
        let interval = try section.number("intervalMinutes", in: 1...525_600)
        let keep = try section.number("keep", in: 1...10_000)
        let command = try Self.command(
            try section.exactTexts("command"), "command", section, absolute)
        let timeout = try section.number("commandTimeoutSeconds", in: 1...86_400)
        let archive = try section.flag("archive") ?? true
        let archiveInterval = try section.number("archiveIntervalSeconds", in: 1...60)
        let maxAge = try section.number("archiveMaxAgeMinutes", in: 2...5_256_000)
        let archiveCommand = try Self.command(
            try section.exactTexts("archiveCommand"), "archiveCommand", section, absolute)
        let archiveTimeout = try section.number("archiveCommandTimeoutSeconds", in: 1...86_400)
        let offSiteFile = try section.text("offSiteFile").map(absolute)
        try section.finish()
        if offSiteFile != nil, !archive || command != nil || archiveCommand != nil {
            throw section.problem(
                "offSiteFile", "needs archive to be true, and replaces command and archiveCommand")
        }
        guard isEnabled else { return nil }
        var settings =
            directory.map { BackupSettings(directory: absolute($0)) }
            ?? defaults(for: dataDirectory)
        settings.intervalMinutes = interval ?? settings.intervalMinutes
        settings.keep = keep ?? settings.keep
        settings.command = command
        settings.commandTimeoutSeconds = timeout ?? settings.commandTimeoutSeconds
        settings.archive = archive
        settings.archiveIntervalSeconds = archiveInterval ?? settings.archiveIntervalSeconds
        settings.maxAge = maxAge
        settings.archiveCommand = archiveCommand
        settings.archiveCommandTimeoutSeconds =
            archiveTimeout ?? settings.archiveCommandTimeoutSeconds
        if let offSiteFile {
            let copy = [offSiteProgram, "--settings", offSiteFile, "copy"]
            settings.offSiteFile = offSiteFile
            settings.command = copy + ["base", settings.directory, dataDirectory]
            settings.archiveCommand = copy + ["archive", "{directory}", dataDirectory]
        }
        guard settings.archiveMaxAgeMinutes >= 2 * settings.intervalMinutes else {
            throw section.problem(
                "archiveMaxAgeMinutes",
                "must be at least twice intervalMinutes, or segments expire too early")
        }
        return settings
    }

    private static func defaults(for dataDirectory: String) -> BackupSettings {
        BackupSettings(directory: defaultDirectory(for: dataDirectory), keep: keptBesideData)
    }

    /// Beside the data directory, so that the backups survive when that is emptied or replaced.
    /// Inside it if it is a volume of its own or the only writable place, as in a container.
    private static func defaultDirectory(for dataDirectory: String) -> String {
        let data = URL(fileURLWithPath: dataDirectory).absoluteURL.standardized
        let (beside, inside) = (data.path + "-backups", data.path + "/backups")
        // An operator's commands run outside the node's sandbox, and must find the same place.
        for used: String in [beside, inside] where access(used, F_OK) == 0 { return used }
        let parent = data.deletingLastPathComponent().path
        var (own, outer) = (stat(), stat())
        guard stat(data.path, &own) == 0, stat(parent, &outer) == 0 else { return beside }
        return own.st_dev == outer.st_dev && access(parent, W_OK | X_OK) == 0 ? beside : inside
    }

    /// The script that is installed beside this program, or else the one in `PATH`.
    private static var offSiteProgram: String {
        let name = "roundhouse-offsite"
        let own = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()
        let beside = own.deletingLastPathComponent().appendingPathComponent(name).path
        return access(beside, X_OK) == 0 ? beside : name
    }

    /// Checks a command, and makes the path of its program absolute.
    private static func command(
        _ words: [String]?, _ key: String, _ section: SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) -> [String]? {
        guard let words else { return nil }
        guard let program = words.first, !program.isEmpty else {
            let example = key == "command" ? #""{file}""# : #""-ru", "{directory}""#
            throw section.problem(
                key,
                "must list a program and its arguments, such as "
                    + #"["cp", \#(example), "/mnt/backups"]"#)
        }
        guard !words.contains(where: { $0.utf8.contains(0) }) else {
            throw section.problem(key, "must not contain a NUL character")
        }
        return program.contains("/") ? [absolute(program)] + words.dropFirst() : words
    }
}
