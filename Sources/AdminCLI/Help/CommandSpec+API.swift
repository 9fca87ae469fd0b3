/// The commands that call a node's REST API.
extension CommandSpec {
    private static let connection = [
        Option("--url URL", "Any node's URL (ROUNDHOUSE_URL; default http://127.0.0.1:8080)"),
        Option("--token-file FILE", "A file with an API token (ROUNDHOUSE_TOKEN)"),
        Option("--login NAME", "Sign in with this account instead (ROUNDHOUSE_LOGIN)"),
        Option("--password-file FILE", "A file with its password (ROUNDHOUSE_PASSWORD)"),
        Option("--otp CODE", "A two-factor or recovery code (ROUNDHOUSE_OTP)"),
        Option(
            "--config FILE", "Take the URL, CA and first administrator from a node's settings"),
        Option("--ca-file FILE", "Additional trusted CAs (ROUNDHOUSE_CA_FILE)"), json,
    ]
    private static let limit = Option("--limit N", "Print at most N items")
    private static let status = Option("--status STATUS", "active, archived, deleted or all")
    private static let inProject = Option("--project PROJECT", "Only this project")
    private static let unanswered = Option("--confirm", "Do it even if the customer is unanswered")
    private static let zone = Option("--zone ZONE", "The IANA time zone of printed times")
    private static let period = [
        Option("--from TIME", "The start of the period"),
        Option("--to TIME", "The end of the period; by default now"), zone,
    ]
    private static let secrets = [
        Option("--bot-token-file FILE", "A file with the bot token; - is standard input"),
        Option("--secret-file FILE", "A file with the secret for Telegram's webhook"),
    ]

    static let api = [
        projects,
        lifecycle("project", "shop_bot", Option("--confirm", "Complete its open sessions")), agents,
        lifecycle(
            "agent", "ana", Option("--hand-over AGENT", "The agent who gets the open sessions")),
        security, links, lifecycle("link", "spring"), hooks, chats, sessions, customers, tools,
    ].joined()
        .map { $0.adding(connection) }

    /// The commands that archive, restore and delete one kind of object.
    private static func lifecycle(_ kind: String, _ sample: String, _ archiving: Option...)
        -> [CommandSpec]
    {
        let name = kind.uppercased()
        return [
            .init(
                "\(kind) archive \(name)", "Take the \(kind) out of use", archiving,
                example: "\(kind) archive \(sample)"),
            .init(
                "\(kind) restore \(name)", "Put an archived \(kind) back into use",
                example: "\(kind) restore \(sample)"),
            .init(
                "\(kind) delete \(name) --confirm", "Delete an archived \(kind) permanently",
                details: "Sessions and reports still show its name.",
                [Option("--confirm", "Required, because a deletion cannot be undone")],
                example: "\(kind) delete \(sample) --confirm"),
        ]
    }

    private static let security: [CommandSpec] =
        [
            ("two-factor status", "Show whether your account uses two-factor sign-in"),
            ("two-factor enable", "Print a key, and read its first code from standard input"),
            ("two-factor disable", "Turn off your own two-factor sign-in"),
            ("two-factor recovery-codes", "Replace your recovery codes and print them"),
            ("two-factor policy", "Show whether two-factor sign-in is required"),
            ("two-factor require", "Require two-factor sign-in for every account"),
            ("two-factor make-optional", "Let each account decide"),
            ("sign-in list", "List your sign-ins"),
            ("sign-in end-others", "End all your other sign-ins"),
        ].map { CommandSpec($0.0, $0.1, example: "\($0.0) --login admin") } + [
            .init(
                "two-factor reset AGENT", "Turn off another account's two-factor sign-in",
                example: "two-factor reset ana"),
            .init(
                "sign-in end ID", "End one of your sign-ins",
                example: "sign-in end ID --login admin"),
        ]

    private static let projects: [CommandSpec] = [
        .init("project list", "List the projects", [status, limit], example: "project list"),
        .init("project show PROJECT", "Show a project", example: "project show shop_bot"),
        .init(
            "project create NAME [BOT] [FIELD...]", "Create a project for a bot",
            details: "BOT is the bot's username, which Telegram supplies if you give a token. "
                + "Without a webhook secret, the project uses long polling.",
            secrets + [Option("--member MEMBER", "A member of the project; can be repeated")],
            example: "project create Shop shop_bot --bot-token-file token.txt"),
        .init(
            "project set PROJECT FIELD...", "Change a project's settings",
            secrets + [Option("--confirm", "Do it even if that deletes stored data")],
            example: "project set shop_bot mode=onlineFirst seats:=3"),
        .init(
            "project members PROJECT [MEMBER...]", "Show or replace the ordered member list",
            [Option("--hand-over AGENT", "The agent who gets the sessions of removed members")],
            example: "project members shop_bot ana ben:reply"),
        .init(
            "project pools PROJECT", "Show a project's pools of agents",
            example: "project pools shop_bot"),
        .init(
            "project desk PROJECT", "Show the tags, canned replies and automatic messages",
            example: "project desk shop_bot"),
        .init(
            "project webhook PROJECT [URL]", "Show or register the Telegram webhook",
            [Option("--ip-address ADDRESS", "The address that Telegram uses for URL, or none")],
            example: "project webhook shop_bot https://support.example.com"),
        .init(
            "project polling PROJECT", "Switch to long polling",
            [Option("--confirm", "Also remove a webhook that another program registered")],
            example: "project polling shop_bot"),
        .init(
            "project test PROJECT", "Test the bot with a round trip through Telegram",
            details: "Prints a one-time link to open in Telegram, and then the result of each "
                + "step. Exits with 69 if the test fails.",
            example: "project test shop_bot"),
    ]

