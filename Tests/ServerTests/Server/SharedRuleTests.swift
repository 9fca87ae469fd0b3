import Assignment
import Base
import Foundation
import Testing

@testable import APIModels
@testable import Bots
@testable import Routing
@testable import RoutingModel
@testable import Storage
@testable import Wire

/// The rules and limits that the console repeats. `test_shared_rules.py` runs the same cases in a
/// browser.
@Suite struct SharedRuleTests {
    private static func read(_ path: String) throws -> String {
        let root = (0..<4).reduce(URL(filePath: #filePath)) { url, _ in
            url.deletingLastPathComponent()
        }
        return try String(contentsOf: root.appending(path: path), encoding: .utf8)
    }

    /// A case's result: a text, a Boolean, or null for "none".
    private enum Answer: Decodable, Equatable {
        case text(String?)
        case flag(Bool)

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            self =
                try (try? value.decode(Bool.self)).map(Self.flag)
                ?? .text(value.decodeNil() ? nil : value.decode(String.self))
        }
    }

    /// By rule and input.
    private static func cases() throws -> [String: [String: Answer]] {
        try JSONDecoder().decode(
            [String: [String: Answer]].self, from: Data(read("Tests/Fixtures/rules.json").utf8))
    }

    private func apply(_ rule: String, to input: String) -> Answer? {
        let text = Text(input)
        let message = InboundMessage(user: TelegramID(1), name: "Ana", messageID: 1, text: text)
        switch rule {
        case "csvCell": return .text(CSV.cell(input))
        case "numberAnswer": return .text(TypedAnswer(message).value(as: .number)?.string)
        case "numberForTextField": return .flag(TypedAnswer(message).number != nil)
        case "numberReadings":
            return .text(
                TypedAnswer(message).number?.readings?.map(\.string).joined(separator: " "))
        case "emailAnswer": return .text(TypedAnswer(message).value(as: .email)?.string)
        case "phoneAnswer": return .text(TypedAnswer(message).value(as: .anyPhone)?.string)
        case "ambiguousHint":
            return .text(RetryHints.text(RetryHints.ambiguous, ["A", "B"], in: text).string)
        case "pressButtonHint":
            return .text(RetryHints.text(RetryHints.pressButton, ["A"], in: text).string)
        case "commandForShopBot":
            let settings = ProjectSettings(name: "Shop", botUsername: "shop_bot")
            return .text(settings.command(in: message).map { String($0.string.dropFirst()) })
        case "hasThreePlaces": return Currency(text).map { .flag($0.exponent >= 3) }
        case "plain": return .text(input.plain)
        case "bare": return .text(input.bare)
        case "wholeNumber": return .text(Int(typed: input)?.description)
        case "key": return .flag(CustomerField.isKey(text))
        case "keyword=message":
            let forms = input.split(separator: "=").map { MenuKeyword(Text(String($0))) }
            return .flag(forms[0] == forms[1])
        case "stepID": return .flag(Menu.isStepID(text))
        case "programCommand": return .flag(BotProgramSettings.isCommand(text))
        case "language": return .flag(Localized.isLanguage(text))
        case "memberTag": return .flag(text.isTag)
        case "linkValue":
            return .flag(CustomerField(key: "a", label: "A", kind: .link).value(of: text) != nil)
        case "messageLink": return .flag(TelegramText.objection(toLink: input) == nil)
        case "entityType":
            guard let kind = TextEntity.Kind.allCases.first(where: { $0.word == text }) else {
                return .flag(false)
            }
            let value: Text = kind == .textLink ? "https://example.com" : ""
            return .flag(TextEntity(kind, 0, 1, value: value).mayBeSent)
        case "postbackPlaceholder":
            let template = try? PostbackTemplate("https://example.com/?a={\(input)}")
            return .text(template.map { $0.usesContactDetails ? "contact" : "any" })
        case "unsubscribeLabel":
            let texts = SubscriptionTexts.all[SubscriptionTexts.position(of: text)]
            return .text(texts.unsubscribe.string)
        case "placeholders": return .text(filled(input))
        case "searchFolding": return .text(folded(text))
        default: return nil
        }
    }

