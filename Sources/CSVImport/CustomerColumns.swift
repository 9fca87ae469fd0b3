import APIModels
import Base
import Routing
import Wire

/// Decides what each column of a customer file means, from its header and a person's mapping.
struct CustomerColumns: Sendable {
    /// A part of a customer other than a field. The raw value is its name in a mapping.
    enum Part: String, CaseIterable, Sendable {
        case telegramId, name, firstName, lastName, username, language, tags, unsubscribed
        case subscribed, lastActiveAt, dedicatedAgent
    }

    /// Where a column's cells go.
    enum Target: Hashable, Sendable {
        case ignore
        case part(Part)
        /// A place in `fields`.
        case field(Int)
    }

    /// Each list has keys of `CSVReader.key(ofColumn:)`. An earlier one is preferred, so that `id`,
    /// which is often another program's row number, comes last.
    static let idNames =
        certainIDNames + [
            "userid", "chatid", "用户id", "聊天id", "idпользователя", "subscriberid", "customerid",
            "客户id", "uid", "id",
        ]
    static let certainIDNames = [
        "telegramid", "telegramuserid", "telegramchatid", "tgid", "tguserid", "tgchatid",
        "idtelegram", "电报id", "telegram用户id", "tg用户id",
    ]
    private static let activityNames = [
        "lastactive", "lastactivity", "lastinteraction", "lastseen", "lastcontact", "lastmessage",
        "последняяактивность", "датапоследнейактивности", "последнийконтакт", "letzteaktivität",
        "últimaactividad", "últimaatividade", "dernièreactivité", "最近活跃", "最后活跃",
    ].flatMap { (name: String) in ["", "at", "date", "time", "intelegram", "时间"].map { name + $0 } }
    private static let otherNames: [(part: Part, names: [String])] = [
        (
            .name,
            [
                "name", "fullname", "customername", "displayname", "contactname", "customer", "姓名",
                "客户姓名", "客户名称", "名称", "昵称", "客户", "фио",
            ]
        ),
        (.firstName, ["firstname", "givenname", "forename", "名", "名字", "имя"]),
        (.lastName, ["lastname", "surname", "familyname", "姓", "姓氏", "фамилия"]),
        (
            .username,
            [
                "username", "telegramusername", "tgusername", "telegramhandle", "handle", "用户名",
                "telegram用户名", "电报用户名", "имяпользователя",
            ]
        ),
        (.language, ["language", "languagecode", "lang", "locale", "语言", "语言代码", "язык"]),
        (.tags, ["tags", "tag", "customertags", "labels", "标签", "客户标签", "теги"]),
        (
            .unsubscribed,
            [
                "unsubscribed", "isunsubscribed", "unsubscribe", "optedout", "optout",
                "donotcontact", "已退订", "退订", "是否退订", "取消订阅", "已取消订阅",
            ]
        ),
        (.subscribed, ["subscribed", "issubscribed", "optedin", "optin", "已订阅", "是否订阅"]),
    ]
    static let allNames = Set(idNames + otherNames.flatMap(\.names))
    private static let fieldPrefix = "fields."
    /// The targets that several columns can have.
    private static let repeatable: [Target] = [
        .ignore, .part(.tags), .part(.unsubscribed), .part(.subscribed),
    ]

    /// The project's fields, and then those that the import adds.
    private(set) var fields: [CustomerField]
    private let existingFields: Int
    private let header: [String]
    let keys: [String]
    /// Nil for a column that nothing has claimed.
    var claims: [Target?]
    var optOuts: OptOutReader
    var warnings = ImportWarnings()

