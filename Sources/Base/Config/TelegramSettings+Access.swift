import Foundation

/// How a node reaches the Bot API and its files.
extension NodeConfiguration.TelegramSettings {
    /// The proxy for the Bot API, and the setting or variable that named it.
    package struct ChosenProxy: Sendable {
        package var url: ProxyURL
        package var source: String
    }

    /// In order of precedence, as in curl.
    private static let proxyVariables = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"]
    private static let exceptionVariables = ["no_proxy", "NO_PROXY"]

    /// Reads the proxy and file settings of the `telegram` object.
    mutating func readAccess(
        _ section: inout SettingsReader, _ absolute: (String) -> String
    ) throws(ConfigurationError) {
        if let text = try section.word("proxy") {
            do {
                proxy = text.lowercased() == "none" ? .direct : .through(try ProxyURL(text))
            } catch {
                throw section.problem("proxy", error.detail)
            }
        }
        filesDirectory = try section.word("filesDirectory").map(absolute)
        serverFilesDirectory = try section.word("serverFilesDirectory")
        guard let serverFilesDirectory else { return }
        guard filesDirectory != nil else {
            throw section.problem("filesDirectory", "is missing; serverFilesDirectory needs it")
        }
        guard serverFilesDirectory.hasPrefix("/") else {
            throw section.problem("serverFilesDirectory", "must be an absolute path")
        }
    }

    /// The proxy in force; nil for direct connections. The environment applies only to an `https`
    /// Bot API, so that a variable never sends unencrypted bot tokens to a proxy. Throws if the
    /// variable that applies is not a usable proxy URL.
    package func chooseProxy(
        environment: [String: String]
    ) throws(ConfigurationError) -> ChosenProxy? {
        switch proxy {
        case .direct: return nil
        case .through(let url): return ChosenProxy(url: url, source: "telegram.proxy")
        case .fromEnvironment: break
        }
        func first(of names: [String]) -> (name: String, value: String)? {
            for name in names {
                guard let value = environment[name], !value.allSatisfy(\.isWhitespace) else {
                    continue
                }
                return (name, value)
            }
            return nil
        }
        guard let server = ServiceURL(apiURL), server.isSecure,
            let variable = first(of: Self.proxyVariables),
            !NoProxyList(first(of: Self.exceptionVariables)?.value ?? "").contains(server)
        else { return nil }
        do {
            return ChosenProxy(url: try ProxyURL(variable.value), source: variable.name)
        } catch {
            throw ConfigurationError(
                file: "the environment", path: variable.name,
                detail: "\(error.detail). The node connects to the Bot API without a proxy")
        }
    }

    /// Throws unless `filesDirectory` is unset or a directory that this process can read.
    package func checkFilesDirectory() throws(ConfigurationError) {
        guard let filesDirectory, access(filesDirectory + "/.", R_OK | X_OK) != 0 else { return }
        let reason = String(cString: strerror(errno))
        throw ConfigurationError(
            file: "the configuration", path: "$.telegram.filesDirectory",
            detail: "cannot read the directory \(filesDirectory): \(reason)")
    }
}
