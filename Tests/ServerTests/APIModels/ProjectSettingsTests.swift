import Base
import Foundation
import Testing
import Wire

@testable import APIModels
@testable import AdminCLI
@testable import Routing
@testable import RoutingModel

/// Walks the declarations of all project settings, so a new setting needs no test of its own here.
@Suite struct ProjectSettingsTests {
    static let names = ProjectSettings.fields.map(\.name)
    private let defaults = ProjectSettings(name: "p", botUsername: "")

    /// The levels at which releases 0.1.0 and 0.2.0 accept their settings. Never add to this.
    private static let released: [FeatureLevel: [String]] = [
        .first: [
            "mode", "balance", "assignOffline", "scope", "seats", "claim", "claimOnly", "openLimit",
            "newPerMinute", "hiddenGraceSeconds", "reopenSeconds",
        ],
        .second: [
            "firstReplySeconds", "firstReplyMoves", "goneSeconds", "autoCompleteSeconds",
            "messagesPerMinute", "clickRetentionDays", "hours",
        ],
        .third: ["intake", "sessionRetentionSeconds"],
    ]

    private struct Request: Decodable {
        let changes: API.SettingChanges
        init(from decoder: any Decoder) throws {
            let body = try decoder.container(keyedBy: FieldKey.self)
            changes = try API.SettingChanges(ProjectSettings.fields, in: body)
        }
    }

    private struct Response: Encodable {
        let field: SettingField
        let settings: ProjectSettings
        func encode(to encoder: any Encoder) throws {
            var body = encoder.container(keyedBy: FieldKey.self)
            try field.encode(settings, into: &body)
        }
    }

    private func declaration(_ name: String) throws -> SettingField {
        try #require(ProjectSettings.fields.first { $0.name == name })
    }

