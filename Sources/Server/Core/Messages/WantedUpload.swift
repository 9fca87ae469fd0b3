import APIModels
import Base
import HTTP
import HTTPService
import Routing
import Wire

/// What the query of an upload for a customer says.
struct WantedUpload {
    /// The one file, without its content; nil for an album, whose body describes its files.
    private var single: UploadedFile?
    var caption: Text
    var entities: [TextEntity] = []
    var original: OriginalText?
    var replyTo: String?
    var isConfirmed: Bool

    /// The longest first line of an album's body.
    private static let maxListBytes = 32 << 10

    init(_ call: APICall) throws(Problem) {
        let request = call.exchange.request
        let word = request.queryItem("kind") ?? ""
        if word != "album" {
            guard let kind = FileOffer.Kind(word: word) else {
                throw .invalidParameter(
                    "kind", .choice, "must be photo, document, video, voice or album.")
            }
            var file = UploadedFile(kind: kind, name: try call.fileName, mimeType: call.mediaType)
            if kind.isPlayed {
                file.playback = try UploadedFile.playback { name throws(Problem) in
                    try call.number(Text(name), default: 0, in: UploadedFile.playbackRange)
                }
            }
            single = file
        }
        replyTo = call.parameter("replyTo")
        caption = request.queryItem("caption") ?? ""
        guard UTF8Form.isValid(caption.utf8) else {
            throw .invalidParameter("caption", .format, "must be UTF-8.")
        }
        let points = caption.utf8.count { $0 & 0xc0 != 0x80 }
        guard points <= FileOffer.captionLimit else {
            throw .invalid(
                "A caption can have at most \(FileOffer.captionLimit) characters; this one has "
                    + "\(points).", .length, field: "caption",
                hint: "Shorten the caption, or send it as a separate message.")
        }
        isConfirmed = request.queryItem("confirm") == "true"
        if let json = request.queryItem("original") {
            guard let decoded = try? JSON.decode(API.Original.self, from: json.utf8) else {
                throw .invalidParameter(
                    "original", .format, "must be a JSON object with text and language.")
            }
            original = try decoded.checked()
        }
        guard let told = request.queryItem("entities") else { return }
        guard let all = try? JSON.decode([API.Entity].self, from: told.utf8) else {
            throw .invalidParameter(
                "entities", .format,
                "must be a JSON array in the same format as a reply's entities.")
        }
        entities = try API.checkedEntities(all, in: caption)
    }

    /// The files in the request's body, each with the kind that it can be sent as.
    func files(in body: [UInt8]) throws(Problem) -> [UploadedFile] {
        if var file = single {
            file.bytes = body[...]
            return [try file.checked()]
        }
        let listed = try Self.album(in: body)
        var files = try listed.map { file throws(Problem) in try file.checked() }
        guard Album.canGroup(listed.map(\.kind)) else { throw .badAlbum }
        // A photo that has to go as a document can only be grouped with documents.
        if !Album.canGroup(files.map(\.kind)) {
            for place in files.indices { files[place].kind = .document }
        }
        return files
    }

    private struct AlbumEntry: Decodable {
        var kind: String
        var name: String
        var size: Int
        var mimeType: String?
        var duration: Int?
        var width: Int?
        var height: Int?
    }

    /// Splits a line of JSON that lists the files, followed by their contents.
    private static func album(in body: [UInt8]) throws(Problem) -> [UploadedFile] {
        guard let end = body.prefix(maxListBytes).firstIndex(of: UInt8(ascii: "\n")),
            let entries = try? JSON.decode([AlbumEntry].self, from: Array(body[..<end]))
        else {
            throw .invalid(
                "An album's body must start with a line of JSON that lists the kind, name and size "
                    + "of each file.", .format)
        }
        guard Album.sizes.contains(entries.count) else { throw .badAlbum }
        var rest = body[(end + 1)...]
        var files: [UploadedFile] = []
        for entry in entries {
            guard let kind = FileOffer.Kind(word: Text(entry.kind)) else { throw .badAlbum }
            guard entry.size > 0, entry.size <= rest.count else { throw .wrongAlbumSize }
            var file = UploadedFile(
                kind: kind, name: try UploadedFile.checked(name: Text(entry.name)),
                mimeType: UploadedFile.mediaType(entry.mimeType), bytes: rest.prefix(entry.size))
            let numbers = [
                "duration": entry.duration, "width": entry.width, "height": entry.height,
            ]
            file.playback = try UploadedFile.playback { name throws(Problem) in
                let number = numbers[name].flatMap { $0 } ?? 0
                guard UploadedFile.playbackRange.contains(number) else {
                    throw .invalidField(
                        name, .range, "must be from 0 to \(UploadedFile.playbackRange.upperBound).")
                }
                return number
            }
            files.append(file)
            rest = rest.dropFirst(entry.size)
        }
        guard rest.isEmpty else { throw .wrongAlbumSize }
        return files
    }
}

extension Problem {
    fileprivate static let badAlbum = Problem.invalid(
        "An album has 2 to 10 files: photos and videos, or only documents.", .count,
        hint: "Send other files separately.")
    fileprivate static let wrongAlbumSize = Problem.invalid(
        "The sizes of an album's files must be positive and add up to the bytes after the first "
            + "line.",
        .length)
}
