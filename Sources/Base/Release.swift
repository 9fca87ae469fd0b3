/// The release, and how its process ends.
public enum Roundhouse {
    /// The release.
    public static let version = "0.7.0"
    /// The release's date, for the man page.
    package static let date = "2027-01-08"
    /// The exit code of a release that is too old for its cluster: of sysexits.h, a protocol that
    /// does not fit.
    package static let outdatedCode: Int32 = 76

    /// Why a node could not start, in words for the operator.
    public struct StartFailure: Error, CustomStringConvertible {
        /// What happened, where, and what to do.
        public var description: String
        /// The process's exit code, of sysexits.h.
        public var code: Int32

        package init(description: String, code: Int32) {
            self.description = description
            self.code = code
        }
    }
}
