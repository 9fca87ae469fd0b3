import Foundation
import Testing

/// The table of behaviours, against the code that asks for them and the pages that list them.
@Suite struct FeatureLevelTests {
    private static let tablePath = "Sources/RoutingModel/Behaviour.swift"
    private static let pagePath = "docs/reference/feature-levels.md"
    /// The table, and the code that negotiates levels between nodes.
    private static let mayCompare: Set = [tablePath, "Sources/Replica/Replica+Levels.swift"]
    /// The same as `FeatureLevel.oldestServed`.
    private static let oldestServed = 7
    /// The code that applies log entries, and so also those of older levels.
    private static let stateMachine = [
        "Sources/Routing", "Sources/Assignment/", "Sources/Replica/ReplicatedState.swift",
        "Sources/Replica/JournalTape.swift",
    ]
    private static let sources = SourceTree.files("swift").filter { $0.room != nil }

    @Test("Code asks for a behaviour by name, not for a level's number")
    func noComparisons() throws {
        let rule = try ComparisonRule()
        for file in Self.sources where !Self.mayCompare.contains(file.path) {
            for (number, line) in file.code where rule.refuses(line) {
                Issue.record(
                    """
                    \(file.path):\(number) compares with a level's number; declare the behaviour \
                    in \(Self.tablePath) and write `level.has(.name)`
                    """)
            }
        }
    }

