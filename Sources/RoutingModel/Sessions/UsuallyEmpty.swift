/// An array that is stored as nil while it is empty. Every copy of a value retains and releases
/// each of its arrays, and the runtime takes a slow path for the shared empty one.
/// Its members are inlinable, because other modules would otherwise call them unspecialized.
@propertyWrapper @usableFromInline
package struct UsuallyEmpty<Element: Hashable & Sendable>: Hashable, Sendable {
    @usableFromInline var elements: [Element]?

    @inlinable package init(wrappedValue: [Element]) {
        elements = wrappedValue.isEmpty ? nil : wrappedValue
    }

    /// `$array.isEmpty` does not touch the shared empty array.
    @inlinable package var projectedValue: Self { self }
    @inlinable package var isEmpty: Bool { if case .none = elements { true } else { false } }

    @inlinable package var wrappedValue: [Element] {
        get { elements ?? [] }
        set { elements = newValue.isEmpty ? nil : newValue }
    }
}