    private static let agents: [CommandSpec] = [
        .init("agent list", "List the accounts", [status, limit], example: "agent list"),
        .init("agent show AGENT", "Show an account", example: "agent show ana"),
        .init(
            "agent create LOGIN NAME", "Create an account and print its password",
            [Option("--admin", "Make the account an administrator"), newPassword],
            example: "agent create ana 'Ana Lima'"),
        .init(
            "agent set AGENT FIELD...", "Change an account", example: "agent set ana openLimit:=8"),
        .init("agent offline AGENT", "Sign an agent out everywhere", example: "agent offline ana"),
        .init(
            "password reset LOGIN", "Reset an account's password", [newPassword],
            example: "password reset ana"),
    ]

    private static let links: [CommandSpec] = [
        .init("link list", "List the magic links", [status, limit], example: "link list"),
        .init("link show LINK", "Show a link", example: "link show spring"),
        .init(
            "link create PROJECT NAME [FIELD...]", "Create a link and print its URL",
            [Option("--code CODE", "The code in the URL; by default a random one")],
            example: "link create shop_bot 'Spring sale' --code spring"),
        .init("link set LINK FIELD...", "Change a link", example: "link set spring enabled:=false"),
        .init(
            "link report PROJECT", "Compare a project's links",
            period + [
                Option("--range RANGE", "thisWeek, lastWeek, or the same for Month or Year"),
                Option("--touch TOUCH", "Credit revenue to the first link, or by default the last"),
                Option("--by GROUP", "Show revenue by agent, day, week, month, source or the like"),
            ],
            example: "link report shop_bot --from 7d"),
        .init(
            "link import-spend PROJECT FILE", "Import ad spend from a CSV file",
            [
                Option("--dry-run", "Only show the total and the rows that may be totals"),
                Option("--skip-lines LINES", "These rows are totals, such as 4,7"),
                Option("--count-lines LINES", "These rows are spend"),
                Option("--totals DECISION", "For all other possible totals: skip or count"),
                Option("--link LINK", "The link of all rows"),
                Option("--currency CURRENCY", "The currency, if the file names none"),
                Option("--date-order ORDER", "Read dates as dmy, mdy or ymd"),
                Option("--decimal-mark MARK", "Read decimals after a point or a comma"),
                Option("--unknown-links ACTION", "For campaigns without a link: refuse or skip"),
            ],
            example: "link import-spend shop_bot spend.csv --dry-run"),
    ]

    private static let hooks: [CommandSpec] = [
        .init(
            "hook list PROJECT", "List a project's outgoing webhooks", [limit],
            example: "hook list shop_bot"),
        .init("hook show HOOK", "Show an outgoing webhook", example: "hook show 12"),
        .init(
            "hook create PROJECT URL EVENT...", "Create an outgoing webhook and print its secret",
            [Option("--include-content", "Send message text and customers' names")],
            example: "hook create shop_bot https://crm.example.com/events session.assigned"),
        .init(
            "hook set HOOK FIELD...", "Change an outgoing webhook",
            example: "hook set 12 url=https://crm.example.com/v2"),
        .init("hook secret HOOK", "Replace the secret and print it", example: "hook secret 12"),
        .init("hook ping HOOK", "Send a test event", example: "hook ping 12"),
        .init("hook waiting HOOK", "List the queued events", [limit], example: "hook waiting 12"),
        .init("hook history HOOK", "List the latest delivery attempts", example: "hook history 12"),
        .init("hook remove HOOK", "Delete an outgoing webhook", example: "hook remove 12"),
    ]

    private static let chats: [CommandSpec] = [
        .init(
            "chat list PROJECT", "List a project's Business accounts and client groups", [limit],
            example: "chat list shop_bot"),
        .init(
            "chat show PROJECT CHAT", "Show an account or group", example: "chat show shop_bot 57"),
        .init(
            "chat approve PROJECT CHAT [FIELD...]", "Let its messages reach the agents",
            example: "chat approve shop_bot 57 signsReplies:=true"),
        .init(
            "chat set PROJECT CHAT FIELD...", "Change its options",
            example: "chat set shop_bot 57 anonymousAdministrators=staff"),
        .init(
            "chat decline PROJECT CHAT", "Decline a request, or revoke an approval",
            example: "chat decline shop_bot 57"),
        .init(
            "chat remove PROJECT CHAT", "Remove a request or a declined chat from the list",
            example: "chat remove shop_bot 57"),
    ]

