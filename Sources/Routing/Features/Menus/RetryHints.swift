import Wire

/// The built-in sentences that tell a customer why a question is asked again (level 5).
enum RetryHints {
    /// For a number with two meanings.
    static let ambiguous = Localized(
        "This number can be read in two ways. Please send {1} or {2}.",
        [
            .init("de", "Diese Zahl ist nicht eindeutig. Bitte senden Sie {1} oder {2}."),
            .init("es", "Este número se puede leer de dos formas. Envíe {1} o {2}."),
            .init("fr", "Ce nombre peut se lire de deux façons. Envoyez {1} ou {2}."),
            .init("pt", "Este número pode ser lido de duas formas. Envie {1} ou {2}."),
            .init("ru", "Это число можно понять двояко. Отправьте {1} или {2}."),
            .init("zh", "这个数字有两种理解，请发送 {1} 或 {2}。"),
        ])

    /// For a question that accepts only the contact button.
    static let pressButton = Localized(
        "Please press the button “{1}” below. A typed number is not accepted.",
        [
            .init("de", "Bitte tippen Sie unten auf „{1}“, statt die Nummer einzugeben."),
            .init("es", "Pulse el botón «{1}» de abajo en lugar de escribir el número."),
            .init("fr", "Appuyez sur le bouton « {1} » ci-dessous au lieu de saisir le numéro."),
            .init("pt", "Toque no botão “{1}” abaixo em vez de digitar o número."),
            .init("ru", "Нажмите кнопку «{1}» ниже, а не вводите номер вручную."),
            .init("zh", "请点击下方的“{1}”按钮，不要手动输入号码。"),
        ])

    /// A sentence in a language, with the values in place of `{1}` and `{2}`.
    static func text(_ hint: Localized, _ values: [Text], in language: Text) -> Text {
        let pieces = hint.text(for: language).utf8.split(
            omittingEmptySubsequences: false, whereSeparator: "{}".utf8.contains)
        return Text(
            pieces.enumerated().flatMap { $0.isMultiple(of: 2) ? Array($1) : values[$0 / 2].utf8 })
    }
}
