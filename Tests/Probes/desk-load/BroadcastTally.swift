/// Counts the messages to customers who are in no conversation, which are those of a broadcast.
/// Times are seconds from the start of the load.
struct BroadcastTally: Encodable {
    private enum CodingKeys: CodingKey { case recipients, duplicates, last, liveTimes }

    private var chats: Set<Int64> = []
    private var recipients = 0
    private var duplicates = 0
    /// When the Bot API accepted the broadcast's last message.
    private var last = 0.0
    /// When it accepted each of the conversations' messages.
    private var liveTimes: [Double] = []

    /// `chat` is nil for a message of a conversation.
    mutating func count(_ chat: Int64?, at time: Double) {
        guard let chat else { return liveTimes.append(time) }
        if chats.insert(chat).inserted { recipients += 1 } else { duplicates += 1 }
        last = time
    }
}
