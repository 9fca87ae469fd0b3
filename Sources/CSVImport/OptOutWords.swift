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
        已退訂 配信停止 수신거부
        """)
    /// Cells that mean the opposite.
    static let optIn = words(
        """
        subscribed optedin optin подписан подписана підписаний angemeldet abonniert abonné \
        suscrito inscrito iscritto 已订阅 已訂閱
        """)
    static let active = words("active subscriber активен активный aktiv activo ativo")
    private static let outHeaders = headers(
        out.union(words("unsubscribe unsubscription отписки відписки abmeldedatum fechadebaja")))
    private static let inHeaders = headers(optIn)
    private static let statusHeaders = words(
        """
        status state subscriptionstatus subscriberstatus contactstatus userstatus botstatus \
        telegramstatus статус состояние статусподписки статусподписчика estado statut stato 状态 \
        狀態 订阅状态 訂閱狀態
        """)

    /// Headers of contact details and the like, which never mark an opt-out.
    static let unrelatedHeaders = words(
        """
        city town country countrycode region province address street zip zipcode postcode \
        postalcode timezone company organisation organization jobtitle email emailaddress phone \
        phonenumber mobile website gender age birthday birthdate dateofbirth currency город страна \
        регион адрес компания телефон почта пол датарождения stadt ort land firma ciudad cidade \
        país empresa ville pays 城市 国家 地区 省份 地址 公司 邮箱 电话 手机号 性别 年龄 生日
        """)
    private static let hints = out.union(words("block отпис відпис abmeld"))

    /// Whether a header contains a word for an opt-out, as `Newsletter unsubscribe date` does.
    static func hintsAtOptOut(header key: String) -> Bool { hints.contains { key.contains($0) } }

    /// Only a whole header counts, because `Premium status` is about something else.
    static func kind(ofHeader key: String) -> OptOutColumn.Kind {
        if outHeaders.contains(key) { return .optOut }
        if inHeaders.contains(key) { return .optIn }
        return statusHeaders.contains(key) ? .status : .unknown
    }

    private static func words(_ text: String) -> Set<String> {
        Set(text.split(separator: " ").map(String.init))
    }

    private static func headers(_ words: Set<String>) -> Set<String> {
        let starts = ["", "is", "has", "date", "telegram", "tg", "дата", "是否"]
        let ends = [
            "", "at", "atutc", "on", "date", "time", "telegram", "fortelegram", "totelegram",
            "fromtelegram", "status", "am", "le", "em", "отрассылки", "时间", "日期",
        ]
        var all: Set<String> = []
        for word in words {
            for start in starts { all.formUnion(ends.map { start + word + $0 }) }
        }
        return all
    }
}
