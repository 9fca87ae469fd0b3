/// How much was read for one response. JSON has up to six bytes for each byte of a row, and names
/// besides, so the rows of a response are limited to bound its memory.
package struct AnswerSize: Sendable {
    /// The memory to reserve for building a response of the default size.
    package static let memoryBytes = 32 << 20
    /// What a row counts besides its bytes.
    static let rowBytes = 200
    /// From so many bytes on nothing more is read.
    let most: Int
    /// What was read.
    package private(set) var bytes = 0

    /// Nothing read yet.
    package init(most: Int = 4 << 20) { self.most = most }

    /// Whether the rest is for another answer.
    package var isFull: Bool { bytes >= most }

    /// A row was read.
    package mutating func add(_ row: [UInt8]) { bytes += row.count + AnswerSize.rowBytes }

    /// What others come to was read.
    mutating func add(_ other: AnswerSize) { bytes += other.bytes }
}
