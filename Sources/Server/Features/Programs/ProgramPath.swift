import HTTP
import Wire

/// The parts of a Bot API call's path, with or without the prefix `/api/telegram`.
struct ProgramPath: Equatable {
    enum Target: Equatable {
        /// A method's name, which may be invalid; empty if an argument names the method.
        case method(Text)
        /// The percent-encoded path of a file.
        case file([UInt8])
    }

    let token: Text
    let target: Target

    /// Nil if the path is neither `bot<token>/<method>` nor `file/bot<token>/<path>`.
    init?(_ request: HTTPRequest) {
        var segments = request.pathSegments.filter { !$0.isEmpty }[...]
        if segments.first == "api" { segments = segments.dropFirst(2) }
        let isFile = segments.first == "file"
        if isFile { segments.removeFirst() }
        guard let bot = segments.popFirst(), bot.utf8.starts(with: "bot".utf8) else { return nil }
        token = Text(Array(bot.utf8.dropFirst(3)))
        guard isFile else {
            guard segments.count <= 1 else { return nil }
            target = .method(segments.first ?? "")
            return
        }
        // Some libraries encode the slashes of a file's path. No path may lead to a method.
        let slash = UInt8(ascii: "/")
        let names = segments.flatMap { $0.utf8.split(separator: slash) }.map(Array.init)
        guard !names.isEmpty, !names.contains(where: { $0.allSatisfy { $0 == UInt8(ascii: ".") } })
        else { return nil }
        target = .file(names.flatMap { [slash] + URLEncoding.encode($0) })
    }

    /// The route's name in metrics, which has no token.
    var route: String {
        switch target {
        case .method: "/api/telegram/bot*/*"
        case .file: "/api/telegram/file/bot*/*"
        }
    }
}
