import Foundation
import Routing
import Telegram
import Wire

extension BotUpload.Item {
    /// The file of a message in the outbox.
    init(_ file: FileOffer, of message: OutboxMessage, asDocument: Bool) {
        let kind: BotUpload.Kind =
            switch file.kind {
            case .photo: .photo
            case .document: .document
            case .voice: .voice
            case .video: .video
            }
        self.init(
            kind: asDocument ? .document : kind, fileName: Self.nameForTelegram(file.name),
            mimeType: file.mimeType, caption: message.text,
            entities: message.entities.map(MessageEntity.init))
        seconds = Int64(file.playback.seconds)
        (width, height) = (Int64(file.playback.width), Int64(file.playback.height))
    }

    /// The form of a name that loses least when the Bot API server cleans it. Outside ASCII, the
    /// server keeps only letters and digits. It drops the separate accents of names from macOS, and
    /// turns a name such as `🧾.pdf` into `pdf`, which has no extension.
    static func nameForTelegram(_ name: Text) -> Text {
        let composed = name.string.precomposedStringWithCanonicalMapping
        guard let dot = composed.lastIndex(of: "."), dot != composed.startIndex,
            !composed[..<dot].unicodeScalars.contains(where: survivesCleaning)
        else { return Text(composed) }
        return Text("file" + composed[dot...])
    }

    private static func survivesCleaning(_ scalar: Unicode.Scalar) -> Bool {
        guard scalar.isASCII else {
            return Character(scalar).isLetter || Character(scalar).isNumber
        }
        return !" .<>:\"|?*&`'".unicodeScalars.contains(scalar)
    }
}
