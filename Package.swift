// swift-tools-version: 6.2
// Roundhouse has no package dependencies. It uses Foundation, Dispatch and Glibc from the
// toolchain, and OpenSSL and SQLite from the system. docs/ARCHITECTURE.md describes the modules.
import PackageDescription

/// Settings of every Swift target: warnings stop the build.
let common: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .treatAllWarnings(as: .error),
    .enableUpcomingFeature("ExistentialAny"),
    // The rooms call each other in small steps on the hot path; optimised together they inline.
    .unsafeFlags(["-cross-module-optimization"], .when(configuration: .release)),
    // Run-time checks of exclusive access cost a tenth of the event loop. Test builds keep them.
    .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release)),
    // The package ships without debug information, and a test's backtrace needs only line numbers.
    .unsafeFlags(["-Xfrontend", "-gnone"], .when(configuration: .release)),
    .unsafeFlags(["-Xfrontend", "-gline-tables-only"], .when(configuration: .debug)),
    // These shorten a build without changing its result: no self-checks of LLVM, fewer compiler
    // processes (each parses the whole module), and no index of the SDK.
    .unsafeFlags(["-Xfrontend", "-disable-llvm-verify"]),
    .unsafeFlags(
        ["-driver-batch-size-limit", "200", "-index-ignore-system-modules"],
        .when(configuration: .debug)),
]

/// Compiles a module as a whole in debug builds too. That takes a third less processor time than
/// compiling file by file, but a change to one file compiles the whole module again.
let wholeModule: SwiftSetting = .unsafeFlags(
    [
        "-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode",
        "-no-emit-module-separately-wmo",
    ], .when(configuration: .debug))

/// The settings of most modules. With ROUNDHOUSE_INCREMENTAL=1, they compile file by file.
let strict = common + (Context.environment["ROUNDHOUSE_INCREMENTAL"] == "1" ? [] : [wholeModule])

/// Modules that loop over every byte of a message, database page or console file. They are
/// optimised in debug builds too, where those loops would take half of a node's time.
let byteLoops = strict + [.unsafeFlags(["-O"], .when(configuration: .debug))]

/// Modules in which a webhook, click or reply spends little or no time. That includes `Server`,
/// whose handlers only pass them on. Optimising for size compiles them a quarter faster.
let forSize: [SwiftSetting] = [.unsafeFlags(["-Osize"], .when(configuration: .release))]
let small = strict + forSize

/// A library room under Sources.
func room(
    _ name: String, _ dependencies: [Target.Dependency] = [], _ settings: [SwiftSetting] = strict
) -> Target {
    .target(
        name: name, dependencies: dependencies, swiftSettings: settings,
        // The toolchain's own linker is faster than the default one.
        linkerSettings: [.unsafeFlags(["-use-ld=lld"], .when(configuration: .debug))])
}

/// A test target under Tests. Tests are many lines that run once: optimising them costs more time
/// than it saves. So would a second pass over their macros for the module, and an index of the SDK.
func tests(_ name: String, _ dependencies: [Target.Dependency], fixtures: Bool = false) -> Target {
    .testTarget(
        name: name, dependencies: dependencies,
        exclude: fixtures ? ["Fixtures"] : [],
        swiftSettings: common + [
            .unsafeFlags([
                "-Onone", "-no-emit-module-separately-wmo", "-index-ignore-system-modules",
            ])
        ])
}

