/// Keeps a value with many collections behind one reference, with value semantics.
///
/// Many reads of a node's `RoutingState` copy it, which costs a retain and a release for each of
/// its collections. A boxed part that few entries use costs only one.
@propertyWrapper struct Boxed<Value: Sendable>: Sendable {
    /// Has one element. An array copies it only before a shared value is changed.
    private var storage: [Value]

    init(wrappedValue: Value) { storage = [wrappedValue] }

    var wrappedValue: Value {
        @inline(__always) _read { yield storage[0] }
        @inline(__always) _modify { yield &storage[0] }
    }
}
