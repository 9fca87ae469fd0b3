import APIModels
import Base
import HTTP
import HTTPService
import Routing
import Telegram
import Wire

/// One file of an upload, and the checks of its name and format.
struct UploadedFile {
    var kind: FileOffer.Kind
    var name: Text
    var mimeType: Text
    var bytes: ArraySlice<UInt8> = []
    var playback = FileOffer.Playback()

    /// The values of `duration`, `width` and `height`.
    static let playbackRange = 0...86_400

    /// Reads `duration`, `width` and `height`, which are within `playbackRange`.
    static func playback(
        _ number: (String) throws(Problem) -> Int
    ) throws(Problem) -> FileOffer.Playback {
        var playback = FileOffer.Playback()
        playback.seconds = UInt32(try number("duration"))
        playback.width = UInt32(try number("width"))
        playback.height = UInt32(try number("height"))
        return playback
    }

    static func checked(name: Text) throws(Problem) -> Text {
        let isShort = (1...FileOffer.maxNameBytes).contains(name.utf8.count)
        guard isShort, UTF8Form.isValid(name.utf8),
            !name.utf8.contains(where: { $0 < 0x20 || $0 == 0x7f || $0 == 0x2f || $0 == 0x5c })
        else {
            throw .invalidParameter(
                "name", .length,
                "must be 1 to \(FileOffer.maxNameBytes) bytes long and "
                    + "contain no slashes or control characters.")
        }
        return name
    }

    /// A media type without its parameters; the type of unknown bytes if it is malformed.
    static func mediaType(_ given: String?) -> Text {
        let type = Text(String((given ?? "").prefix { $0 != ";" && $0 != " " }).lowercased())
        return type.isMediaType ? type : Text(FileType.unknown)
    }

    /// The file, if its content fits its kind. A photo beyond Telegram's limits becomes a document.
    func checked() throws(Problem) -> UploadedFile {
        var file = self
        let start = Array(bytes.prefix(64))
        let type = FileType.of(start)
        switch kind {
        case .document: break
        case .photo:
            guard type.hasPrefix("image/") else { throw .noPicture }
            // With an unreadable header, Telegram decides; `FileSender` handles a rejection.
            let fits =
                bytes.count <= kind.maxBytes
                && ImageSize(of: Array(bytes))?.fitsTelegramPhoto != false
            if !fits { file.kind = .document }
        case .video: guard type == "video/mp4" else { throw .noVideo }
        case .voice:
            let isOpus = type == "audio/ogg" && start.dropFirst(28).starts(with: "OpusHead".utf8)
            let isMP3Frame = start.count > 1 && start[0] == 0xff && start[1] & 0xe6 == 0xe2
            // Browsers label their M4A recordings as generic MP4.
            guard isOpus || isMP3Frame || type == "audio/mpeg" || type.hasSuffix("/mp4") else {
                throw .noVoice
            }
        }
        return file
    }
}

extension APICall {
    /// The parameter `name` of an upload.
    var fileName: Text {
        get throws(Problem) {
            try UploadedFile.checked(name: exchange.request.queryItem("name") ?? "")
        }
    }

    /// The media type of an upload.
    var mediaType: Text { UploadedFile.mediaType(exchange.request.header("Content-Type")?.string) }
}

extension Problem {
    static let noPicture = Problem(
        422, "invalid", "Unsupported image format",
        detail: "A photo must be a JPEG, PNG, GIF or WebP image.",
        hint: "Send it as a document.", rule: .format)
    fileprivate static let noVideo = Problem(
        422, "invalid", "Unsupported video format", detail: "A video must be an MP4 file.",
        hint: "Send it as a document.", rule: .format)
    fileprivate static let noVoice = Problem(
        422, "invalid", "Unsupported audio format",
        detail: "A voice message must be an Ogg Opus, MP3 or M4A file.",
        hint: "Convert it, or send it as a document.", rule: .format)
}