    /// Fills in a text whose bold range is written in square brackets.
    private func filled(_ marked: String) -> String {
        let parts = marked.components(separatedBy: CharacterSet(charactersIn: "[]"))
        let units = parts.map { UInt32($0.utf16.count) }
        let bold = parts.count == 3 ? [TextEntity(.bold, units[0], units[1])] : []
        let values = [
            Placeholder("customer", ""), Placeholder("customer.blank", " "),
            Placeholder("customer.city", "😀{project}"), Placeholder("project", "Shop"),
            Placeholder("customer.invisible", "\u{3164} \u{2800}\u{200e}"),
        ]
        let result = FormattedText(Text(parts.joined()), bold).filled(values, at: .newest)
        var shown = Array(result.text.string.utf16)
        for entity in result.entities {
            shown.insert(contentsOf: "]".utf16, at: Int(entity.offset + entity.length))
            shown.insert(contentsOf: "[".utf16, at: Int(entity.offset))
        }
        return String(decoding: shown, as: UTF16.self)
    }

    private func folded(_ text: Text) -> String {
        var folding = SearchFolding()
        return folding.spellings(of: text)[0].map { part in
            switch part {
            case .spaced(let bytes): Text(bytes).string
            case .unspaced(let scalars): String(String.UnicodeScalarView(scalars))
            }
        }.joined()
    }

    @Test func `The server passes the shared cases`() throws {
        for (rule, cases) in try Self.cases() {
            for (input, expected) in cases {
                #expect(apply(rule, to: input) == expected, "\(rule) of \(input.debugDescription)")
            }
        }
    }

    @Test func `The cases cover the tables that the console copies`() throws {
        let cases = try Self.cases()
        for (code, exponent) in MinorUnits.exponents where exponent >= 3 {
            #expect(cases["hasThreePlaces"]?[code.string] != nil, "\(code)")
        }
        for texts in SubscriptionTexts.all {
            #expect(cases["unsubscribeLabel"]?[texts.language.string] != nil, "\(texts.language)")
        }
        for version in RetryHints.ambiguous.versions + RetryHints.pressButton.versions {
            #expect(cases["ambiguousHint"]?[version.language.string] != nil)
            #expect(cases["pressButtonHint"]?[version.language.string] != nil)
        }
        for kind in TextEntity.Kind.allCases {
            #expect(cases["entityType"]?[kind.word.string] != nil, "\(kind)")
        }
    }

