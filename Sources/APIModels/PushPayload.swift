import Base
import Routing
import Wire

/// What a device receives. The service worker shows `title` and `body` as they are.
package struct PushPayload: Encodable {
    /// The longest name or message. Even if JSON escapes every byte, the payload fits into a push.
    private static let textBytes = Session.Preview.previewBytes

    let kind: String
    @Null var sessionId: String?
    @Null var projectId: String?
    var title: String
    var body: String
    /// A notification replaces an earlier one with the same tag.
    package let tag: String

    /// The customer's name and message are included only if the device asks for them.
    package init(_ notice: PushNotice, for device: PushRegistration, in state: RoutingState) {
        func localized(_ en: String, _ zh: String) -> String {
            switch device.language {
            case .en: en
            case .zh: zh
            }
        }
        func short(_ text: Text) -> String { text.shortened(toBytes: Self.textBytes).string }

        let session = notice.session.flatMap { state.session($0) }
        (kind, title) =
            switch notice.kind {
            case .assigned: ("assigned", localized("New session", "新会话"))
            case .message: ("message", localized("New message", "新消息"))
            case .mention: ("mention", localized("You were mentioned", "有人提及了你"))
            case .overdue where session?.isOverdue == true:
                ("overdue", localized("Reply overdue", "回复超时"))
            case .overdue: ("overdue", localized("No reply", "无人回复"))
            case .reassignSoon:
                ("reassignSoon", localized("Session will be reassigned", "会话即将转给同事"))
            case .test: ("test", localized("Test notification", "测试通知"))
            case .edited: ("edited", localized("Message edited", "消息已编辑"))
            case .woke: ("woke", localized("Snooze ended", "暂缓已结束"))
            case .undelivered: ("undelivered", localized("Reply not delivered", "回复未送达"))
            case .ratedPoor: ("ratedPoor", localized("Poor rating", "收到差评"))
            case .phoneExpired, .phoneMissed, .phoneDisallowed, .phoneStopped:
                (
                    "phoneEnded",
                    localized("You are no longer available on your phone", "手机接待已结束")
                )
            }
        body =
            switch notice.kind {
            case .test: localized("Notifications reach this device.", "此设备可以收到通知。")
            case .phoneExpired: localized("The period has ended.", "接待时段已到期。")
            case .phoneMissed:
                localized("You did not open two sessions in a row.", "连续两个会话未打开。")
            case .phoneDisallowed:
                localized("None of your projects allows it any more.", "你的项目已不再允许用手机接待。")
            case .phoneStopped:
                localized("It was stopped, or your status is Away.", "已手动结束，或你的状态已改为离开。")
            case .reassignSoon:
                localized("Return to the console or reply to keep it.", "回到控制台或回复即可保留。")
            case .assigned, .message, .mention, .overdue, .edited, .woke, .ratedPoor, .undelivered:
                short(session.flatMap { state.project($0.project) }?.settings.name ?? "")
            }
        guard let session else {
            tag = notice.kind.isPhoneEnd ? "phone" : "test"
            return
        }
        tag = "session-\(session.id)"
        (sessionId, projectId) = ("\(session.id)", "\(session.project)")
        guard device.showsText else { return }
        if !session.name.isEmpty { title += localized(": ", "：") + short(session.name) }
        // These are about something other than the customer's last message.
        let others: [Notice] = [.mention, .edited, .ratedPoor, .undelivered, .reassignSoon]
        if others.contains(notice.kind) { return }
        // The preview is empty for a text that moderation withholds.
        if let last = session.last, last.from == .customer, !last.words.isEmpty {
            let author = last.authorName
            body = short(author.isEmpty ? last.words : Text("\(author): \(last.words)"))
        }
    }
}
