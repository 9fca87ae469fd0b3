import Base
import Glibc

/// The file that makes a data directory part of a rehearsal: a restored copy of a cluster that
/// contacts nothing outside itself. It is no replicated state, so it works at every feature level,
/// outlasts snapshots and repairs, and is known before anything is loaded.
package enum RehearsalMark {
    /// Whether a data directory has the mark. A mark that cannot be examined counts.
    package static func exists(in directory: String) -> Bool {
        var status = stat()
        return lstat(file(in: directory), &status) == 0 || (errno != ENOENT && errno != ENOTDIR)
    }

    /// Marks a directory or removes a leftover mark. Call it before the directory gets any data.
    package static func set(_ isRehearsal: Bool, in directory: String) throws(ConfigurationError) {
        let file = file(in: directory)
        if isRehearsal {
            return try DurableFile.write(
                "This data directory belongs to a rehearsal. Do not remove this file: the node "
                    + "would act as the production cluster.\n", to: file)
        }
        guard unlink(file) == 0 || errno == ENOENT else {
            throw ConfigurationError(
                file: file, path: "",
                detail: "cannot be removed: \(String(cString: strerror(errno)))")
        }
    }

    private static func file(in directory: String) -> String { directory + "/rehearsal" }
}