    /// A module of the console, a constant or property in it, and the server's value.
    static let limits: [(String, String, Int)] = [
        ("admin/account", "most", Agreed.maxPasswordBytes),
        ("admin/ads/conversions", "MAX_DESTINATIONS", ConversionDestination.Limits.perProject),
        ("admin/ads/destinationform", "MAX_EVENTS", ConversionDestination.Limits.events.upperBound),
        ("admin/ads/destinationform", "NAME_BYTES", ConversionDestination.Limits.name.upperBound),
        ("admin/ads/destinationform", "SECRET_BYTES", ConversionDestination.Limits.secret),
        ("admin/ads/outcomes", "MAX_DAYS", Int(OutcomeLimits.attributionDays.upperBound)),
        ("admin/ads/outcomes", "MAX_TYPES", OutcomeLimits.types),
        ("admin/ads/outcomes", "NAME_BYTES", OutcomeLimits.nameBytes.upperBound),
        ("admin/agents/actions", "MAX_PER_MINUTE", Int(RecentAssignments.maxEntries)),
        ("admin/agents/ratenote", "DEFAULT_PER_MINUTE", Int(Agent.defaultNewPerMinute)),
        ("admin/broadcasts/draft", "buttons", Broadcast.Limits.buttons),
        ("admin/broadcasts/draft", "caption", Menu.Limits.caption),
        ("admin/broadcasts/draft", "label", Menu.Limits.label),
        ("admin/broadcasts/draft", "name", Broadcast.Limits.nameBytes.upperBound),
        ("admin/broadcasts/draft", "text", Menu.Limits.text),
        ("admin/customers/filter", "MAX_PER_LIST", CustomerFilter.Limits.conditions),
        ("admin/menus/answers", "ADDRESS_BYTES", TypedEmail.bytes),
        ("admin/menus/answers", "MAX_DIGITS", ProfileLimits.digits),
        ("admin/menus/model", "buttons", Menu.Limits.buttons),
        ("admin/menus/model", "commands", Menu.Limits.commands),
        ("admin/menus/model", "languages", Localized.maxVersions),
        ("admin/menus/model", "links", Menu.Limits.links),
        ("admin/menus/model", "name", Menu.Limits.name),
        ("admin/menus/model", "steps", Menu.Limits.steps),
        ("admin/menus/newfield", "LABEL_BYTES", ProfileLimits.nameBytes),
        ("admin/menus/startsform", "max", Menu.Limits.timeoutSeconds.upperBound),
        ("admin/projects/customerfields", "MAX_CHOICES", ProfileLimits.choices),
        ("admin/projects/customerfields", "MAX_FIELDS", ProfileLimits.fields),
        ("admin/projects/customerfields", "NAME_BYTES", ProfileLimits.nameBytes),
        ("admin/projects/customertags", "MAX_TAGS", ProfileLimits.tags),
        ("admin/projects/customertags", "NAME_BYTES", ProfileLimits.nameBytes),
        ("admin/projects/hooks", "MAX_HOOKS", Hook.Limits.perProject),
        ("admin/projects/localized", "MAX_VERSIONS", Localized.maxVersions),
        ("admin/projects/messages", "TEXT_BYTES", DeskBook.Limits.text),
        ("admin/projects/pools", "MAX_POOLS", Pool.limit),
        ("admin/projects/program", "MAX_COMMANDS", BotProgramSettings.Limits.commands),
        ("admin/projects/ratings", "MAX_DELAY", RatingSettings.Limits.delaySeconds.upperBound),
        ("admin/projects/ratings", "TEXT_BYTES", RatingSettings.Limits.textBytes),
        ("admin/projects/roster", "MAX_TAGS", API.maxTags),
        ("admin/projects/translation", "KEY_BYTES", TranslationSettings.Limits.secret),
        ("admin/projects/translation", "MODEL_BYTES", TranslationSettings.Limits.model),
        ("admin/whatif", "MAX_DELAY", API.longestWaitSeconds),
        ("lib/richtext/addresses", "ADDRESS_BYTES", TextEntity.maxValueBytes),
        ("inbox/conversation/attach", "CAPTION", FileOffer.captionLimit),
        ("inbox/conversation/attach", "PHOTO", Int(FileOffer.Kind.photo.maxBytes)),
        ("inbox/composer/replybox", "MESSAGE", OutboxMessage.codePointLimit),
        ("lib/richtext/entities", "ENTITY_LIMIT", TextEntity.limit),
        ("inbox/conversation/files", "LIMIT", BotFiles.Limits.bytes),
        ("inbox/conversation/sendfiles", "ALBUM_FILES", Album.sizes.upperBound),
        ("inbox/conversation/snooze", "MAX_DAYS", Int(Snooze.maxDays)),
        ("inbox/details/waiting", "MAX_AHEAD", API.Waiting.maxAhead),
        ("inbox/translation/incoming", "BATCH", TranslationLimits.messages),
        ("lib/attachable", "STORED_BYTES", Int(StoredFile.Limits.fileBytes)),
        ("lib/profiles", "MAX_DIGITS", ProfileLimits.digits),
        ("lib/profiles", "VALUE_BYTES", ProfileLimits.valueBytes),
    ]

    @Test(arguments: limits)
    func `The console has the server's limit`(module: String, name: String, limit: Int) throws {
        let source = try Self.read("Sources/Console/Assets/\(module).js")
        let pattern = try Regex<(Substring, Substring)>(#"[ {]\#(name)(?: =|:) (\d[\d_ *]*)"#)
        let factors = try #require(source.firstMatch(of: pattern)).output.1.split(separator: "*")
        #expect(factors.compactMap { Int($0.filter(\.isNumber)) }.reduce(1, *) == limit)
    }
}
