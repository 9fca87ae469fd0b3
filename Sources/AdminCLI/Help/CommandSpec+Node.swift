/// The commands that work on a node's machine, and the text that all commands share.
extension CommandSpec {
    static let config = Option("--config FILE", "The node's configuration file (ROUNDHOUSE_CONFIG)")
    static let json = Option("--json", "Print JSON")
    static let newPassword = Option(
        "--new-password-file FILE", "Read the new password from a file instead of generating one")
    private static let operations = Option(
        "--operations ADDRESS", "The operations listener, if not the configured one")
    private static let settings = [
        config, Option("--node ID", "This node's ID"),
        Option("--cluster NAME", "The cluster's name"),
        Option("--data-directory DIR", "The directory for this node's data"),
        Option("--cluster-key-file FILE", "The file with the cluster key"),
        Option("--listen ADDRESS", "The listener for browsers and Telegram"),
        Option("--url URL", "The URL at which browsers and Telegram reach this node"),
        Option("--operations-listen ADDRESS", "The listener for health checks and metrics"),
        Option("--peer-listen ADDRESS", "The listener for the other nodes"),
        Option("--members LIST", "The founding members, as ID=ADDRESS,ID=ADDRESS"),
        Option("--join LIST", "The peer addresses through which a new node joins"),
        Option("--log-level LEVEL", "debug, info, warning or error"),
    ]
    private static let directory = Option(
        "--directory DIR",
        "The directory with the CA and the node folders (default roundhouse-cluster)")
    private static let days = Option(
        "--days N", "How long the certificate is valid (default 820 for HTTPS, else like the CA)")
    private static let forceNewCluster = Option(
        "--force-new-cluster", "Make the change; without this flag, only show the plan")

    /// The summaries of commands that have several subcommands.
    static let families = [
        "key": "Create, rotate or replace the cluster key",
        "certificate": "Issue, renew or list node certificates",
        "two-factor": "Manage two-factor sign-in", "sign-in": "List or end your own sign-ins",
        "backup": "Make or verify a backup",
        "members": "Show or change the cluster membership",
        "level": "Show or raise the feature level",
        "project": "Manage projects, one for each bot", "agent": "Manage accounts",
        "link": "Manage magic links", "hook": "Manage outgoing webhooks",
        "chat": "Approve Business accounts and client groups",
        "session": "Find and handle sessions", "decision": "Explain routing decisions",
        "customer": "Export or erase a customer's data",
        "completion": "Print a completion script for bash, zsh or fish",
    ]

    /// The placeholders that need an explanation.
    static let placeholders = [
        ("ADDRESS", "HOST:PORT, with a host name or an IP address"),
        ("PROJECT", "A project's ID, bot username or name"), ("AGENT", "An agent's ID or login"),
        ("LINK", "A link's ID or code"), ("USER", "A customer's Telegram user ID"),
        ("CHAT", "The ID, title or username of a Business account or client group"),
        ("FIELD", "An API field, as name=TEXT or name:=JSON"),
        ("MEMBER", "LOGIN[:PERMISSIONS], by default LOGIN:reply,transfer"),
        ("TIME", "An RFC 3339 timestamp, or a duration before now such as 90m, 24h or 7d"),
        ("POINT", "A time with its zone such as 2026-11-21T10:00Z, entry:INDEX or latest"),
    ]

    static let environment =
        "Every node setting has a variable: ROUNDHOUSE_ and the setting's path in upper snake "
        + "case, such as ROUNDHOUSE_PUBLIC_LISTEN. Flags override variables, and variables "
        + "override the configuration file."

