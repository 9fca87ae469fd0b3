import APIModels

extension API {
    /// Something in an imported file that may have been misread. It never stops an import.
    package struct ImportWarning: Encodable, Sendable {
        let code: Doubt
        let column: String
        /// The first cell concerned. Both are absent if the warning is about a whole column.
        let line: Int?
        let value: String?
        /// The number of cells concerned, or 1.
        var count = 1
        let detail: String
    }
}

/// The cause of a warning. The raw value is the API's `code`.
enum Doubt: String, Encodable, Sendable {
    case guessedColumn = "guessed_column"
    case implausibleID = "implausible_id"
    case otherIDColumn = "other_id_column"
    case possibleOptOut = "possible_opt_out"
    case unknownOptOutValue = "unknown_opt_out_value"
    case moreOptOutValues = "more_opt_out_values"
    case absentOptOutValue = "absent_opt_out_value"
    case contradictedOptOut = "contradicted_opt_out"
    case laterOptIn = "later_opt_in"
    case unreadableActivity = "unreadable_activity"
    case assumedDateOrder = "assumed_date_order"
    case assumedDecimalMark = "assumed_decimal_mark"
    case distantDay = "distant_day"
    case severalDays = "several_days"
    case splitNumber = "split_number"
    case possibleTotal = "possible_total"
    case unusualRow = "unusual_row"
    case replacedAmount = "replaced_amount"
    case roundedAmount = "rounded_amount"
    case repeatedRow = "repeated_row"
    case unknownLink = "unknown_link"
    case movedCampaign = "moved_campaign"
    case emptyOptIn = "empty_opt_in"
    case fieldOptsOut = "field_opts_out"
    case formulaError = "formula_error"
    case possiblyEmpty = "possibly_empty"
    case unknownLanguage = "unknown_language"
    case otherAmountColumn = "other_amount_column"
    case otherLink = "other_link"
    case ambiguousLink = "ambiguous_link"
    case mergedRows = "merged_rows"

    /// Completes a sentence about the cell or column, and says what to do.
    fileprivate var explanation: String {
        switch self {
        case .guessedColumn: "was chosen because of its values. Check the mapping."
        case .implausibleID:
            "looks more like a row number or a phone number than a Telegram ID. Check the mapping."
        case .otherIDColumn: "may have the real Telegram IDs. If so, map it to telegramId."
        case .possibleOptOut:
            "may say who opted out, but unsubscribes nobody. If it does, map it to unsubscribed or "
                + "subscribed. If it is not needed, map it to ignore."
        case .unknownOptOutValue:
            "is not understood, so it unsubscribes nobody. Say whether it means opted out."
        case .moreOptOutValues:
            "has further values that are not understood. Say whether they mean opted out."
        case .absentOptOutValue: "was given a meaning, but no row has it. Check its spelling."
        case .contradictedOptOut:
            "unsubscribes the customer, although another column says subscribed or active. Check "
                + "which is right."
        case .laterOptIn:
            "does not unsubscribe the customer, because another column has a later opt-in date. "
                + "Check which is right."
        case .unreadableActivity:
            "is not one clear date in the past, so it is left out. Correct it, or give the date "
                + "order."
        case .assumedDateOrder:
            "may begin with the day or the year. The reading nearest to today was assumed. Give "
                + "the date order."
        case .assumedDecimalMark:
            "is read with three decimal places, but its point may separate thousands. Give the "
                + "decimal mark."
        case .distantDay: "is in the future or more than a year ago. Check the date and its order."
        case .severalDays:
            "is not the day for which the row's amount counts. If the row covers a period, export "
                + "the report by day."
        case .splitNumber:
            "may be one number, but was read as two cells. If so, put quotation marks around it."
        case .possibleTotal:
            "equals the sum of other rows, and is counted too. If it is a total, remove the row."
        case .unusualRow:
            "is in a row whose cells may have moved to other columns. Check that it is the amount, "
                + "and put quotation marks around values that contain the separator."
        case .replacedAmount:
            "already has another amount for this link, which is replaced. If several campaigns "
                + "or platforms share the link, import them in one file."
        case .roundedAmount: "has more decimal places than its currency, and is rounded."
        case .repeatedRow: "is in a row that repeats an earlier one. Both are counted."
        case .unknownLink: "has no link, so its row is left out. Map the campaign to a link."
        case .movedCampaign:
            "had another link, which keeps the spend that was imported before. Delete that spend "
                + "for the days of this file."
        case .emptyOptIn:
            "has empty cells, which unsubscribe nobody. Say whether they mean opted out."
        case .fieldOptsOut:
            "fills a field, and also unsubscribes customers. Check what its values mean."
        case .formulaError:
            "is a formula's error, and is imported as text. Correct the spreadsheet."
        case .possiblyEmpty:
            "may stand for no value, but is imported as text. If it does, empty these cells."
        case .unknownLanguage:
            "is not a known language, so the customer gets the default texts. Use a code such as "
                + "en or pt-BR."
        case .otherAmountColumn: "may be the spend, but another column was used. Check the mapping."
        case .otherLink:
            "names a link, but is remembered as the campaign of another. Check its link."
        case .ambiguousLink:
            "is the code or ID of one link, which gets the spend, and the name of another. Map "
                + "the campaign to the right link."
        case .mergedRows:
            "may contain several rows, which are read as one. Remove any stray quotation marks."
        }
    }
}

/// Collects one warning for each cause and column.
struct ImportWarnings: Sendable {
    private(set) var list: [API.ImportWarning] = []

    mutating func remove(_ code: Doubt, column: String) {
        list.removeAll { $0.code == code && $0.column == column }
    }

    mutating func add(
        _ code: Doubt, column: String, line: Int? = nil, value: String? = nil, count: Int = 1
    ) {
        if let known = list.firstIndex(where: { $0.code == code && $0.column == column }) {
            list[known].count += count
            return
        }
        append(code, column: column, line: line, value: value, count: count)
    }

    /// Adds a warning about one value, which is not merged with those about other values.
    mutating func append(
        _ code: Doubt, column: String, line: Int? = nil, value: String?, count: Int = 1
    ) {
        let place = line.map { "Line \($0): " } ?? ""
        let start = place + (value.map { "\"\($0.excerpt)\" in the" } ?? "The")
        list.append(
            API.ImportWarning(
                code: code, column: column, line: line, value: value?.excerpt, count: count,
                detail: "\(start) column \"\(column)\" \(code.explanation)"))
    }
}
