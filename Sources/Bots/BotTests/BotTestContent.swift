import Routing
import Telegram
import Wire

/// What a connection test sends, in the language of the tester's app.
struct BotTestContent {
    let language: Text

    /// A PNG of a white tick on green, 192 by 96 pixels.
    static let picture = Base64.decode(Array(pictureBase64.utf8))!
    private static let pictureBase64: String =
        "iVBORw0KGgoAAAANSUhEUgAAAMAAAABgAQMAAABxDu+qAAAABlBMVEUaf0v///8wAxYCAAAAsElEQVR4"
        + "2u2UsQ2EMBRDP0qRMiNkk8ton9EYJSNQUqD4Qv9fQXHFSXGJI8iTbcyWlv5KHzKcDO3x801HbCQyMhmF"
        + "jEpGo1u5CGMQxk0YF2GchNF/iVF2wKgHYLQOGH4Chl+A4Tdg+ACMByFM4zkdpjHfH6cxbxSnMRniNObx"
        + "OI35AUhDA9JwQamaoFRVUKoiKFUWlCoJSrWJSqXX22iwDauwDSuwDcuwDUt9/XyX3ukLD+BvPVU5n4cA"
        + "AAAASUVORK5CYII="

    /// The emoji puts every entity behind a character of two UTF-16 units.
    func formatted(isEdited: Bool) -> (text: Text, entities: [MessageEntity]) {
        let parts: [(text: Text, entity: Text?)] = [
            ("🔁 ", nil), (choose("Roundhouse connection test", "Roundhouse 连接测试"), "bold"),
            ("\n", nil), (choose("italic", "斜体"), "italic"), (" · ", nil),
            (choose("underlined", "下划线"), "underline"), (" · ", nil),
            (choose("code", "代码"), "code"),
            (isEdited ? choose("\nThis line was added by an edit.", "\n此行通过编辑添加。") : "", nil),
        ]
        var (text, entities) = ("", [MessageEntity]())
        for part in parts {
            if let type = part.entity {
                let (offset, length) = (text.utf16.count, part.text.string.utf16.count)
                entities.append(.init(type: type, offset: Int64(offset), length: Int64(length)))
            }
            text += part.text.string
        }
        return (Text(text), entities)
    }

    var doomed: Text { choose("This message will be deleted.", "此消息将被删除。") }
    var request: Text { choose("Press the button to finish the test.", "请点击按钮完成测试。") }
    var label: Text { choose("Finish the test", "完成测试") }

    private func choose(_ english: Text, _ chinese: Text) -> Text {
        Localized(english, [.init("zh", chinese)]).text(for: language)
    }
}
