import Foundation
import Testing

/// The direction of dependencies within `Routing`, as docs/ARCHITECTURE.md describes it.
@Suite struct RoutingStructureTests {
    /// The names that a part of the module declares, and its files.
    struct Part {
        /// Types and the members of extensions, unless they are private.
        var offered: Set<Substring> = []
        /// Everything, including members, cases and local variables.
        var declared: Set<Substring> = []
        var files: [(file: SourceTree.File, words: Set<Substring>)] = []
    }

    static let dispatcher = "Features.swift"
    /// It lists every command of the core and of the features.
    static let commandList = "Command+CarryOver.swift"
    static let mostFilesNamingAFeature = 10

    /// Each feature's folder, its property in `Features`, and the words that name it.
    static let features: [String: (property: String, words: [String])] = [
        "BotTests": ("botTests", ["botTest", "BotTest"]),
        "Broadcasts": ("broadcasts", ["broadcast"]),
        "CustomerActions": ("customerActions", ["customerAction"]),
        "Menus": ("menus", ["menu"]),
        "Moderation": ("moderation", ["moderat"]),
        "Profiles": ("profiles", ["profile", "segment", "schema"]),
        "Programs": ("programs", ["program"]),
        "Push": ("push", ["push"]),
        "Ratings": ("ratings", ["rating"]),
        "Revenue": ("revenue", ["revenue", "conversion", "outcomes", "transaction"]),
        "SSO": ("sso", ["sso", "SSO"]),
        "Translation": ("translation", ["translat"]),
        "Webhooks": ("hooks", ["hook"]),
    ]

    /// `RoutingModel`, `Core`, `Analysis`, the dispatcher and each feature.
    static let parts: [String: Part] = SourceTree.files("swift").reduce(into: [:]) { parts, file in
        let path = file.path.split(separator: "/").map(String.init)
        guard file.room == "RoutingModel" || file.room == "Routing" else { return }
        let name = path[1] == "RoutingModel" ? path[1] : path[2] == "Features" ? path[3] : path[2]
        var (all, isInExtension) = (Set<Substring>(), false)
        for (_, line) in file.code {
            let words = line.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
            let indent = line.prefix { $0 == " " }.count
            all.formUnion(words)
            if indent == 0, !words.isEmpty { isInExtension = words[0] == "extension" }
            for (keyword, word) in zip(words, words.dropFirst()) where keywords.contains(keyword) {
                parts[name, default: Part()].declared.insert(word)
                guard indent == 0 || (indent == 4 && isInExtension), !line.contains("private ")
                else { continue }
                parts[name, default: Part()].offered.insert(word)
            }
        }
        parts[name, default: Part()].files.append((file, all))
    }

    private static let keywords: Set<Substring> = [
        "struct", "enum", "protocol", "typealias", "func", "var", "let", "case",
    ]

    /// The features in the line `/// Uses: A, B.` of a feature's type.
    static func uses(_ feature: String) -> [String] {
        let prefix = "/// Uses: "
        let lines = parts[feature]?.files.flatMap(\.file.lines).filter { $0.hasPrefix(prefix) }
        return (lines ?? []).flatMap {
            $0.dropFirst(prefix.count).dropLast().components(separatedBy: ", ")
        }
    }

    @Test("Routing has the core, the listed features, analysis and two files that connect them")
    func folders() {
        let others = ["RoutingModel", "Core", "Analysis", Self.dispatcher, Self.commandList]
        #expect(Set(Self.parts.keys) == Set(Self.features.keys).union(others))
    }

    @Test(
        "The core uses no feature, and a feature only those that it lists",
        arguments: ["Core", dispatcher] + features.keys.sorted())
    func direction(_ name: String) throws {
        let features = name == Self.dispatcher ? Array(Self.features.keys) : Self.uses(name)
        let allowed = Set([name, "RoutingModel", "Core", Self.dispatcher] + features)
        let known = Set(try allowed.flatMap { try #require(Self.parts[$0]).declared })
        for (other, part) in Self.parts where !allowed.contains(other) {
            let foreign = part.offered.subtracting(known)
            for (file, words) in try #require(Self.parts[name]).files {
                let used = words.intersection(foreign).sorted()
                #expect(used.isEmpty, "\(file.path) uses \(other); go through \(Self.dispatcher)")
            }
        }
    }

    @Test("Features do not use each other in a cycle", arguments: features.keys.sorted())
    func noCycle(_ feature: String) {
        var reached = Set(Self.uses(feature))
        for _ in Self.features { reached.formUnion(reached.flatMap(Self.uses)) }
        #expect(!reached.contains(feature))
    }

    @Test("Only a feature's own folder uses its state", arguments: features.keys.sorted())
    func privateState(_ feature: String) throws {
        let state = "features." + (try #require(Self.features[feature])).property
        for (file, words) in outside(feature) where words.contains("features") {
            for (number, line) in file.code where line.contains(state) {
                Issue.record("\(file.path):\(number) uses \(state); call a function of \(feature)")
            }
        }
    }

    @Test("No file passes on the state of all features")
    func wholeState() {
        let holders = ["/RoutingState.swift", "/" + Self.dispatcher]
        for (file, words) in Self.parts.filter({ $0.key != "RoutingModel" }).flatMap(\.value.files)
        where words.contains("features") && !holders.contains(where: file.path.hasSuffix) {
            for (number, line) in file.code
            where line.range(of: #"\bfeatures\b(?!\.)"#, options: .regularExpression) != nil {
                Issue.record("\(file.path):\(number) uses the state of all features")
            }
        }
    }

    @Test("The code of few files outside a feature names it", arguments: features.keys.sorted())
    func fewMentions(_ feature: String) throws {
        let stems = try #require(Self.features[feature]).words
        let others = outside(feature).filter { !$0.file.path.hasSuffix(Self.commandList) }
        let naming = others.filter { _, words in
            words.contains { word in
                stems.contains { word.hasPrefix($0) || word.contains($0.capitalized) }
            }
        }
        #expect(naming.count <= Self.mostFilesNamingAFeature, "\(naming.map(\.file.path))")
    }

    private func outside(_ feature: String) -> [(file: SourceTree.File, words: Set<Substring>)] {
        Self.parts.filter { $0.key != feature && $0.key != "RoutingModel" }.flatMap(\.value.files)
    }
}
