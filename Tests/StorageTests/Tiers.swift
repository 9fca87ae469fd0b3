import Testing

extension Tag {
    /// Takes too long without optimisation, so `make test` leaves it to `make test-all`.
    @Tag static var slow: Self
}
