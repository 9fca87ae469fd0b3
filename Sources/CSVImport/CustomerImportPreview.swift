import APIModels
import Routing
import Wire

extension API {
    /// What an import of customers would do.
    package struct CustomerImportPreview: Encodable, Sendable {
        /// A valid row, as it was understood.
        package struct Row: Encodable, Sendable {
            package var line: Int
            package var telegramId: String
            package var name: String
            package var username: String
            package var language: String
            package var tags: [String]
            package var fields: [String: FieldValue]
            package var unsubscribed: Bool
            package var lastActiveAt: String?
            package var dedicatedAgent: String?
        }

        /// A field that the import adds to the project.
        package struct NewField: Encodable, Sendable {
            package var key: String
            package var label: String
            package var type: String
        }

        /// The choices that the import adds to a field.
        package struct NewChoices: Encodable, Sendable {
            package var field: String
            package var choices: [String]
        }

        package var columns: [ImportColumn] = []
        package var optOuts: [OptOutValues] = []
        package var warnings: [ImportWarning] = []
        /// The sum of `valid` and `rejectedCount`.
        package var rows = 0
        package var valid = 0
        /// The valid rows of customers whom the project already has.
        package var existing = 0
        /// The customers who are unsubscribed, by a valid or a rejected row.
        package var unsubscribed = 0
        /// The first valid rows.
        package var sample: [Row] = []
        package var newTags: [String] = []
        package var newFields: [NewField] = []
        package var newChoices: [NewChoices] = []
        package var rejectedCount = 0
        /// The first `CustomerFile.maxRejected` rejected rows.
        package var rejected: [RejectedRow] = []
    }

    /// A row that is not imported.
    package struct RejectedRow: Encodable, Sendable {
        package var line: Int
        /// The header of the cell at fault; empty if the fault is the whole row's.
        package var column: String
        package var value: String
        package var reason: String
        /// What is wrong, and what to do.
        package var detail: String
        /// For a repeated ID, the line of the row that is imported.
        package var firstLine: Int?

        package init(line: Int, column: String, value: String, reason: String, detail: String) {
            (self.line, self.column, self.value) = (line, column, value)
            (self.reason, self.detail) = (reason, detail)
        }
    }
}

/// Why a row of a customer file is rejected. The raw value is the API's `reason`.
enum RowFault: String, Error {
    case missingID = "missing_id"
    case invalidID = "invalid_id"
    case groupID = "group_id"
    case unknownCustomer = "unknown_customer"
    case missingChatCustomer = "missing_chat_customer_id"
    case roundedID = "id_in_scientific_notation"
    case duplicateID = "duplicate_id"
    case extraCells = "extra_cells"
    case tooLong = "too_long"
    case lostCharacters = "lost_characters"
    case roundedNumber = "scientific_notation"
    case invalidUsername = "invalid_username"
    case invalidLanguage = "invalid_language"
    case invalidBoolean = "invalid_boolean"
    case invalidNumber = "invalid_number"
    case ambiguousNumber = "ambiguous_number"
    case invalidDate = "invalid_date"
    case ambiguousDate = "ambiguous_date"
    case shortYear = "short_year"
    case invalidLink = "invalid_link"
    case invalidName = "invalid_name"
    case tooManyTags = "too_many_tags"
    case tooManyChoices = "too_many_choices"
    case profileFull = "profile_full"
    case unknownAgent = "unknown_agent"

    /// Completes a sentence about the cell or row, and says what to do.
    var explanation: String {
        switch self {
        case .missingID: "is empty. Enter the customer's Telegram ID."
        case .invalidID:
            "is not a Telegram ID. Use the customer's numeric ID, not a username or phone number."
        case .groupID: "is the ID of a group or channel. Remove the row."
        case .unknownCustomer:
            "names no Business chat or group of this project. Remove the row."
        case .missingChatCustomer:
            "marks a Business chat, but the row has no chatCustomerId. Keep that column of the "
                + "export, or remove the row."
        case .roundedID, .roundedNumber:
            "is in scientific notation, so a spreadsheet has dropped some of its digits. Open the "
                + "original list, format the column as text, and save it again."
        case .duplicateID: "repeats the ID of an earlier row. Merge the two rows."
        case .extraCells:
            "has more cells than the header. Put quotation marks around values that contain the "
                + "separator."
        case .tooLong:
            "is too long. Shorten a name to \(ImportedCustomer.nameBytes) bytes, and a field's "
                + "value to \(ProfileLimits.valueBytes)."
        case .lostCharacters:
            "has question marks in place of its letters. Save the original list as CSV UTF-8."
        case .invalidUsername:
            "is not a Telegram username. Use only Latin letters, digits and underscores."
        case .invalidLanguage: "is not a language. Use a code such as en or pt-BR."
        case .invalidBoolean: "is neither yes nor no. Write yes, no, true, false, 1 or 0."
        case .invalidNumber:
            "is not a number of at most \(ProfileLimits.digits) digits. Write it like 1234.5, or "
                + "check the decimal mark."
        case .ambiguousNumber:
            "is ambiguous: its separator may mark decimals or thousands. Give the decimal mark."
        case .invalidDate: "is not a date. Write it like 2026-03-01, or check the date order."
        case .ambiguousDate:
            "is ambiguous: the day or the month may come first. Give the date order."
        case .shortYear: "does not name its century. Write the year with four digits."
        case .invalidLink: "is not a link. Start it with https:// or http://, without spaces."
        case .invalidName:
            "cannot be a tag or choice. Use one line of at most \(ProfileLimits.nameBytes) bytes."
        case .tooManyTags:
            "would give the project more than \(ProfileLimits.tags) tags. Use fewer tags, or "
                + "import the column as a text field."
        case .tooManyChoices:
            "would give the field more than \(ProfileLimits.choices) choices. Use fewer values, "
                + "or import the column as a text field."
        case .unknownAgent:
            "names no member with the Reply permission. Write an agent's login, or (none)."
        case .profileFull:
            "has more than \(ProfileLimits.profileBytes) bytes in its fields. Shorten some values."
        }
    }
}
