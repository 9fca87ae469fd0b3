import Wire

/// The display text for the reason of a failed delivery. Reasons are part of the replicated state,
/// so their stored spelling never changes.
package enum StoredReason {
    /// Why a message fails without a call to Telegram.
    package static let noToken: Text = "the project has no bot token that this cluster can read"
    /// Why a broadcast has ended without its message to a customer.
    package static let chatLimited: Text = "Telegram's rate limit for this chat lasted too long"

    /// The text to show. Any other reason, such as Telegram's own, is shown as it is stored.
    package static func text(_ reason: Text) -> String {
        texts[reason.string] ?? reason.string
    }

    private static let fileInDoubt =
        "the node that held the file is gone and it may have arrived: look before you send it again"
    private static let holderSilent =
        "the node that holds the file does not say what became of it: look before you send it again"

    private static let texts: [String: String] = [
        noToken.string:
            "the project has no bot token, or this cluster cannot decrypt it",
        "the sender changed during the call":
            "the leader changed while the message was being sent",
        "the node that was to send it stops":
            "the sending node is handing over its leadership",
        "the node that held the file is gone: send the file again":
            "the node that held the file restarted or is unavailable; upload the file again",
        fileInDoubt: "the node that held the file restarted or became unavailable while sending it",
        "its node keeps the file no more: send the file again":
            "the uploaded file is no longer stored; upload the file again",
        holderSilent: "the node that holds the file did not report the result",
        "this cluster can't read the hook's secret; renew it":
            "this cluster cannot decrypt the webhook's secret; renew the secret",
        "the receiver answered 410: it wants no more":
            "the receiver returned 410 Gone, so the webhook was disabled",
    ]
}
