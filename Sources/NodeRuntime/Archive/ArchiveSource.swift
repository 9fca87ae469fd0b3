import Base
import Crypto
import Foundation

/// The file in a data directory that holds its `Lineage.source`.
enum ArchiveSource {
    private static let name = "/archive-source"

    /// 0 if the directory has none that can be read.
    static func read(in directory: String) -> UInt64 {
        (try? String(contentsOfFile: directory + name, encoding: .utf8)).flatMap { UInt64($0) } ?? 0
    }

    /// Gives the directory a source unless it has one.
    static func create(in directory: String) throws(ConfigurationError) {
        guard read(in: directory) == 0 else { return }
        try DurableFile.write("\(SecureRandom.uint64() | 1)", to: directory + name)
    }
}
