import Replica

/// Holds a node's replica, and lends it without a copy.
///
/// Swift copies a struct that a class stores before it calls one of its methods, even through
/// `_read`. For the routing state, that is a retain and a release of over a hundred collections. A
/// noncopyable struct is borrowed instead, and so are its parts.
struct ReplicaLender: ~Copyable {
    var replica: Replica

    /// Inlining would bring the copy back.
    @inline(never) borrowing func lend(to body: (borrowing Replica) -> Void) { body(replica) }
}