    /// The settings after a request for each of some values other than the default.
    private func samples(of field: SettingField) throws -> [(json: String, ProjectSettings)] {
        let values: [String] =
            switch field.kind {
            case .flag: ["true", "false"]
            case .word(let words, _, _): words.map { "\"\($0)\"" }
            case .count(_, let max, _), .optionalCount(_, let max): ["1", "\(max)"]
            case .seconds(_, let max), .timeout(_, let max, _): ["1", "\(max)"]
            case .text(_, let maxBytes): ["\"\(String(repeating: "s", count: maxBytes))\""]
            case .assignOffline: [#""never""#, #"{"afterSeconds":5}"#]
            case .botProgram:
                [#"{"enabled":true,"handoverCommands":["/agent"],"unreachableSeconds":5,"#]
                    .map { $0 + #""duringHandover":"refuse","idleSeconds":60}"# }
            case .ratings:
                [#"{"enabled":true,"askComment":false,"poorAtMost":1,"delaySeconds":0,"#]
                    .map { $0 + #""question":"How?","commentPrompt":"Why?","thanks":"Bye"}"# }
            case .optionalFeatures: [#"["menu"]"#, #"["customers","botProgram"]"#]
            case .chats: [#"{"business":true}"#, #"{"business":false,"groups":true}"#]
            case .hours:
                [#"{"zone":"UTC","week":[{"day":"mon","from":"09:00","to":"17:00"}],"#]
                    .map { $0 + #""outside":"hold"}"# }
            }
        var found: [(json: String, ProjectSettings)] = []
        for json in values.map({ "{\"\(field.name)\":\($0)}" }) {
            var settings = defaults
            let request = try JSONDecoder().decode(Request.self, from: Data(json.utf8))
            try request.changes.apply(to: &settings)
            if settings != defaults { found.append((json, settings)) }
        }
        try #require(!found.isEmpty)
        return found
    }

    /// Creates a project in a new cluster at a level.
    private func create(
        _ settings: ProjectSettings, at level: FeatureLevel
    ) -> (outcome: Outcome, rows: [RowChange]) {
        var (state, applied, time) = (RoutingState(), Applied(), LogTime(milliseconds: 1))
        _ = state.apply(.raiseLevel(to: level), at: 1, time: time, into: &applied)
        applied.removeAll()
        let command = Command.createProject(by: nil, settings)
        return (state.apply(command, at: 2, time: time, into: &applied), applied.rows)
    }

    @Test(arguments: names)
    func `A setting comes back from the API, a command and a row`(name: String) throws {
        let field = try declaration(name)
        for (json, settings) in try samples(of: field) {
            let response = JSON.encode(Response(field: field, settings: settings))
            let (shown, sent) = (
                try JSONValue.parse(response), try JSONValue.parse([UInt8](json.utf8))
            )
            #expect(shown.says(sent))

            let command = Command.updateProject(ProjectID(2), by: nil, settings)
            var writer = ByteWriter()
            command.encode(into: &writer)
            var reader = ByteReader(writer.bytes)
            #expect(try Command.decode(&reader) == command && reader.isAtEnd)

            let rows = create(settings, at: .newest).rows
            let row = try #require(rows.first { $0.table == .project }?.value)
            #expect(try Project(id: ProjectID(2), value: row).settings == settings)
        }
    }

    @Test(arguments: names)
    func `A setting needs its feature level, and its default needs none`(name: String) throws {
        let field = try declaration(name)
        if let level = Self.released.first(where: { $0.value.contains(name) })?.key {
            #expect(field.since == level && field.number == nil)
        } else {
            #expect(field.since >= .fourth && field.number != nil, "declare a number and a level")
        }
        #expect(Command.createProject(by: nil, defaults).level == .first)
        for (_, settings) in try samples(of: field) {
            // This value is newer than its setting.
            let since = settings.mode == .fairShare ? .seventh : field.since
            #expect(Command.createProject(by: nil, settings).level == since)
            #expect(Command.updateProject(ProjectID(2), by: nil, settings).level == since)
            #expect(create(settings, at: since).outcome == .done(id: 2))
            guard since > .first else { continue }
            let below = create(settings, at: FeatureLevel(since.rawValue - 1))
            #expect(below.outcome == .refused(.needsLevel(since)) && below.rows.isEmpty)
        }
    }

    @Test(arguments: names)
    func `A setting is audited, and the journal keeps all but text`(name: String) throws {
        let field = try declaration(name)
        func audited(_ settings: ProjectSettings) throws -> [AuditLine.Change] {
            let rows = create(settings, at: .newest).rows
            let row = try #require(rows.first { $0.table == .audit }?.value)
            return try AuditLine(value: row).changes.filter { $0.field == Text(name) }
        }
        for (_, settings) in try samples(of: field) {
            #expect(try audited(settings) != audited(defaults))
            var kept = settings
            kept.name = "x"
            if case .text(let path, _) = field.kind { kept[keyPath: path] = "x" }
            kept.botProgram.handoverCommands = []
            (kept.ratings.question, kept.ratings.commentPrompt, kept.ratings.thanks) = ("", "", "")
            #expect(settings.forJournal == kept)
        }
    }

    @Test(arguments: names)
    func `A value above the range is noticed, and refused from level 4`(name: String) throws {
        let field = try declaration(name)
        #expect(field.isInRange(in: defaults))
        for (_, settings) in try samples(of: field) { #expect(field.isInRange(in: settings)) }
        var above = defaults
        switch field.kind {
        case .flag, .word, .assignOffline, .hours, .chats: return
        case .botProgram:
            above.botProgram.idleSeconds = BotProgramSettings.Limits.idleSeconds.upperBound + 1
        case .ratings: above.ratings.poorAtMost = RatingSettings.Limits.poorAtMost.upperBound + 1
        case .optionalFeatures: above.optionalFeatures = [.menu, .menu]
        case .count(let path, let max, _): above[keyPath: path] = max + 1
        case .optionalCount(let path, let max): above[keyPath: path] = max + 1
        case .seconds(let path, let max): above[keyPath: path] = Int64(max) * 1000 + 1
        case .timeout(let path, let max, _): above[keyPath: path] = Int64(max) * 1000 + 1
        case .text(let path, let maxBytes):
            above[keyPath: path] = Text(String(repeating: "s", count: maxBytes + 1))
        }
        #expect(!field.isInRange(in: above))
        guard field.number != nil else { return }
        #expect(create(above, at: .newest).outcome == .refused(.invalid(Text(name))))
    }

    @Test(arguments: names)
    func `Every kind of setting can be a numbered field`(name: String) throws {
        let field = try declaration(name)
        let numbered = SettingField(name, field.kind, number: 9, since: .fourth)
        let extras = ExtraFields([numbered.coding])
        for (_, settings) in try samples(of: field) {
            var writer = ByteWriter()
            extras.encode(settings, into: &writer)
            var (decoded, reader) = (defaults, ByteReader(writer.bytes + [0]))
            try extras.decode(into: &decoded, from: &reader)
            #expect(decoded == settings)
            try extras.decode(into: &decoded, from: &reader)
            #expect(decoded == defaults)
        }
    }

    @Test func `Every property of the settings has a declaration`() throws {
        func properties(_ settings: ProjectSettings) -> [String: String] {
            let pairs = Mirror(reflecting: settings).children.map { ($0.label!, "\($0.value)") }
            return Dictionary(uniqueKeysWithValues: pairs)
        }
        var unchanged = properties(defaults)
        for field in ProjectSettings.fields {
            for (_, settings) in try samples(of: field) {
                let changed = properties(settings)
                unchanged = unchanged.filter { changed[$0.key] == $0.value }
            }
        }
        #expect(
            unchanged.keys.sorted() == [
                "botID", "botUsername", "name", "sealedSecret", "sealedToken",
            ], "add an entry to ProjectSettings.fields")
    }
}
