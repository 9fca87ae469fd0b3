import Wire

/// Describes content that is neither text nor a file, such as a payment or a poll, in plain text.
/// The first line names the content, so that it also serves as a preview.
enum MessageSummary {
    private typealias Lines = @Sendable (JSONValue) -> [String]

    /// The summary of a message's field; nil if the field has none.
    static func of(_ kind: Text, _ value: JSONValue) -> Text? {
        guard let lines = writers[kind]?(value) else { return nil }
        return Text(lines.filter { !$0.isEmpty }.joined(separator: "\n"))
    }

    /// Whether `of` describes this field.
    static func describes(_ kind: Text) -> Bool { writers[kind] != nil }

    /// Like `of`, but also names files, places and contacts.
    static func ofMedia(_ kind: Text, _ value: JSONValue) -> Text? {
        let line: String
        switch kind.string {
        case "photo", "live_photo": line = "Photo"
        case "animation": line = "Animation"
        case "video", "video_note": line = labelled("Video", value.words("file_name"))
        case "voice", "voice_note": line = "Voice message"
        case "audio":
            line = labelled("Audio", list(value, "performer", "title", "file_name"))
        case "document": line = labelled("Document", value.words("file_name"))
        case "sticker": line = labelled("Sticker", value.words("emoji"))
        case "contact": line = labelled("Contact", list([value.who, value.words("phone_number")]))
        case "venue": line = labelled("Venue", list(value, "title", "address"))
        case "location": line = labelled("Location", list(value, "latitude", "longitude"))
        default: return of(kind, value)
        }
        return Text(line)
    }

    /// Describes the `new_reaction` of a `MessageReactionUpdated`.
    static func ofReaction(_ reactions: JSONValue) -> Text {
        let names = (reactions.elements ?? []).map { reaction in
            switch reaction.words("type") {
            case "emoji": reaction.words("emoji")
            case "paid": "⭐"
            default: "a custom emoji"
            }
        }
        let line = names.isEmpty ? "Reaction removed" : "Reacted with \(list(names))"
        return Text(line).shortened(toBytes: UpdateLimits.field)
    }

    private static let writers: [Text: Lines] = [
        "successful_payment": { payment("Payment", $0) },
        "refunded_payment": { payment("Refund", $0) },
        "ton_wallet_transfer": { transfer($0) },
        // Its `html` is a program, not words.
        "widget": { _ in ["Widget"] },
        "invoice": {
            [labelled("Invoice", $0.words("title")), amount($0), $0.words("description")]
        },
        "paid_media": { [labelled("Paid media", stars($0["star_count"]))] },
        "poll": { poll($0) },
        "poll_option_added": { [labelled("Poll option added", $0.words("option_text"))] },
        "poll_option_deleted": { [labelled("Poll option deleted", $0.words("option_text"))] },
        "checklist": { [labelled("Checklist", $0.words("title"))] + tasks($0) },
        "checklist_tasks_added": { ["Checklist tasks added"] + tasks($0) },
        "checklist_tasks_done": { changedTasks($0) },
        "dice": { [labelled("Dice", list($0, "emoji", "value", separator: " "))] },
        "game": {
            [labelled("Game", $0.words("title")), $0.words("description"), $0.words("text")]
        },
        "story": { [labelled("Story", $0["chat"]?.who ?? "")] },
        "users_shared": { sharedUsers($0) },
        "user_shared": { [labelled("Shared users", identified($0, "user_id"))] },
        "chat_shared": { [labelled("Shared chat", identified($0, "chat_id"))] },
        "web_app_data": { [labelled("Web app data", $0.words("button_text")), $0.words("data")] },
        // The documents are encrypted for the bot's owner; only their types are readable.
        "passport_data": {
            [labelled("Telegram Passport data", list($0.all("data").map { $0.words("type") }))]
        },
        "gift": { gift("Gift", $0) },
        "gift_upgrade_sent": { gift("Gift upgrade", $0) },
        "unique_gift": {
            [labelled("Unique gift", $0["gift"]?.words("name") ?? ""), $0.words("text")]
        },
        "giveaway": { giveaway("Giveaway", $0) },
        "giveaway_created": { giveaway("Giveaway created", $0) },
        "giveaway_winners": { giveaway("Giveaway winners", $0) + $0.all("winners").map(\.who) },
        "giveaway_completed": { giveaway("Giveaway completed", $0) },
    ]

    private static func payment(_ label: String, _ payment: JSONValue) -> [String] {
        let order = payment["order_info"] ?? .null
        let address = list(
            order["shipping_address"] ?? .null, "street_line1", "street_line2", "post_code", "city",
            "state", "country_code")
        return [
            labelled(label, amount(payment)),
            payment["is_recurring"]?.bool == true ? "Recurring" : "",
            detail("Invoice payload", payment.words("invoice_payload")),
            detail("Buyer", list(order, "name", "phone_number", "email")),
            detail("Shipping address", address),
            detail("Shipping option", payment.words("shipping_option_id")),
            detail("Telegram charge ID", payment.words("telegram_payment_charge_id")),
            detail("Provider charge ID", payment.words("provider_payment_charge_id")),
        ]
    }

