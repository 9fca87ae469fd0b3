import Wire

/// The language codes of Telegram's apps, and what other programs write in their place.
enum LanguageCodes {
    /// The codes of ISO 639-1 in common use, and a few longer ones.
    private static let known = Set(
        """
        aa ab af ak am an ar as av ay az ba be bg bi bm bn bo br bs ca ce co cs cv cy da de dv dz \
        ee el en eo es et eu fa ff fi fj fo fr fy ga gd gl gn gu gv ha he hi hr ht hu hy ia id ig \
        ii is it iu ja jv ka ki kk kl km kn ko ks ku kv kw ky la lb lg li ln lo lt lu lv mg mi mk \
        ml mn mr ms mt my nb nd ne nl nn no ny oc om or os pa pl ps pt qu rm rn ro ru rw sa sc sd \
        se sg si sk sl sm sn so sq sr ss st su sv sw ta te tg th ti tk tl tn to tr ts tt ug uk ur \
        uz ve vi wa wo xh yi yo za zh zu ceb ckb fil yue
        """.split(separator: " ").map { Text(String($0)) })

    /// By a name, a three-letter code, or a country code that is no language's, in lower case.
    static let bySynonym: [String: Text] = {
        let lists = [
            "ar ara arabic العربية 阿拉伯语", "de deu ger german deutsch 德语",
            "en eng english 英语 英文", "es spa spanish español 西班牙语",
            "fa fas per persian فارسی 波斯语", "fr fra fre french français 法语",
            "hi hin hindi हिन्दी 印地语", "id ind indonesian 印尼语",
            "it ita italian italiano 意大利语", "ja jp jpn japanese 日本語 日语",
            "ko kor korean 한국어 韩语", "pl pol polish polski 波兰语",
            "pt por portuguese português 葡萄牙语", "ru rus russian русский 俄语",
            "th tha thai ไทย 泰语", "tr tur turkish türkçe 土耳其语",
            "uk ua ukr ukrainian українська 乌克兰语", "uz uzb uzbek 乌兹别克语",
            "vi vn vie vietnamese 越南语", "zh cn chi zho chinese 中文 汉语", "zh-hans 简体中文",
            "zh-hant 繁體中文 繁体中文",
        ].map { $0.split(separator: " ").map(String.init) }
        return Dictionary(
            uniqueKeysWithValues: lists.flatMap { list in
                list.dropFirst().map { ($0, Text(list[0])) }
            })
    }()

    /// Whether a tag in lower case begins with the code of a language.
    static func isKnown(_ tag: Text) -> Bool {
        known.contains(Text(Array(tag.utf8.prefix { $0 != UInt8(ascii: "-") })))
    }
}