let package = Package(
    name: "roundhouse",
    products: [
        .executable(name: "roundhouse", targets: ["roundhouse"]),
        .executable(name: "telegram-standin", targets: ["telegram-standin"]),
    ],
    targets: [
        // The system's C libraries.
        .target(name: "CLinux"),
        .target(name: "CChecksum"),
        .systemLibrary(
            name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "COpenSSL", pkgConfig: "openssl", providers: [.apt(["libssl-dev"])]),
        // The pure modules: no clock, no I/O.
        room("Wire", ["CChecksum"], byteLoops),
        room("SQLiteFormat", [], byteLoops),
        room("Raft", ["Wire"]),
        room("RoutingModel", ["Wire"]),
        room("Assignment", ["RoutingModel", "Wire"]),
        room("Routing", ["Assignment", "RoutingModel", "Wire"]),
        room("HTTP", ["Wire"]),
        room("Telegram", ["Wire"]),
        room("Replica", ["Raft", "Routing", "Wire"]),
        // The operating system, OpenSSL and SQLite.
        room("Crypto", ["COpenSSL"]),
        room("Transport", ["CLinux", "COpenSSL"]),
        room("Storage", ["CLinux", "CSQLite", "HTTP", "Raft", "Routing", "SQLiteFormat", "Wire"]),
        // The console's files, compiled into the binary.
        .plugin(name: "EmbedAssets", capability: .buildTool(), path: "Sources/EmbedAssets"),
        .target(
            name: "Console", exclude: ["README.md", "Assets"], swiftSettings: byteLoops,
            plugins: ["EmbedAssets"]),
        // The node and its command-line client.
        room("Base", ["CLinux", "Crypto", "HTTP", "Raft", "RoutingModel", "Transport", "Wire"]),
        room("HTTPService", ["Base", "HTTP", "Transport", "Wire"]),
        room("Peers", ["Base", "Crypto", "Raft", "Transport", "Wire"]),
        room("AdminCLI", ["Base", "Crypto", "HTTP", "RoutingModel", "Transport", "Wire"], small),
        room("APIModels", ["Base", "Crypto", "HTTP", "Raft", "Routing", "Telegram", "Wire"]),
        room("CSVImport", ["APIModels", "Base", "Routing", "Wire"]),
        room(
            "Reports",
            ["APIModels", "Base", "CSVImport", "HTTP", "Replica", "Routing", "Storage", "Wire"],
            small),
        room(
            "Jobs",
            [
                "Base", "HTTP", "HTTPService", "Raft", "Replica", "Routing",
                "Transport", "Wire",
            ]),
        room(
            "Bots",
            [
                "Base", "Crypto", "HTTP", "HTTPService", "Jobs", "Peers", "Raft",
                "Replica", "Routing", "Telegram", "Transport", "Wire",
            ]),
        room(
            "Deliveries",
            ["Base", "HTTP", "HTTPService", "Jobs", "Routing", "Transport", "Wire"],
            small),
        room(
            "Translators", ["Base", "HTTP", "HTTPService", "RoutingModel", "Transport", "Wire"],
            small),
        room("OpenID", ["Base", "Crypto", "HTTP", "HTTPService", "Transport", "Wire"], small),
        // Little is left to compile beside these two, and file by file they use both cores.
        room(
            "NodeRuntime",
            [
                "APIModels", "Base", "Bots", "Crypto", "Deliveries", "HTTP", "HTTPService", "Jobs",
                "OpenID", "Peers", "Raft", "Replica", "Routing", "Storage", "Translators",
                "Transport", "Wire",
            ], common),
        room(
            "Server",
            [
                "APIModels", "Base", "Bots", "CSVImport", "Console", "Crypto", "HTTP",
                "HTTPService", "Jobs", "NodeRuntime", "OpenID", "Raft", "Replica", "Reports",
                "Routing", "Storage", "Telegram", "Translators", "Transport", "Wire",
            ], common + forSize),
        // The programs.
        .executableTarget(
            name: "roundhouse",
            dependencies: [
                "APIModels", "AdminCLI", "Base", "Crypto", "NodeRuntime", "Raft", "Replica",
                "Routing", "Server", "Storage", "Transport", "Wire",
            ], swiftSettings: small),
        .executableTarget(
            name: "telegram-standin", dependencies: ["Wire", "HTTP", "Transport", "Telegram"],
            swiftSettings: small),
        // What breaks the house on purpose.
        .target(
            name: "Simulation", dependencies: ["Replica", "Raft", "Routing", "Wire"],
            path: "chaos/simulation", swiftSettings: strict),
        .executableTarget(
            name: "roundhouse-sim", dependencies: ["Simulation"], path: "chaos/roundhouse-sim",
            swiftSettings: strict),
        // Lets the conformance tests drive HTTP and WebSocket from Python.
        .executableTarget(
            name: "http-probe", dependencies: ["Crypto", "HTTP", "Wire"],
            path: "Tests/Probes/http-probe", swiftSettings: strict),
        // Measures what a log entry, a row and a click cost on a disk.
        .executableTarget(
            name: "storage-cost", dependencies: ["Storage", "Raft", "Routing", "Wire"],
            path: "Tests/Probes/storage-cost", swiftSettings: strict),
        // Fills a node's files with conversations.
        .executableTarget(
            name: "state-filler", dependencies: ["Replica", "Storage", "Raft", "Routing", "Wire"],
            path: "Tests/Probes/state-filler", swiftSettings: strict),
        // Sends webhooks at a rate.
        .executableTarget(
            name: "webhook-load", dependencies: ["HTTP", "Transport", "Wire"],
            path: "Tests/Probes/webhook-load", swiftSettings: strict),
        // Plays customers, the Bot API and agents for `make bench-desk`.
        .executableTarget(
            name: "desk-load", dependencies: ["HTTP", "Transport", "Wire"],
            path: "Tests/Probes/desk-load", swiftSettings: strict),
        // Measures what one decision of the router costs.
        .executableTarget(
            name: "decision-cost", dependencies: ["Routing", "Wire"],
            path: "Tests/Probes/decision-cost", swiftSettings: strict),
        // A disk for SQLite that fails and loses power on demand.
        .target(name: "StorageFaults", dependencies: ["CSQLite"], path: "Tests/StorageFaults"),
        tests("WireTests", ["Wire"]),
        tests("RaftTests", ["Raft", "Wire"]),
        tests(
            "RoutingTests",
            [
                "Assignment", "Raft", "Replica", "Routing", "RoutingModel", "Simulation", "Storage",
                "Wire",
            ], fixtures: true),
        tests("HTTPTests", ["Crypto", "HTTP", "Wire"]),
        tests("TelegramTests", ["Telegram", "Wire"]),
        tests("ReplicaTests", ["Replica", "Raft", "Routing", "Wire", "Simulation"]),
        tests("CryptoTests", ["Crypto"]),
        tests("TransportTests", ["Transport"]),
        tests(
            "StorageTests",
            ["Storage", "StorageFaults", "Raft", "Routing", "RoutingModel", "Wire"]),
        tests(
            "ServerTests",
            [
                "APIModels", "AdminCLI", "Assignment", "Base", "Bots", "CSVImport", "Crypto",
                "HTTP", "HTTPService", "Jobs", "NodeRuntime", "Peers", "Raft", "Replica", "Reports",
                "Routing", "RoutingModel", "Server", "Storage", "Transport", "Wire",
            ]),
        tests(
            "DeliveriesTests",
            ["Base", "Deliveries", "HTTP", "HTTPService", "Routing", "Transport", "Wire"]),
        tests(
            "TranslatorsTests",
            ["Base", "HTTP", "HTTPService", "Routing", "Translators", "Transport", "Wire"]),
        tests("TidyTests", []),
    ]
)

// `swift build` builds either one product or everything, and `swift test` every test target.
// This variable narrows the package to a comma-separated list of targets and their dependencies.
if let names = Context.environment["ROUNDHOUSE_TARGETS"], !names.isEmpty {
    var wanted = names.split(separator: ",").map(String.init)
    var kept: Set<String> = []
    while let name = wanted.popLast() {
        guard let target = package.targets.first(where: { $0.name == name }) else {
            fatalError("ROUNDHOUSE_TARGETS names \(name), which is not a target")
        }
        guard kept.insert(name).inserted else { continue }
        for case .byNameItem(let dependency, _) in target.dependencies { wanted.append(dependency) }
        for case .plugin(let plugin, _) in target.plugins ?? [] { wanted.append(plugin) }
    }
    package.targets.removeAll { !kept.contains($0.name) }
    package.products.removeAll { !kept.contains($0.name) }
}
