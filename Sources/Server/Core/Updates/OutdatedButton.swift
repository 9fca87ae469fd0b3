import Routing
import Wire

extension Localized {
    /// The notice for a press of a menu or rating button that is no longer valid.
    static let outdatedButton = Localized(
        "This button is out of date.",
        [
            .init("ar", "هذا الزر لم يعد صالحًا."),
            .init("de", "Diese Taste ist nicht mehr gültig."),
            .init("es", "Este botón ya no es válido."),
            .init("fa", "این دکمه دیگر معتبر نیست."), .init("fr", "Ce bouton n’est plus valide."),
            .init("id", "Tombol ini sudah tidak berlaku."),
            .init("it", "Questo pulsante non è più valido."),
            .init("pt", "Este botão não é mais válido."), .init("ru", "Эта кнопка устарела."),
            .init("tr", "Bu düğme artık geçerli değil."), .init("uk", "Ця кнопка застаріла."),
            .init("vi", "Nút này đã hết hiệu lực."), .init("zh", "此按钮已失效。"),
            .init("zh-hant", "此按鈕已失效。"),
        ])
}
