import Routing
import Wire

/// A waiting Telegram update in a person's export.
enum UpdateExport {
    /// The deepest update that a node accepts from Telegram.
    private static let exportDepthLimit = 256
    /// The members that remain of somebody else's message.
    private static let exportedEnvelope: Set<Text> = ["message_id", "date", "chat"]

    /// The JSON for a person's export, without the copies of other people's messages that Telegram
    /// nests in a reply, a pin or a press.
    static func text(of json: [UInt8], for user: TelegramID) -> String? {
        // The ingress queues only valid JSON.
        guard let whole = try? JSONValue.parse(json, depthLimit: Self.exportDepthLimit)
        else { return nil }
        let members: [JSONValue.Member] = (whole.members ?? []).map {
            JSONValue.Member($0.name, Self.ownPart(of: $0.value, user))
        }
        let own = JSONValue.object(members)
        let bytes: [UInt8] = own == whole ? json : own.serialized()
        return Text(bytes).string
    }

    private static func ownPart(of value: JSONValue, _ user: TelegramID) -> JSONValue {
        guard var members = value.members else { return value }
        let source = value["external_reply"]?.members == nil ? "reply_to_message" : "external_reply"
        if !isOwn(value[source], user) {
            members.removeAll { $0.name == "quote" || $0.name == "external_reply" }
        }
        if !isOwn(value["reply_to_story"], user) {
            members.removeAll { $0.name == "reply_to_story" }
        }
        for place in members.indices {
            let part = members[place].value
            // The origin of a forward from a channel also has a message ID.
            let isMessage = part["message_id"]?.int != nil && part["type"]?.text == nil
            if isMessage, !isOwn(part, user) {
                let kept = (part.members ?? []).filter { exportedEnvelope.contains($0.name) }
                members[place].value = .object(kept)
            } else {
                members[place].value = ownPart(of: part, user)
            }
        }
        return .object(members)
    }

    /// Whether the person wrote a message, or it is in their private or Business chat.
    private static func isOwn(_ message: JSONValue?, _ user: TelegramID) -> Bool {
        guard let message else { return false }
        let owners: [JSONValue?] = [
            message["from"], message["chat"], message["origin"]?["sender_user"],
        ]
        return owners.contains { $0?["id"]?.int == user.rawValue }
    }
}