    @Test(
        "The rule refuses every form of comparison",
        arguments: [
            "guard level >= .fifth else { return }", "if node.level < .second {",
            "if level == .fourth {", "level != .first", "state.level <= FeatureLevel.sixth",
            "max(a, b) > .third", "    >= .eighth", "if .fifth <= level {",
            "FeatureLevel.second > other", "(.third ... .fifth).contains(level)",
            "(FeatureLevel.fourth...).contains(level)", "case ..<FeatureLevel.third:",
            "case .fifth: migrate()", "case .first, .sixth:", "if case .second = level {",
            "level.rawValue >= 5", "5 <= node.level.rawValue", "level >= FeatureLevel(5)",
            "level < FeatureLevel(rawValue: 3)", "level >= .init(5)", "switch level.rawValue {",
            "parts(at: .fifth)", "Context(message, level: .fourth)",
        ])
    func refusesSample(_ line: String) throws { #expect(try ComparisonRule().refuses(line)) }

    @Test(
        "The rule accepts declarations and other code",
        arguments: [
            "guard level.has(.eviction) else { return }", "case .cancel: CommandTraits(.fourth)",
            "case .decline, .forget: .fifth", "SettingField(name, since: .sixth)",
            "var level: FeatureLevel { isByLink ? .sixth : .third }", "count > 0 ? .fifth : .first",
            "node.level >= wanted.level", "level >= .newest", "levels.first == other",
            "unit == .second", "level.rawValue >= threshold", "// level >= .fifth",
        ])
    func acceptsSample(_ line: String) throws {
        #expect(try !ComparisonRule().refuses(SourceTree.File.stripped(line[...])))
    }

    @Test("Every behaviour is used")
    func everyBehaviourIsUsed() throws {
        let code = Self.sources.filter { $0.path != Self.tablePath }.flatMap(\.code).map(\.text)
        let used = Self.behaviours(usedIn: code)
        for entry in try Self.table() where !used.contains(entry.name) {
            Issue.record("\(Self.tablePath): nothing asks for \(entry.name); delete it")
        }
    }

    @Test("Only a question about a behaviour counts as its use")
    func usesInSamples() {
        let code = [
            "level.has(.a) && !level.has(.b)", "if level.introduces(.c) {", "Behaviour.d.level",
            "case .e: features.f", "level.has(", "    .g)",
        ]
        #expect(Self.behaviours(usedIn: code) == ["a", "b", "c", "d", "g"])
    }

    @Test("The reference page lists the behaviours that an upgrade brings")
    func pageIsCurrent() throws {
        let url = SourceTree.root.appendingPathComponent(Self.pagePath)
        let page = try String(contentsOf: url, encoding: .utf8)
        let table = try Self.table().filter { $0.level > Self.oldestServed }
        var expected = page.components(separatedBy: "\n## Level ")[0]
        for level in Set(table.map(\.level)).sorted(by: >) {
            expected += "\n## Level \(level)\n\n| Name | Behaviour |\n|---|---|\n"
            for entry in table where entry.level == level {
                expected += "| `\(entry.name)` | \(entry.sentence) |\n"
            }
        }
        if ProcessInfo.processInfo.environment["REWRITE_LEVELS"] != nil {
            try expected.write(to: url, atomically: true, encoding: .utf8)
        } else if page != expected {
            Issue.record("\(Self.pagePath) is out of date; run `REWRITE_LEVELS=1 make lint`")
        }
    }

    @Test("Only the state machine asks for the behaviour of a level that every node has")
    func oldBehavioursStayInTheStateMachine() throws {
        let old = Set(try Self.table().filter { $0.level <= Self.oldestServed }.map(\.name))
        for file in Self.sources where !Self.stateMachine.contains(where: file.path.hasPrefix) {
            for name in Self.behaviours(usedIn: file.code.map(\.text)).intersection(old) {
                Issue.record("\(file.path) asks for \(name), which every serving node has")
            }
        }
    }

    private static let ordinals = [
        "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth",
        "tenth", "eleventh", "twelfth",
    ]

    /// The behaviours in the order of their declaration.
    private static func table() throws -> [(name: String, level: Int, sentence: String)] {
        let file = try #require(sources.first { $0.path == tablePath })
        var entries: [(name: String, level: Int, sentence: String)] = []
        var comment: [Substring] = []
        var heading = 0
        for line in file.lines.map({ $0.drop { $0 == " " } }) {
            if line.hasPrefix("/// ") {
                comment.append(line.dropFirst(4))
                continue
            }
            defer { comment = [] }
            if let mark = line.wholeMatch(of: #/// MARK: Level (\d+)/#) { heading = Int(mark.1)! }
            guard line.contains("static ") else { continue }
            let match = try #require(
                line.wholeMatch(
                    of: #/@inlinable public static var (\w+): Self { Self\(\.(\w+)\) }/#),
                "declare it like the other behaviours: \(line)")
            let level = try #require(ordinals.firstIndex(of: String(match.2))) + 1
            let sentence = comment.joined(separator: " ")
            #expect(level == heading, "move \(match.1) to the group of its level")
            #expect(
                sentence.hasSuffix(".") && !sentence.contains(". "),
                "describe \(match.1) in one sentence")
            entries.append((String(match.1), level, sentence))
        }
        try #require(!entries.isEmpty)
        return entries
    }

    /// The names after `has(.`, `introduces(.` and `Behaviour.`, also across a line break.
    private static func behaviours(usedIn code: [String]) -> Set<String> {
        let text = code.map { $0.drop { $0 == " " } }.joined(separator: "\n")
            .replacingOccurrences(of: "(\n", with: "(")
        let tails = [".has(.", ".introduces(.", "Behaviour."].flatMap {
            text.components(separatedBy: $0).dropFirst()
        }
        return Set(tails.map { String($0.prefix { $0.isLetter || $0.isNumber }) })
    }

    /// Recognises a comparison with a level's number in a line of code.
    private struct ComparisonRule {
        private let pattern: NSRegularExpression

        init() throws {
            // Other types have `.first` and `.second` too, so those need "level" in their line.
            let early = #"(?:first|second)\b(?:(?<=[lL]evel.{0,100})|(?=.*[lL]evel))"#
            let later = "(?:\(ordinals.dropFirst(2).joined(separator: "|")))\\b"
            let named = #"(?:FeatureLevel|(?<![\w)\]?!]))\.(?:\#(early)|\#(later))"#
            let literal = #"(?:\#(named)|FeatureLevel\((?:rawValue: )?\d+\))"#
            let number = #"[lL]evel\??\.rawValue"#
            let compares = #"(?:^| )(?:[<>]=?|[=!~]=) "#
            let range = #" ?\.\.[.<] ?"#
            let forms = [
                "(?:\(compares)|\(range))\(literal)", "\(literal)(?:\(compares)|\(range))",
                #"\#(number)\#(compares)\d"#, #"\d\#(compares)[\w.]*\#(number)"#,
                #"[lL]evel\#(compares)\.init\("#, #"switch [\w.]*\#(number)"#,
                #"\bcase (?:\.\w+, )*\#(literal)"#, #"\b(?:at|level): \#(literal)"#,
            ]
            pattern = try NSRegularExpression(pattern: forms.joined(separator: "|"))
        }

        func refuses(_ line: String) -> Bool {
            pattern.firstMatch(in: line, range: NSRange(location: 0, length: line.utf16.count))
                != nil
        }
    }
}
