import CSQLite
import Wire

/// Matches search words with a customer's name, username and Telegram ID.
///
/// The words of ASCII text are quick to derive, and storing them would double a customer's row. So
/// the row has only the words that take longer: folded ones, and phone numbers.
///
/// Unchecked: confined together with its connection.
final class NameMatcher: @unchecked Sendable {
    private var folding = SearchWords()
    private var buffer: [UInt8] = []

    /// The SQL condition under which row `c` has a needle of `SearchWords`, given as a literal.
    static func condition(_ needle: String) -> String {
        "instr(c.words, \(needle)) OR instr(plain_words(c.name, c.username, c.user), \(needle))"
    }

    /// Registers `plain_words`. The owner must keep this object as long as the connection.
    init(in database: Database) throws(StorageError) {
        let code = sqlite3_create_function_v2(
            database.handle, "plain_words", 3, SQLITE_UTF8,
            Unmanaged.passUnretained(self).toOpaque(),
            { context, count, values in
                Unmanaged<NameMatcher>.fromOpaque(sqlite3_user_data(context)).takeUnretainedValue()
                    .plainWords(UnsafeBufferPointer(start: values, count: Int(count)), context)
            }, nil, nil, nil)
        try database.check(code, "registering an SQL function")
    }

    /// The column `words`.
    func storedWords(name: Text, username: Text) -> [UInt8] {
        let names = name.joined(username)
        guard SearchWords.isPlainASCII(names) else { return folding.scannable(names).utf8 }
        var words: [UInt8] = []
        words.reserveCapacity(names.utf8.count)
        PhoneNumbers.appendWords(of: names.utf8, to: &words)
        if !words.isEmpty { words.append(SearchWords.space) }
        return words
    }

    /// Returns the words of the ASCII arguments in lower case, each between two spaces.
    private func plainWords(
        _ values: UnsafeBufferPointer<OpaquePointer?>, _ context: OpaquePointer?
    ) {
        let size = values.reduce(1) { $0 + Int(sqlite3_value_bytes($1)) + 1 }
        let space = SearchWords.space
        if buffer.count < size { buffer = Array(repeating: space, count: size) }
        buffer.withUnsafeMutableBufferPointer { words in
            var end = 1
            func append(_ byte: UInt8) {
                guard byte != space || words[end - 1] != space else { return }
                words[end] = byte
                end += 1
            }
            for value in values {
                guard let start = sqlite3_value_text(value) else { continue }
                let text = UnsafeBufferPointer(start: start, count: Int(sqlite3_value_bytes(value)))
                guard text.allSatisfy({ $0 < 0x80 }) else { continue }
                for byte in text {
                    let lower = (0x41...0x5a).contains(byte) ? byte | 0x20 : byte
                    append(SearchWords.isWordByte(lower) ? lower : space)
                }
                append(space)
            }
            rh_sqlite_result_text(context, words.baseAddress, Int32(end))
        }
    }
}
