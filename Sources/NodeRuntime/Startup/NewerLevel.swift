import Wire

/// The rows on the disk are of a feature level that this release does not know.
struct NewerLevel: Error, Hashable, CustomStringConvertible {
    /// Where they are.
    var file: String
    /// Their level.
    var level: FeatureLevel
    /// The highest that this node applies.
    var newest: FeatureLevel

    /// One line for the operator.
    var description: String {
        "\(file) is at feature level \(level), but this node supports levels up to \(newest); "
            + (level <= .newest ? "remove `newestLevel`" : "run a newer release on this node")
            + ". The file was not changed"
    }
}
