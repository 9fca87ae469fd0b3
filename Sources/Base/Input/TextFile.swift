import Foundation

/// A text file that a person saved: UTF-8, UTF-16 or UTF-32, with or without a byte order mark, and
/// with any line ends. The path `-` is standard input.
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
        let (width, isBigEndian) = TextFile.codeUnit(of: bytes)
        func units<Unit: FixedWidthInteger>(_: Unit.Type) -> [Unit] {
            stride(from: 0, through: bytes.count - width, by: width).map { start in
                let unit = bytes[start..<start + width].reduce(Unit.zero) { $0 << 8 | Unit($1) }
                return isBigEndian ? unit : unit.byteSwapped
            }
        }
        var (scalars, isValid) =
            switch width {
            case 4: TextFile.decode(units(UInt32.self), UTF32())
            case 2: TextFile.decode(units(UInt16.self), UTF16())
            default: TextFile.decode(bytes, UTF8())
            }
        guard isValid, bytes.count % width == 0 else {
            throw Failure(
                path: path, line: scalars.count { $0 == "\n" } + 1,
                detail: "is not valid UTF-8 or UTF-16 text; save the file as UTF-8")
        }
        // DOS tools end a file with Ctrl-Z.
        if scalars.last == "\u{1a}" { scalars.removeLast() }
        text = String(String.UnicodeScalarView(scalars.drop { $0 == "\u{feff}" }))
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

    /// The size and byte order of a code unit. Without a byte order mark, the zero bytes of a first
    /// ASCII character identify the encoding.
    package static func codeUnit(of bytes: [UInt8]) -> (width: Int, isBigEndian: Bool) {
        if bytes.starts(with: [0, 0]) { return (4, true) }
        if bytes.starts(with: [0xfe, 0xff]) || bytes.first == 0 { return (2, true) }
        guard bytes.starts(with: [0xff, 0xfe]) || bytes.dropFirst().first == 0 else {
            return (1, false)
        }
        return (bytes.dropFirst(2).starts(with: [0, 0]) ? 4 : 2, false)
    }

    /// The scalars before the first error or NUL, with every line end as a line feed.
    private static func decode<Codec: UnicodeCodec>(
        _ units: [Codec.CodeUnit], _ codec: Codec
    ) -> ([Unicode.Scalar], Bool) {
        var (codec, input) = (codec, units.makeIterator())
        var scalars: [Unicode.Scalar] = []
        var followsReturn = false
        while true {
            switch codec.decode(&input) {
            case .emptyInput: return (scalars, true)
            case .error: return (scalars, false)
            case .scalarValue(let scalar):
                if scalar == "\0" { return (scalars, false) }
                if !(followsReturn && scalar == "\n") {
                    scalars.append(scalar == "\r" ? "\n" : scalar)
                }
                followsReturn = scalar == "\r"
            }
        }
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
