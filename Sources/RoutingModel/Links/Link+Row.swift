import Wire

extension Link {
    /// Decodes a stored row.
    public init(_ id: LinkID, row: [UInt8]) throws(WireError) {
        try self.init(id: id, value: row)
    }
}