    init(_ table: ImportTable, fields: [CustomerField], _ options: CustomerFile.Options)
        throws(Problem)
    {
        let header = table.header.cells
        (self.header, self.fields, existingFields) = (header, fields, fields.count)
        keys = header.map { CSVReader.key(ofColumn: $0) }
        optOuts = OptOutReader(dateOrder: options.dateOrder)
        claims = header.map { _ in nil }
        for (name, word) in options.mapping.sorted(by: { $0.key < $1.key }) {
            let column = try table.column(named: name)
            let target = try target(named: word, label: header[column])
            guard claims[column] == nil, isFree(target) else {
                throw .invalidParameter(
                    "mapping", .unique, "uses \"\(name.excerpt)\" or \"\(word.excerpt)\" twice.")
            }
            claims[column] = target
        }
        let chosen = Set(claims.indices.filter { claims[$0] != nil })
        mapRemainingColumns(of: table)
        claim(.part(.lastActiveAt), Self.activityNames)
        if options.agents != nil {
            claim(.part(.dedicatedAgent), ["dedicatedagent", "专属客服"])
        } else if claims.contains(.part(.dedicatedAgent)) {
            throw .invalidParameter(
                "mapping", .state, "has dedicatedAgent, but the project has no dedicated agents.")
        }
        questionID(in: table, chosen: chosen)
        try findOptOuts(in: table, chosen: chosen)
        try decide(options.optOutValues, in: table)
    }

    /// The target of each column.
    var targets: [Target] { claims.map { $0 ?? .ignore } }

    /// A target as a mapping names it.
    func word(for target: Target) -> String {
        switch target {
        case .ignore: "ignore"
        case .part(let part): part.rawValue
        case .field(let place):
            Self.fieldPrefix + fields[place].key.string
                + (place < existingFields ? "" : ":\(fields[place].kind.word)")
        }
    }

    private func isFree(_ target: Target) -> Bool {
        Self.repeatable.contains(target) || !claims.contains(target)
    }

    // MARK: A person's mapping

    private mutating func target(named word: String, label: String) throws(Problem) -> Target {
        if word == "ignore" { return .ignore }
        if let part = Part(rawValue: word) { return .part(part) }
        let parts = word.dropFirst(Self.fieldPrefix.count)
            .split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        let key = Text(String(parts[0]))
        let kind = CustomerField.Kind.allCases.first { parts.count == 2 && $0.word == parts[1] }
        guard word.hasPrefix(Self.fieldPrefix), CustomerField.isKey(key),
            parts.count == 1 || kind != nil
        else {
            let words = Part.allCases.map(\.rawValue).joined(separator: ", ")
            throw .invalidParameter(
                "mapping", .choice,
                "has the target \"\(word.excerpt)\". Use \(words), ignore, fields.KEY or "
                    + "fields.KEY:TYPE.")
        }
        if let place = fields.firstIndex(where: { $0.key == key }) {
            guard kind == nil || kind == fields[place].kind else {
                throw .invalidParameter(
                    "mapping", .conflict, "gives the field \(key) another type than it has.")
            }
            return .field(place)
        }
        guard fields.count < ProfileLimits.fields else {
            throw .invalidParameter(
                "mapping", .limit, "gives the project more than \(ProfileLimits.fields) fields.")
        }
        let isLabel = !label.hasPrefix(Self.fieldPrefix) && CustomerVocabulary.isName(label)
        fields.append(
            CustomerField(key: key, label: isLabel ? Text(label) : key, kind: kind ?? .text))
        return .field(fields.count - 1)
    }

    // MARK: Automatic mapping

    /// A part's own name comes before a field's key or label, and that before a part's synonyms.
    private mutating func mapRemainingColumns(of table: ImportTable) {
        for column in header.indices
        where claims[column] == nil && header[column].hasPrefix(Self.fieldPrefix) {
            let key = Text(String(header[column].dropFirst(Self.fieldPrefix.count)))
            // The export's column for a field that cannot be added stays unmapped.
            let found = try? target(named: Self.fieldPrefix + key.string, label: "")
            if let found, isFree(found) { claims[column] = found }
        }
        findID(in: table)
        for (part, names) in Self.otherNames where part != .firstName && part != .lastName {
            claim(.part(part), [names[0]])
        }
        for place in 0..<existingFields {
            let names = [fields[place].key, fields[place].label].map(\.string)
            claim(.field(place), (names + ["fields" + names[0]]).map(CSVReader.key))
        }
        for (part, names) in Self.otherNames { claim(.part(part), names) }
    }

    private mutating func claim(_ target: Target, _ names: [String]) {
        for name in names where !name.isEmpty {
            for column in keys.indices
            where keys[column] == name && claims[column] == nil && isFree(target) {
                claims[column] = target
            }
        }
    }
}
