import Foundation
import Wire

/// Where a node's settings come from. Flags beat environment variables, which beat the file.
/// Without a file, the defaults are those of a single node.
public struct ConfigurationSource: Sendable {
    /// The flags that set a setting, without their dashes, and the path of each setting.
    public static let flags = [
        "node": "node", "cluster": "cluster", "data-directory": "dataDirectory",
        "cluster-key-file": "clusterKeyFile", "listen": "public.listen", "url": "public.url",
        "operations-listen": "operations.listen", "peer-listen": "peer.listen",
        "members": "members", "join": "join", "log-level": "logLevel",
    ]
    /// The data directory when nothing names one.
    public static let defaultDataDirectory = "roundhouse-data"

    private static let prefix = "ROUNDHOUSE_"
    private static let fileVariable = "ROUNDHOUSE_CONFIG"
    /// The variables of the API commands, without the prefix.
    private static let clientVariables = ["URL", "TOKEN", "LOGIN", "PASSWORD", "CA_FILE", "OTP"]

    /// The configuration file, if there is one.
    public let file: String?
    /// Names the variables that are probably misspelled settings.
    public private(set) var warnings: [String] = []
    private var given: [String: SettingOverrides.Override] = [:]

    /// `options` are a command's options by name; those that are not in `flags` are ignored.
    public init(
        file: String?, options: [String: String] = [:],
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) {
        // Compose and systemd pass a variable without a value as an empty one.
        var unused = environment.filter {
            $0.key.hasPrefix(Self.prefix) && !$0.value.unpadded.isEmpty
        }
        let named = unused.removeValue(forKey: Self.fileVariable)
        self.file = file ?? named
        for path in SettingOverrides.settings {
            let variable = SettingOverrides.variable(for: path)
            if let text = unused.removeValue(forKey: variable) { set(path, text, origin: variable) }
        }
        for (flag, path) in Self.flags {
            if let text = options[flag] { set(path, text, origin: "--\(flag)") }
        }
        warnings = unused.keys.sorted().compactMap(Self.warning)
    }

    /// Whether there is no file, variable or flag.
    public var isEmpty: Bool { file == nil && given.isEmpty }

    /// The variables that give a command without these flags the same settings.
    public var overrides: [(variable: String, value: String)] {
        given.filter { $0.value.origin.hasPrefix("--") }.sorted { $0.key < $1.key }
            .map { (SettingOverrides.variable(for: $0.key), $0.value.text) }
    }

    /// Overrides a setting. `origin` names the variable, flag or argument in error messages.
    public mutating func set(_ path: String, _ text: String, origin: String) {
        // Made absolute here, or they would be relative to the file. `serverFilesDirectory` is a
        // path in another container.
        let isLocalPath =
            (path.hasSuffix("File") || path.lowercased().hasSuffix("directory"))
            && path != "telegram.serverFilesDirectory"
        var value = text
        if isLocalPath {
            value = text.unpadded
            if !value.isEmpty, !value.hasPrefix("/") {
                value = FileManager.default.currentDirectoryPath + "/" + value
            }
        }
        given[path] = SettingOverrides.Override(origin: origin, text: value)
    }

    /// Reads and checks the settings. Relative paths in the file are relative to its directory.
    public func read() throws(ConfigurationError) -> NodeConfiguration {
        var document: JSONFile?
        do throws(TextFile.Failure) {
            if let file { document = try JSONFile(TextFile(file)) }
        } catch {
            throw ConfigurationError(error)
        }
        let overrides = SettingOverrides()
        overrides.values = given
        let directory = file.map { URL(fileURLWithPath: $0).deletingLastPathComponent().path }
        do {
            return try NodeConfiguration(
                document?.value ?? defaults, file: file ?? "", directory: directory,
                overrides: overrides)
        } catch {
            throw located(error, in: document)
        }
    }

    /// What stands in for a missing file.
    private var defaults: JSONValue {
        let data = given["dataDirectory"]?.text ?? Self.defaultDataDirectory
        // Nodes of one cluster must not all default to the same ID.
        let hasPeers = given["members"] != nil || given["join"] != nil
        return .object([
            .init("node", hasPeers ? .null : .int(1)),
            .init("dataDirectory", .text(Text(data))),
            .init("clusterKeyFile", .text(Text(data + "/cluster.key"))),
            .init("public", .object([.init("listen", .text("127.0.0.1:8080"))])),
            .init("operations", .object([.init("listen", .text("127.0.0.1:9080"))])),
            .init("bootstrap", .object([.init("login", .text("admin"))])),
        ])
    }

    /// The error with the flag, variable or line that it concerns.
    private func located(_ error: ConfigurationError, in document: JSONFile?) -> ConfigurationError
    {
        let path = String(error.path.dropFirst("$.".count).prefix { $0 != "[" })
        if let origin = given[path]?.origin {
            return ConfigurationError(file: origin, path: "", detail: error.detail)
        }
        if let document {
            return ConfigurationError(
                file: document.place(of: error.path), path: error.path, detail: error.detail)
        }
        // A missing section is named by its first setting.
        let setting = SettingOverrides.settings.first { ($0 + ".").hasPrefix(path + ".") } ?? path
        let flag = Self.flags.first { $0.value == setting }.map { " or --\($0.key)" } ?? ""
        return ConfigurationError(
            file: SettingOverrides.variable(for: setting) + flag, path: "", detail: error.detail)
    }

    /// A warning for an unknown variable, if it resembles a known one.
    private static func warning(about variable: String) -> String? {
        let name = String(variable.dropFirst(prefix.count))
        // Kubernetes sets such variables for every service whose name begins with `roundhouse`.
        let isServiceLink = variable.contains("_PORT") || variable.hasSuffix("_SERVICE_HOST")
        guard !isServiceLink, !clientVariables.contains(name) else { return nil }
        let known = (SettingOverrides.settings.map(SettingOverrides.variable) + [fileVariable])
            .map { String($0.dropFirst(prefix.count)) }
        let partly = known.filter { $0.hasPrefix(name) || $0.hasSuffix("_" + name) }
        let meant =
            flags[name.lowercased()].map(SettingOverrides.variable)
            ?? (Spelling.nearest(to: name, among: known) ?? (partly.count == 1 ? partly[0] : nil))
            .map { prefix + $0 }
        return meant.map {
            "\(variable) is not a known setting and is ignored; did you mean \($0)?"
        }
    }
}