    /// The amount is a string of digits, and negative for an outgoing transfer.
    private static func transfer(_ transfer: JSONValue) -> [String] {
        let sum: String = Int64(transfer.words("amount")).map { Money.ton($0) } ?? ""
        return [
            labelled("Wallet transfer", sum), detail("Comment", transfer.words("comment")),
            detail("Wallet address", transfer.words("peer_address")),
            detail("Transaction ID", transfer.words("transaction_id")),
        ]
    }

    private static func amount(_ value: JSONValue) -> String {
        value["total_amount"]?.int.map { Money.text($0, currency: value.field("currency")) } ?? ""
    }

    private static func stars(_ count: JSONValue?) -> String {
        count?.int.map { Money.text($0, currency: "XTR") } ?? ""
    }

    private static func poll(_ poll: JSONValue) -> [String] {
        let label = poll.words("type") == "quiz" ? "Quiz" : "Poll"
        let options = poll.all("options").map { option -> String in
            let votes = option["voter_count"]?.int ?? 0
            return "• \(option.words("text"))" + (votes > 0 ? " (\(votes))" : "")
        }
        return [labelled(label, poll.words("question")), poll.words("description")] + options
            + [detail("Explanation", poll.words("explanation"))]
    }

    private static func tasks(_ checklist: JSONValue) -> [String] {
        checklist.all("tasks").map { task in
            let isDone =
                task["completion_date"]?.int ?? 0 > 0 || task["completed_by_user"]?.members != nil
            return "\(isDone ? "☑" : "☐") \(task.words("text"))"
        }
    }

    private static func changedTasks(_ change: JSONValue) -> [String] {
        let checklist = change["checklist_message"]?["checklist"] ?? .null
        var texts: [Int64: Text] = [:]
        for task in checklist.all("tasks") {
            if let id = task["id"]?.int { texts[id] = task["text"]?.text }
        }
        var lines = [labelled("Checklist updated", checklist.words("title"))]
        for (key, mark) in [("marked_as_done_task_ids", "☑"), ("marked_as_not_done_task_ids", "☐")]
        {
            for id in change.all(key).compactMap(\.int) {
                // Each text is used once, so that repeated IDs cannot multiply it.
                lines.append("\(mark) \(texts.removeValue(forKey: id)?.string ?? "Task \(id)")")
            }
        }
        return lines
    }

    private static func sharedUsers(_ shared: JSONValue) -> [String] {
        var users = shared.all("users").map { identified($0, "user_id") }
        if users.isEmpty { users = shared.all("user_ids").compactMap(\.int).map { "ID \($0)" } }
        return [labelled("Shared users", list(users, separator: "; "))]
    }

    private static func gift(_ label: String, _ info: JSONValue) -> [String] {
        let emoji = info["gift"]?["sticker"]?.words("emoji") ?? ""
        let price = stars(info["gift"]?["star_count"])
        return [labelled(label, list([emoji, price], separator: " ")), info.words("text")]
    }

    private static func giveaway(_ label: String, _ giveaway: JSONValue) -> [String] {
        let prize = [giveaway.words("prize_description"), stars(giveaway["prize_star_count"])]
        let chats = giveaway.all("chats") + [giveaway["chat"] ?? .null]
        return [
            labelled(label, list(prize)), detail("Organiser", list(chats.map(\.who))),
            detail("Months of Premium", giveaway.words("premium_subscription_month_count")),
            detail("Winners", giveaway.words("winner_count")),
        ]
    }

    private static func identified(_ value: JSONValue, _ key: String) -> String {
        list([value.who, value[key]?.int.map { "ID \($0)" } ?? ""])
    }

    /// `label: value`, or the label alone.
    private static func labelled(_ label: String, _ value: String) -> String {
        value.isEmpty ? label : "\(label): \(value)"
    }

    /// `label: value`, or nothing.
    private static func detail(_ label: String, _ value: String) -> String {
        value.isEmpty ? "" : "\(label): \(value)"
    }

    private static func list(_ parts: [String], separator: String = ", ") -> String {
        parts.filter { !$0.isEmpty }.joined(separator: separator)
    }

    private static func list(
        _ value: JSONValue, _ keys: String..., separator: String = ", "
    ) -> String {
        list(keys.map(value.words), separator: separator)
    }
}

extension JSONValue {
    /// The elements of an array member; none if it is missing or of another type.
    func all(_ key: String) -> [JSONValue] { self[key]?.elements ?? [] }

    /// A text or number member as text; otherwise empty.
    fileprivate func words(_ key: String) -> String {
        switch self[key] ?? .null {
        case .text(let text), .number(let text): text.string
        case .int(let number): "\(number)"
        case .null, .bool, .array, .object: ""
        }
    }

    /// A user or chat by name and username.
    fileprivate var who: String {
        let username = field("username")
        if username.isEmpty { return name.string }
        return name.isEmpty ? "@\(username)" : "\(name) (@\(username))"
    }
}
