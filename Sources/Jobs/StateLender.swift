import Routing

/// Gives access to a node's routing state without copying it.
public protocol StateLender {
    /// Calls `body` once. Use `read` instead.
    func lendState(to body: (RoutingState) -> Void)
}

extension StateLender {
    /// Queries the routing state. `body` must not submit a command or give the node any other
    /// input; test builds stop if it does.
    @inlinable @inline(__always)
    public func read<Value>(_ body: (RoutingState) -> Value) -> Value {
        var value: Value?
        lendState { value = body($0) }
        return value!
    }
}
