import Foundation
import Wire

/// The settings that variables and flags give, by path, such as `peer.tls.caFile`.
final class SettingOverrides {
    struct Override {
        /// The variable or flag, for error messages.
        var origin: String
        var text: String
    }

    /// The path of every setting. `NodeConfiguration.init` is the only list of the settings, so
    /// this runs it on an empty document, and supplies samples for the settings that it requires.
    static let settings: [String] = {
        let samples = ["1", "127.0.0.1:1"]
        let probe = SettingOverrides(isProbe: true)
        var failures: [String: Int] = [:]
        while true {
            do throws(ConfigurationError) {
                _ = try NodeConfiguration(.object([]), file: "", directory: "/", overrides: probe)
                return probe.asked
            } catch {
                let path = String(error.path.dropFirst("$.".count))
                let tried = failures[path] ?? 0
                precondition(tried < samples.count, "no sample value fits the setting \(path)")
                failures[path] = tried + 1
                probe.values[path] = Override(origin: "", text: samples[tried])
            }
        }
    }()

    var values: [String: Override] = [:]
    /// A probe has every section, and records the settings that are read.
    private let isProbe: Bool
    private var asked: [String] = []

    init(isProbe: Bool = false) { self.isProbe = isProbe }

    /// The text given for a setting.
    func text(of path: String) -> String? {
        if isProbe, !asked.contains(path) { asked.append(path) }
        return values[path]?.text
    }

    /// Whether any setting of a section is given.
    func hasSection(_ path: String) -> Bool {
        isProbe || values.keys.contains { $0.hasPrefix(path + ".") }
    }

    /// The variable of a setting: `limits.trailingMiB` has `ROUNDHOUSE_LIMITS_TRAILING_MIB`.
    static func variable(for path: String) -> String {
        var name = "ROUNDHOUSE_"
        var previous: Character = "."
        for character in path.replacingOccurrences(of: "iB", with: "ib") {
            if character.isUppercase, previous.isLowercase { name += "_" }
            name += character == "." ? "_" : character.uppercased()
            previous = character
        }
        return name
    }
}
