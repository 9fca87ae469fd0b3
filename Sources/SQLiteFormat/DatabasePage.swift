/// Reads the pages of a database file: https://sqlite.org/fileformat.html#b_tree_pages.
public enum DatabasePage {
    /// Whether every byte is zero.
    public static func isBlank(_ page: UnsafeRawBufferPointer) -> Bool {
        page.allSatisfy { $0 == 0 }
    }

    /// The unused middle of a b-tree page, unless it is all zeros. Nil also for other kinds of
    /// pages and for a page that contradicts itself, which is left to the corruption checks.
    ///
    /// Other pages start with a page number. `maxPages` is the highest one that the file can have.
    public static func staleGap(in page: UnsafeRawBufferPointer, maxPages: Int) -> Range<Int>? {
        func number(at offset: Int) -> Int { Int(page[offset]) << 8 | Int(page[offset + 1]) }
        let kind = Int(page[0])
        let isLeaf = kind == 10 || kind == 13
        guard isLeaf || kind == 2 || kind == 5, kind << 24 > maxPages else { return nil }
        let header = isLeaf ? 8 : 12
        let (start, end) = (header + 2 * number(at: 3), number(at: 5))
        guard start < end, end <= page.count, page[start..<end].contains(where: { $0 != 0 }),
            stride(from: header, to: start, by: 2).allSatisfy({ number(at: $0) >= end })
        else { return nil }
        return start..<end
    }
}
