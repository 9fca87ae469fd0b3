import Wire

/// The built-in labels and confirmations for unsubscribing, in one language.
struct SubscriptionTexts: Sendable {
    let language: Text
    let unsubscribe: Text
    let unsubscribed: Text
    let resubscribe: Text
    let resubscribed: Text

    private init(
        _ language: Text, _ unsubscribe: Text, _ unsubscribed: Text, _ resubscribe: Text,
        _ resubscribed: Text
    ) {
        (self.language, self.unsubscribe, self.unsubscribed) = (language, unsubscribe, unsubscribed)
        (self.resubscribe, self.resubscribed) = (resubscribe, resubscribed)
    }

    /// Buttons that were sent contain a position in this list, so it only grows at its end.
    static let all: [SubscriptionTexts] = [
        .init(
            "en", "Unsubscribe", "You have unsubscribed from our announcements.",
            "Subscribe again", "You will get our announcements again."),
        .init("zh", "退订", "您已退订我们的群发消息。", "重新订阅", "您将继续收到我们的群发消息。"),
        .init("zh-hant", "退訂", "您已退訂我們的群發訊息。", "重新訂閱", "您將繼續收到我們的群發訊息。"),
        .init("ar", "إلغاء الاشتراك", "تم إلغاء اشتراكك.", "الاشتراك مجددًا", "تم اشتراكك مجددًا."),
        .init("de", "Abbestellen", "Sie sind abgemeldet.", "Abonnieren", "Sie sind angemeldet."),
        .init("es", "Darse de baja", "Te has dado de baja.", "Suscribirse", "Te has suscrito."),
        .init("fa", "لغو اشتراک", "اشتراک شما لغو شد.", "اشتراک دوباره", "دوباره مشترک شدید."),
        .init(
            "fr", "Se désabonner", "Désabonnement confirmé.", "Se réabonner",
            "Abonnement rétabli."),
        .init(
            "id", "Berhenti berlangganan", "Anda telah berhenti berlangganan.",
            "Berlangganan lagi", "Anda berlangganan lagi."),
        .init("it", "Disiscriviti", "Iscrizione annullata.", "Iscriviti", "Iscrizione riattivata."),
        .init(
            "pt", "Cancelar inscrição", "Inscrição cancelada.", "Reativar", "Inscrição reativada."),
        .init(
            "ru", "Отписаться", "Вы отписались от рассылки.", "Подписаться", "Вы снова подписаны."),
        .init(
            "tr", "Abonelikten çık", "Abonelikten çıktınız.", "Abone ol", "Yeniden abone oldunuz."),
        .init(
            "uk", "Відписатися", "Ви відписалися від розсилки.", "Підписатися",
            "Ви знову підписані."),
        .init("vi", "Hủy đăng ký", "Bạn đã hủy đăng ký.", "Đăng ký lại", "Bạn đã đăng ký lại."),
    ]

    private static let languages = Localized("en", all.map { .init($0.language, $0.language) })

    /// The position in `all` of the closest language.
    static func position(of language: Text) -> Int {
        let closest = languages.text(for: language)
        return all.firstIndex { $0.language == closest }!
    }
}
