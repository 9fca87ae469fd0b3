import Foundation
import Testing

/// The modules under Sources: what they import, against Package.swift and the architecture page.
@Suite struct LayeringTests {
    /// The modules from the bottom up. A module imports only modules of earlier layers.
    static let layers = [
        ["CLinux", "CChecksum", "CSQLite", "COpenSSL", "EmbedAssets"],
        ["Wire", "SQLiteFormat", "Crypto", "Transport", "Console"],
        ["Raft", "RoutingModel", "HTTP", "Telegram"],
        ["Assignment"],
        ["Routing"],
        ["Replica", "Storage", "Base"],
        ["HTTPService", "Peers", "AdminCLI", "APIModels"],
        ["Jobs", "CSVImport"],
        ["Bots", "Deliveries", "OpenID", "Translators"],
        ["NodeRuntime", "Reports"],
        ["Server"],
        ["roundhouse", "telegram-standin"],
    ]
    static let modules = layers.flatMap(\.self)
    static let pure = [
        "Wire", "SQLiteFormat", "Raft", "RoutingModel", "Assignment", "Routing", "HTTP", "Telegram",
        "Replica",
    ]
    private static let system: Set = ["Foundation", "Glibc", "Dispatch", "Synchronization"]

    /// Everything that the files of each module import.
    static let imports: [String: Set<String>] = SourceTree.files("swift").reduce(into: [:]) {
        guard let module = $1.room else { return }
        $0[module, default: []].formUnion($1.code.compactMap { importedModule($0.text) })
    }

    @Test("A module imports only lower layers and the system's libraries", arguments: modules)
    func importsPointDownwards(_ module: String) {
        let below = Self.layers.prefix { !$0.contains(module) }.flatMap(\.self)
        let outside = module == "EmbedAssets" ? ["Foundation", "PackagePlugin"] : Self.system
        #expect(Self.imports[module, default: []].subtracting(below).subtracting(outside) == [])
    }

    @Test("A pure module imports only pure modules", arguments: pure)
    func pureModulesImportNoSystem(_ module: String) throws {
        #expect(try #require(Self.imports[module]).subtracting(Self.pure + ["CChecksum"]) == [])
    }

    @Test("The command-line client does not depend on the node")
    func clientStandsAlone() throws {
        let used = try Manifest.shared.get().reachable(from: "AdminCLI")
        #expect(used.isDisjoint(with: ["Server", "NodeRuntime", "Storage", "Replica", "Peers"]))
    }

    /// A Bot API call needs a `BotMethod` of `Telegram` and a `BotClient`.
    @Test("Only the Bots module calls the Bot API")
    func onlyBotsCallTelegram() throws {
        #expect(try !#require(Self.imports["NodeRuntime"]).contains("Telegram"))
        let allowed = ["Bots", "Telegram", "telegram-standin"]
        for file in SourceTree.files("swift") {
            guard let module = file.room, !allowed.contains(module) else { continue }
            for (number, line) in file.code
            where line.contains("BotClient") || line.contains("BotMethod") {
                Issue.record("\(file.path):\(number) calls the Bot API; move the call to Bots")
            }
        }
    }

    @Test("Package.swift declares exactly what a module imports", arguments: modules)
    func packageAgrees(_ module: String) throws {
        let declared = try #require(Manifest.shared.get().dependencies[module])
        #expect(declared == Self.imports[module, default: []].intersection(Self.modules))
    }

    @Test("The diagram shows the Swift modules' dependencies, except the indirect ones")
    func diagramAgrees() throws {
        let manifest = try Manifest.shared.get()
        let shown = Set(Self.modules).subtracting(Self.layers[0])
        var expected: Set<String> = []
        for module in shown {
            let direct = manifest.dependencies[module, default: []].intersection(shown)
            let indirect = direct.flatMap(manifest.reachable)
            expected.formUnion(direct.subtracting(indirect).map { "\(module) --> \($0)" })
        }
        let page = try #require(SourceTree.files.first { $0.path == "docs/ARCHITECTURE.md" })
        let arrows = page.lines.filter { $0.contains(" --> ") }
        #expect(Set(arrows.map { $0.trimmingCharacters(in: .whitespaces) }) == expected)
    }

    @Test("The package depends on no other package")
    func noPackages() throws {
        let manifest = try #require(SourceTree.files.first { $0.path == "Package.swift" })
        #expect(!manifest.lines.contains { $0.contains(".package(") })
    }

    @Test("Every folder under Sources is in a layer")
    func everyFolderIsARoom() throws {
        let names = try FileManager.default.contentsOfDirectory(
            atPath: SourceTree.root.appendingPathComponent("Sources").path)
        #expect(Set(names) == Set(Self.modules))
    }

    @Test("The top level holds what was agreed and nothing else")
    func topLevel() throws {
        let agreed: Set = [
            "Package.swift", "Sources", "Tests", "cluster", "chaos", "docs", "README.md",
            "Makefile", "LICENSE", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md",
        ]
        let local: Set = ["var", "dist"]
        let names = try FileManager.default.contentsOfDirectory(atPath: SourceTree.root.path)
        let others = names.filter {
            !$0.hasPrefix(".") && !agreed.contains($0) && !local.contains($0)
        }
        #expect(others.isEmpty)
    }

    /// `Wire` of `import Wire`, `public import Wire` or `import struct Wire.Text`.
    static func importedModule(_ line: String) -> String? {
        let words = line.split(separator: " ")
        guard let place = words.firstIndex(of: "import"), place < 3, place + 1 < words.count,
            words[..<place].allSatisfy({ isImportModifier($0) })
        else { return nil }
        let kinds: Set<Substring> = ["struct", "class", "enum", "protocol", "func", "var", "let"]
        let rest = words[(place + 1)...].drop { kinds.contains($0) }
        return rest.first.map { String($0.split(separator: ".")[0]) }
    }

    private static func isImportModifier(_ word: Substring) -> Bool {
        word.hasPrefix("@")
            || ["public", "package", "internal", "fileprivate", "private"].contains(word)
    }
}
