import Base
import Foundation
import Wire

/// Prints what `init` wrote and what to do next.
struct SetupReport {
    let directory: SetupDirectory
    let plans: [NodePlan]
    /// Where the nodes keep their data; nil: in their own folders.
    let data: String?
    /// The `backup` section of their configurations.
    let backup: JSONValue?

    private var first: NodePlan { plans[0] }
    private var isOneHost: Bool { plans.allSatisfy { $0.host.peerHost == first.host.peerHost } }
    private var hasServiceData: Bool { ((data ?? "") + "/").hasPrefix("/var/lib/roundhouse/") }

    func printCluster(_ cluster: String) {
        if plans.count.isMultiple(of: 2) {
            Terminal.complain(
                "warning: \(plans.count) nodes tolerate no more failures than \(plans.count - 1); "
                    + "use an odd number of nodes")
        }
        print("Created the cluster \(cluster):")
        printFolders()
        print("  \(directory.path)/ca     the CA; back it up, and never copy ca.key to a node")
        printBackups()
        printStart()
        print(
            """

            Then sign in at \(first.url) as admin, with the password in
            \(directory.folder(ofNode: first.id))/admin.password.
            Browsers trust the HTTPS certificates once you import \(directory.path)/ca/ca.pem.
            Telegram does not: use long polling, or install public certificates for webhooks.
            """)
    }

    func printAddition(replaces: Bool) {
        print("Created:")
        printFolders()
        if replaces {
            print(
                "\nThe earlier nodes' folders now end in .replaced. Restore the backup on node "
                    + "\(first.id) BEFORE you start it.")
        } else {
            printBackups()
        }
        printStart()
        let added = plans.dropFirst(replaces ? 1 : 0).map { "\($0.id) \($0.peerAddress)" }
        print(
            """

            Then add \(added.count == 1 ? "it" : "them"), on a running node:
              roundhouse members add \(added.joined(separator: " ")) --wait --config FILE
            """)
    }

    private func printFolders() {
        for plan in plans { print("  \(directory.folder(ofNode: plan.id))  \(plan.url)") }
    }

    private func printBackups() {
        guard backup?["enabled"]?.bool != false else {
            return print("\nThis node makes no backups, because backup.enabled is false.")
        }
        let path = backup?["directory"]?.string
        let place =
            path.map { $0.hasPrefix("/") ? $0 : "\($0)/ in the node's folder" }
            ?? "a folder beside the data directory"
        guard let file = backup?["offSiteFile"]?.string else {
            return print("\nScheduled backups go to \(place). Keep a copy off-site.")
        }
        print("\nScheduled backups go to \(place), and off-site. Each machine needs restic.")
        guard first.id == 1 else { return }
        let settings = Self.quoted("\(directory.folder(ofNode: 1))/\(file)")
        print("Create the repositories once:\n  roundhouse-offsite --settings \(settings) init")
    }

    private func printStart() {
        let isLocal = first.host.loopback != nil
        let isInstalled = SetupFiles.absolute(directory.path) == "/etc/roundhouse"
        let sharesHosts = plans.contains { $0.portOffset > 0 }
        if hasServiceData, isInstalled, isLocal || (isOneHost && sharesHosts) {
            let units = plans.map { "roundhouse@node\($0.id)" }.joined(separator: " ")
            print("\nStart:\n  sudo systemctl enable --now \(units)")
        } else if hasServiceData {
            print("\nCopy each node's folder to its host, and run there:")
            for plan in plans {
                let isShared = plans.count { $0.host.peerHost == plan.host.peerHost } > 1
                let instance = isShared || plan.portOffset > 0 ? "node\(plan.id)" : nil
                let target = "/etc/roundhouse" + (instance.map { "/\($0)" } ?? "")
                let unit = "roundhouse" + (instance.map { "@\($0)" } ?? "")
                print(
                    "  sudo install -D -g roundhouse -m 640 -t \(target) node\(plan.id)/* && "
                        + "sudo systemctl enable --now \(unit)")
            }
        } else {
            print(isLocal ? "\nStart:" : "\nCopy each node's folder to its host, and run there:")
            for plan in plans {
                let folder = isLocal ? directory.folder(ofNode: plan.id) : "node\(plan.id)"
                print("  roundhouse serve --config \(Self.quoted(folder + "/node.json"))")
            }
            print(
                "To use the package's systemd service instead, set dataDirectory and "
                    + "backup.directory in\nnode.json to folders in /var/lib/roundhouse, as `init "
                    + "--data-directory /var/lib/roundhouse` does.")
        }
    }

    /// A path as one word of a shell command.
    private static func quoted(_ path: String) -> String {
        let isPlain = path.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
        return isPlain ? path : "'\(path.replacingOccurrences(of: "'", with: "'\\''"))'"
    }
}
