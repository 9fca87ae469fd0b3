/// An array that is stored as nil while it is empty. Every copy of a value retains and releases
/// each of its arrays, and the runtime takes a slow path for the shared empty one.
@propertyWrapper
package struct UsuallyEmpty<Element: Hashable & Sendable>: Hashable, Sendable {
    private var elements: [Element]?

    package init(wrappedValue: [Element]) { elements = wrappedValue.isEmpty ? nil : wrappedValue }

    /// `$array.isEmpty` does not touch the shared empty array.
    package var projectedValue: Self { self }
    package var isEmpty: Bool { if case .none = elements { true } else { false } }

    package var wrappedValue: [Element] {
        get { elements ?? [] }
        set { elements = newValue.isEmpty ? nil : newValue }
    }
}
