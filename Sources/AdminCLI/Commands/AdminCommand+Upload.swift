import Base
import Foundation
import HTTP
import RoutingModel
import Wire

/// `session send-file`.
extension AdminCommand {
    /// Sends a file to a session's customer: a picture as a photo, unless another kind is asked
    /// for or it is too large.
    func sendFile(_ file: String, in session: String) throws {
        guard let data = FileManager.default.contents(atPath: file) else {
            throw AdminFailure("cannot read \(file)", code: EX_NOINPUT)
        }
        let bytes = Array(data)
        let type = FileType.of(bytes)
        let isPhoto = type.hasPrefix("image/") && type != "image/gif"
        let fits =
            Int64(bytes.count) <= FileOffer.Kind.photo.maxBytes
            && ImageSize(of: bytes)?.fitsTelegramPhoto != false
        let kind = arguments.options["kind"] ?? (isPhoto && fits ? "photo" : "document")
        guard FileOffer.Kind(word: Text(kind)) != nil else {
            throw Arguments.Problem(description: "--kind must be photo, document, video or voice")
        }
        let name = file.split(separator: "/").last.map(String.init) ?? "file"
        var path = try sessionPath(session) + "/files?kind=\(kind)&name=" + URLEncoding.string(name)
        if let caption = arguments.options["caption"] {
            path += "&caption=\(URLEncoding.string(caption))"
        }
        if arguments.flags.contains("confirm") { path += "&confirm=true" }
        let answer = try client.upload(path, bytes, type: type)
        if output.isJSON { return output.show(answer) }
        output.done(
            "\(name) queued as a \(kind); `roundhouse session history \(session)` shows its "
                + "delivery state")
    }
}
