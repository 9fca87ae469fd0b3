import AdminCLI
import Base

/// The commands that write a cluster's configurations and certificates.
extension Program {
    static func initialize(_ arguments: Arguments) throws -> Int32 {
        let options = arguments.options
        let added = try options["add"].map(nodeID)
        let replaces = arguments.flags.contains("replace")
        guard !arguments.words.isEmpty, added != nil || !replaces else { throw arguments.misuse }
        guard options["off-site"] != "", added == nil || options["off-site"] == nil else {
            throw Arguments.Problem(
                description: "--off-site needs a URL and a new cluster; an added node gets the "
                    + "off-site settings of the newest folder")
        }
        guard options["data-directory"] != "" else {
            throw Arguments.Problem(description: "--data-directory is empty")
        }
        let telegramAPI = try options["telegram-api"].map { typed in
            guard let url = ServiceURL.normalized(typed) else {
                throw Arguments.Problem(description: "--telegram-api \(ServiceURL.expectation)")
            }
            return url
        }
        let hosts = try arguments.words.map { try NodeHostName($0) }
        let setup = ClusterSetup(
            directory: try SetupDirectory(options["directory"]), cluster: options["cluster"],
            dataDirectory: options["data-directory"].map(SetupFiles.absolute),
            telegramAPI: telegramAPI)
        if let added {
            try setup.add(from: added, hosts: hosts, replaces: replaces)
        } else {
            try setup.create(hosts: hosts, offSite: options["off-site"])
        }
        return 0
    }

    static func certificate(_ arguments: Arguments) throws -> Int32 {
        let (options, rest) = (arguments.options, arguments.words.dropFirst())
        func takes(_ names: String...) -> Bool {
            arguments.flags.union(options.keys).isSubset(of: names)
        }
        let directory = try SetupDirectory(options["directory"])
        let days = options["days"].map { Int(typed: $0) ?? 0 }
        guard (1...ClusterAuthority.authorityDays).contains(days ?? 1) else {
            throw Arguments.Problem(
                description: "--days must be from 1 to \(ClusterAuthority.authorityDays)")
        }
        switch arguments.words.first {
        case "issue" where !rest.isEmpty && takes("directory", "cluster", "days"):
            try CertificateCommands.issue(
                node: try nodeID(arguments.words[1]),
                hosts: try rest.dropFirst().map { try NodeHostName($0) }, days: days,
                cluster: options["cluster"], in: directory)
        case "renew" where takes("directory", "days", "host"):
            try CertificateCommands.renew(
                nodes: try rest.map(nodeID),
                hosts: try (arguments.all["host"] ?? []).map { try NodeHostName($0) }, days: days,
                in: directory)
        case "list" where rest.isEmpty && (takes("directory", "json") || takes("config", "json")):
            let configuration = try options["config"].map { try NodeConfiguration.read($0) }
            let files =
                try configuration.map { CertificateCommands.files(of: $0) }
                ?? CertificateCommands.files(in: directory)
            try CertificateCommands.list(files, asJSON: arguments.flags.contains("json"))
        default:
            throw arguments.misuse
        }
        return 0
    }

    private static func nodeID(_ word: String) throws -> Int {
        guard let id = UInt16(typed: word), id > 0 else {
            throw Arguments.Problem(description: "\(word) is not a node ID from 1 to 65535")
        }
        return Int(id)
    }
}
