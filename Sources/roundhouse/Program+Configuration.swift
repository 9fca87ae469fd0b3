import AdminCLI
import Base
import Glibc

/// How commands find a node's settings.
extension Program {
    /// The file, variables and flags of this process. Warns about misspelled variables.
    static func source(file: String?, options: [String: String] = [:]) -> ConfigurationSource {
        let source = ConfigurationSource(file: file, options: options)
        for warning in source.warnings { Terminal.complain("warning: \(warning)") }
        return source
    }

    /// The configuration of an existing node. Without a file or variables, that is the node which
    /// a plain `roundhouse serve` has created in the working directory.
    static func configuration(_ arguments: Arguments) throws -> NodeConfiguration {
        let source = source(file: arguments.options["config"])
        guard !source.isEmpty || access(ConfigurationSource.defaultDataDirectory, F_OK) == 0 else {
            throw Arguments.Problem(
                description: "--config FILE is required, unless environment variables configure "
                    + "the node")
        }
        return try source.read()
    }
}
