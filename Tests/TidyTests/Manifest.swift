import Foundation

/// The targets of Package.swift, as the package manager reads them.
struct Manifest {
    /// The direct dependencies of each target.
    let dependencies: [String: Set<String>]

    /// The project's manifest, evaluated once.
    static let shared = Result { try Manifest() }

    private struct Dump: Decodable {
        struct Target: Decodable {
            var name: String
            /// Each has the form `{"byName": ["Wire", null]}`.
            var dependencies: [[String: [String?]]]
        }
        var targets: [Target]
    }

    private init() throws {
        // The package manager that runs this test holds the lock of the usual build directory.
        let scratch = SourceTree.root.appendingPathComponent(".build/manifest")
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = ["swift", "package", "--scratch-path", scratch.path, "dump-package"]
        process.currentDirectoryURL = SourceTree.root
        process.standardOutput = output
        try process.run()
        let json = output.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        dependencies = try JSONDecoder().decode(Dump.self, from: json).targets.reduce(into: [:]) {
            $0[$1.name] = Set($1.dependencies.flatMap(\.values).compactMap { $0[0] })
        }
    }

    /// Everything that a target depends on, directly or indirectly.
    func reachable(from target: String) -> Set<String> {
        let direct = dependencies[target, default: []]
        return direct.union(direct.flatMap(reachable))
    }
}
