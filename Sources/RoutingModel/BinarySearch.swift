extension Array {
    /// The first index from `start` on whose element fails `isBefore`, or `count`. The elements
    /// that pass must all precede those that fail.
    @inlinable @inline(__always)
    public func partitionPoint(from start: Int = 0, isBefore: (Element) -> Bool) -> Int {
        var (low, high) = (start, count)
        while low < high {
            let middle = (low + high) / 2
            if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
