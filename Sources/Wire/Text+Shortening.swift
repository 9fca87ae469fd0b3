// The standard library's grapheme rules change between releases, so `apply` must not use these.
extension Text {
    /// The text, or its longest prefix of whole grapheme clusters within `limit` bytes. A first
    /// cluster that alone exceeds the limit is cut between code points.
    public func shortened(toBytes limit: Int) -> Text {
        guard utf8.count > limit else { return self }
        // The code point after a position decides whether that position is a boundary.
        var kept = prefix(bytes: limit + 4).string[...]
        while kept.utf8.count > limit { kept.removeLast() }
        return prefix(bytes: kept.isEmpty ? limit : kept.utf8.count)
    }

    /// A file name of at most `limit` bytes that keeps its extension, such as `.pdf` or `.tar.gz`.
    public func shortenedFileName(toBytes limit: Int) -> Text {
        guard utf8.count > limit else { return self }
        let tail = utf8.suffix(Self.maxExtensionBytes)
        let start = tail.firstIndex(of: UInt8(ascii: ".")) ?? tail.endIndex
        let ending = Array("…".utf8) + tail[start...]
        guard ending.count < limit else { return shortened(toBytes: limit) }
        return Text(shortened(toBytes: limit - ending.count).utf8 + ending)
    }

    private static let maxExtensionBytes = 24
}
