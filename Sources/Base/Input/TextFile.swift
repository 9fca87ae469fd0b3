import Foundation

/// A text file that a person saved: UTF-8, or UTF-16 with a byte order mark, with any line ends.
/// The path `-` is standard input.
package struct TextFile {
    /// Why a file cannot be used, and how to fix it.
    package struct Failure: Error, CustomStringConvertible {
        package var path: String
        /// Nil if the file could not be read at all.
        package var line: Int?
        package var detail: String

        package init(path: String, line: Int?, detail: String) {
            (self.path, self.line, self.detail) = (path, line, detail)
        }

        package var description: String {
            line.map { "\(path): line \($0): \(detail)" } ?? "cannot read \(path): \(detail)"
        }
    }

    /// Completes a sentence about a file that is valid UTF-8 or UTF-16 only by accident.
    package static let zeroBytes =
        "has zero bytes, so it is binary, UTF-32, or UTF-16 without a byte order mark"
    private static let maxBytes = 64 << 20

    package let path: String
    /// The bytes as they were saved.
    package let bytes: [UInt8]
    /// The text without a byte order mark. Lines end with a line feed.
    package let text: String

    package init(_ path: String) throws(Failure) {
        try self.init(path, bytes: TextFile.bytes(of: path))
    }

    package init(_ path: String, bytes: [UInt8]) throws(Failure) {
        self.path = path
        self.bytes = bytes
        let isUTF16 = TextFile.isUTF16(bytes)
        // Foundation ignores half a code unit at the end.
        guard var decoded = String(bytes: bytes, encoding: isUTF16 ? .utf16 : .utf8),
            !isUTF16 || bytes.count.isMultiple(of: 2)
        else {
            let valid = String(decoding: bytes, as: UTF8.self).prefix { $0 != "\u{fffd}" }
            throw Failure(
                path: path, line: valid.count(where: \.isNewline) + 1,
                detail: "is not valid UTF-8 or UTF-16 text; save the file as UTF-8")
        }
        guard !decoded.utf8.contains(0) else {
            throw Failure(
                path: path, line: 1, detail: "\(TextFile.zeroBytes); save the file as UTF-8")
        }
        // DOS tools end a file with Ctrl-Z.
        if decoded.last == "\u{1a}" { decoded.removeLast() }
        text = Substring(decoded.unicodeScalars.drop { $0 == "\u{feff}" })
            .split(omittingEmptySubsequences: false) { $0 == "\r\n" || $0 == "\r" }
            .joined(separator: "\n")
    }

    /// The first line that is not blank, trimmed: a password, token or secret.
    package func secret() throws(Failure) -> String {
        let line = text.unpadded.prefix { !$0.isNewline }.unpadded
        guard !line.isEmpty else {
            throw Failure(path: path, line: 1, detail: "is empty; put the value on the first line")
        }
        return line
    }

    /// The number of the first line that is not blank.
    package var firstLine: Int {
        text.unicodeScalars.prefix(while: \.isPadding).count { $0 == "\n" } + 1
    }

    /// The undecoded contents of a file or pipe.
    package static func bytes(of path: String) throws(Failure) -> [UInt8] {
        let descriptor = path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
        func failure(_ detail: String) -> Failure { Failure(path: path, line: nil, detail: detail) }
        guard descriptor >= 0 else { throw failure(String(cString: strerror(errno))) }
        defer { close(descriptor) }
        var bytes: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        while bytes.count <= maxBytes {
            let count = read(descriptor, &buffer, buffer.count)
            if count == 0 { return bytes }
            if count < 0, errno != EINTR { throw failure(String(cString: strerror(errno))) }
            bytes += buffer.prefix(max(0, count))
        }
        throw failure("it is larger than \(maxBytes >> 20) MiB")
    }

    /// Whether the bytes begin with a byte order mark of UTF-16.
    package static func isUTF16(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: [0xff, 0xfe]) || bytes.starts(with: [0xfe, 0xff])
    }
}

extension ConfigurationError {
    /// The error for a file that a node needs.
    package init(_ failure: TextFile.Failure) {
        self.init(
            file: failure.path, path: "",
            detail: failure.line.map { "line \($0): \(failure.detail)" }
                ?? "cannot be read (\(failure.detail)); check that the file exists and is readable")
    }
}