    private static let sessions: [CommandSpec] = [
        .init(
            "session list", "List sessions",
            [
                Option("--list LIST", "all, waiting, completed, mine, snoozed, alerted or bot"),
                inProject, limit,
            ],
            example: "session list --list waiting"),
        .init(
            "session search WORD...", "Find messages and customers", [inProject, limit],
            example: "session search refund"),
        .init("session show SESSION", "Show a session", example: "session show 42"),
        .init("session history SESSION", "Show the messages", example: "session history 42"),
        .init(
            "session claim SESSION", "Assign a waiting session to yourself",
            example: "session claim 42"),
        .init(
            "session transfer SESSION AGENT", "Transfer a session to an agent, or to `any`",
            [
                Option("--remark TEXT", "A note for the next agent"),
                Option("--confirm", "Transfer even if the agent is unavailable"),
            ], example: "session transfer 42 ben --remark 'Asks about invoices'"),
        .init(
            "session take-over SESSION", "Assign another agent's session to yourself",
            example: "session take-over 42"),
        .init("session give-back SESSION", "Unassign a session", example: "session give-back 42"),
        .init(
            "session return-to-bot SESSION", "Give a session back to the bot", [unanswered],
            example: "session return-to-bot 42"),
        .init(
            "session snooze SESSION UNTIL", "Snooze a session until an RFC 3339 time", [unanswered],
            example: "session snooze 42 2027-03-01T09:00:00+01:00"),
        .init("session wake SESSION", "Wake a snoozed session", example: "session wake 42"),
        .init(
            "session complete SESSION", "Complete a session", [unanswered],
            example: "session complete 42"),
        .init("session reopen SESSION", "Reopen a session", example: "session reopen 42"),
        .init(
            "session send-file SESSION FILE", "Send a file to the customer",
            [
                Option(
                    "--kind KIND",
                    "photo, document, video or voice; by default one of the first two"),
                Option("--caption TEXT", "The text under the file"),
                Option("--confirm", "Send despite a moderation warning"),
            ], example: "session send-file 42 invoice.pdf"),
        .init(
            "decision list SESSION", "Show a session's routing decisions",
            example: "decision list 42"),
        .init("decision why SESSION", "Explain why a session waits", example: "decision why 42"),
    ]

    private static let customers: [CommandSpec] = [
        .init(
            "customer show PROJECT USER", "Print everything stored about a customer", [zone],
            example: "customer show shop_bot 5000001"),
        .init(
            "customer erase PROJECT USER", "Erase a customer's data permanently",
            example: "customer erase shop_bot 5000001"),
        .init(
            "customer erasures PROJECT", "List the erasures and their progress", [limit],
            example: "customer erasures shop_bot"),
        .init(
            "customer import PROJECT FILE", "Add and update customers from a CSV file",
            details: "A TARGET is telegramId, name, firstName, lastName, username, language, tags, "
                + "unsubscribed, subscribed, lastActiveAt, ignore, fields.KEY or fields.KEY:TYPE. "
                + "Missing tags, fields and choices are created. If rows are rejected, the others "
                + "are imported and the exit code is 65. Warnings never stop the import.",
            [
                Option("--dry-run", "Only show the column mapping, a preview and rejected rows"),
                Option("--map COLUMN=TARGET", "Map a column, by header or as #3; repeatable"),
                Option("--opted-out COLUMN=VALUE", "This value unsubscribes; repeatable"),
                Option("--opted-in COLUMN=VALUE", "This value does not unsubscribe; repeatable"),
                Option("--date-order ORDER", "Read dates as dmy, mdy or ymd"),
                Option("--decimal-mark MARK", "Read decimals after a point or a comma"),
            ],
            example: "customer import shop_bot customers.csv --dry-run"),
    ]

    private static let tools: [CommandSpec] = [
        .init(
            "checkup PROJECT", "Diagnose a project",
            [Option("--fix", "Restore the webhook's allowed_updates")],
            example: "checkup shop_bot"),
        .init(
            "whatif PROJECT --from TIME [FIELD...]", "Replay a period with other settings", period,
            example: "whatif shop_bot --from 24h mode=onlineFirst"),
        .init(
            "export", "Write agents, projects and links as JSON, without secrets",
            [Option("--to FILE", "The output file; by default standard output")],
            example: "export --to setup.json"),
        .init(
            "import FILE", "Create and update agents, projects and links from an export",
            [
                Option("--dry-run", "Only validate the file and show the changes"),
                Option("--allow-data-loss", "Import even if that deletes stored data"),
            ],
            example: "import setup.json --dry-run"),
    ]
}
