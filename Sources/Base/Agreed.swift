/// Names and limits on which nodes and their clients agree.
package enum Agreed {
    /// Longest password taken; a longer one is refused before it is hashed.
    package static let maxPasswordBytes = 1024
    /// The request header with the log index that the answering node must have applied.
    package static let atLeastHeader = "Roundhouse-At-Least"
    /// The longest public URL of a node.
    package static let maxURLBytes = 512
}
