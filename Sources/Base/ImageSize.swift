/// The dimensions of an image in pixels, as its header states them.
package struct ImageSize: Hashable {
    package var width: Int
    package var height: Int

    /// The most JPEG markers examined before the frame header.
    private static let maxJPEGMarkers = 4096

    /// Whether `sendPhoto` accepts the dimensions: at most 10,000 in total, at a ratio of up to 20.
    package var fitsTelegramPhoto: Bool {
        let (short, long) = (min(width, height), max(width, height))
        return short > 0 && short + long <= 10_000 && long <= 20 * short
    }

    /// Reads a PNG, JPEG, GIF or WebP header. Nil for other formats and for damaged headers.
    package init?(of bytes: [UInt8]) {
        let size: (Int, Int)? =
            switch FileType.of(bytes) {
            case "image/png": Self.png(bytes)
            case "image/jpeg": Self.jpeg(bytes)
            case "image/gif": Self.gif(bytes)
            case "image/webp": Self.webP(bytes)
            default: nil
            }
        guard let size else { return nil }
        (width, height) = size
    }

    private static func png(_ bytes: [UInt8]) -> (Int, Int)? {
        guard bytes.count >= 24, bytes[12..<16].elementsEqual("IHDR".utf8) else { return nil }
        return (bigEndian(bytes[16..<20]), bigEndian(bytes[20..<24]))
    }

    private static func gif(_ bytes: [UInt8]) -> (Int, Int)? {
        guard bytes.count >= 10 else { return nil }
        return (littleEndian(bytes[6..<8]), littleEndian(bytes[8..<10]))
    }

    /// Skips whole segments, so the frame header of an embedded Exif thumbnail is never read.
    private static func jpeg(_ bytes: [UInt8]) -> (Int, Int)? {
        var at = 2
        for _ in 0..<maxJPEGMarkers {
            guard at + 9 <= bytes.count, bytes[at] == 0xff else { return nil }
            switch bytes[at + 1] {
            case 0xff: at += 1  // Padding.
            case 0x01, 0xd0...0xd8: at += 2  // Markers without a length.
            case 0xd9, 0xda: return nil  // The end of the image, or its data.
            case 0xc0...0xc3, 0xc5...0xc7, 0xc9...0xcb, 0xcd...0xcf:
                return (
                    bigEndian(bytes[(at + 7)...(at + 8)]), bigEndian(bytes[(at + 5)...(at + 6)])
                )
            default: at += 2 + bigEndian(bytes[(at + 2)...(at + 3)])
            }
        }
        return nil
    }

    private static func webP(_ bytes: [UInt8]) -> (Int, Int)? {
        guard bytes.count >= 25 else { return nil }
        switch String(decoding: bytes[12..<16], as: UTF8.self) {
        case "VP8L":
            let bits = littleEndian(bytes[21..<25])
            return ((bits & 0x3fff) + 1, ((bits >> 14) & 0x3fff) + 1)
        case "VP8 " where bytes.count >= 30:
            return (littleEndian(bytes[26..<28]) & 0x3fff, littleEndian(bytes[28..<30]) & 0x3fff)
        case "VP8X" where bytes.count >= 30:
            return (littleEndian(bytes[24..<27]) + 1, littleEndian(bytes[27..<30]) + 1)
        default: return nil
        }
    }

    private static func bigEndian(_ bytes: ArraySlice<UInt8>) -> Int {
        bytes.reduce(0) { $0 << 8 | Int($1) }
    }

    private static func littleEndian(_ bytes: ArraySlice<UInt8>) -> Int {
        bytes.reversed().reduce(0) { $0 << 8 | Int($1) }
    }
}
