import Testing

/// Declarations under Sources that nothing uses. Names are compared without their types, so a name
/// that two types share can hide one.
@Suite struct DeadCodeTests {
    private static let keywords: Set<Substring> = [
        "class", "enum", "func", "let", "protocol", "struct", "typealias", "var",
    ]
    /// Only the toolchain, a decoder or the tests use these.
    private static let exempt: Set<Substring> = [
        // Requirements of the toolchain's protocols
        "createBuildCommands",
        // The compiler calls it for `$name`
        "projectedValue",
        // A request field that is accepted and ignored
        "expirationTime",
        // A test cannot fill a partition of the real size
        "setPartitionCapacity",
    ]

    @Test("The product or the simulator uses every declaration")
    func everyDeclarationIsUsed() {
        var counts: [Substring: Int] = [:]
        var declared: [(name: Substring, file: SourceTree.File, index: Int)] = []
        for file in SourceTree.files("swift") where !file.path.hasPrefix("Tests/") {
            // Not `file.code`, which lacks the interpolations in strings.
            for (index, line) in file.lines.enumerated() {
                var declares = false
                for word in Self.words(in: line) {
                    counts[word, default: 0] += 1
                    if declares { declared.append((word, file, index)) }
                    declares = Self.keywords.contains(word)
                }
            }
        }
        for (name, file, index) in declared where counts[name] == 1 && !Self.exempt.contains(name) {
            let (number, code) = file.code[index]
            guard file.room != nil, code.contains(name) else { continue }
            Issue.record("\(file.path):\(number): at most tests use \(name); delete it")
        }
    }

    /// The ASCII words of a line that is not a comment.
    private static func words(in line: Substring) -> [Substring] {
        let bytes = line.utf8.drop { $0 == UInt8(ascii: " ") }
        guard !bytes.starts(with: "//".utf8) else { return [] }
        return bytes.split { $0 &- 0x30 >= 10 && ($0 | 0x20) &- 0x61 >= 26 && $0 != 0x5f }
            .map { Substring($0) }
    }
}