    static let node: [CommandSpec] = [
        .init(
            "init HOST...", "Write the key, certificates and configurations of a new cluster",
            details: "It makes one folder for each HOST, to be copied to that machine.",
            [
                directory, Option("--cluster NAME", "The cluster's name"),
                Option("--data-directory DIR", "Where the nodes keep their data"),
                Option("--telegram-api URL", "The URL of a self-hosted Bot API server"),
                Option("--off-site URL", "Copy backups to the restic repositories at this URL"),
                Option("--add ID", "Write only the folders of nodes that join, from this ID on"),
                Option("--replace", "With --add: the new nodes replace all others, for a restore"),
            ], example: "init node1.example.com node2.example.com node3.example.com"),
        .init(
            "serve", "Run a node",
            details: "Without settings, it runs a single-node cluster in ./roundhouse-data with "
                + "the console at 127.0.0.1:8080. \(environment)",
            settings + [
                Option(
                    "--allow-missing-founders",
                    "At the cluster's first start only: wait for a majority of members, not all")
            ], example: "serve --config /etc/roundhouse/node.json"),
        .init(
            "join ADDRESS...", "Run a new node that joins through these peers", settings,
            example: "join node1.example.com:7081 --config node.json"),
        .init(
            "config check [FILE]", "Check a configuration and the files that it names", settings,
            example: "config check /etc/roundhouse/node.json"),
        .init(
            "certificate issue ID [HOST...]", "Issue a node's certificate",
            [directory, Option("--cluster NAME", "The cluster's name"), days],
            example: "certificate issue 4 node4.example.com"),
        .init(
            "certificate renew [ID...]", "Renew the certificates of some or all nodes",
            details: "Copy the new files to each node, and reload it. The peer certificate lasts "
                + "as long as the CA.",
            [
                directory, days,
                Option("--host HOST", "Replace one node's host names; repeat it for several"),
            ], example: "certificate renew --directory /etc/roundhouse"),
        .init(
            "certificate list", "Show when the certificates expire",
            [
                directory, Option("--config FILE", "Show the certificates of this node instead"),
                json,
            ],
            example: "certificate list --config node.json"),
        .init("key new", "Print a new cluster key", example: "key new > cluster.key"),
        .init(
            "key rotate", "Switch the running cluster to a new cluster key",
            details: "First append the new key to every node's key file and reload the nodes.",
            [config, operations], example: "key rotate --config node.json"),
        .init(
            "key adopt", "Use a new cluster key with existing data after the original was lost",
            details: "Stop the node first. Stored secrets must be entered again.",
            [config, Option("--force", "Make the change; without this flag, only show the plan")],
            example: "key adopt --config node.json --force"),
        .init(
            "backup --to BACKUP", "Back up a running or stopped node",
            [config, Option("--to BACKUP", "The file to create"), json],
            example: "backup --config node.json --to backup.db"),
        .init(
            "backup verify BACKUP", "Check that a backup is complete and can be restored",
            [
                Option("--config FILE", "Also check the backup against this node's cluster key"),
                json,
            ],
            example: "backup verify backup.db --config node.json"),
        .init(
            "restore BACKUP", "Create a data directory from a backup",
            details: "With --until, give one or more backup directories instead of BACKUP.",
            [
                config, forceNewCluster,
                Option("--adopt-key", "Use a new cluster key because the backup's key is lost"),
                Option("--rehearsal", "Restore a test copy that contacts no outside service"),
                Option("--until POINT", "Apply the log archive up to this point"),
                Option("--accept-gaps", "Restore although the archive has gaps"),
                Option("--undo-erasures", "Do not repeat the erasures after that time"),
                Option("--undo-unsubscribes", "Do not repeat the unsubscribes after that time"),
                Option(
                    "--undo-revocations", "Undo revoked access, blocks and disabled receivers too"),
            ], example: "restore backup.db --config node.json --force-new-cluster"),
        .init(
            "recover", "Make a stopped node the only member after quorum is lost for good",
            details: "Changes that this node did not receive are lost.",
            [config, forceNewCluster], example: "recover --config node.json --force-new-cluster"),
    ]

    static let cluster: [CommandSpec] = [
        CommandSpec(
            "status", "Show each node's role, term, log indexes and lag",
            details: "Repeat --config or --operations for several nodes.", [json],
            example: "status --operations 10.0.0.1:9080,10.0.0.2:9080,10.0.0.3:9080"),
        .init(
            "members list", "Show the members", [json], example: "members list --config node.json"),
        .init(
            "members add ID ADDRESS", "Add a node with this ID and peer address",
            details: "Repeat ID and ADDRESS to add several nodes in turn.",
            [Option("--wait", "Wait up to ten minutes for the node to become a voter")],
            example: "members add 4 node4.example.com:7081 --wait --config node.json"),
        .init(
            "members update ID ADDRESS", "Change a member's peer address",
            example: "members update 2 node2.example.com:7081 --config node.json"),
        .init(
            "members remove ID", "Remove a node permanently",
            example: "members remove 3 --config node.json"),
        .init(
            "transfer", "Transfer leadership to another node",
            [Option("--to ID", "The next leader; by default the most up-to-date follower")],
            example: "transfer --to 2 --config node.json"),
        .init("level", "Show the feature level", example: "level --config node.json"),
        .init(
            "level raise", "Raise the feature level now, instead of 72 hours after an upgrade",
            details: "Older releases cannot run in the cluster afterwards.",
            [Option("--to LEVEL", "The new level; by default the highest that all nodes support")],
            example: "level raise --config node.json"),
        .init(
            "clock sync", "Set log time from the nodes' clocks",
            example: "clock sync --config node.json"),
        .init(
            "reset-password LOGIN", "Reset a password when no administrator can sign in",
            [newPassword, Option("--reset-two-factor", "Also turn off two-factor sign-in")],
            example: "reset-password admin --config node.json"),
    ].map { $0.adding([config, operations]) }

    static let other: [CommandSpec] =
        ["bash", "zsh", "fish"].map {
            .init("completion \($0)", "Print the script for \($0)", example: "completion \($0)")
        } + [
            .init(
                "completion words -- WORD...", "Print the completions of the last word",
                example: "completion words -- members li"),
            .init("man", "Print the man page", example: "man | man -l -"),
            .init("version", "Print the version", example: "version"),
            .init("help [COMMAND]", "Show the help of a command", example: "help members add"),
        ]

    func adding(_ shared: [Option]) -> CommandSpec {
        var command = self
        command.options += shared
        return command
    }
}
