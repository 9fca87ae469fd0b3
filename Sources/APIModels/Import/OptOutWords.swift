import Wire

/// How other programs say that a customer has opted out. All words are keys of
/// `CSVReader.key(ofColumn:)`.
enum OptOutWords {
    /// As a cell, each means opted out. As a header, it makes yes or a date mean that.
    static let out = words(
        """
        unsubscribed unsub optedout optout donotcontact notsubscribed blockedbot botblocked \
        blockedthebot blockedbyuser отписан отписана отписался отписалась отписка неподписан \
        заблокировалбота відписаний відписався abgemeldet abbestellt désabonné désinscrit \
        desuscrito dadodebaja descadastrado desinscrito disiscritto 已退订 退订 取消订阅 已取消订阅 \
        配信停止 수신거부
        """)
    private static let optIn = words(
        """
        subscribed optedin optin подписан подписана підписаний angemeldet abonniert abonné \
        suscrito inscrito iscritto 已订阅
        """)
    /// Cells that mean the opposite.
    static let notOut = optIn.union(words("active subscriber активен активный aktiv activo ativo"))
    static let outHeaders = headers(
        out.union(words("unsubscribe unsubscription отписки відписки abmeldedatum fechadebaja")))
    static let inHeaders = headers(optIn)

    private static let statusParts = words("status state статус состояние estado statut 状态")
    private static let hintParts = words(
        """
        subscri optin optout opted consent block banned stop mailing подпис отпис блок соглас \
        newsletter marketing isactive активен рассылк 订阅 退订
        """)
    private static let leavingParts = words("unsub optout optedout block banned stop отпис блок 退订")
    private static let hintCells = words(
        "kicked left inactive disabled неактивен")
    private static let otherChannels = words(
        "email sms phone whatsapp instagram facebook viber почт 邮件 短信")

    /// Whether a header is about something else than the bot's messages.
    static func isOfOtherChannel(_ key: String) -> Bool {
        otherChannels.contains { key.contains($0) }
    }

    /// Whether a header may be about the bot's messages, or about something else.
    static func isOfUnclearChannel(_ key: String) -> Bool {
        ["messenger", "channel", "канал"].contains { key.contains($0) }
    }

    static func isStatus(_ key: String) -> Bool { statusParts.contains { key.contains($0) } }

    /// Whether a header suggests an opt-out, without saying how to read the cells.
    static func isHint(_ key: String) -> Bool {
        if ["active", "aktiv", "activo", "ativo"].contains(key) { return true }
        return hintParts.contains { key.contains($0) } && !key.hasSuffix("id")
            && !key.hasSuffix("name")
    }

    /// Whether a header suggests that its dates are those of leaving, not of joining.
    static func isOfLeaving(_ key: String) -> Bool { leavingParts.contains { key.contains($0) } }

    /// Whether a status may be an opt-out, as may a numeric code or a no.
    static func isHint(status key: String) -> Bool {
        hintCells.contains(key) || Int(key) != nil || isOfLeaving(key) || key.hasPrefix("#")
            || (try? CustomerCells.boolean(key)) == false
    }

    private static func words(_ text: String) -> Set<String> {
        Set(text.split(separator: " ").map(String.init))
    }

    private static func headers(_ words: Set<String>) -> Set<String> {
        let starts = ["", "is", "has", "date", "telegram", "tg", "дата", "是否"]
        let ends = [
            "", "at", "atutc", "on", "date", "time", "telegram", "fortelegram", "totelegram",
            "fromtelegram", "am", "le", "em", "отрассылки", "时间", "日期",
        ]
        var all: Set<String> = []
        for word in words {
            for start in starts { all.formUnion(ends.map { start + word + $0 }) }
        }
        return all
    }
}
