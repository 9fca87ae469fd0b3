/// The fake translation service's vocabulary: what the demo's customers and agents write.
enum Phrases {
    private static let languages = ["en", "de", "es", "ru", "zh"]
    /// One phrase per row, in the order of `languages`. `[1]` is a node's placeholder.
    private static let table = [
        "Where is my order?|Wo ist meine Bestellung?|¿Dónde está mi pedido?|Где мой заказ?|"
            + "我的订单在哪里？",
        "Hello! Where is my order? I was told it would come on Tuesday.|"
            + "Hallo! Wo ist meine Bestellung? Sie sollte am Dienstag kommen.|"
            + "¡Hola! ¿Dónde está mi pedido? Me dijeron que llegaría el martes.|"
            + "Здравствуйте! Где мой заказ? Его обещали во вторник.|"
            + "你好！我的订单在哪里？说好周二到的。",
        "I would like to return an item. How do I do that?|"
            + "Ich möchte einen Artikel zurückgeben. Wie geht das?|"
            + "Quiero devolver un artículo. ¿Cómo lo hago?|Я хочу вернуть товар. Как это сделать?|"
            + "我想退货，请问怎么操作？",
        "Do you have this model in blue?|Haben Sie dieses Modell in Blau?|"
            + "¿Tienen este modelo en azul?|Есть ли эта модель в синем цвете?|这款有蓝色的吗？",
        "About how long does the repair take?|Wie lange dauert die Reparatur ungefähr?|"
            + "¿Cuánto tarda la reparación, más o menos?|Сколько примерно длится ремонт?|"
            + "维修大概需要多久？",
        "Thanks. The number is [1].|Danke. Die Nummer ist [1].|Gracias. El número es [1].|"
            + "Спасибо. Номер: [1].|谢谢，单号是 [1]。",
        "Yes, that is the one.|Ja, genau das.|Sí, ese es.|Да, именно он.|对，就是这个。",
        "Ok, how long will it take?|Gut, wie lange wird es dauern?|Vale, ¿cuánto tardará?|"
            + "Хорошо, сколько это займёт?|好的，需要多久？",
        "Perfect, that helps.|Perfekt, das hilft mir.|Perfecto, eso me ayuda.|"
            + "Отлично, это поможет.|太好了，很有帮助。",
        "One more thing: may I pay by card?|Noch etwas: Kann ich mit Karte zahlen?|"
            + "Una cosa más: ¿puedo pagar con tarjeta?|Ещё вопрос: можно оплатить картой?|"
            + "还有一件事：可以刷卡吗？",
        "Quick reply, thank you!|Schnelle Antwort, danke!|Respuesta rápida, ¡gracias!|"
            + "Быстро ответили, спасибо!|回复很快，谢谢！",
        "It took too long.|Es hat zu lange gedauert.|Tardó demasiado.|Это было слишком долго.|"
            + "等得太久了。",
        "Hello! Let me have a look.|Hallo! Ich sehe gleich nach.|¡Hola! Voy a revisarlo.|"
            + "Здравствуйте! Сейчас посмотрю.|您好！我来查一下。",
        "Could you tell me the order number?|Können Sie mir die Bestellnummer nennen?|"
            + "¿Podría decirme el número de pedido?|Подскажите, пожалуйста, номер заказа?|"
            + "请问您的订单号是多少？",
        "It should reach you tomorrow. Anything else?|Es sollte morgen ankommen. Sonst noch etwas?|"
            + "Debería llegarle mañana. ¿Algo más?|Заказ придёт завтра. Что-нибудь ещё?|"
            + "预计明天送达。还有别的问题吗？",
        "Glad to help!|Gern geschehen!|¡Encantado de ayudar!|Рады помочь!|很高兴为您服务！",
    ].map { $0.split(separator: "|").map(String.init) }

    /// A known phrase in another language; nil if the phrase or the language is unknown.
    static func lookUp(_ phrase: String, in language: String) -> String? {
        guard let column = languages.firstIndex(of: language) else { return nil }
        return table.first { $0.contains(phrase) }?[column]
    }

    /// An unknown text is marked with the target language instead of being translated.
    static func translate(_ text: String, from stated: String?, to target: String) -> (
        text: String, source: String
    ) {
        let source = stated ?? language(of: text)
        if source == target { return (text, source) }
        return (lookUp(text, in: target) ?? "(\(target)) \(text)", source)
    }

    /// Tests can state a text's language with a prefix such as `de: `.
    private static func language(of text: String) -> String {
        if let column = table.lazy.compactMap({ $0.firstIndex(of: text) }).first {
            return languages[column]
        }
        let code = text.prefix { $0.isASCII && $0.isLowercase }
        if code.count == 2, text.dropFirst(2).hasPrefix(": ") { return String(code) }
        let scripts: [(ClosedRange<UInt32>, String)] = [
            (0x3040...0x30ff, "ja"), (0x4e00...0x9fff, "zh"), (0x400...0x4ff, "ru"),
            (0x600...0x6ff, "ar"), (0xac00...0xd7af, "ko"),
        ]
        return scripts.first { range, _ in text.unicodeScalars.contains { range ~= $0.value } }?.1
            ?? "en"
    }
}
