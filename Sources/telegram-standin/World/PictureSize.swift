/// How large pictures are, for what the real server says of them.
enum PictureSize {
    /// Width and height in pixels, from a PNG, GIF, WebP or JPEG header; nil for anything else.
    static func of(_ bytes: [UInt8]) -> (width: Int, height: Int)? {
        func has(_ text: String, at place: Int) -> Bool {
            bytes.dropFirst(place).starts(with: text.utf8)
        }
        func big(_ place: Int, _ count: Int) -> Int {
            bytes.dropFirst(place).prefix(count).reduce(0) { $0 << 8 | Int($1) }
        }
        func little(_ place: Int, _ count: Int) -> Int {
            bytes.dropFirst(place).prefix(count).reversed().reduce(0) { $0 << 8 | Int($1) }
        }
        if has("PNG", at: 1), has("IHDR", at: 12) { return (big(16, 4), big(20, 4)) }
        if has("GIF8", at: 0) { return (little(6, 2), little(8, 2)) }
        if has("WEBPVP8X", at: 8) { return (little(24, 3) + 1, little(27, 3) + 1) }
        if has("WEBPVP8 ", at: 8) { return (little(26, 2) % 16_384, little(28, 2) % 16_384) }
        if has("WEBPVP8L", at: 8) {
            let bits = little(21, 4)
            return (bits % 16_384 + 1, (bits >> 14) % 16_384 + 1)
        }
        guard big(0, 2) == 0xffd8 else { return nil }
        var place = 2
        while big(place, 1) == 0xff {
            let marker = big(place + 1, 1)
            if (0xc0...0xc2).contains(marker) { return (big(place + 7, 2), big(place + 5, 2)) }
            place += marker == 0xff ? 1 : 2 + big(place + 2, 2)
        }
        return nil
    }
}
